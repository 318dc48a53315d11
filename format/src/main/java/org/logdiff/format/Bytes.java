package org.logdiff.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An immutable sequence of bytes with value equality: a key, a value, a header's value. */
public final class Bytes {
  private static final Bytes EMPTY = new Bytes(new byte[0]);
  private static final String HEX_DIGITS = "0123456789abcdef";

  private final byte[] array;

  private Bytes(byte[] array) {
    this.array = array;
  }

  /** Copies a range. */
  public static Bytes copyOf(byte[] source, int from, int length) {
    return length == 0 ? EMPTY : new Bytes(Arrays.copyOfRange(source, from, from + length));
  }

  public static Bytes copyOf(byte[] source) {
    return copyOf(source, 0, source.length);
  }

  public static Bytes ofUtf8(String text) {
    return new Bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  public int length() {
    return array.length;
  }

  public byte at(int index) {
    return array[index];
  }

  /** A copy; the caller may change it. */
  public byte[] toArray() {
    return Arrays.copyOf(array, array.length); // clone() is a call into the JVM in a short run
  }

  /** The first index from {@code from} on at which other bytes lie; -1 if there is none. */
  public int indexOf(Bytes part, int from) {
    byte[] sought = part.array;
    for (int at = from; at <= array.length - sought.length; at++) {
      if ((sought.length == 0 || array[at] == sought[0]) && part.isAt(array, at, sought.length)) {
        return at;
      }
    }
    return -1;
  }

  /** Whether a range of an array has these bytes. */
  public boolean isAt(byte[] source, int from, int length) {
    return length == array.length && Arrays.equals(array, 0, length, source, from, from + length);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that && Arrays.equals(array, that.array);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }

  /** The bytes as escaped text: printable ASCII as it is, the rest as {@code \xNN}. */
  @Override
  public String toString() {
    // A search escapes every binary value of a log, so this uses no formatter.
    byte[] text = new byte[Math.multiplyExact(4, array.length)];
    int length = 0;
    for (byte b : array) {
      if (b >= 0x20 && b < 0x7f && b != '\\') {
        text[length++] = b;
      } else {
        text[length++] = '\\';
        text[length++] = 'x';
        text[length++] = (byte) HEX_DIGITS.charAt((b >> 4) & 0xf);
        text[length++] = (byte) HEX_DIGITS.charAt(b & 0xf);
      }
    }
    return new String(text, 0, length, StandardCharsets.ISO_8859_1);
  }
}
