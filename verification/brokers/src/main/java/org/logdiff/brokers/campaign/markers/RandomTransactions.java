package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.logdiff.brokers.campaign.Questions;
import org.logdiff.brokers.campaign.Tally;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.trial.LoadedLogdiff;

/**
 * Plays seeded outages under transactional producers, and judges logdiff by them. A history that
 * the directory has already is not played again, so another build can be judged on the same files.
 *
 * <pre>RandomTransactions DIRECTORY [PART...] SEED...</pre>
 */
public final class RandomTransactions {
  /** Without any word, all parts run. The name of a {@link Copy} chooses some of the answers. */
  private static final List<String> PARTS = List.of("play", "answers", "repairs");

  private final List<String> parts;
  private final ClassArchives archives;
  private final LoadedLogdiff logdiff;
  private final Tally tally = new Tally();

  private RandomTransactions(Path work, List<String> parts) throws IOException {
    this.parts = parts;
    archives = new ClassArchives(work.resolve("archives"));
    logdiff = new LoadedLogdiff(Path.of(System.getProperty("logdiff.launcher")));
  }

  /**
   * @throws IllegalStateException at the end, if any answer was wrong
   */
  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[0]).toAbsolutePath();
    List<String> known =
        Stream.concat(PARTS.stream(), Stream.of(Copy.values()).map(Copy::toString)).toList();
    List<String> parts = Stream.of(arguments).skip(1).filter(known::contains).toList();
    List<String> seeds =
        Stream.of(arguments).skip(1).filter(word -> !known.contains(word)).toList();
    if (seeds.isEmpty() || !seeds.stream().allMatch(word -> word.matches("\\d{1,18}"))) {
      throw new IllegalArgumentException("give at least one seed, and any of " + known);
    }
    RandomTransactions campaign = new RandomTransactions(work, parts.isEmpty() ? PARTS : parts);
    for (String seed : seeds) {
      campaign.run(work.resolve(seed), Long.parseLong(seed));
    }
    campaign.tally.print();
    if (campaign.tally.failures() > 0) {
      throw new IllegalStateException(
          campaign.tally.failures() + " answers failed; see " + work + "/*/*/outcomes.txt");
    }
  }

  private void run(Path history, long seed) throws Exception {
    if (parts.contains("play") && !Files.exists(history)) {
      Outages.play(history, seed, archives);
    }
    List<Copy> copies =
        Stream.of(Copy.values())
            .filter(each -> parts.contains("answers") || parts.contains(each.toString()))
            .toList();
    if (!copies.isEmpty()) {
      Answers answers = answers(history, "answers");
      answers.listLosses();
      for (Copy copy : copies) {
        answers.judgeCopy(copy);
      }
    }
    if (parts.contains("repairs")) {
      Copy copy = new SplittableRandom(seed).nextBoolean() ? Copy.CLEANED : Copy.SETTLED;
      new MarkerRepair(answers(history, "repairs"), copy).run(archives);
    }
  }

  private Answers answers(Path history, String folder) throws IOException {
    Told told = Told.read(history);
    DataFiles.delete(history.resolve(folder));
    return new Answers(
        history,
        told,
        TrueLogs.read(history, told),
        new Questions(logdiff, history.resolve(folder)),
        tally);
  }
}
