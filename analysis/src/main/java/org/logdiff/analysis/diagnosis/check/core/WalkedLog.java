package org.logdiff.analysis.diagnosis.check.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerReplay;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.format.batch.HeaderFields;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * What a log has shown up to the batch that a walk has come to: the offsets that it lacks, and the
 * state of its producers. That state follows from the log alone, because the snapshots are checked
 * against it.
 *
 * <p>A cleaner may have taken batches away since they were appended, so the broker's own state at
 * that point may have been further than this one, never behind it, but for producers that it forgot
 * ({@code producer.id.expiration.ms}).
 */
public final class WalkedLog {
  /** What is unknown or not there. */
  public static final long NONE = -1;

  /** Gaps and hidden offsets that are told apart; beyond that, they are taken to be everywhere. */
  private static final int RANGES = 1 << 16;

  private final ProducerReplay producers = new ProducerReplay();
  private final OffsetRanges gaps = OffsetRanges.coveringAll(RANGES);
  private final OffsetRanges hidden = OffsetRanges.coveringAll(RANGES);
  private long nextOffset = NONE;
  private boolean isAfterHidden;

  /** Where the last segment began that is missing with a marker. */
  private long missingFromOffset = NONE;

  private final long logStartOffset;

  /** By producer id, where the transactions begin that the broker takes for open at its start. */
  private final Map<Long, Long> inherited;

  public WalkedLog(Replica replica) {
    logStartOffset = replica.logStartOffset();
    inherited = InheritedTransactions.of(replica).firstOffsets();
  }

  /** The state of a producer; null if the log has shown nothing of it so far. */
  public ProducerState producer(long producerId) {
    return producers.of(producerId);
  }

  /** The producers whose transaction is open by the log so far. */
  public Stream<ProducerState> open() {
    return producers.open();
  }

  public Collection<ProducerState> producers() {
    return producers.all();
  }

  /**
   * At the log's end: the transactions that the log does not show, and that the broker takes for
   * open by its producer snapshot, the oldest first.
   */
  public List<ProducerState> openBySnapshot(Replica replica) {
    if (InheritedTransactions.mayBeOutdated(replica)) {
      return List.of();
    }
    List<ProducerState> open = new ArrayList<>();
    for (ProducerEntry entry : InheritedTransactions.of(replica).producers()) {
      ProducerState inLog = producers.of(entry.producerId());
      if (inLog == null || (!inLog.isOpen() && inLog.endOffset() < entry.currentTxnFirstOffset())) {
        open.add(new ProducerState(entry));
      }
    }
    return open;
  }

  /** At the log's end: the producers with an open transaction, by the log or by the snapshot. */
  public List<ProducerState> openAtEnd(Replica replica) {
    return Stream.concat(
            producers.open().filter(open -> open.openLastOffset() >= missingFromOffset),
            openBySnapshot(replica).stream())
        .toList();
  }

  /** First offset of the oldest open transaction of any other producer; empty without one. */
  public Optional<Long> oldestOpenBut(long producerId) {
    for (ProducerState state : producers.openByFirstOffset().values()) {
      if (state.producerId() != producerId) {
        return Optional.of(state.openFirstOffset());
      }
    }
    return Optional.empty();
  }

  /** At the log's end: where its oldest open transaction holds the last stable offset. */
  public long lastStableOffset(Replica replica) {
    return openAtEnd(replica).stream()
        .mapToLong(open -> Math.max(open.openFirstOffset(), replica.logStartOffset()))
        .min()
        .orElse(replica.logEndOffset());
  }

  /** First offset of the oldest open transaction that begins at an offset or later. */
  public Optional<Long> oldestOpenFrom(long offset) {
    return Optional.ofNullable(producers.openByFirstOffset().ceilingKey(offset));
  }

  /** Whether a transaction is open, and a gap that no damage explains lies before an offset. */
  public boolean isOpenAtGapBefore(long offset) {
    return nextOffset < offset && !isAfterHidden && producers.open().findAny().isPresent();
  }

  /** Offsets so far that have no batch here. */
  public OffsetRanges gaps() {
    return gaps;
  }

  /** Whether damage can hide anything from one offset to another, both inclusive. */
  public boolean hides(long first, long last) {
    return hidden.intersects(first, last) || isAfterHidden && last >= nextOffset;
  }

  /** The offset after the last batch; NONE before the first. */
  public long nextOffset() {
    return nextOffset;
  }

  /** From here to the next batch nothing is known. */
  public void damaged(long expectedOffset) {
    if (nextOffset == NONE) {
      nextOffset = expectedOffset;
    }
    isAfterHidden = true;
  }

  /** A segment is missing here, in which any of the open transactions may have ended. */
  public void missing(long expectedOffset) {
    damaged(expectedOffset);
    missingFromOffset = expectedOffset;
  }

  /** The log ends; what damage hides at its end is hidden for good. */
  public void ended() {
    if (isAfterHidden) {
      hidden.add(Math.max(0, nextOffset), Long.MAX_VALUE - 1);
    }
  }

  /** The next batch begins at an offset: what lies between has no batch, or damage hides it. */
  public void reach(long base) {
    if (nextOffset != NONE && base > nextOffset) {
      (isAfterHidden ? hidden : gaps).add(nextOffset, base - 1);
    }
    isAfterHidden = false;
  }

  /**
   * Takes a batch of magic 2, if it is data without a producer or {@link ProducerState#goOn} takes
   * it.
   */
  public boolean goOn(byte[] bytes, int at) {
    long producerId = HeaderFields.producerId(bytes, at);
    if (producerId >= 0) {
      ProducerState state = producers.of(producerId);
      if (state == null || !state.goOn(bytes, at)) {
        return false;
      }
    } else if (HeaderFields.isControl(bytes, at)) {
      return false;
    }
    reach(HeaderFields.baseOffset(bytes, at));
    nextOffset = Math.max(nextOffset, HeaderFields.lastOffset(bytes, at) + 1);
    return true;
  }

  /** Takes the batch that was reached. */
  public void apply(WalkedBatch batch) {
    nextOffset = Math.max(nextOffset, batch.lastOffset() + 1);
    if (batch.header().hasProducerId() && !hasEndedBelowLogStart(batch)) {
      producers.add(batch.header(), batch.kind(), batch.coordinatorEpoch());
      if (batch.kind() == ProducerEvent.Kind.OTHER_CONTROL) {
        hidden.add(batch.baseOffset(), batch.lastOffset());
      }
    }
  }

  /**
   * A cleaner can remove the marker of data that it keeps below the log start offset (seen with
   * {@code Cleaner}, Kafka 4.4.0). So only the broker's own state says whether such data is open.
   */
  private boolean hasEndedBelowLogStart(WalkedBatch batch) {
    return batch.isTransactionalData()
        && batch.lastOffset() < logStartOffset
        && batch.lastOffset() < inherited.getOrDefault(batch.header().producerId(), Long.MAX_VALUE);
  }
}
