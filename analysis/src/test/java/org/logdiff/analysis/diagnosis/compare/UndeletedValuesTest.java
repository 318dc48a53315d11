package org.logdiff.analysis.diagnosis.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.NotedHistory;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;

/** A value that a replica has which was in sync all the time was never deleted. */
class UndeletedValuesTest {
  /**
   * Replica 2 takes the aborted tombstone at 1 for committed, and of it and its ABORT nothing is
   * left.
   */
  private static final String VANISHED_ABORT =
      """
      k=v | p1: begin | p1: k=- | kill 2 | p1: abort | p1: begin | p1: j=v | p1: commit | clean 1 3
      back 2 | clean 2
      """;

  @Test
  void theOneWithoutTheValueMissedAnAbort() {
    assertEquals(List.of("lost-abort-marker on kafka2 at 2"), found(VANISHED_ABORT));
  }

  @Test
  void withoutMetadataTheTombstoneMayHaveBeenLostOnTheOthers() {
    assertEquals(
        List.of("disputed-value on null at 0"),
        ComparedHistory.findings(ComparedHistory.report(VANISHED_ABORT)));
  }

  @Test
  void aTombstoneThatIsNotCleanedYetIsThere() {
    assertEquals(List.of(), found("k=v | k=- | j=v | clean 2 3"));
  }

  @Test
  void aTombstoneInAnOpenTransactionDeletesNothing() {
    assertEquals(List.of(), found("k=v | p1: begin | p1: k=- | j=v | clean 2 3"));
  }

  @Test
  void anAbortedTombstoneDeletesNothing() {
    assertEquals(List.of(), found("k=v | p1: begin | p1: k=- | p1: abort | j=v | clean 2 3"));
  }

  /**
   * Replica 2 has the value, and was away when the tombstone, or the COMMIT after it, was written.
   */
  @Test
  void oneThatWasAwayMayHaveMissedTheTombstone() {
    assertEquals(
        List.of("lost-tombstone on kafka2 at 1"),
        found("k=v | kill 2 | k=- | j=v | clean 1 3 | back 2"));
    assertEquals(
        List.of("lost-commit-marker on kafka2 at 2"),
        found("k=v | p1: begin | p1: k=- | kill 2 | p1: commit | clean 1 3 | back 2"));
  }

  /** Replicas 1 and 3 are away, one after the other, before the value is written. */
  private static String afterAbsences(long absentMs, long waitMs) {
    return "kill 1 | j=v | wait %d | back 1 | kill 3 | i=v | wait %d | back 3 | wait %d | "
            .formatted(absentMs, absentMs, waitMs)
        + VANISHED_ABORT;
  }

  /** No broker's clock dates the value, and its producer's may have been ahead. */
  @Test
  void oneThatWasAwayShortlyBeforeMayHaveMissedTheTombstone() {
    assertEquals(List.of("disputed-value on null at 2"), found(afterAbsences(1000, 3_500_000)));
  }

  /**
   * No tombstone goes before delete.retention.ms is over, which is a second here; and no leader had
   * missed one, from which they could have been made anew.
   */
  @Test
  void whoWasAwayForAShortTimeHasMissedNothing() {
    assertEquals(List.of("lost-abort-marker on kafka2 at 4"), found(afterAbsences(900, 0)));
  }

  /**
   * Its files were copied before the tombstone was written, and the metadata knows of no absence.
   */
  @Test
  void oneThatEndsEarlierMayStillGetTheTombstone() {
    PartitionReport report = ofEarlierCopy("k=v").partitions().get(0);

    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(Verdict.CONSISTENT, report.verdict());
  }

  /** A lost segment leaves the same files, and Kafka's default keeps a tombstone for a day. */
  @Test
  void aTombstoneBetweenTwoCopiesExcusesNothingUnlessItsRetentionIsShort() {
    ComparisonReport whole = ofEarlierCopy("properties | k=v");
    PartitionReport report = whole.partitions().get(0);

    assertEquals(List.of(), ComparedHistory.findings(report));
    assertEquals(Verdict.UNDETERMINED, report.verdict());
    assertEquals(
        List.of("kafka1", "kafka3"),
        report.notExamined().stream()
            .filter(note -> note.leavesVerdictOpen() && note.why().contains("delete.retention.ms"))
            .map(NotExamined::replica)
            .toList());
    assertEquals(
        List.of("copy-again", "copy-again"),
        Comparison.resultOf(EvidenceView.shared(), whole).plan().actions().stream()
            .map(each -> each.type().id())
            .toList());
  }

  /** Replica 2 is copied first, and has a value that the others lack. */
  private static ComparisonReport ofEarlierCopy(String byMetadata) {
    Aftermath files = History.history("k=v | cut 2 | k=- | j=v | clean 1 3").replay();
    return ComparedHistory.compare(files, NotedHistory.noted(History.history(byMetadata)));
  }

  /** What the metadata says of the cluster is true. */
  private static List<String> found(String text) {
    History history = History.history(text);
    return ComparedHistory.findings(
        ComparedHistory.report(history.replay(), NotedHistory.noted(history)));
  }
}
