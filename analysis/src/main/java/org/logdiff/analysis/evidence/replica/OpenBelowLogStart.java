package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Finds the transactions that DeleteRecords has left open inside the active segment. No snapshot
 * shows them yet. The broker keeps them in memory, writes them to a snapshot when it stops, and
 * replays the whole segment after a crash ({@code LogLoader.recoverSegment}, Kafka 4.4.0).
 *
 * <p>This is not for a log that starts at its end and whose broker has stopped cleanly. That broker
 * deletes its last snapshot when it starts, and replays nothing ({@code
 * ProducerStateManager.truncateAndReload}).
 *
 * <p>A restart can end such a transaction. But the files of a crashed broker look like those of a
 * running one, so the transaction is reported as open even if recovery will forget it.
 */
final class OpenBelowLogStart {
  private OpenBelowLogStart() {}

  /**
   * @throws IOException if the disk fails
   */
  static List<ProducerEntry> of(
      Segment active, long logStartOffset, List<Replica.SnapshotAt> snapshots) throws IOException {
    Replica.SnapshotAt last = snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
    if (logStartOffset <= active.baseOffset() || (last != null && last.offset() > logStartOffset)) {
      return List.of();
    }
    Map<Long, ProducerEntry> open = new HashMap<>();
    long from = active.baseOffset();
    if (last != null && last.offset() >= from) {
      from = last.offset();
      last.state().producerEntries().stream()
          .filter(ProducerEntry::hasOpenTransaction)
          .forEach(entry -> open.put(entry.producerId(), entry));
    }
    SegmentCursor batch = SegmentCursor.ofHeaders();
    batch.open(active.log(), active.baseOffset());
    for (SpanKind kind = batch.next(); kind != null; kind = batch.next()) {
      if (kind == SpanKind.PREALLOCATED) {
        break;
      } else if (kind != SpanKind.BATCH) {
        return List.of(); // their markers may have been here
      } else if (batch.lastOffset() >= logStartOffset) {
        break;
      } else if (batch.baseOffset() >= from && batch.isTransactional()) {
        add(batch, open);
      }
    }
    return List.copyOf(open.values());
  }

  private static void add(SegmentCursor batch, Map<Long, ProducerEntry> open) {
    if (batch.isControl()) {
      open.remove(batch.producerId());
      return;
    }
    ProducerEntry before = open.get(batch.producerId());
    open.put(
        batch.producerId(),
        new ProducerEntry(
            batch.producerId(),
            batch.producerEpoch(),
            -1,
            batch.lastOffset(),
            0,
            batch.maxTimestamp(),
            -1,
            before == null ? batch.baseOffset() : before.currentTxnFirstOffset()));
  }
}
