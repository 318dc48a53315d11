package org.logdiff.cli.output.text;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.Detail.Fact;
import org.logdiff.analysis.assess.ShortIsr;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;

class TimeoutsTest {
  @Test
  void theHeadlineWarnsOfTheCommitUnlessTheOlderRecordsWereCommitted() {
    Detail joined = Detail.of(Fact.JOINS_LATER_TRANSACTION);
    assertTrue(
        headline(joined)
            .endsWith(
                "discards 3 records. A commit exposes the older ones even if they were aborted."));
    assertTrue(headline(joined.with(Fact.COMMITTED, true)).endsWith("discards 3 records."));
    assertTrue(headline(Detail.NONE).endsWith("discards 3 records."));
  }

  @Test
  void theHeadlineSaysThatABlockedCoordinatorEndsNothing() {
    ShortIsr isr = new ShortIsr(0, List.of(1), List.of(2), 2, null);
    assertTrue(
        headline(Detail.NONE.withShortIsrs(List.of(isr)))
            .endsWith("can neither commit nor abort until its brokers are back."));
  }

  private static String headline(Detail detail) {
    Finding finding =
        new FindingBuilder(FindingKind.OPEN_ON_ALL_REPLICAS, "", null, "")
            .at(5)
            .detail(detail.withTimeout(new Detail.Timeout(7, 60_000, 3)))
            .build();
    return Timeouts.ofFindings(PlacedFinding.of("foo-0", List.of(finding), null));
  }
}
