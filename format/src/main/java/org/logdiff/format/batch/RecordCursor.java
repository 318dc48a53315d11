package org.logdiff.format.batch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.BigEndian;
import org.logdiff.format.Bytes;
import org.logdiff.format.FieldBytes;
import org.logdiff.format.FormatLimits;

/**
 * Walks the records of one batch without making an object for each. A batch of magic 0 or 1 is one
 * message, and its records are read by {@link MessageSetCursor}.
 *
 * <p>A record of magic 2: length (varint, zigzag), attributes (1 byte), timestampDelta (varlong),
 * offsetDelta (varint), key length (varint, -1 for null), key, value length (varint, -1 for null),
 * value, count of headers (varint), then per header: key length, key, value length (-1 for null),
 * value. Source: {@code org.apache.kafka.common.record.DefaultRecord}, Kafka 4.4.0.
 *
 * <p>What is stored under a delete horizon: baseTimestamp holds the horizon, and the deltas count
 * from it, so that the sum is the record's timestamp as ever.
 *
 * <p>The bytes stay valid until the next {@link #open}. Not for use by several threads. After
 * {@link #next} has answered false, {@link #trouble} says whether that was the end or damage.
 */
public final class RecordCursor {
  private final Payload payload;
  private final MessageSetCursor messages;

  private byte[] bytes = new byte[0];
  private int position;
  private int end;
  private int remaining;
  private int count;
  private String trouble;

  private long baseOffset;
  private long baseTimestamp;
  private long logAppendTimestamp;
  private boolean isLogAppendTime;
  private int lastOffsetDelta;
  private int baseSequence;

  /** Of the batch. */
  private boolean isLegacy;

  /** Of the current record. */
  private byte magic;

  private byte attributes;
  private long offset;
  private int previousOffsetDelta;
  private long timestamp;
  private int offsetDeltaAt;
  private int keyAt;
  private int keyLength;
  private int valueAt;
  private int valueLength;
  private int headersAt;
  private int headersEnd;
  private int headersCount;

  private int recordAt;
  private int payloadAt;

  private int varintEnd;

  public RecordCursor() {
    this(FormatLimits.largestDecompressedBytes());
  }

  /**
   * @param largestDecompressedBytes what a batch may decompress to
   */
  RecordCursor(int largestDecompressedBytes) {
    payload = new Payload(largestDecompressedBytes);
    messages = new MessageSetCursor(largestDecompressedBytes);
  }

  /**
   * A cursor for getting records out of very large batches: one batch may decompress to a third of
   * the heap. Only one thread at a time should use such a cursor.
   */
  public static RecordCursor lenient() {
    long thirdOfHeap = Runtime.getRuntime().maxMemory() / 3;
    return new RecordCursor((int) Math.min(FormatLimits.LARGEST_DECOMPRESSED_BYTES, thirdOfHeap));
  }

  /**
   * Starts a batch.
   *
   * @param batch holds the whole batch from {@code at} on
   * @return whether the payload could be decompressed; if not, {@link #trouble} says why
   */
  public boolean open(byte[] batch, int at) {
    isLegacy = batch[at + RecordBatchHeader.MAGIC_POSITION] < RecordBatchHeader.MAGIC;
    return isLegacy ? openMessage(batch, at) : openBatch(batch, at);
  }

  /**
   * Whether all records of a batch can be read, and each has a key if that is wanted. Afterwards
   * the cursor stands nowhere.
   *
   * @param batch holds the whole batch from {@code at} on
   */
  public boolean isReadable(byte[] batch, int at, boolean areKeysWanted) {
    if (isPlain(batch, at)
        && WellFormedRecords.fill(
            batch,
            at + RecordBatchHeader.SIZE_BYTES,
            at + (int) HeaderFields.sizeBytes(batch, at),
            HeaderFields.recordsCount(batch, at),
            HeaderFields.lastOffsetDelta(batch, at),
            areKeysWanted)) {
      return true;
    }
    if (!open(batch, at)) {
      return false;
    }
    if (!isLegacy
        && WellFormedRecords.fill(bytes, position, end, count, lastOffsetDelta, areKeysWanted)) {
      return true;
    }
    while (next()) {
      if (areKeysWanted && !hasKey()) {
        return false;
      }
    }
    return trouble == null;
  }

