package org.logdiff.live;

/**
 * Estimates the size of a replica from a few small fetches, which need only the Read permission.
 * Compaction leaves a log sparse at its beginning and dense at its end, so each sampled range of
 * offsets is shorter than the one before.
 */
final class SizeSample {
  private static final int RANGES = 16;
  private static final int RESPONSE_BYTES = 16 << 10;

  /** Each range is this part of the remaining offsets. */
  private static final int DIVISOR = 3;

  private SizeSample() {}

  static long bytesOf(Brokers brokers, int node, Brokers.Partition partition) throws Refusal {
    long offset = brokers.localStartOffset(node, partition);
    long endOffset = brokers.logEndOffset(node, partition);
    double bytes = 0;
    for (int range = 1; offset < endOffset; range++) {
      Brokers.Records response = brokers.fetch(node, partition, offset, false, RESPONSE_BYTES);
      WholeBatches batches =
          new WholeBatches(response.batches(), offset, true, response.highWatermark());
      long readUntil = offset;
      while (batches.next()) {
        readUntil = batches.lastOffset() + 1;
      }
      if (readUntil == offset) {
        break; // the rest is above the high watermark
      }
      long rangeEnd = range < RANGES ? offset + (endOffset - offset) / DIVISOR : endOffset;
      long nextOffset = Math.max(readUntil, rangeEnd);
      bytes += (double) batches.endAt() * (nextOffset - offset) / (readUntil - offset);
      offset = nextOffset;
    }
    return Math.round(bytes);
  }
}
