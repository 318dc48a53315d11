package org.logdiff.analysis.evidence.witness.alignment;

import org.logdiff.analysis.report.OffsetRange;

/**
 * One element of a producer's sequence in a partition: a marker, or data batches of one producer
 * epoch and one leader epoch that follow each other.
 *
 * @param firstMs the largest timestamp of the first batch; -1 if unknown
 * @param lastMs the same of the last batch
 * @param coordinatorEpoch of a marker; -1 if unknown
 * @param followsGap whether markers may have been removed since the element before
 */
public record ProducerBatch(
    Type type,
    short epoch,
    long firstOffset,
    long lastOffset,
    long firstMs,
    long lastMs,
    int leaderEpoch,
    int coordinatorEpoch,
    boolean followsGap,
    boolean isOneBatch) {

  /** Compaction can leave an empty control batch of a marker, which no longer has a type. */
  public enum Type {
    DATA,
    COMMIT,
    ABORT,
    EMPTY_MARKER
  }

  /** Data of which no neighbour is known. */
  public static ProducerBatch alone(short epoch, OffsetRange offsets, long firstMs, long lastMs) {
    return new ProducerBatch(
        Type.DATA, epoch, offsets.first(), offsets.last(), firstMs, lastMs, -1, -1, true, false);
  }

  public OffsetRange offsets() {
    return new OffsetRange(firstOffset, lastOffset);
  }

  public boolean isData() {
    return type == Type.DATA;
  }

  public boolean isDataIn(OffsetRange offsets) {
    return isData() && firstOffset <= offsets.last() && offsets.first() <= lastOffset;
  }

  public ProducerBatch until(long offset, long timestampMs) {
    return new ProducerBatch(
        type,
        epoch,
        firstOffset,
        offset,
        firstMs,
        timestampMs,
        leaderEpoch,
        coordinatorEpoch,
        followsGap,
        false);
  }

  public ProducerBatch afterGap() {
    return new ProducerBatch(
        type,
        epoch,
        firstOffset,
        lastOffset,
        firstMs,
        lastMs,
        leaderEpoch,
        coordinatorEpoch,
        true,
        isOneBatch);
  }
}
