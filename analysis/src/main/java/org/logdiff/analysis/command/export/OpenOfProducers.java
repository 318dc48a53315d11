package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.snapshot.ProducerEntry;

/** Finds what some producers have open, from the latest snapshot and the batch headers after it. */
final class OpenOfProducers {
  private final LongPredicate producers;
  private final SegmentCursor spans = SegmentCursor.ofHeaders();

  OpenOfProducers(LongPredicate producers) {
    this.producers = producers;
  }

  List<SavedTransaction> in(ReplicaSource source) throws IOException {
    Map<Long, Long> firstOffsets = new TreeMap<>();
    try (Replica replica =
        ReplicaOpener.openLean(source, new ArrayList<>(), new ArrayList<>()).orElse(null)) {
      if (replica != null) {
        replay(replica, firstOffsets);
      }
    }
    return firstOffsets.entrySet().stream()
        .map(open -> SavedTransaction.from(source.partition(), open.getKey(), open.getValue()))
        .toList();
  }

  private void replay(Replica replica, Map<Long, Long> firstOffsets) throws IOException {
    Optional<Replica.SnapshotAt> snapshot =
        replica.snapshots().stream()
            .filter(each -> each.offset() <= replica.logEndOffset())
            .reduce((older, newer) -> newer);
    for (ProducerEntry entry :
        snapshot.map(each -> each.state().producerEntries()).orElse(List.of())) {
      if (entry.hasOpenTransaction() && producers.test(entry.producerId())) {
        firstOffsets.put(entry.producerId(), entry.currentTxnFirstOffset());
      }
    }
    long from = snapshot.map(Replica.SnapshotAt::offset).orElse(0L);
    if (from == replica.logEndOffset()) {
      return;
    }
    for (Segment segment :
        replica.segments().subList(replica.segmentOf(from), replica.segments().size())) {
      spans.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
        if (kind != SpanKind.BATCH
            || !spans.isTransactional()
            || spans.baseOffset() < from
            || !producers.test(spans.producerId())) {
          continue;
        }
        if (!spans.isControl()) {
          firstOffsets.putIfAbsent(spans.producerId(), spans.baseOffset());
        } else if (spans.recordsCount() > 0) {
          firstOffsets.remove(spans.producerId());
        }
      }
    }
  }
}
