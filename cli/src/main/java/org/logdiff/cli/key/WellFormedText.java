package org.logdiff.cli.key;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.logdiff.format.Bytes;

/** Bytes that are UTF-8, as text. */
public final class WellFormedText {
  private WellFormedText() {}

  /** Empty if the bytes are not well-formed UTF-8. */
  public static Optional<String> of(Bytes bytes) {
    Test test = new Test();
    return test.isWellFormed(bytes.toArray(), 0, bytes.length())
        ? Optional.of(test.text.flip().toString())
        : Optional.empty();
  }

  /** Tells it of one after another. Not for use by several threads. */
  public static final class Test {
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private CharBuffer text = CharBuffer.allocate(0);

    public boolean isWellFormed(byte[] array, int at, int length) {
      if (length > 1 && cannotBegin(array[at], array[at + 1])) {
        return false;
      }
      text = text.capacity() < length ? CharBuffer.allocate(length) : text.clear();
      // The decoder's simpler method throws: for logs of binary values that was a third of all
      // time.
      return !decoder.reset().decode(ByteBuffer.wrap(array, at, length), text, true).isError();
    }

    /** Spares the decoder most binary data. Source: RFC 3629, section 4. */
    private static boolean cannotBegin(byte first, byte second) {
      return first < 0 && (first < (byte) 0xc2 || (second & 0xc0) != 0x80);
    }
  }
}
