package org.logdiff.analysis.reader;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * The records that consumers get wrongly, or do not get, because of one finding.
 *
 * @param batches the first of them, by offset
 * @param wrongFromMs before this the replica served them rightly
 * @param surelyWrongFromMs from this on it served them wrongly
 */
record WrongRecords(
    Finding finding,
    Integer nodeId,
    List<OffsetRange> batches,
    long wrongFromMs,
    long surelyWrongFromMs) {
  /** Empty if the finding is about no such records, or if consumers are stuck before them. */
  static Optional<WrongRecords> of(Finding finding, ReplicaSummary replica) {
    List<OffsetRange> records = finding.fault() == null ? List.of() : finding.fault().records();
    List<OffsetRange> batches =
        switch (finding.kind()) {
          case LOST_TOMBSTONE, TOMBSTONE_GONE_BEFORE_CATCH_UP -> records;
          case LOST_ABORT_MARKER, LOST_COMMIT_MARKER, LOST_END_MARKER ->
              records.stream().filter(data -> data.first() < replica.lastStableOffset()).toList();
          case UNEXPLAINED_LOSS -> finding.candidateOffsets();
          default -> List.of();
        };
    if (batches.isEmpty()) {
      return Optional.empty();
    }
    List<TimelineEntry> observed =
        finding.timeline().stream()
            .filter(entry -> entry.confidence() == Confidence.OBSERVED && entry.rule() == null)
            .toList();
    List<TimelineEntry> times = observed.isEmpty() ? finding.timeline() : observed;
    return Optional.of(
        new WrongRecords(
            finding,
            replica.nodeId(),
            batches,
            times.stream().mapToLong(TimelineEntry::fromMs).min().orElse(0),
            times.stream()
                .mapToLong(entry -> Objects.requireNonNullElse(entry.untilMs(), entry.fromMs()))
                .max()
                .orElse(Long.MAX_VALUE)));
  }

  long firstOffset() {
    return batches.get(0).first();
  }

  /** Whether a position comes only from getting one of them. */
  boolean leadsTo(long position) {
    return (finding.kind() == FindingKind.LOST_TOMBSTONE
            || finding.kind() == FindingKind.LOST_ABORT_MARKER)
        && batches.stream().anyMatch(batch -> batch.contains(position - 1));
  }

  String inWords() {
    return switch (finding.kind()) {
          case LOST_TOMBSTONE, TOMBSTONE_GONE_BEFORE_CATCH_UP -> "the deleted value at ";
          case LOST_ABORT_MARKER -> "the aborted records from ";
          case LOST_COMMIT_MARKER -> "the committed records from ";
          case UNEXPLAINED_LOSS -> "the missing records from ";
          default -> "the transaction from ";
        }
        + firstOffset();
  }
}
