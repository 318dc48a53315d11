package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;

/** Histories in which a finding or the list of keys easily says more, or less, than is true. */
class ExactClaimsTest {
  @Test
  void aTombstoneThatMayHaveBeenRemovedWithItsTransactionIsNotCalledMissedForCertain() {
    Finding finding =
        onlyFinding(
            """
            replicas 3 | k=1 | p1: begin k=- | kill 3 | p1: commit | f=1 | clean | back 3
            p1: begin j=1 abort | f=2 | clean
            """);

    assertTrue(
        finding.summary().startsWith("kafka3 missed a tombstone or COMMIT marker;"),
        finding::summary);
  }

  @Test
  void everyProducerIsNamedWhoseAbortCanHaveMisledTheCleaner() {
    Finding finding =
        onlyFinding(
            """
            replicas 3 | k1=1 | p4: begin | p4: [k1=- =v] | kill 1 | p4: abort | p4: begin hot=- commit
            p3: commit | roll 2 | pass 2 | roll 3 | f=2 | roll 2 | pass 2 | pass 3 | wait 1000 | f=1 | roll 2
            pass 2 | back 1 | roll 1 | fullpass 1 | wait 1000 | f=4 | roll 1 | pass 1
            """);

    assertTrue(
        finding.summary().contains("ABORT marker, most likely of producer 1001 or 1002,"),
        finding::summary);
    assertNull(finding.producerId());
    assertTrue(finding.candidateOffsets().stream().anyMatch(place -> place.contains(3)));
  }

  @Test
  void aLostCommitMayHaveBeenWhereAnotherReplicaHasAnEmptiedMarker() {
    Finding finding =
        onlyFinding(
            """
            replicas 2 | brokers 4 | k0=1 | p4: begin k2=- | away 1 | p4: commit | p1: k2=2 | p1: k0=- | u=-
            p3: abort | roll 2 | fullpass 2 | fullpass 2 | wait 1000 | fullpass 2 | back 1 | p4: fence
            roll 1 | fullpass 1
            """);

    assertEquals(2, finding.offset());
  }

  /** kafka1 has missed the first COMMIT, so its snapshot joins two transactions. */
  @Test
  void theEndOfATransactionThatOnlyASnapshotShowsIsAnAssumption() {
    Finding finding =
        onlyFinding(
            """
            replicas 3 | policy compact,delete | p1: begin k=1 | k=2 | away 1 | p1: commit | f=1
            clean 2 | back 1 from 2 | p1: begin j=- | roll | old 2 25 | p1: commit | roll 1 | fullpass 1
            wait 1000 | f=4 | roll 1 | pass 1 | kill 1 | unflushed 1 5 | back 1
            """);

    assertTrue(finding.hasAssumedPlace(), finding::summary);
  }

  /** The log start passes an open transaction; then kafka2 compacts its ABORT away, and crashes. */
  private static final String REPLAYED =
      """
      replicas 3 | policy compact,delete | p1: begin a=1 | roll | p1: abort | b=1 | old 1 1 | clean
      kill 2 | unflushed 2 1 | back 2
      """;

  @Test
  void aMarkerThatARecoveryHasUndoneIsNotCalledMissed() {
    Finding finding = onlyFinding(REPLAYED);

    assertEquals("kafka2", finding.replica());
    assertEquals(LifeEvent.CRASH_RECOVERY, finding.fault().event());
    assertEquals(Confidence.INFERRED, finding.confidence());
    assertTrue(finding.summary().contains("open again"), finding::summary);
  }

  /** A full pass begins by deleting the cleaner's checkpoint. */
  @Test
  void withoutTheCleanersCheckpointTheOutagesShowThatTheMarkerWasReceived() {
    Finding finding = onlyFinding(REPLAYED + " | fullpass 2");

    assertEquals(LifeEvent.CRASH_RECOVERY, finding.fault().event());
    assertTrue(finding.reasoning().toString().contains("had no outage"));
  }

  @Test
  void bothCausesAreNamedIfNothingTellsARecoveryFromAMissedMarker() {
    RealLife life = new RealLife(History.history(REPLAYED + " | fullpass 2"), 3);
    Finding finding = life.compare(Knowledge.NO_METADATA).partitions().get(0).findings().get(0);

    assertTrue(finding.summary().contains("either it missed the marker, or"), finding::summary);
    assertEquals(
        List.of(LifeEvent.AWAY, LifeEvent.CRASH_RECOVERY),
        finding.readings().stream().map(cause -> cause.faults().get(0).event()).toList());
  }

  @Test
  void aTrueStatementThatThereWasNoOutageIsNotRefutedByARecovery() {
    RealLife life = new RealLife(History.history(REPLAYED + " | fullpass 2"), 3);
    PartitionReport report = life.compare(Knowledge.STATEMENTS).partitions().get(0);

    assertEquals(Optional.of(List.of()), life.statement(Knowledge.STATEMENTS).outages());
    assertEquals(List.of(), report.background().premises().contradictions());
  }

