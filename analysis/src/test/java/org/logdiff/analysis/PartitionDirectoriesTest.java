package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Effort;

/**
 * Where whole log dirs call no replica correct, the partition directories alone have named the
 * assumption that the further files refute.
 */
class PartitionDirectoriesTest {
  private static final String PARTITION_DIRECTORIES = "kafka./foo-0/.*";

  /** Broker 1 has applied the aborted tombstone of k, of which no log has a trace. */
  @Test
  void aValueThatOnlyALostAbortExplainsAssumesNoOutageOfItsHolder() {
    RealLife life =
        life(
            "p1: begin k=1 j=1 commit | p1: begin j=2 k=- | kill 1 | p1: abort | p1: begin f=1 commit | clean | back 1 | p1: begin f=2 commit | clean");

    PartitionReport bare = compare(life, "kafka[12]/foo-0/.*");

    assertEquals(List.of("kafka2"), Trust.of(bare).right());
    assertNamed("kafka2 had no outage", bare);
    assertFalse(has(Assumption.NO_OUTAGE_OF_OTHERS, compare(life, "kafka[12]/.*")));
  }

  /** After a COMMIT, broker 1 can have lost k by missing a later ABORT. */
  @Test
  void aMarkerOfUnknownTypeAssumesNoOutageOfThoseThatLackItsValue() {
    RealLife life =
        life(
            "t=1 | p1: begin k=1 | away 2 | p1: commit | p1: begin f=1 commit | p1: begin k=- commit | p1: begin g=1 commit | clean | back 2");

    PartitionReport bare = compare(life, "kafka[12]/foo-0/.*");

    assertEquals(List.of("kafka1"), Trust.of(bare).right());
    assertNamed("kafka1 had no outage", bare);
    assertFalse(has(Assumption.NO_OUTAGE_OF_OTHERS, compare(life, ".*")));
  }

  /** In these histories, only Kafka's own topics show that all replicas lack a marker, or may. */
  @ParameterizedTest
  @CsvSource({
    "311,123",
    "339,12",
    "390,12",
    "496,123",
    "573,123",
    "744,123",
    "1278,123",
    "1278,12",
    "1693,123",
    "1841,123"
  })
  @Tag(Effort.SLOW)
  void anUnrecordedTimeWithoutALeaderIsNamed(long seed, String brokers) {
    RealLife life = new RealLife(MixedFaults.draw(seed).history(), seed);

    PartitionReport bare = compare(life, "kafka[" + brokers + "]/foo-0/.*");
    PartitionReport whole = compare(life, "kafka[" + brokers + "]/.*");

    assertNamed("no change of leader has cost all replicas a marker", bare);
    assertEquals(List.of(), Trust.of(whole).right());
    assertFalse(has(Assumption.NO_MARKER_LOST_ON_ALL, whole));
  }

  @Test
  void correctIsNeverWithdrawnFromAnAnswerWithoutAnAssumption() {
    int judged = 0;
    for (long seed = 100; seed < 100 + Math.max(15, Effort.of(120, 1000)); seed++) {
      RealLife life = new RealLife(MixedFaults.draw(seed).history(), seed);
      PartitionReport bare = compare(life, PARTITION_DIRECTORIES);
      if (bare.verdict() == Verdict.INCONSISTENT && !Trust.of(bare).right().isEmpty()) {
        judged++;
        assertTrue(
            has(Assumption.NO_OUTAGE_OF_OTHERS, bare)
                || has(Assumption.NO_MARKER_LOST_ON_ALL, bare)
                || !Trust.of(compare(life, ".*")).right().isEmpty(),
            "seed " + seed);
      }
    }
    assertTrue(judged > 0);
  }

  @Test
  void anElectionThatOnlyAnEarlierStopRulesOutIsNamed() {
    RealLife life =
        life(
            "leader 3 | k=1 | away 2 | k=- | f=1 | clean | back 2 | g=1 | away 1 | back 1 | h=1 | leader 2 | i=1");
    assertNamed("no leader was elected uncleanly after", compare(life, "kafka[12]/foo-0/.*"));
  }

  private static RealLife life(String history) {
    return new RealLife(History.history("brokers 4 | " + history), 0);
  }

  private static PartitionReport compare(RealLife life, String paths) {
    return life.compareOnly(path -> path.matches(paths), GivenConfig.NONE).partitions().get(0);
  }

  private static boolean has(Assumption assumption, PartitionReport report) {
    return report.findings().stream().anyMatch(finding -> finding.detail().assumes(assumption));
  }

  private static void assertNamed(String assumption, PartitionReport report) {
    assertTrue(
        report.findings().stream()
            .flatMap(finding -> finding.assumptions().stream())
            .anyMatch(each -> each.startsWith(assumption)),
        ComparedHistory.findings(report)::toString);
  }
}
