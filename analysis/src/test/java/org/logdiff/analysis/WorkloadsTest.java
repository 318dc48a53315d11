package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.model.CoordinatorWorkload;
import org.logdiff.analysis.model.InternalEntries;
import org.logdiff.analysis.model.InterruptedTransaction;
import org.logdiff.analysis.report.PartitionReport;

/** The ordinary lives lose what a real outage loses, and the comparison misleads in none. */
class WorkloadsTest {
  @ParameterizedTest
  @EnumSource
  void theKilledBrokerMissesTheMarker(InterruptedTransaction transaction) {
    RealLife life = RealLife.killedIn(transaction, transaction.ordinal());

    assertTrue(
        life.aftermath().transactions().stream()
            .map(each -> each.endOffset().orElseThrow())
            .anyMatch(marker ->
                life.witnessed().received().values().stream()
                    .anyMatch(offsets -> !offsets.contains(marker))));
    assertEquals(
        transaction.name().endsWith("RETIRES"),
        life.aftermath().replicas().stream()
            .anyMatch(each -> each.lastStableOffset() < each.logEndOffset()));
    assertNoFailure(life);
  }

  @ParameterizedTest
  @EnumSource
  void theKilledBrokerKeepsEntriesOfAnInternalTopic(CoordinatorWorkload.Kind kind) {
    RealLife life = RealLife.internal(kind, kind.ordinal());
    PartitionReport report = life.compare(Knowledge.NO_METADATA).partitions().get(0);

    assertTrue(
        report.findings().stream()
            .filter(finding -> finding.key() != null)
            .anyMatch(finding -> InternalEntries.keyText(finding.key().bytes()).contains("/job-")));
    assertNoFailure(life);
  }

  private static void assertNoFailure(RealLife life) {
    Tally tally = new Tally();
    tally.add(0, life, Knowledge.NO_METADATA);
    assertEquals(Map.of(), tally.failures);
  }
}
