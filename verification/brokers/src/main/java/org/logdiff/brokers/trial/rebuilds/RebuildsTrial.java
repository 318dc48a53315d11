package org.logdiff.brokers.trial.rebuilds;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.trial.rebuilds.Failures.Copy;
import org.logdiff.brokers.trial.rebuilds.Schedule.Phase;

/**
 * Repairs replicas in a KRaft cluster that changes after the plan was made, or while it is carried
 * out. Status 0 must mean that every replica has what the producer was told. After any other status
 * no key may be lost, and true answers must finish the repair.
 *
 * <pre>RebuildsTrial EMPTY_DIRECTORY [3.9.1] [PART...]</pre>
 *
 * A word chooses the parts whose names begin with it. On an earlier release the default is {@code
 * unclean stale}. The output of each command is in {@code parts/PART}.
 */
public final class RebuildsTrial {
  private interface Recipe {
    void follow(Part part) throws Exception;
  }

  private RebuildsTrial() {}

  private static Map<String, Recipe> all() {
    Map<String, Recipe> all = new LinkedHashMap<>();
    all.put("unclean-first", part -> Failures.uncleanElection(part, Copy.FIRST, ""));
    all.put("unclean-back", part -> Failures.uncleanElection(part, Copy.BACK, ""));
    all.put(
        "unclean-no-spare", part -> Failures.uncleanElection(part, Copy.BACK, "--through none"));
    all.put("stale-both-sources", StalePlans::bothSourcesMissTombstones);
    all.put("stale-one-source", StalePlans::sourceMissesTombstones);
    all.put("stale-lost-segment", StalePlans::sourceLosesSegment);
    all.put("stale-run-again", StalePlans::runAgainAfterOutage);
    all.put("stale-decisions", StalePlans::runAgainWithDecisions);
    all.put("raced-record", Writes::racedRecord);
    all.put("raced-without-pause", Writes::racedRecordWithoutPause);
    all.put("produce-twice", Writes::produceAfterDeleteRecords);
    all.put("script-cut-short", Writes::scriptCutShort);
    all.put("cordoned-broker", Obstacles::cordonedBroker);
    all.put("segment-bytes", Obstacles::loweredSegmentBytes);
    all.put("deleted-after-kill", Obstacles::topicDeletedAfterKill);
    all.put("deleted-at-question", Obstacles::topicDeletedAtQuestion);
    all.put("pause-twice", Obstacles::pauseAppliedTwice);
    all.put("throttle-two-runs", Obstacles::twoThrottledRuns);
    all.put("throttle-foreign", Obstacles::foreignThrottleEnds);
    all.put("reassigned-meanwhile", Failures::reassignedMeanwhile);
    all.put("four-undisturbed", Failures::nothingDies);
    for (Copy copy : Copy.values()) {
      String when = "-dies-" + copy.name().toLowerCase(Locale.ROOT);
      all.put("four-program" + when, part -> Failures.programDies(part, copy));
      all.put("four-spare" + when, part -> Failures.brokerDies(part, Phase.SPARE_DIES, 4, copy));
      all.put("four-source" + when, part -> Failures.brokerDies(part, Phase.SOURCE_DIES, 1, copy));
      all.put(
          "four-rebuilt" + when,
          part -> Failures.brokerDies(part, Phase.REBUILT_BROKER_DIES, 2, copy));
    }
    return all;
  }

  /** Runs all chosen parts, and then throws if one has failed. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    List<String> words = Stream.of(arguments).skip(1).filter(word -> !isRelease(word)).toList();
    KafkaRelease release =
        Stream.of(arguments)
            .skip(1)
            .filter(word -> isRelease(word) && !word.equals(KafkaRelease.current().version()))
            .findFirst()
            .map(version -> new KafkaRelease(version, KafkaRelease.old(version).classPath(), false))
            .orElse(KafkaRelease.current());
    List<String> usual =
        release.equals(KafkaRelease.current()) ? List.of("") : List.of("unclean", "stale");
    Map<String, Recipe> parts = chosen(words.isEmpty() ? usual : words);

    List<String> failed = new CopyOnWriteArrayList<>();
    Schedule schedule = new Schedule(parts.size());
    try (Site site = new Site(work, release, schedule)) {
      site.startThreeBrokers();
      for (Map.Entry<String, Recipe> each : parts.entrySet()) {
        Part part = new Part(site, each.getKey());
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              try {
                each.getValue().follow(part);
                System.out.println("PASSED: " + each.getKey());
              } catch (Exception e) {
                failed.add(each.getKey());
                System.out.println("FAILED: " + each.getKey() + ": " + e.getMessage());
                e.printStackTrace();
                part.abandon();
              } finally {
                schedule.endPart();
              }
            });
      }
      schedule.run();
    }
    Site.expect(List.of(), failed, "the parts that have failed");
  }

  private static boolean isRelease(String word) {
    return word.matches("[\\d.]+");
  }

  private static Map<String, Recipe> chosen(List<String> words) {
    Map<String, Recipe> parts = all();
    for (String word : words) {
      if (parts.keySet().stream().noneMatch(name -> name.startsWith(word))) {
        throw new IllegalArgumentException(
            "No part begins with " + word + ". The parts are " + parts.keySet() + ".");
      }
    }
    parts.keySet().removeIf(name -> words.stream().noneMatch(name::startsWith));
    return parts;
  }
}
