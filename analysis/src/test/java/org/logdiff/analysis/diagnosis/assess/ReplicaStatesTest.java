package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.names;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.orBlaming;
import static org.logdiff.analysis.report.FindingKind.DISPUTED_VALUE;
import static org.logdiff.analysis.report.FindingKind.DIVERGED_TAIL;
import static org.logdiff.analysis.report.FindingKind.LINGERING_TOMBSTONES;
import static org.logdiff.analysis.report.FindingKind.LOST_ABORT_MARKER;
import static org.logdiff.analysis.report.FindingKind.LOST_TOMBSTONE;
import static org.logdiff.analysis.report.FindingKind.MARKER_LOST_ON_ALL_REPLICAS;
import static org.logdiff.analysis.report.FindingKind.START_LOSES_RECORDS;
import static org.logdiff.analysis.report.FindingKind.UNEXPLAINED_LOSS;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;

/** Each condition that keeps a replica from being called correct. */
class ReplicaStatesTest {
  @Test
  void oneReplicaAloneIsNotCorrect() {
    assertStates("NOT_COMPARED", new StatedPartition().logs("0-20"));
    assertFalse(new StatedPartition().logs("0-20").assess().isCompared());
  }

  @Test
  void aGapInTheExaminationLeavesItsReplicaInDoubt() {
    assertStates(
        "IN_DOUBT CORRECT CORRECT", new StatedPartition().withGap("k1", NotExamined.Cause.OTHER));
  }

  @Test
  void aMarkerThatAllLackLeavesNoneCorrectUnlessAnotherFaultNeedsASource() {
    FindingBuilder onAll = finding(MARKER_LOST_ON_ALL_REPLICAS, null);
    assertStates("IN_DOUBT IN_DOUBT IN_DOUBT", new StatedPartition(onAll));
    assertStates(
        "CORRECT WRONG CORRECT", new StatedPartition(onAll, finding(LOST_TOMBSTONE, "k2")));
    assertStates(
        "CORRECT CORRECT CORRECT", new StatedPartition(finding(LINGERING_TOMBSTONES, null)));
  }

  @Test
  void aMarkerThatWasReplacedOnAllLeavesNoneCorrectIfKeysRepairTheRest() {
    FindingBuilder replaced =
        finding(MARKER_LOST_ON_ALL_REPLICAS, null)
            .detail(FindingDetail.of(it -> it.marker.replacedBy = Lack.COMMIT));
    assertStates(
        "IN_DOUBT WRONG IN_DOUBT", new StatedPartition(replaced, finding(LOST_TOMBSTONE, "k2")));
  }

  @Test
  void aDisputedValueIsAContradiction() {
    assertTrue(new StatedPartition(finding(DISPUTED_VALUE, null)).assess().isContradictory());
    assertFalse(new StatedPartition().assess().isContradictory());
  }

  @Test
  void onlyACauseThatBlamesAnotherReplicaCastsDoubt() {
    FindingBuilder doubted = orBlaming("k1", finding(LOST_TOMBSTONE, "k2"));
    assertStates("NOT_RULED_OUT PROBABLY_WRONG IN_DOUBT", new StatedPartition(doubted));
    assertStates(
        "NOT_RULED_OUT WRONG IN_DOUBT",
        new StatedPartition(doubted, finding(LOST_ABORT_MARKER, "k2")));
    assertStates(
        "CORRECT WRONG CORRECT",
        new StatedPartition(orBlaming("k2", finding(LOST_TOMBSTONE, "k2"))));
  }

  @Test
  void aCorrectReplicaReachesBeyondWhatAnotherLacks() {
    List<OffsetRange> gap = List.of(new OffsetRange(5, 15));
    FindingBuilder loss = finding(UNEXPLAINED_LOSS, "k2").among(null, gap);
    assertStates("CORRECT WRONG", new StatedPartition(loss).logs("0-10 0-20"));
    assertStates(
        "BEHIND WRONG",
        new StatedPartition(loss.detail(FindingDetail.of(it -> it.files.blocksFollower = true)))
            .logs("0-10 0-20"));
    assertStates(
        "CORRECT DIVERGED_TAIL",
        new StatedPartition(finding(DIVERGED_TAIL, "k2").at(15)).logs("0-10 0-20"));
  }

  @Test
  void aReplicaThatLacksWhatAnElectionWouldDestroyIsNotCorrect() {
    Hazard election =
        new Hazard(Hazard.Cause.ELECTS_SHORT_LOG, Path.of("k2"), new OffsetRange(10, 19), "");
    assertStates(
        "BEHIND UNSAFE_TO_START",
        new StatedPartition(finding(START_LOSES_RECORDS, "k2").detail(FindingDetail.of(election)))
            .logs("0-10 0-10"));
  }

  @Test
  void anEarlierCopyIsCorrectOnlyIfItReachesBeyondTheLoss() {
    assertStates(
        "CORRECT WRONG CORRECT",
        new StatedPartition(finding(LOST_TOMBSTONE, "k2")).logs("0-6 0-20 0-20").copiedFirst(1));
    assertStates(
        "BEHIND WRONG CORRECT",
        new StatedPartition(finding(LOST_TOMBSTONE, "k2")).logs("0-5 0-20 0-20").copiedFirst(1));
  }

  @Test
  void theReplicasOfAStateAreNamed() {
    Assessment partition = new StatedPartition(finding(LOST_TOMBSTONE, "k2")).assess();
    assertEquals(
        List.of("k1", "k3"),
        new ReplicaStates(partition.findings(), List.of(), Placement.UNKNOWN)
            .names(partition.facts().replicas(), ReplicaState.CORRECT));
    assertEquals(List.of("k1", "k3"), partition.correctNames());
    assertEquals(List.of("k2"), partition.names(ReplicaState.WRONG));
    assertEquals("k2", names(partition.wrong()));
    assertEquals("k1 k3", names(partition.sources()));
  }

  private static void assertStates(String expected, StatedPartition partition) {
    assertEquals(
        expected,
        partition.assess().replicas().stream()
            .flatMap(replica -> replica.states().stream())
            .map(Enum::name)
            .collect(Collectors.joining(" ")));
  }
}
