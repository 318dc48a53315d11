package org.logdiff.analysis.evidence.replica.write;

import java.nio.ByteBuffer;
import org.logdiff.format.batch.BatchChecksum;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * The batches that logdiff makes itself. Source: {@code MemoryRecords.withEndTransactionMarker},
 * {@code DefaultRecordBatch.writeEmptyHeader}, Kafka 4.4.0.
 */
public final class WrittenBatches {

  private static final int MARKER_RECORD_BYTES = 17;

  /** Of a COMMIT or ABORT as a broker writes it. */
  public static final int MARKER_BYTES = RecordBatchHeader.SIZE_BYTES + MARKER_RECORD_BYTES;

  private static final short TRANSACTIONAL_CONTROL = 0x30;
  private static final int NONE = -1;

  private WrittenBatches() {}

  /** Without a leader epoch. */
  public static byte[] marker(
      long offset,
      long producerId,
      short producerEpoch,
      int coordinatorEpoch,
      long timestampMs,
      ControlRecord.Type type) {
    ByteBuffer batch = begin(offset, MARKER_BYTES, TRANSACTIONAL_CONTROL);
    batch.putLong(timestampMs).putLong(timestampMs);
    batch.putLong(producerId).putShort(producerEpoch).putInt(NONE).putInt(1);
    // Length, attributes, the deltas of timestamp and offset; then key, value, count of headers.
    batch.put(varint(MARKER_RECORD_BYTES - 1)).put((byte) 0).put(varint(0)).put(varint(0));
    batch.put(varint(2 * Short.BYTES)).putShort((short) 0).putShort((short) type.id());
    batch.put(varint(Short.BYTES + Integer.BYTES)).putShort((short) 0).putInt(coordinatorEpoch);
    return sealed(batch.put(varint(0)));
  }

  /** One that takes up an offset, and has no record, producer, timestamp or leader epoch. */
  public static byte[] empty(long offset) {
    ByteBuffer batch = begin(offset, RecordBatchHeader.SIZE_BYTES, (short) 0);
    batch.putLong(NONE).putLong(NONE);
    return sealed(batch.putLong(NONE).putShort((short) NONE).putInt(NONE).putInt(0));
  }

  /** Up to the timestamps. */
  private static ByteBuffer begin(long offset, int sizeBytes, short attributes) {
    return ByteBuffer.allocate(sizeBytes)
        .putLong(offset)
        .putInt(sizeBytes - RecordBatchHeader.LOG_OVERHEAD_BYTES)
        .putInt(NONE)
        .put(RecordBatchHeader.MAGIC)
        .putInt(0)
        .putShort(attributes)
        .putInt(0);
  }

  /** Of 0 to 63. */
  private static byte varint(int value) {
    return (byte) (value << 1);
  }

  private static byte[] sealed(ByteBuffer batch) {
    return batch
        .putInt(RecordBatchHeader.CRC_POSITION, (int) BatchChecksum.of(batch.array()))
        .array();
  }
}
