package org.logdiff.format.batch;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Function;

/**
 * A batch with other keys, values and headers in its records. Everything else stays, but for
 * length, checksum and codec: magic 2 is written uncompressed. A compressed message of magic 0 or 1
 * keeps its codec, without which it would fall apart.
 *
 * <p>The bytes stay valid until the next batch is written. Not for use by several threads.
 */
public final class SubstitutedBatch {
  /** More than a record takes beside its key, value and headers. */
  private static final int OVERHEAD_BYTES = 64;

  private final RecordCursor records = new RecordCursor();
  private final MessageSetRewriter legacy = new MessageSetRewriter();
  private final BatchChecksum checksum = new BatchChecksum();
  private byte[] out = new byte[RewrittenBytes.INITIAL_CAPACITY_BYTES];
  private int sizeBytes;
  private int count;

  /**
   * What a record holds from now on; each part may be null.
   *
   * @param header the value of its only header, whose name is empty
   */
  public record Substitute(byte[] key, byte[] value, byte[] header) {}

  /** A copy of a record's key; null if it has none. */
  public static byte[] keyOf(RecordCursor record) {
    return record.hasKey()
        ? Arrays.copyOfRange(record.array(), record.keyAt(), record.keyAt() + record.keyLength())
        : null;
  }

  /** A copy of a record's value; null if it has none. */
  public static byte[] valueOf(RecordCursor record) {
    return record.hasValue()
        ? Arrays.copyOfRange(
            record.array(), record.valueAt(), record.valueAt() + record.valueLength())
        : null;
  }

  /**
   * Writes the batch that lies in an array.
   *
   * @param substitutes gives null for a record that is left out
   * @return why its records cannot be read; null if it was written
   */
  public String write(
      RecordBatchHeader header,
      byte[] array,
      int at,
      Function<RecordCursor, Substitute> substitutes) {
    count = 0;
    if (header.isLegacy()) {
      legacy.begin(header);
    } else {
      beginWith(array, at);
    }
    boolean isOpen = records.open(array, at);
    while (isOpen && records.next()) {
      Substitute substitute = substitutes.apply(records);
      if (substitute != null) {
        count++;
        if (header.isLegacy()) {
          legacy.add(records, substitute.key, substitute.value);
        } else {
          add(header, substitute);
        }
      }
    }
    if (header.isLegacy()) {
      finishLegacy(header);
    } else {
      seal();
    }
    return records.trouble();
  }

  /** Writes a batch without records or producer that only takes up offsets. */
  public void writeFiller(long baseOffset, long lastOffset) {
    count = 0;
    sizeBytes = RecordBatchHeader.SIZE_BYTES;
    Arrays.fill(out, 0, sizeBytes, (byte) -1);
    ByteBuffer.wrap(out)
        .putLong(baseOffset)
        .put(RecordBatchHeader.MAGIC_POSITION, RecordBatchHeader.MAGIC)
        .putShort(RecordBatchHeader.ATTRIBUTES_POSITION, (short) 0)
        .putInt(RecordBatchHeader.LAST_OFFSET_DELTA_POSITION, (int) (lastOffset - baseOffset));
    seal();
  }

  /**
   * Writes the header of a batch of magic 2 with one record that holds nothing. Its own records are
   * not read.
   */
  public void writeHollow(byte[] array, int at) {
    beginWith(array, at);
    for (long field : new long[] {6, 0, 0, 0, -1, -1, 0}) {
      varlong(field); // length, attributes, two deltas, key, value, headers
    }
    count = 1;
    seal();
  }

  /** Holds the batch from its first byte on. */
  public byte[] array() {
    return out;
  }

  public int sizeBytes() {
    return sizeBytes;
  }

  public int recordsCount() {
    return count;
  }

  private void beginWith(byte[] array, int at) {
    sizeBytes = RecordBatchHeader.SIZE_BYTES;
    System.arraycopy(array, at, out, 0, sizeBytes);
  }

  private void add(RecordBatchHeader header, Substitute substitute) {
    long timestampDelta = records.timestamp() - header.baseTimestamp();
    long offsetDelta = records.offset() - header.baseOffset();
    int length =
        2
            + bytesOf(timestampDelta)
            + bytesOf(offsetDelta)
            + bytesOf(substitute.key)
            + bytesOf(substitute.value)
            + (substitute.header == null ? 0 : 1 + bytesOf(substitute.header));
    ensure(sizeBytes + length + OVERHEAD_BYTES);
    varlong(length);
    out[sizeBytes++] = records.attributes();
    varlong(timestampDelta);
    varlong(offsetDelta);
    field(substitute.key);
    field(substitute.value);
    varlong(substitute.header == null ? 0 : 1);
    if (substitute.header != null) {
      varlong(0);
      field(substitute.header);
    }
  }

  private void finishLegacy(RecordBatchHeader header) {
    ByteBuffer message = legacy.unwrapped();
    if (count > 0 && header.compressionId() != Compression.NONE.id()) {
      legacy.finish();
      message = ByteBuffer.wrap(legacy.array(), 0, legacy.sizeBytes());
    } else if (count > 0) {
      message.putLong(0, header.baseOffset());
    }
    sizeBytes = message.remaining();
    ensure(sizeBytes);
    message.get(out, 0, sizeBytes);
  }

  private void seal() {
    out[RecordBatchHeader.ATTRIBUTES_POSITION + 1] &= (byte) ~RecordBatchHeader.COMPRESSION_MASK;
    ByteBuffer.wrap(out)
        .putInt(
            RecordBatchHeader.BATCH_LENGTH_POSITION,
            sizeBytes - RecordBatchHeader.LOG_OVERHEAD_BYTES)
        .putInt(RecordBatchHeader.RECORDS_COUNT_POSITION, count)
        .putInt(RecordBatchHeader.CRC_POSITION, (int) checksum.of(out, 0, sizeBytes));
  }

  private void field(byte[] bytes) {
    varlong(bytes == null ? -1 : bytes.length);
    if (bytes != null) {
      System.arraycopy(bytes, 0, out, sizeBytes, bytes.length);
      sizeBytes += bytes.length;
    }
  }

  private void varlong(long value) {
    sizeBytes = BatchRewriter.varlong(out, sizeBytes, value);
  }

  private static int bytesOf(byte[] field) {
    return field == null ? 1 : bytesOf(field.length) + field.length;
  }

  private static int bytesOf(long varlong) {
    return (Long.SIZE - Long.numberOfLeadingZeros(((varlong << 1) ^ (varlong >> 63)) | 1) + 6) / 7;
  }

  private void ensure(int bytes) {
    if (bytes > out.length) {
      out = Arrays.copyOf(out, Math.max(bytes, 2 * out.length));
    }
  }
}
