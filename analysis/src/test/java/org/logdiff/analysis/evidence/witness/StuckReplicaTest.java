package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.diagnosis.check.CheckedReplica;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.Life;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Effort;

/**
 * Rows "ended but open" and "open without a reason" of table 5.2: a last stable offset that
 * differs, or that a cleaner has passed, has a finding or a reason.
 */
class StuckReplicaTest {
  private static final int HISTORIES = Integer.getInteger("logdiff.histories", 150);
  private static final String BEGUN = "replicas 3 | p1: begin k=0 | roll";

  /** Nothing is left of the transaction, and its producer is forgotten. */
  private static final String COMPACTED =
      BEGUN + "| p1: abort | j=1 | clean | wait 86400000 | expire | j=2 | clean | j=3 | roll";

  /** The segment that it began in is deleted too. */
  private static final String DELETED = COMPACTED + "| old 1 5 | j=4 | i=1 | roll | pass | h=1";

  private static final byte[] SHOWS_OPEN = snapshotOfBegun();

  @Test
  void dataThatIsCompactedAwayAboveTheLogStartHoldsTheLastStableOffset() {
    assertStuck(compare(COMPACTED, dirs -> reopen(dirs.get(1))), "neither the transaction's data");
  }

  @Test
  void theSnapshotsOfAnotherReplicaShowTheEnd() {
    assertStuck(
        compare(
            DELETED,
            dirs -> {
              reopenAndStop(dirs.get(1));
              Files.write(snapshots(dirs.get(0)).get(0), SHOWS_OPEN);
            }),
        "the producer snapshots of kafka1");
  }

  @Test
  void itsOwnCleanerShowsTheEnd() {
    assertStuck(compare(DELETED, dirs -> reopen(dirs.get(1))), "its own cleaner has passed");
  }

  @Test
  void theCoordinatorShowsTheEnd() {
    assertStuck(
        compare(
            DELETED,
            dirs -> {
              reopenAndStop(dirs.get(1));
              dirs.forEach(StuckReplicaTest::timeOut);
            }),
        "COMPLETE_ABORT");
  }

  @Test
  void withoutATraceOfTheEndNobodyIsBlamed() {
    assertOpen(compare(DELETED, dirs -> reopenAndStop(dirs.get(1))), "and it may hang");
  }

  @Test
  void ifAllAreStuckNoneIsBlamed() {
    PartitionReport report =
        compare(
            DELETED,
            dirs -> {
              for (Path dir : dirs) {
                reopen(dir);
              }
            });
    assertEquals(
        List.of("open-on-all-replicas"),
        report.findings().stream().map(finding -> finding.kind().id()).toList());
    assertEquals(1000, report.findings().get(0).producerId());
    assertEquals(Verdict.UNDETERMINED, report.verdict());
  }

  @Test
  void aCopyWithoutItsNewestSnapshotIsNotBlamed() {
    assertOpen(
        compare(
            DELETED,
            dirs -> {
              List<Path> snapshots = snapshots(dirs.get(1));
              for (Path snapshot : snapshots) {
                Files.delete(snapshot);
              }
              Files.write(
                  snapshots.get(0).resolveSibling("%020d.snapshot".formatted(6)), SHOWS_OPEN);
              dirs.forEach(StuckReplicaTest::timeOut);
            }),
        "copy the .snapshot files again");
  }

  /** Here the replicas that are held up are right: the transaction is running. */
  @Test
  void aReplicaThatHasForgottenARunningTransactionBlamesNobody() {
    PartitionReport report =
        ComparedHistory.report(BEGUN + "| j=1 | j=2 | roll | j=3 | start 2 | rebuild 2 from 1");
    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(Verdict.CONSISTENT, report.verdict());
    assertEquals(
        List.of("kafka1", "kafka3"),
        report.notExamined().stream().map(NotExamined::replica).toList());
  }

  @Test
  void aProducerThatHasBegunAgainWillReleaseIt() {
    PartitionReport report =
        compare(DELETED + "| p1: begin k=1", dirs -> reopenAndStop(dirs.get(1)));
    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(
        List.of("kafka2"), report.notExamined().stream().map(NotExamined::replica).toList());
    assertTrue(report.notExamined().get(0).why().contains("next marker ends it"));
  }

  @Test
  void aMarkerThatItLacksBeforeTheRunningTransactionLeavesTheVerdictOpen() {
    assertOpen(
        compare(
            DELETED + "| p1: begin k=1",
            dirs -> {
              reopenAndStop(dirs.get(1));
              Files.write(snapshots(dirs.get(0)).get(0), SHOWS_OPEN);
            }),
        "whose marker will release both");
  }

