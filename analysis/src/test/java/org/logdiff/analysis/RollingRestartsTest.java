package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;

/** A rolling restart after an outage does not change which cause is the most likely. */
class RollingRestartsTest {
  /** With this seed there is no metadata log. */
  private static final long NO_LOG = 0;

  /** With this seed the metadata log has nothing but a snapshot. */
  private static final long ONLY_SNAPSHOT = 1;

  private static final String OUTAGE =
      "brokers 4 | properties | k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2 | a=2 | ";

  @ParameterizedTest
  @ValueSource(longs = {NO_LOG, ONLY_SNAPSHOT})
  void aControlledShutdownOfTheLeaderIsNoTruncation(long seed) {
    assertProbablyBroker2(
        compare(
            OUTAGE
                + "away 1 | a=3 | back 1 | away 2 | a=4 | back 2 | away 3 | a=5 | back 3 | clean",
            seed));
  }

  @ParameterizedTest
  @ValueSource(longs = {NO_LOG, ONLY_SNAPSHOT})
  void stopsWithinDifferentTransactionsAreNoMissedAbort(long seed) {
    assertProbablyBroker2(
        compare(
            OUTAGE
                + """
                p1: begin b=1 | away 1 | p1: b=2 commit | back 1 | p1: begin b=3 | away 2
                p1: b=4 commit | back 2 | p1: begin b=5 | away 3 | p1: b=6 commit | back 3
                p1: begin b=7 commit | a=3 | clean
                """,
            seed));
  }

  /** All three snapshots lie at one offset, where a leader epoch begins. */
  @ParameterizedTest
  @ValueSource(longs = {NO_LOG, ONLY_SNAPSHOT})
  void anIdlePartitionShowsNoTruncationEither(long seed) {
    assertProbablyBroker2(
        compare(
            OUTAGE + "away 1 | back 1 | away 2 | back 2 | away 3 | back 3 | a=3 | clean", seed));
  }

  @Test
  void aCleanElectionInTheMetadataLogShowsNoTruncation() {
    String history =
        "replicas 2 | brokers 4 | k=1 | kill 2 | k=- a=1 | clean | back 2 | leader 2 | a=2 | leader 1"
            + " | a=3 | wait 60000 | away 2 | back 2 | away 1 | back 1 | a=4 | clean";
    Witnessed life = History.history(history).witness();
    RealLife trimmed = RealLife.trimmedAt(life.history(), life.aftermath().nowMs() - 30_000);

    assertProbablyBroker2(trimmed.compare(Knowledge.NO_METADATA).partitions().get(0));
    assertEquals(List.of(FindingKind.DISPUTED_VALUE), kinds(compare(history, NO_LOG)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The elected broker was never stopped.
        "brokers 4 | k=1 a=1 a=2 | cut 2 | k=2 | clean | unclean 2 | back 1 3 | a=3 | clean",
        // One truncation is as likely as one outage.
        "replicas 2 | brokers 4 | k=1 a=1 a=2 | away 2 | k=2 | clean | unclean 2 | back 1 | a=3 | clean"
      })
  void anUncleanElectionIsNoRollingRestart(String history) {
    assertEquals(List.of(FindingKind.DISPUTED_VALUE), kinds(compare(history, NO_LOG)));
  }

  /** Two replicas have lost a value in an unclean election, and both show a stop. */
  @ParameterizedTest
  @ValueSource(longs = {3248, 9346, 13441, 27528})
  void otherSignsOfAnUncleanElectionKeepItAsLikely(long seed) {
    Tally tally = new Tally();
    tally.add(seed, RealLife.of(seed), Knowledge.NO_METADATA);

    assertEquals(Map.of(), tally.counts());
  }

  @Test
  void restartsInATrimmedMetadataLogDoNotWeakenTheAnswer() {
    String history =
        "replicas 2 | brokers 4 | properties | k=1 | kill 2 | k=- a=1 | clean | back 2 | p1: begin b=1 commit | wait 60000 | away 1 | a=3 | back 1 | away 2 | a=4 | back 2 | p1: begin b=2 commit | a=5 | clean";
    Witnessed life = History.history(history).witness();
    RealLife trimmed = RealLife.trimmedAt(life.history(), life.aftermath().nowMs() - 30_000);

    assertProbablyBroker2(compare(history, NO_LOG));
    assertProbablyBroker2(trimmed.compare(Knowledge.NO_METADATA).partitions().get(0));
  }

  private static void assertProbablyBroker2(PartitionReport report) {
    assertEquals(List.of(FindingKind.LOST_TOMBSTONE), kinds(report));
    assertEquals("kafka2", report.findings().get(0).replica());
    assertEquals(List.of(), Trust.of(report).right(), "the rival causes are not ruled out");
  }

  private static List<FindingKind> kinds(PartitionReport report) {
    return report.findings().stream().map(Finding::kind).distinct().toList();
  }

  private static PartitionReport compare(String history, long seed) {
    return new RealLife(History.history(history), seed)
        .compare(Knowledge.NO_METADATA)
        .partitions()
        .get(0);
  }
}
