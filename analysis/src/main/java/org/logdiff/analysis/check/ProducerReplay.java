package org.logdiff.analysis.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.walk.OffsetRanges;
import org.logdiff.analysis.transaction.InheritedTransactions;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.format.batch.HeaderFields;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * The state of each producer at some point of a log, replayed batch by batch from what the log
 * still holds, as the broker replays it. One entry for each producer id in the log.
 *
 * <p>A cleaner may have taken batches away since they were appended, so the broker's own state at
 * that point may have been further than this one, never behind it, but for producers that it forgot
 * ({@code producer.id.expiration.ms}).
 *
 * <p>Source: {@code ProducerStateManager}, {@code ProducerAppendInfo}, {@code ProducerStateEntry},
 * Kafka 4.4.0.
 */
final class ProducerReplay {
  /** What is unknown or not there. */
  static final long NONE = -1;

  /** Gaps and hidden offsets that are told apart; beyond that, they are taken to be everywhere. */
  private static final int RANGES = 1 << 16;

  /** A power of two. */
  private static final int RECENT = 64;

  private final Map<Long, State> states = new HashMap<>();
  private final TreeMap<Long, State> openByFirstOffset = new TreeMap<>();
  private final OffsetRanges gaps = OffsetRanges.coveringAll(RANGES);
  private final OffsetRanges hidden = OffsetRanges.coveringAll(RANGES);
  private long nextOffset = NONE;
  private boolean isAfterHidden;

  /** Each check asks for the producer of the same batch, and few producers write at a time. */
  private final State[] recent = new State[RECENT];

  /** What is known of one producer. */
  static final class State {
    final long producerId;
    short epoch = -1;
    int lastSequence = -1;
    long lastOffset = NONE;
    int offsetDelta;
    long timestamp = NONE;
    int coordinatorEpoch = -1;

    /** Of the open transaction, or NONE. */
    long openFirstOffset = NONE;

    /** Of the open transaction's latest data. */
    short openEpoch = -1;

    /** Where the open transaction's data of its latest epoch begins. */
    long openEpochOffset = NONE;

    /** Of the open transaction's data. */
    long openLastOffset = NONE;

    long openFirstTimestamp = NONE;
    long openLastTimestamp = NONE;

    /** Of the last full end marker. */
    long endOffset = NONE;

    short endEpoch = -1;
    ProducerEvent.Kind endKind;
    long endTimestamp = NONE;

    /** Offset of the last batch or full marker of this producer. */
    long seenOffset = NONE;

    /** Whether a COMMIT has raised the epoch, and no end has kept it since. */
    boolean speaksProtocol2;

    /** Whether only a producer snapshot knows the open transaction. */
    boolean isOpenBySnapshot;

    /** Whether a batch ever had a lower producer epoch than one before it. */
    boolean hasGoneBack;

    private State(long producerId) {
      this.producerId = producerId;
    }

    boolean isOpen() {
      return openFirstOffset != NONE;
    }

    private boolean goesOnWith(byte[] bytes, int at) {
      return HeaderFields.producerEpoch(bytes, at) == epoch
          && (!HeaderFields.isTransactional(bytes, at) || isOpen() && openEpoch == epoch);
    }

    private void take(byte[] bytes, int at) {
      lastOffset = HeaderFields.lastOffset(bytes, at);
      lastSequence = HeaderFields.lastSequence(bytes, at);
      offsetDelta = HeaderFields.lastOffsetDelta(bytes, at);
      timestamp = HeaderFields.maxTimestamp(bytes, at);
      seenOffset = lastOffset;
      if (HeaderFields.isTransactional(bytes, at)) {
        openLastOffset = lastOffset;
        openLastTimestamp = timestamp;
      }
    }
  }

  /** The state of a producer; null if the log has shown nothing of it so far. */
  State of(long producerId) {
    int slot = (int) producerId & RECENT - 1;
    State state = recent[slot];
    if (state == null || state.producerId != producerId) {
      state = states.get(producerId);
      recent[slot] = state;
    }
    return state;
  }

  Collection<State> all() {
    return states.values();
  }

  /**
   * At the log's end: the transactions that the log does not show, and that the broker takes for
   * open by its producer snapshot, the oldest first.
   */
  List<State> openBySnapshot(Replica replica) {
    if (InheritedTransactions.mayBeOutdated(replica)) {
      return List.of();
    }
    List<State> open = new ArrayList<>();
    for (ProducerEntry entry : InheritedTransactions.of(replica).producers()) {
      State inLog = states.get(entry.producerId());
      if (inLog == null || (!inLog.isOpen() && inLog.endOffset < entry.currentTxnFirstOffset())) {
        State state = new State(entry.producerId());
        state.isOpenBySnapshot = true;
        state.openEpoch = entry.epoch();
        state.openFirstOffset = entry.currentTxnFirstOffset();
        state.openEpochOffset = state.openFirstOffset;
        state.openLastOffset = Math.max(state.openFirstOffset, entry.lastOffset());
        state.openFirstTimestamp = entry.timestamp();
        state.openLastTimestamp = entry.timestamp();
        open.add(state);
      }
    }
    return open;
  }

  /** At the log's end: the producers with an open transaction, by the log or by the snapshot. */
  List<State> openAtEnd(Replica replica) {
    return Stream.concat(
            states.values().stream().filter(State::isOpen), openBySnapshot(replica).stream())
        .toList();
  }

