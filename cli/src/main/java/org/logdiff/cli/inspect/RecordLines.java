package org.logdiff.cli.inspect;

import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.cli.output.key.KeyDigest;
import org.logdiff.cli.output.key.ListingDigest;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/**
 * Ordinary records as JSON lines: the same text as {@link LogItemJson.RecordJson} gives, which a
 * test holds against it, in a fraction of the time. A log has hundreds of millions of them.
 */
final class RecordLines {
  private static final byte[] OFFSET = ByteBuilder.ascii(",\"offset\":");
  private static final byte[] TIMESTAMP = ByteBuilder.ascii(",\"timestamp\":");
  private static final byte[] TIMESTAMP_TYPE = ByteBuilder.ascii(",\"timestampType\":\"");
  private static final byte[] SEQUENCE = ByteBuilder.ascii("\",\"sequence\":");
  private static final byte[] ATTRIBUTES = ByteBuilder.ascii(",\"attributes\":");

  private static final byte[][] DATA = {
    ByteBuilder.ascii(",\"kind\":\"data\",\"magic\":"), ATTRIBUTES
  };

  private static final byte[][] TOMBSTONE = {
    ByteBuilder.ascii(",\"kind\":\"tombstone\",\"magic\":"), ATTRIBUTES
  };

  private static final byte[][] PRODUCER = {
    ByteBuilder.ascii(",\"headers\":[],\"producerId\":"),
    ByteBuilder.ascii(",\"producerEpoch\":"),
    ByteBuilder.ascii(",\"partitionLeaderEpoch\":")
  };

  private static final byte[] IS_TRANSACTIONAL = ByteBuilder.ascii(",\"isTransactional\":");
  private static final byte[] END_OF_LINE = ByteBuilder.ascii("}\n");
  private static final byte[] KEY = ByteBuilder.ascii(",\"key\":");
  private static final byte[] VALUE = ByteBuilder.ascii(",\"value\":");
  private static final byte[] NULL = ByteBuilder.ascii("null");
  private static final byte[] SIZE = ByteBuilder.ascii("{\"size\":");
  private static final byte[] HASH = ByteBuilder.ascii(",\"hash\":\"" + KeyDigest.ALGORITHM);
  private static final byte[] SALTED_HASH =
      ByteBuilder.ascii(",\"hash\":\"" + ListingDigest.PREFIX);
  private static final byte[] TEXT = ByteBuilder.ascii("\",\"text\":\"");
  private static final byte[] BASE64 = ByteBuilder.ascii("\",\"base64\":\"");
  private static final byte[] END = ByteBuilder.ascii("\"}");

  private final ShownParts shown;
  private final long atMs;
  private final ByteBuilder text;
  private final WellFormedText.Test utf8 = new WellFormedText.Test();
  private final byte[] hash = new byte[KeyDigest.HASH_BYTES];
  private final LineStart lineStart = new LineStart("record", "batchPosition");
  private RecordBatchHeader batch;
  private long position;

  /** What is the same for all records of the batch, in three pieces. */
  private final ByteBuilder beforeOffset = new ByteBuilder();

  private final ByteBuilder beforeSequence = new ByteBuilder();
  private final ByteBuilder afterValue = new ByteBuilder();

  /**
   * @param atMs when delete horizons are looked at
   * @param text takes the lines
   */
  RecordLines(ShownParts shown, long atMs, ByteBuilder text) {
    this.shown = shown;
    this.atMs = atMs;
    this.text = text;
  }

  /**
   * Writes a record, if nothing about it is out of the ordinary.
   *
   * @return false if something is; then nothing was written
   */
  boolean write(Item.LogRecord item) {
    if (!isOrdinary(item) || !settle(item.file(), item.position(), item.batch())) {
      return false;
    }
    int before = text.length();
    start(
        item.record().offset(),
        item.record().timestamp(),
        item.record().sequence(),
        item.record().attributes(),
        item.kind() == RecordKind.TOMBSTONE);
    return end(
        before,
        bytes(KEY, item.record().key(), shown.keys())
            && bytes(VALUE, item.record().value(), shown.values()));
  }

