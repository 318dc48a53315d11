package org.logdiff.live;

import static org.logdiff.format.batch.RecordBatchHeader.BATCH_LENGTH_POSITION;
import static org.logdiff.format.batch.RecordBatchHeader.LAST_OFFSET_DELTA_POSITION;
import static org.logdiff.format.batch.RecordBatchHeader.LOG_OVERHEAD_BYTES;
import static org.logdiff.format.batch.RecordBatchHeader.MAGIC;
import static org.logdiff.format.batch.RecordBatchHeader.MAGIC_POSITION;
import static org.logdiff.format.batch.RecordBatchHeader.SIZE_BYTES;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/**
 * Walks the batches of one response. It stops before a batch that is cut off, that does not follow
 * the one before, or that reaches the high watermark. Checksums are left to the comparison.
 */
final class WholeBatches {
  private final ByteBuffer bytes;
  private final long highWatermark;
  private boolean mayBeginEarlier;
  private int at;
  private int endAt;
  private long baseOffset;
  private long lastOffset;

  /**
   * @param fromOffset that was asked for
   * @param mayBeginEarlier whether the first batch may begin below it, as at the log start
   */
  WholeBatches(ByteBuffer bytes, long fromOffset, boolean mayBeginEarlier, long highWatermark) {
    this.bytes = bytes;
    this.highWatermark = highWatermark;
    this.mayBeginEarlier = mayBeginEarlier;
    lastOffset = fromOffset - 1;
  }

  boolean next() {
    int left = bytes.limit() - endAt;
    if (left <= MAGIC_POSITION) {
      return false;
    }
    long size = LOG_OVERHEAD_BYTES + (long) bytes.getInt(endAt + BATCH_LENGTH_POSITION);
    boolean isLegacy = bytes.get(endAt + MAGIC_POSITION) < MAGIC;
    if (size > left || size < (isLegacy ? MAGIC_POSITION + 1 : SIZE_BYTES)) {
      return false;
    }
    // A message of magic 0 or 1 has its last offset where a batch has its first.
    long base = bytes.getLong(endAt);
    long last = isLegacy ? base : base + bytes.getInt(endAt + LAST_OFFSET_DELTA_POSITION);
    if (base < (mayBeginEarlier ? 0 : lastOffset + 1)
        || last < Math.max(base, lastOffset + 1)
        || last >= highWatermark) {
      return false;
    }
    mayBeginEarlier = false;
    at = endAt;
    endAt += (int) size;
    baseOffset = base;
    lastOffset = last;
    return true;
  }

  int at() {
    return at;
  }

  int endAt() {
    return endAt;
  }

  long baseOffset() {
    return baseOffset;
  }

  /** Before the first batch: one less than the offset that was asked for. */
  long lastOffset() {
    return lastOffset;
  }

  ByteBuffer bytes(int from, int until) {
    return bytes.slice(from, until - from);
  }

  /** Empty for a message of magic 0 or 1. */
  Optional<RecordBatchHeader> header() {
    return bytes.get(at + MAGIC_POSITION) == MAGIC
        ? Optional.of(RecordBatchHeader.read(bytes.array(), bytes.arrayOffset() + at))
        : Optional.empty();
  }

  /** The type of a control batch's record; unknown if the batch is empty. */
  ControlRecord.Type controlType(RecordCursor records) {
    return open(records) && records.next()
        ? ControlRecord.of(records.record())
            .map(ControlRecord::type)
            .orElse(ControlRecord.Type.UNKNOWN)
        : ControlRecord.Type.UNKNOWN;
  }

  /** Whether the records of the current batch can be read. */
  boolean open(RecordCursor records) {
    return records.open(bytes.array(), bytes.arrayOffset() + at);
  }
}
