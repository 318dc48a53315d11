package org.logdiff.fuzz;

import java.util.Optional;
import org.logdiff.format.Bytes;
import org.logdiff.format.internal.MetadataRecord;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageText;
import org.logdiff.format.message.RecordReading;

/**
 * The input is the length of a key in one byte, the key and a value. It is read as a record of each
 * of Kafka's internal topics.
 */
public final class Messages {
  private Messages() {}

  public static void fuzzerTestOneInput(byte[] input) {
    if (input.length == 0) {
      return;
    }
    int valueAt = Math.min(input.length, 1 + Byte.toUnsignedInt(input[0]));
    Optional<Bytes> key = part(input, 1, valueAt);
    Optional<Bytes> value = part(input, valueAt, input.length);
    for (InternalTopic topic : InternalTopic.values()) {
      RecordReading reading = topic.read(key, value);
      reading.key().ifPresent(message -> MessageText.of(message, true));
      reading.value().ifPresent(message -> MessageText.of(message, true));
    }
    TransactionLogRecord.decode(key, value);
    value.ifPresent(MetadataRecord::decode);
  }

  private static Optional<Bytes> part(byte[] input, int from, int to) {
    return from == to ? Optional.empty() : Optional.of(Bytes.copyOf(input, from, to - from));
  }
}