  /**
   * Writes the record that a cursor stands on, if nothing about it is out of the ordinary.
   *
   * @param header of its batch, which is not of control records; the same object for all records
   * @return false if something is; then nothing was written
   */
  boolean write(Path log, long position, RecordBatchHeader header, RecordCursor record) {
    if (record.hasHeaders() || !settle(log, position, header)) {
      return false;
    }
    int before = text.length();
    start(
        record.offset(),
        record.timestamp(),
        record.sequence(),
        record.attributes(),
        record.hasKey() && !record.hasValue());
    byte[] array = record.array();
    return end(
        before,
        bytes(KEY, array, record.keyAt(), record.keyLength(), shown.keys())
            && bytes(VALUE, array, record.valueAt(), record.valueLength(), shown.values()));
  }

  private static boolean isOrdinary(Item.LogRecord item) {
    return !item.batch().isControl()
        && item.record().headers().isEmpty()
        && item.reading().isEmpty()
        && item.explained().isEmpty()
        && item.layout().isEmpty()
        && (item.kind() == RecordKind.DATA || item.kind() == RecordKind.TOMBSTONE);
  }

  /**
   * What is the same for all records of a batch is put into words once.
   *
   * @return whether that can be done here
   */
  private boolean settle(Path log, long batchPosition, RecordBatchHeader header) {
    byte[] start = lineStart.of(log);
    if (start == null) {
      return false;
    }
    if (header != batch || batchPosition != position) {
      batch = header;
      position = batchPosition;
      beforeOffset.clear();
      beforeOffset.add(start).number(position).add(OFFSET);
      beforeSequence.clear();
      beforeSequence.add(TIMESTAMP_TYPE).word(LogItemJson.typeOfTimestamps(batch)).add(SEQUENCE);
      afterValue.clear();
      afterValue.numbers(
          PRODUCER, batch.producerId(), batch.producerEpoch(), batch.partitionLeaderEpoch());
      afterValue.add(IS_TRANSACTIONAL).word(String.valueOf(batch.isTransactional()));
      DeleteHorizonFields.write(batch, atMs, afterValue);
      afterValue.add(END_OF_LINE);
    }
    return true;
  }

  private void start(
      long offset, long timestamp, int sequence, int attributes, boolean isTombstone) {
    text.add(beforeOffset).number(offset).add(TIMESTAMP).number(timestamp);
    text.add(beforeSequence).number(sequence);
    text.numbers(isTombstone ? TOMBSTONE : DATA, batch.magic(), attributes);
  }

  private boolean end(int before, boolean isWhole) {
    if (isWhole) {
      text.add(afterValue);
    } else {
      text.cut(before);
    }
    return isWhole;
  }

  private boolean bytes(byte[] name, Optional<Bytes> bytes, boolean isShown) {
    byte[] content = bytes.map(Bytes::toArray).orElse(null);
    return bytes(name, content, 0, content == null ? -1 : content.length, isShown);
  }

  private boolean bytes(byte[] name, byte[] array, int at, int length, boolean isShown) {
    text.add(name);
    if (length < 0) {
      text.add(NULL);
      return true;
    }
    if (isShown) {
      KeyDigest.hash(array, at, length, hash);
    } else {
      ListingDigest.hash(array, at, length, hash);
    }
    text.add(SIZE).number(length).add(isShown ? HASH : SALTED_HASH).hex(hash);
    if (isShown && !content(array, at, length)) {
      return false;
    }
    text.add(END);
    return true;
  }

  /** Leaves text that must be escaped to a real encoder. */
  private boolean content(byte[] array, int at, int length) {
    int before = text.length();
    if (text.add(TEXT).addPlain(array, at, length) == length) {
      return true;
    }
    if (utf8.isWellFormed(array, at, length)) {
      return false;
    }
    text.cut(before);
    text.add(BASE64).base64(array, at, length);
    return true;
  }
}
