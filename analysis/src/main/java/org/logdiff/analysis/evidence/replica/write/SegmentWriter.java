package org.logdiff.analysis.evidence.replica.write;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.layout.LogFileName;

/**
 * Writes one segment with its indexes: an entry in both once more than {@code index.interval.bytes}
 * have been written since the last, before the batch that comes then; the time index has the
 * largest timestamp so far, if it has grown, and once more at the end.
 *
 * <p>Source: {@code LogSegment.append}, {@code onBecomeInactiveSegment}, {@code
 * TimeIndex.maybeAppend}, Kafka 4.4.0; the same in 4.2.1 and 3.9.1.
 */
public final class SegmentWriter {
  private static final long NO_TIMESTAMP = -1;

  private final Output out;
  private final long baseOffset;
  private final int indexIntervalBytes;
  private long position;
  private long bytesSinceEntry;
  private long largestTimestamp = NO_TIMESTAMP;
  private long offsetOfLargest;
  private long lastTimeEntry = NO_TIMESTAMP;
  private int offsetEntries;
  private int timeEntries;
  private int transactionEntries;

  /** Appends to one of the segment's files. */
  public interface Output {
    void write(LogFileName.Kind file, byte[] bytes, int at, int length) throws IOException;
  }

  public SegmentWriter(Output out, long baseOffset, int indexIntervalBytes) {
    this.out = out;
    this.baseOffset = baseOffset;
    this.indexIntervalBytes = indexIntervalBytes;
  }

  /** Whether the indexes can hold the offset and the position of a further batch. */
  public boolean fits(int sizeBytes, long lastOffset) {
    return lastOffset - baseOffset <= Integer.MAX_VALUE
        && position + sizeBytes <= Integer.MAX_VALUE;
  }

  /** Of a batch that {@link #fits}. */
  public void append(byte[] batch, int at, int sizeBytes, long lastOffset, long maxTimestamp)
      throws IOException {
    if (maxTimestamp > largestTimestamp) {
      largestTimestamp = maxTimestamp;
      offsetOfLargest = lastOffset;
    }
    if (bytesSinceEntry > indexIntervalBytes) {
      ByteBuffer entry = ByteBuffer.allocate(OffsetIndex.ENTRY_SIZE_BYTES);
      entry.putInt((int) (lastOffset - baseOffset)).putInt((int) position);
      out.write(LogFileName.Kind.OFFSET_INDEX, entry.array(), 0, entry.capacity());
      offsetEntries++;
      timeEntry();
      bytesSinceEntry = 0;
    }
    out.write(LogFileName.Kind.LOG, batch, at, sizeBytes);
    position += sizeBytes;
    bytesSinceEntry += sizeBytes;
  }

  public void append(AbortedTxn aborted) throws IOException {
    ByteBuffer entry = ByteBuffer.allocate(TransactionIndex.ENTRY_SIZE_BYTES);
    entry
        .putShort(TransactionIndex.VERSION)
        .putLong(aborted.producerId())
        .putLong(aborted.firstOffset())
        .putLong(aborted.lastOffset())
        .putLong(aborted.lastStableOffset());
    out.write(LogFileName.Kind.TRANSACTION_INDEX, entry.array(), 0, entry.capacity());
    transactionEntries++;
  }

  public void end() throws IOException {
    timeEntry();
  }

  private void timeEntry() throws IOException {
    if (largestTimestamp > lastTimeEntry) {
      ByteBuffer entry = ByteBuffer.allocate(TimeIndex.ENTRY_SIZE_BYTES);
      entry.putLong(largestTimestamp).putInt((int) (offsetOfLargest - baseOffset));
      out.write(LogFileName.Kind.TIME_INDEX, entry.array(), 0, entry.capacity());
      timeEntries++;
      lastTimeEntry = largestTimestamp;
    }
  }

  public long sizeBytes() {
    return position;
  }

  public int offsetEntries() {
    return offsetEntries;
  }

  public int timeEntries() {
    return timeEntries;
  }

  public int transactionEntries() {
    return transactionEntries;
  }
}
