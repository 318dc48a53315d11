package org.logdiff.analysis.diagnosis.compare.scan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * Looks for a damaged base offset behind a conflict. A batch that has moved and is still in order
 * has come from the gap before or after it, so another replica may have the same batch there.
 */
final class MovedBatches {
  private static final int MOST_BATCHES_SEARCHED = 2048;

  private final List<Replica> replicas;
  private final BatchLocator locator = new BatchLocator();

  /** How two batches compare by the fields that a cleaner keeps. */
  enum Likeness {
    SAME,
    /** One may be what a cleaner has left of the other. */
    UNKNOWN,
    DIFFERENT
  }

  MovedBatches(List<Replica> replicas) {
    this.replicas = replicas;
  }

  static Likeness likeness(RecordBatchHeader a, RecordBatchHeader b) {
    if (a.magic() != RecordBatchHeader.MAGIC || b.magic() != RecordBatchHeader.MAGIC) {
      return Likeness.UNKNOWN;
    }
    if (a.producerId() != b.producerId()
        || a.producerEpoch() != b.producerEpoch()
        || a.baseSequence() != b.baseSequence()
        || a.lastOffsetDelta() != b.lastOffsetDelta()
        || a.partitionLeaderEpoch() != b.partitionLeaderEpoch()
        || a.isControl() != b.isControl()) {
      return Likeness.DIFFERENT;
    }
    // The group coordinator writes all offset commits of a transaction with base sequence 0.
    if (a.baseSequence() > 0 || (a.crc() == b.crc() && a.maxTimestamp() >= 0)) {
      return Likeness.SAME;
    }
    if (a.recordsCount() == b.recordsCount() && a.attributes() == b.attributes()) {
      return a.recordsCount() > a.lastOffsetDelta() && a.crc() != b.crc()
          ? Likeness.DIFFERENT
          : Likeness.UNKNOWN;
    }
    return a.maxTimestamp() == b.maxTimestamp() && a.maxTimestamp() >= 0
        ? Likeness.SAME
        : Likeness.UNKNOWN;
  }

  /** Empty unless the other replica has one's batch at an offset exactly once, and elsewhere. */
  Optional<LonelyBatches.Misplaced> of(int one, int other, long offset) throws IOException {
    Replica replica = replicas.get(one);
    RecordBatchHeader batch =
        locator.holding(replica, offset).map(BatchLocator.Located::header).orElse(null);
    if (batch == null) {
      return Optional.empty();
    }
    long from = gapStart(replica, batch);
    long end = baseOfNext(replica, batch.lastOffset() + 1);
    List<RecordBatchHeader> same = new ArrayList<>();
    for (int i = 0; i < MOST_BATCHES_SEARCHED; i++) {
      RecordBatchHeader there =
          locator
              .firstEndingAtOrAbove(replicas.get(other), from)
              .map(BatchLocator.Located::header)
              .orElse(null);
      if (there == null || there.lastOffset() >= end) {
        break;
      }
      if (likeness(batch, there) == Likeness.SAME) {
        same.add(there);
      }
      from = there.lastOffset() + 1;
    }
    if (same.size() != 1 || same.get(0).baseOffset() == batch.baseOffset()) {
      return Optional.empty();
    }
    RecordBatchHeader twin = same.get(0);
    return Optional.of(
        batch.baseOffset() < twin.baseOffset()
            ? new LonelyBatches.Misplaced(
                one, batch.baseOffset(), other, twin.baseOffset(), twin.lastOffset())
            : new LonelyBatches.Misplaced(
                other, twin.baseOffset(), one, batch.baseOffset(), batch.lastOffset()));
  }

  /** The offset after the batch before, found by bisection. */
  private long gapStart(Replica replica, RecordBatchHeader batch) throws IOException {
    long low = Math.min(replica.logStartOffset(), batch.baseOffset());
    long high = batch.baseOffset();
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (baseOfNext(replica, middle) == batch.baseOffset()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private long baseOfNext(Replica replica, long offset) throws IOException {
    return locator
        .firstEndingAtOrAbove(replica, offset)
        .map(next -> next.header().baseOffset())
        .orElse(Long.MAX_VALUE);
  }
}
