package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Effort;

/** The first histories of {@link MixedFaultsCampaign}, and some rare ones. */
class MixedFaultsTest {
  @Test
  void noReplicaIsJudgedAgainstWhatTheProducersWereTold() {
    int count = Math.max(7, Effort.of(60));

    MixedFaultsCampaign campaign = new MixedFaultsCampaign(LongStream.range(0, count));

    assertEquals(List.of(), campaign.problems());
    assertTrue(campaign.differing() > count / 20);
  }

  @Test
  void aReplicaCanMissTheMarkerThatTakesTheLostOnesPlace() {
    MixedFaultsCampaign campaign =
        new MixedFaultsCampaign(LongStream.of(6993, 7726, 7781, 9030, 9829, 19213, 26543));

    assertEquals(List.of(), campaign.problems());
    assertTrue(campaign.differing() >= 5);
  }

  @Test
  void aTruncatedTombstoneIsSuspectedWithoutACleanerCheckpoint() {
    MixedFaultsCampaign campaign =
        new MixedFaultsCampaign(LongStream.of(4534, 11886, 14968, 26731));

    assertEquals(List.of(), campaign.problems());
    assertEquals(4, campaign.differing());
  }

  @ParameterizedTest
  @ValueSource(strings = {"metadata log", "nothing"})
  void aTruncatedMarkerStopsOnlyTheReplicaThatStillHasTheData(String given) {
    PartitionReport report =
        compare(
            "brokers 3 | p1: begin k=1 | away 2 | p1: abort | p1: begin f=1 commit | clean | unclean 2 | g=1 | back 1 3",
            given);

    assertEquals(Verdict.INCONSISTENT, report.verdict());
    assertEquals(
        List.of("kafka2"),
        report.findings().stream()
            .flatMap(each -> each.effects().stream())
            .filter(each -> each.seen() != null && each.seen().kind() == Effect.Kind.STUCK)
            .flatMap(each -> each.replicas().stream())
            .toList());
  }

  /** The cleaners have kept the producer's last batch, without its record. */
  @Test
  void anEmptiedBatchShowsThatAnOpenTransactionHadEnded() {
    PartitionReport report =
        compare(
            "brokers 3 | p1: begin k=1 | away 2 | p1: abort | f=1 | clean | unclean 2 | g=1 | back 1 3",
            "nothing");

    assertEquals(
        List.of(FindingKind.OPEN_ON_ALL_REPLICAS),
        report.findings().stream().map(Finding::kind).toList());
  }

  /**
   * Broker 1 fetches a compacted log, so its checkpoint has the new leader epoch begin too late.
   */
  @Test
  void aSkippedMarkerIsFoundByTheLeaderEpochsOfAllReplicas() {
    assertNamesSkippedMarker(
        "brokers 4 | p1: protocol 1 | p1: begin k=1 | away 3 1 | p1: commit-skipped | back 3 | p1: begin j=1 abort | away 3 | p1: begin f=1 commit | clean | back 1 3");
  }

  @Test
  void anEarlierMissedMarkerDoesNotHideASkippedOne() {
    assertNamesSkippedMarker(
        "brokers 4 | p1: begin k=1 | away 2 | p1: abort | f=1 | clean | p1: begin j=1 | away 3 | p1: abort-skipped | back 2 3 | g=1");
  }

  private static void assertNamesSkippedMarker(String history) {
    PartitionReport report = compare(history, "metadata log");

    assertTrue(
        report.findings().stream()
            .anyMatch(each -> each.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS),
        ComparedHistory.findings(report)::toString);
  }

  private static PartitionReport compare(String history, String given) {
    return new WrittenCase("history: " + history + "\ngiven: " + given)
        .compare()
        .partitions()
        .get(0);
  }
}