  private static boolean isPlain(byte[] batch, int at) {
    return HeaderFields.magic(batch, at) == RecordBatchHeader.MAGIC
        && HeaderFields.compressionId(batch, at) == Compression.NONE.id();
  }

  private boolean openMessage(byte[] message, int at) {
    baseSequence = -1;
    headersAt = 0;
    headersEnd = 0;
    headersCount = 0;
    boolean isReadable = messages.open(message, at);
    bytes = messages.array();
    trouble = messages.trouble();
    return isReadable;
  }

  private boolean openBatch(byte[] batch, int at) {
    magic = RecordBatchHeader.MAGIC;
    long attributesOfBatch = BigEndian.getShort(batch, at + RecordBatchHeader.ATTRIBUTES_POSITION);
    int sizeBytes =
        BigEndian.getInt(batch, at + RecordBatchHeader.BATCH_LENGTH_POSITION)
            + RecordBatchHeader.LOG_OVERHEAD_BYTES;
    baseOffset = BigEndian.getLong(batch, at + RecordBatchHeader.BASE_OFFSET_POSITION);
    baseTimestamp = BigEndian.getLong(batch, at + RecordBatchHeader.BASE_TIMESTAMP_POSITION);
    logAppendTimestamp = BigEndian.getLong(batch, at + RecordBatchHeader.MAX_TIMESTAMP_POSITION);
    isLogAppendTime = (attributesOfBatch & RecordBatchHeader.TIMESTAMP_TYPE_MASK) != 0;
    lastOffsetDelta = BigEndian.getInt(batch, at + RecordBatchHeader.LAST_OFFSET_DELTA_POSITION);
    baseSequence = BigEndian.getInt(batch, at + RecordBatchHeader.BASE_SEQUENCE_POSITION);
    count = BigEndian.getInt(batch, at + RecordBatchHeader.RECORDS_COUNT_POSITION);
    remaining = count;
    previousOffsetDelta = -1;
    position = 0;
    payloadAt = 0;
    end = 0;
    trouble = null;
    if (count < 0) {
      remaining = 0;
      trouble = "recordsCount " + count;
      return false;
    }
    if (count == 0 && sizeBytes == RecordBatchHeader.SIZE_BYTES) {
      return true;
    }
    trouble =
        payload.fill(
            (int) attributesOfBatch & RecordBatchHeader.COMPRESSION_MASK,
            batch,
            at + RecordBatchHeader.SIZE_BYTES,
            sizeBytes - RecordBatchHeader.SIZE_BYTES);
    if (trouble != null) {
      remaining = 0;
      return false;
    }
    bytes = payload.bytes();
    position = payload.from();
    payloadAt = position;
    end = position + payload.length();
    return true;
  }

  /** Moves to the next record; false at the end of the batch or at damage. */
  public boolean next() {
    if (trouble != null) {
      return false;
    }
    if (isLegacy) {
      return nextMessage();
    }
    if (remaining == 0) {
      if (position != end) {
        trouble = (end - position) + " bytes after the last record";
      }
      return false;
    }
    if (!decodeShort()) {
      try {
        decode();
      } catch (MalformedRecord e) {
        trouble = "record " + (count - remaining) + " of the batch: " + e.getMessage();
        return false;
      }
    }
    remaining--;
    return true;
  }

