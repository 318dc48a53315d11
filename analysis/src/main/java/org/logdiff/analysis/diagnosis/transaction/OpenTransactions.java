package org.logdiff.analysis.diagnosis.transaction;

import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The transactions that are open at some point of a replica's log: those that a {@link
 * ProducerReplay} finds from the log start on, and those that the broker has from a snapshot. A log
 * can have millions of producers, so each is forgotten at its marker.
 */
final class OpenTransactions {
  private final long logStartOffset;
  private final InheritedTransactions inherited;
  private final ProducerReplay producers = new ProducerReplay();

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
    if (batch.producerId() < 0) {
      return;
    }
    if (kind.isEnd()) {
      end(batch.producerId(), batch.baseOffset());
    } else if (batch.isTransactional() && batch.lastOffset() >= logStartOffset) {
      producers.add(batch, kind);
    }
  }

  void add(ProducerEvent event) {
    if (event.kind().isEnd()) {
      end(event.producerId(), event.firstOffset());
    } else if (event.kind() == ProducerEvent.Kind.DATA && event.lastOffset() >= logStartOffset) {
      producers.addData(event);
    }
  }

  private void end(long producerId, long markerOffset) {
    producers.forget(producerId);
    inherited.end(producerId, markerOffset);
  }

  /** The producers whose open transaction has data in the log. */
  Collection<ProducerState> withData() {
    return producers.all();
  }

  /** Where a producer's open transaction has its first data in the log; empty for none. */
  OptionalLong firstOffsetOf(long producerId) {
    ProducerState state = producers.of(producerId);
    return state == null ? OptionalLong.empty() : OptionalLong.of(state.openFirstOffset());
  }

  /** First offset of the one that began first; empty if none is open. */
  OptionalLong oldest() {
    return LongStream.concat(
            inherited.oldest().stream(), producers.open().mapToLong(ProducerState::openFirstOffset))
        .min();
  }

  /** First offset of each, by producer id. */
  Map<Long, Long> firstOffsets() {
    Map<Long, Long> all = inherited.firstOffsets();
    withData().forEach(state -> all.merge(state.producerId(), state.openFirstOffset(), Math::min));
    return all;
  }
}
