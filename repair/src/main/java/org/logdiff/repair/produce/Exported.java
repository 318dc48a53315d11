package org.logdiff.repair.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.writer.NewerRecords.Position;
import org.logdiff.repair.writer.TopicRules;

/**
 * A line of an export, and the marks by which a later run knows the records of an earlier one. The
 * marks are in users' logs, so they must stay as they are.
 *
 * @param topicId null if the line has none
 * @param message {@link #unmarked}
 */
record Exported(
    long line,
    TopicPartition partition,
    long offset,
    int leaderEpoch,
    String topicId,
    Message message) {
  /** Has the timestamp of a record that could not keep it. */
  private static final String TIMESTAMP_HEADER = "logdiff.timestamp";

  /** Names the record that a tombstone undoes, so that a better file can still restore the key. */
  static final String UNDO_HEADER = "logdiff.undoes";

  /** Without these, Confluent's, Apicurio's and Spring's deserializers cannot read a key. */
  private static final String HEADER_OF_KEY =
      "__key_schema_id|__Key_TypeId__|apicurio\\.key\\.\\w+|apicurio\\.protobuf\\.type\\.key";

  Position position() {
    return new Position(offset, leaderEpoch, message.timestampMs());
  }

  /** The record as it is produced. */
  Message stamped(TopicRules topic, long nowMs) {
    if (topic.keepsExported(message.timestampMs(), nowMs)) {
      return message;
    }
    List<Header> headers = new ArrayList<>(message.headers());
    headers.add(new RecordHeader(TIMESTAMP_HEADER, bytes(message.timestampMs())));
    return new Message(message.key(), message.value(), headers, nowMs);
  }

  /** The tombstone that undoes this record. */
  Message tombstone(long nowMs) {
    List<Header> headers = new ArrayList<>(message.headers());
    headers.removeIf(each -> !each.key().matches(HEADER_OF_KEY));
    headers.add(new RecordHeader(UNDO_HEADER, nameOf(message, offset)));
    return new Message(message.key(), null, headers, nowMs);
  }

  /** A record as it was before it was {@link #stamped}. */
  static Message unmarked(Message message) {
    long timestampMs = message.timestampMs();
    List<Header> headers = new ArrayList<>();
    for (Header header : message.headers()) {
      boolean isOwn = header.key().equals(TIMESTAMP_HEADER) && header.value() != null;
      if (isOwn && new String(header.value(), UTF_8).matches("-?\\d{1,18}")) {
        timestampMs = Long.parseLong(new String(header.value(), UTF_8));
      } else {
        headers.add(header);
      }
    }
    return new Message(message.key(), message.value(), headers, timestampMs);
  }

  /** Stays the same when the record is produced again. */
  static UUID idOf(Message message) {
    List<byte[]> fields = new ArrayList<>(List.of(bytes(message.timestampMs())));
    fields.add(message.key() == null ? null : Escaped.bytes(message.key()));
    fields.add(message.value());
    for (Header header : message.headers()) {
      fields.add(header.key().getBytes(UTF_8));
      fields.add(header.value());
    }
    return hash(fields.toArray(new byte[0][]));
  }

  /** Distinguishes a record from its copies. */
  static byte[] nameOf(Message message, long offset) {
    return (idOf(message) + "@" + offset).getBytes(UTF_8);
  }

  static UUID hash(byte[]... fields) {
    MessageDigest digest = DigestUtils.getSha256Digest();
    for (byte[] field : fields) {
      digest.update(ByteBuffer.allocate(4).putInt(field == null ? -1 : field.length).array());
      digest.update(field == null ? new byte[0] : field);
    }
    ByteBuffer bits = ByteBuffer.wrap(digest.digest());
    return new UUID(bits.getLong(), bits.getLong());
  }

  private static byte[] bytes(long number) {
    return Long.toString(number).getBytes(UTF_8);
  }
}