  /**
   * Decodes a record whose lengths are below 8192, as nearly all are. If in doubt of anything it
   * answers false and has changed nothing, and {@link #decode} says what is wrong, if anything is.
   * In one piece for the same reason as {@link WellFormedRecords}.
   */
  private boolean decodeShort() {
    byte[] in = bytes;
    int at = position;
    if (at >= end || end > in.length - WellFormedRecords.MARGIN_BYTES) {
      return false;
    }
    int length = in[at++];
    if (length < 0) {
      length = length & 0x7f | in[at++] << 7;
    }
    int recordEnd = at + (length >> 1);
    byte recordAttributes = in[at++];
    long timestampDelta = in[at++];
    if (timestampDelta < 0) {
      timestampDelta &= 0x7f;
      int shift = 7;
      byte next;
      do {
        next = in[at++];
        timestampDelta |= (next & 0x7fL) << shift;
        shift += 7;
      } while (next < 0 && shift < Long.SIZE);
      if (next < 0) {
        return false;
      }
    }
    int offsetAt = at;
    int offsetDelta = in[at++]; // twice that, as zigzag would have it; so the lengths
    if (offsetDelta < 0) {
      offsetDelta = offsetDelta & 0x7f | in[at++] << 7;
    }
    int key = in[at++];
    if (key < 0) {
      key = key & 0x7f | in[at++] << 7;
    }
    if (((length | offsetDelta) & WellFormedRecords.NO_LENGTH) != 0
        || offsetDelta >> 1 <= previousOffsetDelta
        || offsetDelta >> 1 > lastOffsetDelta
        || (key & WellFormedRecords.NO_LENGTH) != 0 && key != WellFormedRecords.NULL_LENGTH) {
      return false;
    }
    int afterKey = at + (key >> 1);
    if (afterKey >= recordEnd || recordEnd > end) {
      return false;
    }
    int value = in[afterKey];
    int valueStart = afterKey + 1;
    if (value < 0) {
      value = value & 0x7f | in[valueStart++] << 7;
    }
    int afterValue = valueStart + (value >> 1);
    if ((value & WellFormedRecords.NO_LENGTH) != 0 && value != WellFormedRecords.NULL_LENGTH
        || afterValue >= recordEnd
        || (in[afterValue] != 0 || afterValue + 1 != recordEnd)
            && WellFormedRecords.afterHeaders(in, afterValue, recordEnd) != recordEnd) {
      return false;
    }
    recordAt = position;
    attributes = recordAttributes;
    offsetDeltaAt = offsetAt;
    previousOffsetDelta = offsetDelta >> 1;
    offset = baseOffset + previousOffsetDelta;
    timestamp =
        isLogAppendTime
            ? logAppendTimestamp
            : baseTimestamp + ((timestampDelta >>> 1) ^ -(timestampDelta & 1));
    keyAt = at;
    keyLength = key == WellFormedRecords.NULL_LENGTH ? -1 : key >> 1;
    valueAt = valueStart;
    valueLength = value == WellFormedRecords.NULL_LENGTH ? -1 : value >> 1;
    headersAt = afterValue + 1;
    headersCount = in[afterValue] >> 1;
    headersEnd = recordEnd;
    position = recordEnd;
    return true;
  }

  private boolean nextMessage() {
    if (!messages.next()) {
      trouble = messages.trouble();
      return false;
    }
    magic = messages.magic();
    attributes = messages.attributes();
    offset = messages.offset();
    timestamp = messages.timestamp();
    keyAt = messages.keyAt();
    keyLength = messages.keyLength();
    valueAt = messages.valueAt();
    valueLength = messages.valueLength();
    return true;
  }

  /** Why the batch could not be read to its end; null if it could, or can so far. */
  public String trouble() {
    return trouble;
  }

  private void decode() throws MalformedRecord {
    recordAt = position;
    int length = varint("length", position, end);
    int recordEnd = varintEnd + length;
    if (length < 0 || length > end - varintEnd) {
      throw new MalformedRecord("length " + length + " of " + (end - varintEnd) + " bytes left");
    }
    int at = varintEnd;
    if (at >= recordEnd) {
      throw new MalformedRecord("length " + length);
    }
    attributes = bytes[at++];
    long timestampDelta = varlong("timestampDelta", at, recordEnd);
    offsetDeltaAt = varintEnd;
    int offsetDelta = varint("offsetDelta", offsetDeltaAt, recordEnd);
    if (offsetDelta <= previousOffsetDelta || offsetDelta > lastOffsetDelta) {
      throw new MalformedRecord(
          "offsetDelta "
              + offsetDelta
              + " after "
              + previousOffsetDelta
              + ", lastOffsetDelta "
              + lastOffsetDelta);
    }
    keyLength = varint("key length", varintEnd, recordEnd);
    keyAt = varintEnd;
    int afterKey = skip("key length", keyAt, keyLength, recordEnd);
    valueLength = varint("value length", afterKey, recordEnd);
    valueAt = varintEnd;
    int afterValue = skip("value length", valueAt, valueLength, recordEnd);
    headersCount = varint("count of headers", afterValue, recordEnd);
    headersAt = varintEnd;
    headersEnd = recordEnd;
    checkHeaders(recordEnd);
    previousOffsetDelta = offsetDelta;
    offset = baseOffset + offsetDelta;
    timestamp = isLogAppendTime ? logAppendTimestamp : baseTimestamp + timestampDelta;
    position = recordEnd;
  }

