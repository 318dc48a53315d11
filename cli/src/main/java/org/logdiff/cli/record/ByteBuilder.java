package org.logdiff.cli.record;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** Bytes that are put together without an object for each part. For one thread. */
public final class ByteBuilder {
  private static final int LONGEST_NUMBER = 20;

  private byte[] bytes = new byte[1 << 10];
  private int length;

  public int length() {
    return length;
  }

  /** Takes back what was added after there were so many bytes. */
  void cut(int to) {
    length = to;
  }

  ByteBuilder add(int oneByte) {
    reserve(1);
    bytes[length++] = (byte) oneByte;
    return this;
  }

  ByteBuilder add(byte[] source) {
    return add(source, 0, source.length);
  }

  ByteBuilder add(byte[] source, int at, int count) {
    reserve(count);
    System.arraycopy(source, at, bytes, length, count);
    length += count;
    return this;
  }

  /** In decimal digits. */
  ByteBuilder number(long value) {
    reserve(LONGEST_NUMBER);
    int end = length + LONGEST_NUMBER;
    int at = end;
    long rest = value;
    do {
      bytes[--at] = (byte) ('0' + Math.abs(rest % 10));
      rest /= 10;
    } while (rest != 0);
    if (value < 0) {
      bytes[--at] = '-';
    }
    System.arraycopy(bytes, at, bytes, length, end - at);
    length += end - at;
    return this;
  }

  byte[] toArray() {
    return Arrays.copyOf(bytes, length);
  }

  /** Writes all, and is empty afterwards. */
  public void moveTo(OutputStream out) throws IOException {
    out.write(bytes, 0, length);
    length = 0;
  }

  private void reserve(int more) {
    if (more > bytes.length - length) {
      bytes = Arrays.copyOf(bytes, Math.addExact(length, Math.max(more, length / 2)));
    }
  }
}
