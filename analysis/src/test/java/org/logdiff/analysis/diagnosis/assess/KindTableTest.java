package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;

/** The columns of a row must not contradict each other. */
class KindTableTest {
  @ParameterizedTest
  @EnumSource
  void anErrorIsNeverConsistentAndOnlyAnErrorIsInconsistent(FindingKind kind) {
    assertNotEquals(
        kind.severity() == Severity.ERROR ? Verdict.CONSISTENT : Verdict.INCONSISTENT,
        KindTable.of(kind).verdict());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "MARKER_LOST_ON_ALL_REPLICAS")
  void aReplicaLacksATombstoneOrMarkerExactlyIfItWasOutOfTheIsr(FindingKind kind) {
    KindTable row = KindTable.of(kind);
    boolean lacksOne = row.lack() == Lack.TOMBSTONE || row.lack().isMarker();
    assertEquals(lacksOne, row.event() == LifeEvent.AWAY);
    assertEquals(lacksOne, row.meaning().isWorsenedByCompaction());
  }

  @ParameterizedTest
  @EnumSource
  void aReplicaHasADivergentTailExactlyIfItsLogIsTruncated(FindingKind kind) {
    KindTable row = KindTable.of(kind);
    assertEquals(
        row.divergence().mayCostCommittedRecords()
            || row.divergence() == Divergence.UNCOMMITTED_TAIL,
        row.event() == LifeEvent.TAIL_CUT_OFF);
  }
}
