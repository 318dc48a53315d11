package org.logdiff.cli.row;

import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * A record to write. Its line has the topic, the partition, the offset, the headers and the key,
 * and then {@code delete}, or the timestamp, the value and {@code write}. Tabs separate these
 * fields. The verb comes last, so that a line that was cut short is never taken for another record.
 *
 * @param sinceOffset a record of the key at or above this offset is newer than the decision
 */
public record Row(TopicPartition partition, long sinceOffset, Message message) {
  public Row(String topic, int partition, long sinceOffset, Message message) {
    this(new TopicPartition(topic, partition), sinceOffset, message);
  }

  public String line() {
    return String.join(
        "\t",
        partition.topic(),
        Integer.toString(partition.partition()),
        Long.toString(sinceOffset),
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
    try {
      return Optional.of(
          new Row(
              fields[0],
              Integer.parseInt(fields[1]),
              Long.parseLong(fields[2]),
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
