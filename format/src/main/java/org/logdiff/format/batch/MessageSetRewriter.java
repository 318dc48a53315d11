package org.logdiff.format.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * Writes a compressed message of magic 0 or 1 anew from some of its records, as the cleaners of
 * brokers up to 3.9 do: a wrapper of the same magic, codec and timestamp type around messages that
 * are all of its magic. Its offset is that of the last record; offsets inside are the log's in
 * magic 0, and count from the first record in magic 1. Of magic 1 its timestamp is the largest that
 * is left, but under LogAppendTime what it was, for the messages inside too.
 *
 * <p>The bytes stay valid until the next message begins. Not for use by several threads.
 *
 * <p>Source: {@code MemoryRecords.buildRetainedRecordsInto}, {@code
 * MemoryRecordsBuilder.appendLegacyRecord}, {@code writeLegacyCompressedWrapperHeader}, {@code
 * LegacyRecord.write}, Kafka 3.9.1.
 */
public final class MessageSetRewriter {
  private static final int NULL_LENGTH = -1;

  private final RewrittenBytes out = new RewrittenBytes();
  private final CRC32 crc32 = new CRC32();
  private ByteBuffer set = ByteBuffer.allocate(RewrittenBytes.INITIAL_CAPACITY_BYTES);

  private RecordBatchHeader original;
  private byte magic;
  private long baseOffset;
  private long lastOffset;
  private long maxTimestamp;
  private int count;

  /** Begins a message in place of a compressed one. */
  public void begin(RecordBatchHeader header) {
    original = header;
    magic = header.magic();
    maxTimestamp = LegacyMessage.NO_TIMESTAMP;
    set.clear();
    count = 0;
  }

  /** Adds the record that a cursor stands on; its offset is above those before. */
  public void add(RecordCursor record) {
    add(record, SubstitutedBatch.keyOf(record), SubstitutedBatch.valueOf(record));
  }

  /** Adds it with another key and value, each of which may be null. */
  void add(RecordCursor record, byte[] key, byte[] value) {
    if (count == 0) {
      baseOffset = record.offset();
    }
    lastOffset = record.offset();
    long timestamp = original.isLogAppendTime() ? original.maxTimestamp() : record.timestamp();
    maxTimestamp = Math.max(maxTimestamp, timestamp);
    int keyLength = key == null ? 0 : key.length;
    int valueLength = value == null ? 0 : value.length;
    int sizeBytes = LegacyMessage.smallestSizeBytes(magic) + keyLength + valueLength;
    ensure(sizeBytes);
    int from = set.position();
    begin(
        set,
        magic == 0 ? record.offset() : record.offset() - baseOffset,
        sizeBytes,
        Compression.NONE,
        timestamp);
    field(key);
    field(value);
    seal(set, from, sizeBytes);
    count++;
  }

  /** Completes the message. */
  public void finish() {
    int wrapperBytes = LegacyMessage.smallestSizeBytes(magic);
    Compression codec = Compression.of(original.compressionId()).orElseThrow();
    out.reset();
    out.writeBytes(new byte[wrapperBytes]);
    Compressor.compressLegacy(codec, magic, set.array(), set.position(), out);
    ByteBuffer message = ByteBuffer.wrap(out.array());
    begin(message, lastOffset, out.size(), codec, maxTimestamp);
    message.putInt(NULL_LENGTH).putInt(out.size() - wrapperBytes);
    seal(message, 0, out.size());
  }

  /** Holds the message. */
  public byte[] array() {
    return out.array();
  }

  /** Bytes of the message. */
  public int sizeBytes() {
    return out.size();
  }

  /** Of the message as written. */
  public RecordBatchHeader written() {
    return LegacyMessage.header(out.array(), 0, baseOffset, count);
  }

  /** Everything before the key length; the checksum comes last. */
  private void begin(
      ByteBuffer into, long offset, int sizeBytes, Compression codec, long timestamp) {
    into.putLong(offset).putInt(sizeBytes - RecordBatchHeader.LOG_OVERHEAD_BYTES).putInt(0);
    int attributes =
        codec.id() | (original.isLogAppendTime() ? RecordBatchHeader.TIMESTAMP_TYPE_MASK : 0);
    into.put(magic).put((byte) attributes);
    if (magic == 1) {
      into.putLong(timestamp);
    }
  }

  private void seal(ByteBuffer message, int from, int sizeBytes) {
    crc32.reset();
    crc32.update(
        message.array(),
        from + LegacyMessage.MAGIC_POSITION,
        sizeBytes - LegacyMessage.MAGIC_POSITION);
    message.putInt(from + LegacyMessage.CRC_POSITION, (int) crc32.getValue());
  }

  private void ensure(int sizeBytes) {
    if (sizeBytes > set.remaining()) {
      int capacity = Math.max(set.position() + sizeBytes, 2 * set.capacity());
      set = ByteBuffer.allocate(capacity).put(set.array(), 0, set.position());
    }
  }

  /** The messages that were added, without a wrapper. */
  ByteBuffer unwrapped() {
    return ByteBuffer.wrap(set.array(), 0, set.position());
  }

  private void field(byte[] bytes) {
    if (bytes == null) {
      set.putInt(NULL_LENGTH);
    } else {
      set.putInt(bytes.length).put(bytes);
    }
  }
}
