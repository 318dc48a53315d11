package org.logdiff.format.batch;

import org.logdiff.format.BigEndian;

/**
 * What the header of a batch of magic 2 says, read where it lies in an array: for those who look at
 * millions of them. {@link RecordBatchHeader} tells what the fields mean.
 */
public final class HeaderFields {
  private HeaderFields() {}

  public static long baseOffset(byte[] bytes, int at) {
    return BigEndian.getLong(bytes, at);
  }

  /** Of the whole batch, as the header says. */
  public static long sizeBytes(byte[] bytes, int at) {
    return (long) BigEndian.getInt(bytes, at + RecordBatchHeader.BATCH_LENGTH_POSITION)
        + RecordBatchHeader.LOG_OVERHEAD_BYTES;
  }

  static int partitionLeaderEpoch(byte[] bytes, int at) {
    return BigEndian.getInt(bytes, at + RecordBatchHeader.PARTITION_LEADER_EPOCH_POSITION);
  }

  static byte magic(byte[] bytes, int at) {
    return bytes[at + RecordBatchHeader.MAGIC_POSITION];
  }

  private static int attributes(byte[] bytes, int at) {
    return BigEndian.getShort(bytes, at + RecordBatchHeader.ATTRIBUTES_POSITION);
  }

  static int compressionId(byte[] bytes, int at) {
    return attributes(bytes, at) & RecordBatchHeader.COMPRESSION_MASK;
  }

  public static boolean isTransactional(byte[] bytes, int at) {
    return (attributes(bytes, at) & RecordBatchHeader.TRANSACTIONAL_MASK) != 0;
  }

  public static boolean isControl(byte[] bytes, int at) {
    return (attributes(bytes, at) & RecordBatchHeader.CONTROL_MASK) != 0;
  }

  /** Whether it is data, of no transaction, and without a delete horizon. */
  static boolean isPlainData(byte[] bytes, int at) {
    int others =
        RecordBatchHeader.CONTROL_MASK
            | RecordBatchHeader.TRANSACTIONAL_MASK
            | RecordBatchHeader.DELETE_HORIZON_MASK;
    return (attributes(bytes, at) & others) == 0;
  }

  public static int lastOffsetDelta(byte[] bytes, int at) {
    return BigEndian.getInt(bytes, at + RecordBatchHeader.LAST_OFFSET_DELTA_POSITION);
  }

  public static long lastOffset(byte[] bytes, int at) {
    return baseOffset(bytes, at) + lastOffsetDelta(bytes, at);
  }

  /** Milliseconds. */
  public static long maxTimestamp(byte[] bytes, int at) {
    return BigEndian.getLong(bytes, at + RecordBatchHeader.MAX_TIMESTAMP_POSITION);
  }

  /** -1 for none. */
  public static long producerId(byte[] bytes, int at) {
    return BigEndian.getLong(bytes, at + RecordBatchHeader.PRODUCER_ID_POSITION);
  }

  public static short producerEpoch(byte[] bytes, int at) {
    return BigEndian.getShort(bytes, at + RecordBatchHeader.PRODUCER_EPOCH_POSITION);
  }

  /** -1 without sequences. */
  public static int lastSequence(byte[] bytes, int at) {
    int base = BigEndian.getInt(bytes, at + RecordBatchHeader.BASE_SEQUENCE_POSITION);
    return base < 0 ? -1 : RecordBatchHeader.plusSequence(base, lastOffsetDelta(bytes, at));
  }

  static int recordsCount(byte[] bytes, int at) {
    return BigEndian.getInt(bytes, at + RecordBatchHeader.RECORDS_COUNT_POSITION);
  }
}
