package org.logdiff.analysis.evidence.replica.key;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.BigEndian;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;
import org.logdiff.format.message.RecordReading;

/**
 * A key of an internal topic, short enough for a table and for typing.
 *
 * @param kind as in {@code OffsetCommit}
 * @param parts the values of its fields, as in {@code billing}, {@code orders}, {@code 0}
 */
public record DecodedKey(String kind, List<String> parts) {
  /** The keys of coordinators begin with their type and the length of the owner's name. */
  private static final int OWNER_POSITION = 2 * Short.BYTES;

  /**
   * The group or transactional id, without decoding the rest, since there are millions; null if the
   * key begins with no name.
   */
  public static String ownerOf(RecordCursor record) {
    int length =
        record.keyLength() < OWNER_POSITION
            ? -1
            : BigEndian.getShort(record.array(), record.keyAt() + Short.BYTES);
    return length < 0 || OWNER_POSITION + length > record.keyLength()
        ? null
        : new String(
            record.array(), record.keyAt() + OWNER_POSITION, length, StandardCharsets.UTF_8);
  }

  /** Empty if the record has no key, or one that cannot be decoded. */
  public static Optional<DecodedKey> of(RecordReading reading) {
    if (!(reading.key().orElse(null) instanceof MessageReading.Read read)
        || read.damage().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new DecodedKey(
            read.name().replaceFirst("Key$", ""),
            read.fields().fields().stream().map(field -> text(field.value())).toList()));
  }

  private static String text(MessageValue value) {
    if (value instanceof MessageValue.Text text) {
      return text.value();
    } else if (value instanceof MessageValue.Whole whole) {
      return Long.toString(whole.value());
    }
    return value instanceof MessageValue.Id id ? id.value().toString() : "null";
  }

  /** As in {@code billing orders 0}. */
  public String text() {
    return String.join(" ", parts);
  }
}
