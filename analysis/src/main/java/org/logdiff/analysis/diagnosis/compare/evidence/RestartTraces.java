package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedAbsences;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;

/**
 * What a replica's own files show of its broker's restarts, and of its having copied a compacted
 * log.
 *
 * <p>A broker writes a producer snapshot at its log end when it stops, recovers or truncates. Only
 * its next start deletes one that lies at no segment's base. Source: {@code
 * ProducerStateManager.removeStraySnapshots}, {@code UnifiedLog.rebuildProducerState}, Kafka 4.2.1.
 */
final class RestartTraces {
  private final int number;
  private final Replica replica;
  private final TransactionLedger ledger;
  private final boolean isBehind;
  private final RecordGaps gaps;
  private final List<Replica.SnapshotAt> stops;
  private final OptionalLong lastStopOffset;

  /**
   * The highest offset at which a leader epoch begins on another replica and not on this one, which
   * therefore fetched there when the records were compacted already; -1 for none.
   */
  private final long lateEpochOffset;

  RestartTraces(PartitionContext context, int r, TransactionLedger ledger, RecordGaps gaps) {
    number = r;
    this.ledger = ledger;
    replica = context.replicas().get(r);
    isBehind = context.isBehind(r) && !context.ranges().get(r).wasReadEarlier();
    this.gaps = gaps;
    stops = stopsOf(replica);
    lastStopOffset = stops.stream().mapToLong(Replica.SnapshotAt::offset).max();
    lateEpochOffset = lateEpochOffset(context, replica);
  }

  /** The snapshots that no segment roll explains, the earliest first. */
  static List<Replica.SnapshotAt> stopsOf(Replica replica) {
    return replica.snapshots().stream()
        .filter(each -> replica.covers(each.offset()) && !replica.isSegmentBase(each.offset()))
        .toList();
  }

  /** See {@link #lateEpochOffset}. */
  static long lateEpochOffset(PartitionContext context, Replica replica) {
    return context.replicas().stream()
        .flatMap(other -> other.leaderEpochs().entries().stream())
        .filter(entry -> replica.covers(entry.startOffset()) && isLateFor(replica, entry))
        .mapToLong(LeaderEpochs.Entry::startOffset)
        .max()
        .orElse(-1);
  }

  private static boolean isLateFor(Replica replica, LeaderEpochs.Entry entry) {
    return replica.inventory().has(EvidenceKind.LEADER_EPOCHS)
        && replica.leaderEpochs().epochAt(entry.startOffset()).orElse(-1) < entry.epoch();
  }

  Presence since(long offset) {
    if (isBehind || lateEpochOffset > offset || stoppedBeforeGapAbove(offset)) {
      return Presence.AWAY;
    }
    OptionalLong lastStop = lastStopOffset();
    if (lastStop.isPresent()) {
      return lastStop.getAsLong() <= offset ? Presence.RUNNING : Presence.UNKNOWN;
    }
    return lateEpochOffset < 0 && replica.inventory().has(EvidenceKind.PRODUCER_SNAPSHOTS)
        ? Presence.NO_TRACE
        : Presence.UNKNOWN;
  }

  /** Whether absences in the text logs explain all that the files show above an offset. */
  boolean areExplained(long offset, LoggedAbsences lines) {
    return !isBehind
        && (lateEpochOffset <= offset || lines.explainsLateFetchOf(lateEpochOffset))
        && stops.stream()
            .allMatch(stop -> stop.offset() <= offset || lines.explainsStopAt(stop.offset()));
  }

  /** Where its log ended at the last restart or truncation that shows. */
  OptionalLong lastStopOffset() {
    return lastStopOffset;
  }

  /** The same for the first. The snapshot of a final stop, at the log end, does not count. */
  OptionalLong firstStopOffset() {
    return stops.stream().mapToLong(Replica.SnapshotAt::offset).min();
  }

  private boolean stoppedBeforeGapAbove(long offset) {
    return stops.stream()
        .anyMatch(stop ->
            stop.offset() > offset
                && !gaps.within(stop.offset(), replica.logEndOffset() - 1, 1).isEmpty());
  }

  /**
   * False if its stops show, and at none of them a transaction with a record above an offset was
   * open that is gone from it since.
   */
  boolean mayHaveStoppedInTransactionAbove(long offset) {
    return stops.isEmpty()
        || stops.stream()
            .flatMap(stop -> stop.state().producerEntries().stream())
            .filter(entry -> entry.hasOpenTransaction() && entry.lastOffset() > offset)
            .anyMatch(entry ->
                ledger
                    .partOf(entry.producerId(), entry.currentTxnFirstOffset())
                    .filter(part -> ledger.hasRecords(number, part))
                    .isEmpty());
  }
}
