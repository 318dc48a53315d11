package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.samples.Effort;

/**
 * Takes each middle segment of each replica of healthy histories away in turn. What is missing then
 * looks much like what a cleaner has removed by tombstones that the others never received.
 */
@Tag(Effort.LONG)
class LostSegmentTest {
  private static final HistoryOptions HEALTHY = HistoryOptions.small().withoutLoss();

  @Test
  void nobodyElseIsBlamedForALostSegmentWithoutTheOtherReading() {
    int blamed = check(HEALTHY.withMaxOffsets(200).withKeys(20), 1, 40);
    assertTrue(blamed > 20, "only " + blamed + " lost segments were noticed");
  }

  @Test
  void norWhereFewKeysAreWrittenOften() {
    int blamed = check(HEALTHY, 1, 80);
    assertTrue(blamed > 20, "only " + blamed + " lost segments were noticed");
  }

  /** How many lost segments were told of the replica that lost them, or as a reading. */
  private static int check(HistoryOptions options, long firstSeed, int count) {
    List<String> wrong = new ArrayList<>();
    int[] noticed = new int[1];
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      long each = seed;
      Histories.forEach(
          options,
          seed,
          1,
          history -> noticed[0] += check("seed " + each, history.replay(), wrong));
    }
    assertEquals(List.of(), wrong);
    return noticed[0];
  }

  private static int check(String name, Aftermath aftermath, List<String> wrong) {
    int noticed = 0;
    for (ReplicaState replica : aftermath.replicas()) {
      String loser = "kafka" + replica.nodeId();
      for (int segment = 1; segment < replica.segments().size() - 1; segment++) {
        String at = name + ", " + loser + ", segment " + segment + ": ";
        List<Finding> findings = findings(aftermath.withoutSegment(replica.nodeId(), segment));
        findings.stream()
            .filter(finding -> !isAboutLoser(finding, loser))
            .map(finding -> at + finding)
            .forEach(wrong::add);
        noticed += findings.isEmpty() ? 0 : 1;
      }
    }
    return noticed;
  }

  /**
   * Warnings that a replica which is behind may not get what it needs, or that one still has
   * records without a key, are true all the same.
   */
  private static List<Finding> findings(Aftermath aftermath) {
    return HistoryCheck.compare(aftermath).partitions().get(0).findings().stream()
        .filter(finding -> finding.kind() != FindingKind.STALLED_CLEANER)
        .filter(finding -> finding.kind() != FindingKind.TOMBSTONE_AT_RISK)
        .filter(finding -> finding.kind() != FindingKind.UNEVEN_COMPACTION)
        .toList();
  }

  private static boolean isAboutLoser(Finding finding, String loser) {
    return loser.equals(finding.replica())
        || finding.readings().stream().anyMatch(reading -> loser.equals(reading.replica()));
  }
}
