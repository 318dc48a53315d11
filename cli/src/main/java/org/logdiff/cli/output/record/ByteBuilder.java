package org.logdiff.cli.output.record;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.logdiff.cli.console.Utf8Writer;

/** Bytes that are put together without an object for each part. For one thread. */
public final class ByteBuilder {
  /** Two characters at once. */
  private static final VarHandle PAIR =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

  private static final VarHandle EIGHT =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final long EACH_BYTE = 0x0101010101010101L;

  /** 00 to 99: dividing is what takes time in writing numbers, and pairs halve it. */
  private static final short[] DECIMAL_PAIRS = pairs("0123456789");

  private static final short[] HEX_PAIRS = pairs("0123456789abcdef");
  private static final long[] POWERS_OF_TEN = powersOfTen();
  private static final int LONGEST_NUMBER = 20;
  private static final int WRITE_BYTES = 64 << 10;
  private static final int RETAINED_BYTES = 8 << 20;

  private byte[] bytes = new byte[1 << 10];
  private int length;
  private Base64Pieces base64;
  private OutputStream overflow;

  public static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static short[] pairs(String digits) {
    int radix = digits.length();
    short[] pairs = new short[radix * radix];
    for (int i = 0; i < pairs.length; i++) {
      pairs[i] = (short) (digits.charAt(i / radix) << Byte.SIZE | digits.charAt(i % radix));
    }
    return pairs;
  }

  private static long[] powersOfTen() {
    long[] powers = new long[19];
    powers[0] = 1;
    for (int i = 1; i < powers.length; i++) {
      powers[i] = 10 * powers[i - 1];
    }
    return powers;
  }

  public void clear() {
    length = 0;
  }

  /**
   * From now on the bytes are written to a stream whenever the array is full, so that the array
   * does not grow with a large record. {@link #cut} must not be used meanwhile.
   *
   * @param out null to end that. A failure to write is an {@link UncheckedIOException}
   */
  public void overflowInto(OutputStream out) {
    overflow = out;
  }

  public int length() {
    return length;
  }

  /** Takes back what was added after there were so many bytes. */
  public void cut(int to) {
    length = to;
  }

  public ByteBuilder add(byte[] source) {
    return add(source, 0, source.length);
  }

  public ByteBuilder add(ByteBuilder other) {
    return add(other.bytes, 0, other.length);
  }

  /** Adds a short text that is ASCII. */
  public ByteBuilder word(String ascii) {
    reserve(ascii.length());
    for (int i = 0; i < ascii.length(); i++) {
      bytes[length++] = (byte) ascii.charAt(i);
    }
    return this;
  }

  public ByteBuilder add(int oneByte) {
    reserve(1);
    bytes[length++] = (byte) oneByte;
    return this;
  }

  public ByteBuilder add(byte[] source, int at, int count) {
    if (overflow != null && count > WRITE_BYTES) {
      for (int done = 0; done < count; done += WRITE_BYTES) {
        add(source, at + done, Math.min(WRITE_BYTES, count - done));
      }
      return this;
    }
    reserve(count);
    System.arraycopy(source, at, bytes, length, count);
    length += count;
    return this;
  }

  /**
   * Adds numbers, and before each what belongs there. In a loop, since the JVM takes long to
   * compile what joins many parts one by one.
   */
  public void numbers(byte[][] before, long... numbers) {
    for (int i = 0; i < numbers.length; i++) {
      add(before[i]).number(numbers[i]);
    }
  }

  public ByteBuilder number(long value) {
    reserve(LONGEST_NUMBER);
    if (value < 0) {
      if (value == Long.MIN_VALUE) {
        return add(ascii(Long.toString(value)));
      }
      bytes[length++] = '-';
      return number(-value);
    }
    int end = length + digits(value);
    int at = end;
    long rest = value;
    while (at - length > 1) {
      long hundreds = rest / 100;
      at -= 2;
      PAIR.set(bytes, at, DECIMAL_PAIRS[(int) (rest - 100 * hundreds)]);
      rest = hundreds;
    }
    if (at > length) {
      bytes[length] = (byte) ('0' + rest);
    }
    length = end;
    return this;
  }

  /** From the number of bits, of which a digit has 3.32. */
  private static int digits(long value) {
    int atLeast = (Long.SIZE - Long.numberOfLeadingZeros(value | 1)) * 1233 >> 12;
    return atLeast < POWERS_OF_TEN.length && value >= POWERS_OF_TEN[atLeast]
        ? atLeast + 1
        : Math.max(1, atLeast);
  }

  public ByteBuilder hex(byte[] binary) {
    reserve(2 * binary.length);
    for (byte b : binary) {
      PAIR.set(bytes, length, HEX_PAIRS[b & 0xff]);
      length += 2;
    }
    return this;
  }

  public ByteBuilder base64(byte[] source, int from, int count) {
    base64 = base64 == null ? new Base64Pieces() : base64;
    base64.append(source, from, count, this);
    return this;
  }

  /** Adds bytes for as long as they stand for themselves in a JSON string, and returns how many. */
  public int addPlain(byte[] source, int from, int count) {
    int plain = countPlain(source, from, count);
    add(source, from, plain);
    return plain;
  }

  /** How many of the first bytes stand for themselves in a JSON string. */
  public static int countPlain(byte[] source, int from, int count) {
    int plain = 0;
    while (plain <= count - Long.BYTES && arePlain((long) EIGHT.get(source, from + plain))) {
      plain += Long.BYTES;
    }
    while (plain < count && isPlain(source[from + plain])) {
      plain++;
    }
    return plain;
  }

  static boolean isPlain(int c) {
    return c >= ' ' && c < 0x7f && c != '"' && c != '\\';
  }

  /** The last byte that is not plain has its top bit set in one of these terms. */
  private static boolean arePlain(long eight) {
    long belowBlank = eight - ' ' * EACH_BYTE;
    long fromDelete = eight | (eight + EACH_BYTE);
    long quotes = (eight ^ ('"' * EACH_BYTE)) - EACH_BYTE;
    long backslashes = (eight ^ ('\\' * EACH_BYTE)) - EACH_BYTE;
    return ((belowBlank | fromDelete | quotes | backslashes) & (EACH_BYTE << 7)) == 0;
  }

  public byte[] toArray() {
    return Arrays.copyOf(bytes, length);
  }

  /** Writes all, and is empty afterwards. */
  public void moveTo(OutputStream out) throws IOException {
    // The JDK copies each write into memory of its own, which is quick only for small ones.
    for (int at = 0; at < length; at += WRITE_BYTES) {
      out.write(bytes, at, Math.min(WRITE_BYTES, length - at));
    }
    length = 0;
    bytes = bytes.length > RETAINED_BYTES ? new byte[WRITE_BYTES] : bytes;
  }

  public void writeTo(Utf8Writer out) throws IOException {
    out.writeAscii(bytes, length);
  }

  private void reserve(int more) {
    if (more > bytes.length - length) {
      makeRoom(more);
    }
  }

  private void makeRoom(int more) {
    if (overflow != null && length >= WRITE_BYTES) {
      try {
        moveTo(overflow);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    if (more > bytes.length - length) {
      bytes = Arrays.copyOf(bytes, Math.addExact(length, Math.max(more, length / 2)));
    }
  }
}
