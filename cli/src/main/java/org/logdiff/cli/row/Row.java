package org.logdiff.cli.row;

import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * A record to write. Its line has the topic, the partition, the offset, the headers and the key,
 * and then {@code delete}, or the timestamp, the value and {@code write}. Tabs separate these
 * fields. The verb comes last, so that a line that was cut short is never taken for another record.
 *
 * @param sinceOffset a record of the key at or above this offset is newer than the decision
 * @param unseenOffset the log is known to have no such record below this offset; if it is the
 *     higher one, the line has both offsets, as in {@code 12+400}
 */
public record Row(TopicPartition partition, long sinceOffset, long unseenOffset, Message message) {
  public Row {
    unseenOffset = Math.max(sinceOffset, unseenOffset);
  }

  public Row(TopicPartition partition, long sinceOffset, Message message) {
    this(partition, sinceOffset, sinceOffset, message);
  }

  public Row(String topic, int partition, long sinceOffset, Message message) {
    this(new TopicPartition(topic, partition), sinceOffset, message);
  }

  public Row unchangedBelow(long offset) {
    return new Row(partition, sinceOffset, offset, message);
  }

  public String line() {
    return String.join(
        "\t",
        partition.topic(),
        Integer.toString(partition.partition()),
        sinceOffset + (unseenOffset > sinceOffset ? "+" + unseenOffset : ""),
        message.headersText(),
        message.key(),
        message.value() == null
            ? "delete"
            : message.timestampMs() + "\t" + Message.base64(message.value()) + "\twrite");
  }

  /** Empty unless the line is a whole row. */
  static Optional<Row> parse(String line) {
    String[] fields = line.split("\t", -1);
    boolean isValue = fields.length == 8 && fields[7].equals("write");
    if (!isValue && !(fields.length == 6 && fields[5].equals("delete"))) {
      return Optional.empty();
    }
    String[] offsets = fields[2].split("\\+", 2);
    try {
      return Optional.of(
          new Row(
              new TopicPartition(fields[0], Integer.parseInt(fields[1])),
              Long.parseLong(offsets[0]),
              Long.parseLong(offsets[offsets.length - 1]),
              new Message(
                  Escaped.of(Escaped.bytes(fields[4])),
                  isValue ? Message.parseBase64(fields[6]) : null,
                  Message.parseHeaders(fields[3]),
                  isValue ? Long.parseLong(fields[5]) : Message.NOW)));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }
}
