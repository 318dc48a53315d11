package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.assess.ReplicaStates;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;

/** A broker missed a marker and a tombstone, and the files no longer show its outage. */
class OldMarkerLossTest {
  private static final String AFTERWARDS =
      " | d=- f=1 f=2 f=3 f=4 | q: begin g commit | wait 90000000 | expire | clean | back 2"
          + " | h=1 | away 1 | back 1 | h=2 | away 2 | back 2 | h=3 | away 3 | back 3 | h=4 h=5 | q: begin i commit | clean";

  @Test
  void aStuckReplicaIsWrongEvenIfTheOthersMayHaveLostValuesToo() {
    PartitionReport report =
        ComparedHistory.report("d | p: begin x y | kill 2 | p: abort" + AFTERWARDS);
    Finding marker = marker(report);

    assertTrue(marker.readings().stream().anyMatch(cause -> "kafka1".equals(cause.replica())));
    assertFalse(ReplicaStates.isOnlyProbable(marker));
    assertEquals(
        List.of("kafka2"), Assessment.of(PartitionFacts.of(report)).names(ReplicaState.WRONG));
    assertEquals(List.of(), Trust.of(report).right());
  }

  @Test
  void olderValuesOnTheOtherReplicasSpeakForAnAbort() {
    Finding marker =
        marker(
            ComparedHistory.report(
                "d x=1 y=1 | p: begin x=2 y=2 | kill 2 | p: abort begin z commit" + AFTERWARDS));

    assertEquals(FindingKind.LOST_ABORT_MARKER, marker.kind());
    assertEquals(Confidence.INFERRED, marker.confidence());
    assertTrue(ComparedHistory.words(marker).contains("committed, and the value at 3 on kafka1"));
  }

  @Test
  void oneOlderValueOnOneOtherReplicaIsEnough() {
    PartitionReport report =
        ComparedHistory.report(
            "replicas 2 | d x=1 | p: begin x=2 | kill 2 | p: abort begin z commit"
                + AFTERWARDS.replace(" | away 3 | back 3", ""));

    assertEquals(FindingKind.LOST_ABORT_MARKER, marker(report).kind());
  }

  private static Finding marker(PartitionReport report) {
    return report.findings().stream()
        .filter(each -> KindTable.of(each).lack().isMarker())
        .findFirst()
        .orElseThrow();
  }
}
