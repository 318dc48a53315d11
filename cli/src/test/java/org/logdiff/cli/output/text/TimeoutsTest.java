package org.logdiff.cli.output.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;

class TimeoutsTest {
  @Test
  void theHeadlineWarnsOfTheCommitUnlessTheOlderRecordsWereCommitted() {
    FindingDetail joined = FindingDetail.of(it -> it.open.joinsLaterTransaction = true);
    assertTrue(
        headline(joined)
            .endsWith(
                "discards 3 records. A commit exposes any older open records, even aborted ones."));
    assertTrue(
        headline(joined.with(it -> it.open.isCommitted = true)).endsWith("discards 3 records."));
    assertTrue(headline(FindingDetail.NONE).endsWith("discards 3 records."));
  }

  @Test
  void theHeadlineSaysThatABlockedCoordinatorEndsNothing() {
    ShortIsr isr = new ShortIsr(0, List.of(1), List.of(2), 2, null);
    for (FindingDetail blocked :
        List.of(
            FindingDetail.NONE.withShortIsrs(List.of(isr)),
            FindingDetail.of(it -> it.open.mayCoordinatorBeDown = true))) {
      assertTrue(
          headline(blocked).endsWith("can neither commit nor abort until its brokers are back."));
    }
  }

  @Test
  void anIsrThatMayBeLargeEnoughBlocksNoCoordinator() {
    for (ShortIsr isr :
        List.of(
            new ShortIsr(0, List.of(1), List.of(2), null, null),
            new ShortIsr(null, List.of(1), List.of(2), 2, null))) {
      assertTrue(headline(FindingDetail.NONE.withShortIsrs(List.of(isr))).endsWith("3 records."));
    }
  }

  @Test
  void aTimeoutThatHasPassedIsNoDeadline() {
    assertEquals(
        " A transaction timed out at 1970-01-01 00:01:00 UTC. Unless its producer commits first, the coordinator aborts it as soon as it can, which discards 3 records.",
        headline(FindingDetail.NONE, true));
  }

  @Test
  void recordsWithoutAKnownTimeoutMakeTheCountALowerBound() {
    List<Finding> findings =
        List.of(
            finding(FindingDetail.NONE.withTimeout(new FindingDetail.Timeout(7, 60_000, 3, false))),
            finding(FindingDetail.of(it -> it.open.mayBeginEarlier = true)));
    assertTrue(
        Timeouts.ofFindings(PlacedFinding.of("foo-0", findings, null))
            .endsWith(
                "at least 3 records. A commit exposes any older open records, even aborted ones."));
  }

  private static String headline(FindingDetail detail) {
    return headline(detail, false);
  }

  private static String headline(FindingDetail detail, boolean hasPassed) {
    Finding finding =
        finding(detail.withTimeout(new FindingDetail.Timeout(7, 60_000, 3, hasPassed)));
    return Timeouts.ofFindings(PlacedFinding.of("foo-0", List.of(finding), null));
  }

  private static Finding finding(FindingDetail detail) {
    return new FindingBuilder(FindingKind.OPEN_ON_ALL_REPLICAS, "", null, "")
        .at(5)
        .detail(detail)
        .build();
  }
}
