package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;
import static org.logdiff.analysis.report.FindingKind.LOST_ABORT_MARKER;
import static org.logdiff.analysis.report.FindingKind.UNEXPLAINED_LOSS;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;

class MissedKindsTest {
  @Test
  void onlyALostSegmentOfTheSameReplicaStandsInForAMissedMarker() {
    assertTrue(mayBeSegment(LOST_ABORT_MARKER, null));
    assertFalse(mayBeSegment(LOST_ABORT_MARKER, "k1"));
    assertFalse(mayBeSegment(UNEXPLAINED_LOSS, null));
  }

  /** A finding on k2, whose second cause is a lost segment on that replica or on another. */
  private static boolean mayBeSegment(FindingKind kind, String other) {
    List<Fault> lost = List.of(Fault.of(LifeEvent.LOST_SEGMENT, List.of()));
    return MissedKinds.isMissedOrLostWithSegment(
        finding(kind, "k2")
            .causes(
                List.of(
                    new Reading(kind, List.of()),
                    new Reading(UNEXPLAINED_LOSS, other, List.of(), lost)))
            .build());
  }
}