  private void checkHeaders(int recordEnd) throws MalformedRecord {
    if (headersCount < 0) {
      throw new MalformedRecord("count of headers " + headersCount);
    }
    int at = headersAt;
    for (int i = 0; i < headersCount; i++) {
      int keyBytes = varint("header key length", at, recordEnd);
      if (keyBytes < 0) {
        throw new MalformedRecord("header key length " + keyBytes);
      }
      at = skip("header key length", varintEnd, keyBytes, recordEnd);
      int valueBytes = varint("header value length", at, recordEnd);
      at = skip("header value length", varintEnd, valueBytes, recordEnd);
    }
    if (at != recordEnd) {
      throw new MalformedRecord((recordEnd - at) + " bytes after the headers");
    }
  }

  private int skip(String field, int at, int length, int limit) throws MalformedRecord {
    if (length < -1 || length > limit - at) {
      throw new MalformedRecord(field + " " + length + " of " + (limit - at) + " bytes left");
    }
    return at + Math.max(0, length);
  }

  private int varint(String field, int at, int limit) throws MalformedRecord {
    if (at < limit && bytes[at] >= 0) {
      int raw = bytes[at];
      varintEnd = at + 1;
      return (raw >>> 1) ^ -(raw & 1);
    }
    long value = varlong(field, at, Math.min(limit, at + 5));
    if (value < Integer.MIN_VALUE || value > Integer.MAX_VALUE) {
      throw new MalformedRecord(field + " " + value);
    }
    return (int) value;
  }

  private long varlong(String field, int at, int limit) throws MalformedRecord {
    if (at + 1 < limit && bytes[at + 1] >= 0 && bytes[at] < 0) {
      int two = bytes[at] & 0x7f | bytes[at + 1] << 7;
      varintEnd = at + 2;
      return (two >>> 1) ^ -(two & 1);
    }
    long raw = 0;
    for (int shift = 0; shift < 70; shift += 7) {
      if (at >= limit) {
        throw new MalformedRecord(field + " does not end");
      }
      byte b = bytes[at++];
      raw |= (b & 0x7fL) << shift;
      if (b >= 0) {
        varintEnd = at;
        return (raw >>> 1) ^ -(raw & 1);
      }
    }
    throw new MalformedRecord(field + " does not end");
  }

  /** Log offset of the current record. */
  public long offset() {
    return offset;
  }

  /** Of the record: within a compressed message of magic 0 or 1 it may differ from the batch's. */
  public byte magic() {
    return magic;
  }

  /** Milliseconds; -1 for none, as in magic 0. */
  public long timestamp() {
    return timestamp;
  }

  /** Raw. */
  public byte attributes() {
    return attributes;
  }

  /** -1 without sequences. */
  public int sequence() {
    return baseSequence < 0
        ? -1
        : RecordBatchHeader.plusSequence(baseSequence, (int) (offset - baseOffset));
  }

  public boolean hasKey() {
    return keyLength >= 0;
  }

  public boolean hasValue() {
    return valueLength >= 0;
  }

  /** The array that the positions of key and value point into. */
  public byte[] array() {
    return bytes;
  }

  public int keyAt() {
    return keyAt;
  }

  /** -1 for a null key. */
  public int keyLength() {
    return keyLength;
  }

  public int valueAt() {
    return valueAt;
  }

  /** -1 for a null value. */
  public int valueLength() {
    return valueLength;
  }

