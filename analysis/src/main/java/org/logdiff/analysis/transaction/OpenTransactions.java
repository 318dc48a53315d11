package org.logdiff.analysis.transaction;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The transactions that are open at some point of a replica's log, replayed batch by batch: any
 * transactional data, even an empty batch, opens one for its producer; any full end marker closes
 * what its producer has open. Batches below the log start are not replayed; what a broker knows of
 * them it has from a snapshot. Source: {@code ProducerAppendInfo}, Kafka 4.4.0.
 */
final class OpenTransactions {
  private final long logStartOffset;
  private final InheritedTransactions inherited;
  private final Map<Long, Long> firstOffsets = new HashMap<>();

  OpenTransactions(Replica replica) {
    this(replica.logStartOffset(), InheritedTransactions.of(replica));
  }

  /**
   * @param inherited is used up
   */
  OpenTransactions(long logStartOffset, InheritedTransactions inherited) {
    this.logStartOffset = logStartOffset;
    this.inherited = inherited;
  }

  void add(SegmentCursor batch, ProducerEvent.Kind kind) {
    if (batch.producerId() >= 0 && (kind.isEnd() || batch.isTransactional())) {
      add(batch.producerId(), kind, batch.baseOffset(), batch.lastOffset());
    }
  }

  void add(ProducerEvent event) {
    add(event.producerId(), event.kind(), event.firstOffset(), event.lastOffset());
  }

  /** Takes a batch of a transaction. */
  void add(long producerId, ProducerEvent.Kind kind, long firstOffset, long lastOffset) {
    if (kind.isEnd()) {
      firstOffsets.remove(producerId);
      inherited.end(producerId, firstOffset);
    } else if (kind == ProducerEvent.Kind.DATA && lastOffset >= logStartOffset) {
      firstOffsets.putIfAbsent(producerId, firstOffset);
    }
  }

  /** Where a producer's open transaction has its first data in the log; empty for none. */
  OptionalLong firstOffsetOf(long producerId) {
    Long first = firstOffsets.get(producerId);
    return first == null ? OptionalLong.empty() : OptionalLong.of(first);
  }

  /** First offset of the one that began first; empty if none is open. */
  OptionalLong oldest() {
    return LongStream.concat(
            inherited.oldest().stream(), firstOffsets.values().stream().mapToLong(Long::longValue))
        .min();
  }

  /** First offset of each, by producer id. */
  Map<Long, Long> firstOffsets() {
    Map<Long, Long> all = new HashMap<>(firstOffsets);
    inherited.firstOffsets().forEach((id, first) -> all.merge(id, first, Math::min));
    return all;
  }
}