  /** The replica's cleaner has stopped at the open transaction, below the marker. */
  @Test
  void aMarkerThatTheReplicasCleanerNeverReachedWasMissed() {
    Finding finding =
        onlyFinding(
            """
            replicas 3 | policy compact,delete | f=0 | roll | pass 1 | p1: begin k=1 | away 1 | p1: abort | f=1
            clean 2 | clean 3 | back 1 from 2 | start 2
            """);

    assertEquals(LifeEvent.AWAY, finding.fault().event());
    assertEquals(List.of(), finding.readings());
  }

  /** Compaction has left a gap within the transaction, and the COMMIT is in the missing segment. */
  @Test
  void aGapWithinATransactionIsNotTakenForAMarkerThatWasNotCopied() {
    PartitionReport report =
        report(
            """
            replicas 3 | brokers 4 | p4: begin | p4: [k3=v12 k2=v13] | [k1=- k1=-] | p4: [k1=- k1=v19 k3=v20]
            p6: [k1=- k6=v22] | roll 2 | p1: begin | p1: k6=v24 | kill 2 | p7: [k3=v32 k4=v33] | p1: abort
            p4: commit | roll 1 | pass 1 | f=2 | roll 1 | pass 1 | wait 1000 | f=1 | roll 1 | pass 1 | back 2 | k2=v
            wait 86400000 | expire | roll 1 | pass 1 | roll 2 | pass 2 | roll 3 | pass 3 | f=3 | roll 1 | pass 1
            fullpass 3 | wait 1000 | fullpass 1 | fullpass 3 | lacks 2 1
            """);

    assertEquals(List.of("missing-segment on kafka2 at 9"), ComparedHistory.findings(report));
  }

  @Test
  void aMarkerInASegmentThatWasNotCopiedIsNotCalledMissed() {
    PartitionReport report =
        report(
            """
            replicas 3 | brokers 4 | f=1 | roll 1 | p1: begin k=- | roll 1 | p1: timeout | rollnext | cut 3
            k=2 | unclean 3 | wait 86400000 | expire 3 | k=3 | roll 3 | fullpass 3 | wait 1000 | fullpass 3 | lacks 1 2
            """);

    assertEquals(
        List.of("missing-segment on kafka1 at 2"),
        ComparedHistory.findings(report).stream()
            .filter(each -> !each.startsWith("conflicting"))
            .toList());
  }

  @Test
  void aMissingSegmentDoesNotHideThatItsReplicaHasEmptiedAMarkerWhichAnotherNeeds() {
    PartitionReport report =
        report(
            """
            replicas 3 | p1: begin k1=1 | rollnext | cut 3 | p1: abort | pass 1 | roll 1 | fullpass 1 | wait 1000
            p2: begin | p2: [k4=- k1=2] | cut 2 | roll 1 | fullpass 1 | lacks 1 1
            """);

    assertTrue(ComparedHistory.findings(report).contains("marker-at-risk on kafka3 at 1"));
  }

  @Test
  void aStuckTransactionWithTimestampsFromTheFutureIsNotTakenForRunning() {
    PartitionReport report =
        report(
            """
            replicas 3 | policy compact,delete | f=1 | clocks 432000000 | p1: begin k=- | roll | p1: abort | old 1 29
            roll 3 | fullpass 3 | wait 1000 | fullpass 3 | kill 3 | unflushed 3 1 | back 3 | wait 86400000
            expire | leader 2 | rollnext | p2: commit | old 2 39
            """);

    assertEquals(
        List.of("kafka3"),
        report.notExamined().stream()
            .filter(NotExamined::leavesVerdictOpen)
            .map(NotExamined::replica)
            .toList());
  }

  @Test
  void aKeyIsListedWhoseLaterRecordWaitsBehindARunningTransaction() {
    String lostTombstone = "replicas 3 | k=1 | cut 1 | k=- f=1 | clean | back 1 | ";

    assertEquals(List.of("k"), keys(report(lostTombstone + "p1: begin j=1 | k=2")));
    assertEquals(List.of(), keys(report(lostTombstone + "p1: begin j=1 | k=2 | p1: commit")));
  }

  @Test
  void noKeyIsListedForAMarkerInASegmentThatWasNotCopied() {
    assertEquals(
        List.of(),
        keys(
            report("replicas 3 | p1: begin k=1 | roll 3 | p1: commit | roll 3 | j=1 | lacks 3 1")));
  }

  private static List<String> keys(PartitionReport report) {
    return report.background().differingKeys().listed().stream()
        .map(each -> each.key().bytes().toString())
        .toList();
  }

  private static Finding onlyFinding(String history) {
    PartitionReport report = report(history);
    assertEquals(1, report.findings().size(), () -> ComparedHistory.findings(report).toString());
    return report.findings().get(0);
  }

  /** Also holds the report to the judges of the campaign. */
  private static PartitionReport report(String history) {
    RealLife life = new RealLife(History.history(history), 3);
    Tally tally = new Tally();
    tally.add(3, life, Knowledge.METADATA);
    tally.inexact.keySet().removeIf(kind -> kind.startsWith(ClaimCheck.Flaw.SECOND_OF_TWO.name()));
    assertEquals("{}", tally.counts().toString());
    return life.compare(Knowledge.METADATA).partitions().get(0);
  }
}