  /**
   * Whether two cursors stand on records that say the same: all but offset and producer fields.
   * What the magic of one of them has no field for is the same: a timestamp in magic 0, headers in
   * magic 0 and 1.
   */
  public boolean hasSameContent(RecordCursor other) {
    return (timestamp == other.timestamp || magic == 0 || other.magic == 0)
        && keyLength == other.keyLength
        && valueLength == other.valueLength
        && (hasSameBytesFromKey(other)
            || (sameRange(keyAt, keyLength, other, other.keyAt, other.keyLength)
                && sameRange(valueAt, valueLength, other, other.valueAt, other.valueLength)
                && (isLegacy || other.isLegacy || hasSameHeaders(other))));
  }

  /** One comparison for all of key, value and headers; lengths may also be stored otherwise. */
  private boolean hasSameBytesFromKey(RecordCursor other) {
    return !isLegacy
        && !other.isLegacy
        && attributes == other.attributes
        && Arrays.equals(bytes, keyAt, headersEnd, other.bytes, other.keyAt, other.headersEnd);
  }

  /** Of magic 2, whose attributes are unused. */
  private boolean hasSameHeaders(RecordCursor other) {
    return attributes == other.attributes
        && headersCount == other.headersCount
        && sameRange(
            headersAt,
            headersEnd - headersAt,
            other,
            other.headersAt,
            other.headersEnd - other.headersAt);
  }

  /**
   * Whether two batches of magic 2, both opened, say the same record by record: all but producer
   * fields. Both stand before their first record afterwards. One that cannot be read to its end is
   * like none.
   */
  public boolean hasSameRecords(RecordCursor other) {
    if (isLegacy
        || other.isLegacy
        || count != other.count
        || baseOffset != other.baseOffset
        || lastOffsetDelta != other.lastOffsetDelta) {
      return false;
    }
    rewind();
    other.rewind();
    if (!isLogAppendTime
        && !other.isLogAppendTime
        && WellFormedRecords.fill(bytes, position, end, count, lastOffsetDelta, false)
        && SameRecords.fill(
            bytes,
            position,
            count,
            other.bytes,
            other.position,
            other.end,
            other.baseTimestamp - baseTimestamp)) {
      return true;
    }
    boolean isSame = true;
    while (isSame && next()) {
      isSame = other.nextIsLike(this);
    }
    isSame &= trouble == null && other.position == other.end;
    rewind();
    other.rewind();
    return isSame;
  }

  private void rewind() {
    position = payloadAt;
    remaining = count;
    previousOffsetDelta = -1;
    trouble = null;
  }

  /**
   * Moves on, to a record that says the same as the current one of another batch of the same base
   * offset; false if there is none. The difference of timestamps may be stored otherwise; what
   * follows it must be the same bytes, and so is as well formed.
   */
  private boolean nextIsLike(RecordCursor decoded) {
    try {
      int length = varint("length", position, end);
      int at = varintEnd;
      int recordEnd = at + length;
      if (length <= 0 || length > end - at || bytes[at] != decoded.attributes) {
        return false;
      }
      long timestampDelta = varlong("timestampDelta", at + 1, recordEnd);
      long itsTimestamp = isLogAppendTime ? logAppendTimestamp : baseTimestamp + timestampDelta;
      position = recordEnd;
      return itsTimestamp == decoded.timestamp
          && Arrays.equals(
              bytes, varintEnd, recordEnd, decoded.bytes, decoded.offsetDeltaAt, decoded.position);
    } catch (MalformedRecord e) {
      return false;
    }
  }

  private boolean sameRange(int at, int length, RecordCursor other, int otherAt, int otherLength) {
    return length <= 0
        ? otherLength <= 0
        : Arrays.equals(
            bytes, at, at + length, other.bytes, otherAt, otherAt + Math.max(0, otherLength));
  }

  /** The size of the current record after its length field, without compression. */
  public int bodyBytes() {
    if (isLegacy) {
      // The checksum, magic, attributes and the two lengths; from magic 1 on, also a timestamp.
      int fieldBytes = 3 * Integer.BYTES + 2 + (magic > 0 ? Long.BYTES : 0);
      return fieldBytes + Math.max(0, keyLength) + Math.max(0, valueLength);
    }
    int lastOfLength = recordAt;
    while (bytes[lastOfLength] < 0) {
      lastOfLength++;
    }
    return headersEnd - lastOfLength - 1;
  }

