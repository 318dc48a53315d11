package org.logdiff.cli.output.decode;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;

/** Keys as Kafka's {@code LongSerializer} and {@code IntegerSerializer} write them: big-endian. */
public final class NumberKeys {
  private NumberKeys() {}

  /** The bytes of a number as a Long, and as an Integer if it fits; empty for other text. */
  public static List<Bytes> of(String typed) {
    if (!typed.matches("0|-?[1-9]\\d{0,18}") || new BigInteger(typed).bitLength() >= Long.SIZE) {
      return List.of();
    }
    long number = Long.parseLong(typed);
    byte[] asLong = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    return number == (int) number
        ? List.of(Bytes.copyOf(asLong), Bytes.copyOf(asLong, Integer.BYTES, Integer.BYTES))
        : List.of(Bytes.copyOf(asLong));
  }

  /**
   * A small number begins with a zero byte, as a schema id does, but no registry gives the id 0.
   */
  static boolean isOne(RecordCursor record) {
    return (record.keyLength() == Long.BYTES || record.keyLength() == Integer.BYTES)
        && Envelope.of(RecordDecoder.Part.KEY, record.key().orElseThrow(), record.headers())
            .filter(envelope -> envelope.isInHeader() || envelope.id().isPlausible())
            .isEmpty();
  }
}
