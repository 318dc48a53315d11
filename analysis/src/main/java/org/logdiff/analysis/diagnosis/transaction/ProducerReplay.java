package org.logdiff.analysis.diagnosis.transaction;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The state of each producer at some point of a log, replayed batch by batch as a broker replays
 * it. Any transactional data opens a transaction, even an empty batch. A COMMIT or ABORT ends it,
 * and other control batches change nothing. The caller chooses the snapshot and the batches.
 *
 * <p>Source: {@code ProducerStateManager}, {@code ProducerAppendInfo}, Kafka 4.4.0.
 */
public final class ProducerReplay {
  /** A power of two. */
  private static final int RECENT = 1024;

  private final Map<Long, ProducerState> states = new HashMap<>();
  private final NavigableMap<Long, ProducerState> openByFirstOffset = new TreeMap<>();

  /** Few producers write at a time, so most batches find theirs here, without boxing its id. */
  private final ProducerState[] recent = new ProducerState[RECENT];

  /** The state of a producer; null if it has none. */
  public ProducerState of(long producerId) {
    ProducerState state = recent[slotOf(producerId)];
    if (state == null || state.producerId() != producerId) {
      state = states.isEmpty() ? null : states.get(producerId);
      recent[slotOf(producerId)] = state;
    }
    return state;
  }

  /** The state of a producer, which gets an empty one if it has none. */
  public ProducerState register(long producerId) {
    ProducerState state = of(producerId);
    if (state == null) {
      state = new ProducerState(producerId);
      load(state);
    }
    return state;
  }

  /** Takes a producer's state from a snapshot. */
  public void load(ProducerState state) {
    states.put(state.producerId(), state);
    recent[slotOf(state.producerId())] = state;
    if (state.isOpen()) {
      openByFirstOffset.put(state.openFirstOffset(), state);
    }
  }

  /** Drops a producer's state, with its open transaction. */
  public void forget(long producerId) {
    ProducerState state = states.remove(producerId);
    recent[slotOf(producerId)] = null;
    if (state != null) {
      close(state);
    }
  }

  public Collection<ProducerState> all() {
    return states.values();
  }

  /** The producers that have an open transaction. */
  public Stream<ProducerState> open() {
    return all().stream().filter(ProducerState::isOpen);
  }

  /** As in Kafka, this has only one of two transactions that claim the same first offset. */
  public NavigableMap<Long, ProducerState> openByFirstOffset() {
    return Collections.unmodifiableNavigableMap(openByFirstOffset);
  }

  /** Takes the next batch that has a producer id. */
  public void add(RecordBatchHeader batch, ProducerEvent.Kind kind, int coordinatorEpoch) {
    if (kind == ProducerEvent.Kind.DATA) {
      writer(batch.producerId(), batch.producerEpoch(), batch.baseOffset(), batch.isTransactional())
          .wrote(
              batch.baseOffset(),
              batch.lastOffset(),
              batch.lastSequence(),
              batch.maxTimestamp(),
              batch.isTransactional());
    } else if (kind.isEnd()) {
      ProducerState state = register(batch.producerId());
      close(state);
      state.ended(batch, kind, coordinatorEpoch);
    }
  }

  /** Takes the next batch that has a producer id, without reading a marker's coordinator epoch. */
  public void add(SegmentCursor batch, ProducerEvent.Kind kind) {
    ProducerState state = of(batch.producerId());
    if (state == null || !state.goOn(batch.array(), batch.at())) {
      add(batch.header(), kind, -1);
    }
  }

  /** Takes the next batch of transactional data. An event has no sequence numbers. */
  void addData(ProducerEvent data) {
    writer(data.producerId(), data.producerEpoch(), data.firstOffset(), true)
        .wrote(data.firstOffset(), data.lastOffset(), -1, data.lastTimestamp(), true);
  }

  /** The state of a producer, at the epoch and in the transaction of its next data. */
  private ProducerState writer(long producerId, short epoch, long offset, boolean isTransactional) {
    ProducerState state = register(producerId);
    state.moveTo(epoch);
    if (isTransactional && state.joinTransaction(offset)) {
      openByFirstOffset.put(offset, state);
    }
    return state;
  }

  private void close(ProducerState state) {
    if (state.isOpen()) {
      openByFirstOffset.remove(state.openFirstOffset());
    }
  }

  private static int slotOf(long producerId) {
    return (int) producerId & RECENT - 1;
  }
}