  public boolean hasHeaders() {
    return headersCount > 0;
  }

  int headersCount() {
    return headersCount;
  }

  /** Where the headers after their count begin, as stored. */
  public int headersAt() {
    return headersAt;
  }

  public int headersLength() {
    return headersEnd - headersAt;
  }

  /** The current record, to be kept. */
  public Record record() {
    return new Record(
        offset,
        timestamp,
        sequence(),
        attributes,
        slice(keyAt, keyLength),
        slice(valueAt, valueLength),
        headers());
  }

  /** The current record's key, to be kept; empty for null. */
  public Optional<Bytes> key() {
    return slice(keyAt, keyLength);
  }

  /**
   * The fields of the current record with their bytes, to be kept. Positions count from the start
   * of the payload: of a batch that is not compressed, from byte 61 of the batch, or in magic 0 and
   * 1 from its first.
   */
  public List<FieldBytes> layout() {
    if (isLegacy) {
      return messages.layout();
    }
    List<FieldBytes> fields = new ArrayList<>();
    try {
      int at = fieldOf("length", recordAt, fields);
      fields.add(field("attributes", at, at + 1));
      at = fieldOf("timestampDelta", at + 1, fields);
      at = fieldOf("offsetDelta", at, fields);
      at = fieldOf("keyLength", at, fields);
      at = range("key", at, keyLength, fields);
      at = fieldOf("valueLength", at, fields);
      at = range("value", at, valueLength, fields);
      at = fieldOf("headersCount", at, fields);
      for (int i = 0; i < headersCount; i++) {
        int keyBytes = varint("header key length", at, headersEnd);
        at = range("headerKey", fieldOf("headerKeyLength", at, fields), keyBytes, fields);
        int valueBytes = varint("header value length", at, headersEnd);
        at = range("headerValue", fieldOf("headerValueLength", at, fields), valueBytes, fields);
      }
    } catch (MalformedRecord e) {
      throw new IllegalStateException("the record was checked before", e);
    }
    return fields;
  }

  private int fieldOf(String name, int at, List<FieldBytes> fields) throws MalformedRecord {
    varlong(name, at, headersEnd);
    fields.add(field(name, at, varintEnd));
    return varintEnd;
  }

  private int range(String name, int at, int length, List<FieldBytes> fields) {
    if (length > 0) {
      fields.add(field(name, at, at + length));
    }
    return at + Math.max(0, length);
  }

  private FieldBytes field(String name, int from, int to) {
    return new FieldBytes(name, from - payloadAt, Bytes.copyOf(bytes, from, to - from));
  }

  private Optional<Bytes> slice(int at, int length) {
    return length < 0 ? Optional.empty() : Optional.of(Bytes.copyOf(bytes, at, length));
  }

  /** The current record's headers, to be kept. Its key and value are not copied. */
  public List<RecordHeader> headers() {
    if (headersCount == 0) {
      return List.of();
    }
    List<RecordHeader> headers = new ArrayList<>(Math.min(headersCount, 16));
    int at = headersAt;
    try {
      for (int i = 0; i < headersCount; i++) {
        int keyBytes = varint("header key length", at, headersEnd);
        Bytes key = Bytes.copyOf(bytes, varintEnd, keyBytes);
        int valueBytes = varint("header value length", varintEnd + keyBytes, headersEnd);
        headers.add(new RecordHeader(key, slice(varintEnd, valueBytes)));
        at = varintEnd + Math.max(0, valueBytes);
      }
    } catch (MalformedRecord e) {
      throw new IllegalStateException("headers were checked before", e);
    }
    return headers;
  }

  /** Leaves the decoder at the first field that cannot be right. Never leaves this class. */
  private static final class MalformedRecord extends Exception {
    private static final long serialVersionUID = 1;

    MalformedRecord(String message) {
      super(message, null, false, false);
    }
  }
}
