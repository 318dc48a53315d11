package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.trial.LoadedLogdiff;

/**
 * Plays seeded histories on real brokers, and judges logdiff by them. A history that the directory
 * has already is not played again, so another build can be judged on the same files.
 *
 * <pre>RandomHistories DIRECTORY [PART...] RELEASE@SEED...</pre>
 */
public final class RandomHistories {
  /** Without any of these words, all parts run. Only {@code answers} needs no brokers. */
  private static final List<String> PARTS =
      List.of("play", "answers", "elections", "repairs", "purges");

  /** A cluster has 130 partitions, or twice as many with {@code x2}. */
  private static final Pattern NAME = Pattern.compile("([\\d.]+)@(\\d{1,18})(?:x([1-9]))?");

  private RandomHistories() {}

  /**
   * @throws IllegalStateException at the end, if any answer was wrong
   */
  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[0]).toAbsolutePath();
    List<String> words = List.of(arguments).subList(1, arguments.length);
    List<String> parts = Collections.disjoint(words, PARTS) ? PARTS : words;
    List<String> histories = words.stream().filter(word -> !PARTS.contains(word)).toList();
    if (histories.isEmpty() || !histories.stream().allMatch(NAME.asMatchPredicate())) {
      throw new IllegalArgumentException("name each history as RELEASE@SEED, such as 4.4.0@1");
    }
    ClassArchives archives = new ClassArchives(work.resolve("archives"));
    LoadedLogdiff logdiff = new LoadedLogdiff(Path.of(System.getProperty("logdiff.launcher")));
    Tally tally = new Tally();
    for (String name : histories) {
      Path directory = work.resolve(name);
      MatchResult named = NAME.matcher(name).results().findFirst().orElseThrow();
      long seed = Long.parseLong(named.group(2));
      int scale = named.group(3) == null ? 1 : Integer.parseInt(named.group(3));
      if (parts.contains("purges")) {
        new PurgeJudge(
                new Questions(logdiff, emptied(work.resolve(name + "-purges").resolve("purges"))),
                tally)
            .run(named.group(1), seed, archives);
      }
      if (PARTS.stream().filter(parts::contains).allMatch("purges"::equals)) {
        continue; // that part has a history of its own
      }
      if (parts.contains("play") && !Files.exists(directory)) {
        History.play(directory, named.group(1), seed, scale, archives);
      }
      Recording recording = Recording.read(directory);
      if (recording.views().isEmpty()) {
        throw new IllegalStateException(directory + " has a history that broke off");
      }
      recording = FailedCommits.settled(recording, directory.resolve(Recording.END));
      if (parts.contains("answers")) {
        Questions questions = new Questions(logdiff, emptied(directory.resolve("answers")));
        List<Integer> returned = new ArrayList<>();
        for (Recording.Start start : recording.starts()) {
          new StartJudge(directory, recording, start).judge(questions, tally);
          new AgreementJudge(directory.resolve(start.folder()), returned, questions, tally)
              .judge(
                  Cluster.BROKERS.stream()
                      .filter(node -> !start.running().contains(node))
                      .toList());
          returned.add(start.broker());
        }
        new AgreementJudge(directory.resolve(Recording.END), returned, questions, tally)
            .judge(List.of());
        ComparisonJudge.judge(directory, recording, 1 + (int) (seed % 3), questions, tally);
      }
      if (parts.contains("elections")) {
        new ElectionReplay(
                directory,
                recording,
                new Questions(logdiff, emptied(directory.resolve("elections"))))
            .run(archives, tally);
      }
      if (parts.contains("repairs")) {
        new Repair(
                directory,
                recording,
                new Questions(logdiff, emptied(directory.resolve("repairs"))),
                tally)
            .run(archives);
      }
    }
    tally.print();
    if (tally.failures() > 0) {
      throw new IllegalStateException(
          tally.failures() + " answers failed; see " + work + "/*/*/outcomes.txt");
    }
  }

  private static Path emptied(Path folder) throws IOException {
    DataFiles.delete(folder);
    return folder;
  }
}
