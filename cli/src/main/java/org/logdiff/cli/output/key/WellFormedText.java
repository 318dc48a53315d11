package org.logdiff.cli.output.key;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.logdiff.format.Bytes;

/** Bytes that are UTF-8, as text. */
public final class WellFormedText {
  private WellFormedText() {}

  /** Empty if the bytes are not well-formed UTF-8. */
  public static Optional<String> of(Bytes bytes) {
    byte[] array = bytes.toArray();
    return isAscii(array) || new Test().isWellFormed(array, 0, array.length)
        ? Optional.of(new String(array, StandardCharsets.UTF_8))
        : Optional.empty();
  }

  /** Spares most text the making of a decoder. */
  private static boolean isAscii(byte[] array) {
    for (byte each : array) {
      if (each < 0) {
        return false;
      }
    }
    return true;
  }

  /** Tells it of one after another. Not for use by several threads. */
  public static final class Test {
    private static final int PIECE_CHARS = 8 << 10;

    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private CharBuffer text = CharBuffer.allocate(0);

    public boolean isWellFormed(byte[] array, int at, int length) {
      if (length > 1 && cannotBegin(array[at], array[at + 1])) {
        return false;
      }
      int chars = Math.min(length, PIECE_CHARS);
      text = text.capacity() < chars ? CharBuffer.allocate(chars) : text;
      ByteBuffer bytes = ByteBuffer.wrap(array, at, length);
      decoder.reset();
      // The decoder's simpler method throws: for logs of binary values that was a third of all
      // time.
      CoderResult result;
      do {
        result = decoder.decode(bytes, text.clear(), true);
      } while (result.isOverflow());
      return !result.isError();
    }

    /** Spares the decoder most binary data. Source: RFC 3629, section 4. */
    private static boolean cannotBegin(byte first, byte second) {
      return first < 0 && (first < (byte) 0xc2 || (second & 0xc0) != 0x80);
    }
  }
}
