package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.TwoFaults;
import org.logdiff.analysis.model.TwoFaults.Draw;
import org.logdiff.analysis.model.TwoFaults.Fault;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Effort;

/** The comparison of logs on which Kafka's own cleaner has met KAFKA-21410, days later. */
@Tag(Effort.SLOW)
class SkippedTombstoneLawTest {
  private static final int SEEDS = Integer.getInteger("logdiff.seeds", Effort.of(24, 200));
  private static final List<List<Integer>> GIVEN =
      List.of(List.of(1, 2, 3), List.of(1, 2), List.of(1, 3), List.of(2, 3));
  private static final int SMALL_MAP_BYTES = 384;
  private static final int DEFAULT_MAP_BYTES = 128 << 20;

  @ParameterizedTest
  @EnumSource(names = {"CLEANER_BUG", "CLEANER_BUG_ON_OTHERS"})
  void noSoundReplicaIsWrongAndNoHarmedOneIsCorrect(Fault fault) throws Exception {
    int differing = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      TwoFaults cluster = cluster(fault, seed);
      for (boolean hasMetadata : List.of(true, false)) {
        try (MemoryDirectory directory = directory(cluster, hasMetadata)) {
          for (List<Integer> given : GIVEN) {
            if (given.stream().map(id -> isSound(cluster, id)).distinct().count() == 2) {
              differing++;
              String name = "seed %d, brokers %s, metadata %s".formatted(seed, given, hasMetadata);
              PartitionReport report = compare(directory, given, settings(SMALL_MAP_BYTES));
              assertTrue(namesTheBug(report), name);
              judge(cluster, given, report, name);
              judge(cluster, given, compare(directory, given, GivenConfig.NONE), name + ", bare");
            }
          }
        }
      }
    }
    assertTrue(differing > 0, "no cleaner has met the bug");
  }

  /** The bug blames the same replica as a missed tombstone, so it takes no certainty away. */
  @ParameterizedTest
  @EnumSource(names = {"MISSED_TOMBSTONES", "MISSED_COMMIT", "MISSED_ABORT"})
  void theSizeOfTheMapChangesNoBlameForAnOutage(Fault fault) throws Exception {
    for (int seed = 1; seed <= SEEDS; seed++) {
      TwoFaults cluster = cluster(fault, seed);
      try (MemoryDirectory directory = directory(cluster, true)) {
        PartitionReport large = compare(directory, GIVEN.get(0), settings(DEFAULT_MAP_BYTES));
        PartitionReport small = compare(directory, GIVEN.get(0), settings(SMALL_MAP_BYTES));
        assertFalse(namesTheBug(large), "seed " + seed);
        assertEquals(states(large), states(small), "seed " + seed);
      }
    }
  }

  /** Broker 2 loses a segment, above which only one offset is empty on all replicas. */
  @ParameterizedTest
  @CsvSource({"a=1, true", "a=1 b=1 c=1, false"})
  void eachSkippedTombstoneNeedsAnOffset(String lostValues, boolean fits) {
    WrittenCase written =
        new WrittenCase(
            """
            history: p1: begin x=1 abort begin y=1 commit | roll | %s | roll
            history: z=1 | z=2 | loses 2 1 | clean
            given: metadata log, small offset map
            """
                .formatted(lostValues));

    assertEquals(fits, namesTheBug(written.compare().partitions().get(0)));
  }

  private static void judge(
      TwoFaults cluster, List<Integer> given, PartitionReport report, String name) {
    Map<String, ReplicaState> states = states(report);
    for (int id : given) {
      assertNotEquals(
          isSound(cluster, id) ? ReplicaState.WRONG : ReplicaState.CORRECT,
          states.get("kafka" + id),
          name + ": " + states);
    }
  }

  private static TwoFaults cluster(Fault fault, int seed) {
    int node = 1 + seed % 3;
    return TwoFaults.of(new Draw(3, fault, node, Fault.NONE, node), seed).orElseThrow();
  }

  private static boolean isSound(TwoFaults cluster, int nodeId) {
    return cluster.valuesOn(nodeId).equals(cluster.truth());
  }

  private static MemoryDirectory directory(TwoFaults cluster, boolean hasMetadata) {
    return new MemoryDirectory(OneFaultCampaign.filesOf(cluster, hasMetadata), cluster.nowMs());
  }

  private static GivenConfig settings(int mapBytes) throws Exception {
    return GivenConfig.of(
        List.of(
            "log.cleaner.dedupe.buffer.size=" + mapBytes,
            "log.cleaner.threads=1",
            "log.cleaner.io.buffer.load.factor=0.9"));
  }

  private static PartitionReport compare(
      MemoryDirectory directory, List<Integer> given, GivenConfig config) {
    return ComparedHistory.compare(
            given.stream().map(id -> directory.path().resolve("kafka" + id)).toList(),
            OperatorStatement.NONE,
            config)
        .partitions()
        .get(0);
  }

  private static Map<String, ReplicaState> states(PartitionReport report) {
    return Assessment.of(PartitionFacts.of(report)).replicas().stream()
        .collect(Collectors.toMap(each -> each.name(), each -> each.state()));
  }

  private static boolean namesTheBug(PartitionReport report) {
    return report.findings().stream().anyMatch(MissedKinds::mayBeSkippedTombstone);
  }
}