  /** First offset of the oldest open transaction of any other producer; empty without one. */
  Optional<Long> oldestOpenBut(long producerId) {
    return openByFirstOffset.values().stream()
        .filter(state -> state.producerId != producerId)
        .map(state -> state.openFirstOffset)
        .findFirst();
  }

  /** At the log's end: where its oldest open transaction holds the last stable offset. */
  long lastStableOffset(Replica replica) {
    return openAtEnd(replica).stream()
        .mapToLong(open -> Math.max(open.openFirstOffset, replica.logStartOffset()))
        .min()
        .orElse(replica.logEndOffset());
  }

  /** First offset of the oldest open transaction that begins at an offset or later. */
  Optional<Long> oldestOpenFrom(long offset) {
    return Optional.ofNullable(openByFirstOffset.ceilingKey(offset));
  }

  /** Offsets so far that have no batch here. */
  OffsetRanges gaps() {
    return gaps;
  }

  /** Whether damage can hide anything from one offset to another, both inclusive. */
  boolean hides(long first, long last) {
    return hidden.intersects(first, last) || isAfterHidden && last >= nextOffset;
  }

  /** The offset after the last batch; NONE before the first. */
  long nextOffset() {
    return nextOffset;
  }

  /** From here to the next batch nothing is known. */
  void damaged(long expectedOffset) {
    if (nextOffset == NONE) {
      nextOffset = expectedOffset;
    }
    isAfterHidden = true;
  }

  /** The log ends; what damage hides at its end is hidden for good. */
  void ended() {
    if (isAfterHidden) {
      hidden.add(Math.max(0, nextOffset), Long.MAX_VALUE - 1);
    }
  }

  /** The next batch begins at an offset: what lies between has no batch, or damage hides it. */
  void reach(long base) {
    if (nextOffset != NONE && base > nextOffset) {
      (isAfterHidden ? hidden : gaps).add(nextOffset, base - 1);
    }
    isAfterHidden = false;
  }

  /**
   * Takes a batch of magic 2, if it changes nothing but how far its producer has come: data at the
   * same epoch, in no transaction or in the one that is open.
   */
  boolean goOn(byte[] bytes, int at) {
    long producerId = HeaderFields.producerId(bytes, at);
    State state = producerId < 0 ? null : of(producerId);
    if (HeaderFields.isControl(bytes, at)
        || producerId >= 0 && (state == null || !state.goesOnWith(bytes, at))) {
      return false;
    }
    reach(HeaderFields.baseOffset(bytes, at));
    nextOffset = Math.max(nextOffset, HeaderFields.lastOffset(bytes, at) + 1);
    if (state != null) {
      state.take(bytes, at);
    }
    return true;
  }

  /** Takes the batch that was reached. */
  void apply(WalkedBatch batch) {
    nextOffset = Math.max(nextOffset, batch.lastOffset() + 1);
    if (!batch.header().hasProducerId()) {
      return;
    }
    switch (batch.kind()) {
      case DATA -> data(batch);
      case COMMIT, ABORT -> end(batch);
      case OTHER_CONTROL -> hidden.add(batch.baseOffset(), batch.lastOffset());
      case GRAVESTONE -> {}
    }
  }

  private State at(WalkedBatch batch) {
    State state = of(batch.header().producerId());
    if (state == null) {
      state = new State(batch.header().producerId());
      states.put(state.producerId, state);
    }
    short epoch = batch.header().producerEpoch();
    state.hasGoneBack |= epoch < state.epoch;
    if (epoch != state.epoch) {
      state.epoch = epoch;
      state.lastSequence = -1;
      state.lastOffset = NONE;
      state.offsetDelta = 0;
    }
    state.timestamp = batch.header().maxTimestamp();
    state.seenOffset = batch.lastOffset();
    return state;
  }

  private void data(WalkedBatch batch) {
    State state = at(batch);
    state.lastSequence = batch.header().lastSequence();
    state.lastOffset = batch.lastOffset();
    state.offsetDelta = batch.header().lastOffsetDelta();
    if (batch.header().isTransactional()) {
      if (!state.isOpen()) {
        state.openFirstOffset = batch.baseOffset();
        state.openFirstTimestamp = batch.header().maxTimestamp();
        openByFirstOffset.put(batch.baseOffset(), state);
      }
      if (state.openEpochOffset == NONE || state.openEpoch != batch.header().producerEpoch()) {
        state.openEpochOffset = batch.baseOffset();
      }
      state.openEpoch = batch.header().producerEpoch();
      state.openLastOffset = batch.lastOffset();
      state.openLastTimestamp = batch.header().maxTimestamp();
    }
  }

  private void end(WalkedBatch batch) {
    State state = at(batch);
    state.coordinatorEpoch = batch.coordinatorEpoch();
    if (state.isOpen()) {
      int above = batch.header().producerEpoch() - state.openEpoch;
      state.speaksProtocol2 =
          above != 0
              && (state.speaksProtocol2
                  || (above == 1 && batch.kind() == ProducerEvent.Kind.COMMIT));
      state.openEpochOffset = NONE;
      openByFirstOffset.remove(state.openFirstOffset);
      state.openFirstOffset = NONE;
    }
    state.endOffset = batch.baseOffset();
    state.endEpoch = batch.header().producerEpoch();
    state.endKind = batch.kind();
    state.endTimestamp = batch.header().maxTimestamp();
  }
}