  @Test
  void aReplicaThatWillBeCopiedAnewIsOnlyBehind() {
    PartitionReport report =
        compare(
            BEGUN
                + "| j=0 | j=1 | start 2 | away 2 | p1: abort | j=2 | roll | j=3 | roll"
                + "| wait 86400000 | j=4 | old 1 6",
            dirs -> dirs.forEach(StuckReplicaTest::timeOut));
    assertEquals(
        List.of(), report.findings().stream().filter(f -> f.producerId() != null).toList());
    assertEquals(List.of(), report.notExamined());
  }

  @Test
  void theFilesOfOneBrokerShowIt() {
    compare(
        DELETED,
        dirs -> {
          reopen(dirs.get(1));
          dirs.forEach(StuckReplicaTest::timeOut);
          assertEquals(List.of(), CheckedReplica.texts(dirs.get(0), "foo-0"));
          assertEquals(
              List.of("hanging-transaction at 0 of producer 1000"),
              CheckedReplica.texts(dirs.get(1), "foo-0"));
        });
  }

  @Test
  @Tag(Effort.SLOW)
  void lastStableOffsetsThatDifferAreNeverPassedOver() {
    AtomicInteger differing = new AtomicInteger();
    Histories.forEach(
        HistoryOptions.small().withTransactions().withLives(Life.ofRandomSteps()),
        0,
        HISTORIES,
        history -> {
          PartitionReport report = ComparedHistory.report(history.replay());
          for (ReplicaSummary stuck : report.replicas()) {
            if (report.replicas().stream().anyMatch(other -> isHeldUp(stuck, other))) {
              differing.incrementAndGet();
              assertFalse(
                  report.findings().isEmpty() && report.notExamined().isEmpty(), stuck::toString);
            }
          }
        });
    assertTrue(differing.get() > 0);
  }

  private static boolean isHeldUp(ReplicaSummary replica, ReplicaSummary other) {
    return replica.logEndOffset().equals(other.logEndOffset())
        && replica.lastStableOffset() < replica.logEndOffset()
        && other.lastStableOffset().equals(other.logEndOffset());
  }

  private static void assertStuck(PartitionReport report, String because) {
    assertEquals(
        List.of("lost-end-marker on kafka2"),
        report.findings().stream().map(f -> f.kind().id() + " on " + f.replica()).toList(),
        report::toString);
    String words = ComparedHistory.words(report.findings().get(0));
    assertTrue(words.contains(because), words);
    assertEquals(List.of("kafka1", "kafka3"), Trust.of(report).right());
  }

  private static void assertOpen(PartitionReport report, String because) {
    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(Verdict.UNDETERMINED, report.verdict(), report::toString);
    assertEquals("kafka2", report.notExamined().get(0).replica());
    assertTrue(report.notExamined().get(0).why().contains(because), report::toString);
  }

  private static PartitionReport compare(String history, ComparedHistory.Change change) {
    return ComparedHistory.report(History.history(history).replay(), change);
  }

  /** What a recovery leaves that has replayed a compacted segment on top of an old snapshot. */
  private static void reopen(Path logDir) throws IOException {
    for (Path snapshot : snapshots(logDir)) {
      Files.write(snapshot, SHOWS_OPEN);
    }
  }

  /** The same, once the log start has passed the cleaner's checkpoint. */
  private static void reopenAndStop(Path logDir) throws IOException {
    reopen(logDir);
    Files.writeString(logDir.resolve("cleaner-offset-checkpoint"), "0\n1\nfoo 0 5\n");
  }

  private static void timeOut(Path logDir) {
    Coordinator coordinator = new Coordinator(2).init().begin("foo-0").fence();
    new InternalLog()
        .states(coordinator.written().subList(3, 4))
        .writeTo(logDir, "__transaction_state-0");
  }

  private static List<Path> snapshots(Path logDir) throws IOException {
    try (Stream<Path> files = Files.list(logDir.resolve("foo-0"))) {
      return files.filter(file -> file.toString().endsWith(".snapshot")).sorted().toList();
    }
  }

  private static byte[] snapshotOfBegun() {
    AtomicReference<byte[]> bytes = new AtomicReference<>();
    compare(BEGUN, dirs -> bytes.set(Files.readAllBytes(snapshots(dirs.get(0)).get(0))));
    return bytes.get();
  }
}
