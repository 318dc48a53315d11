package org.logdiff.analysis.evidence.bulk;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.logdiff.format.Bytes;

/** Numbers, bytes and text that are written to a growing array, or read back in the same order. */
public final class Block {
  private byte[] array;
  private int position;

  /** For writing. */
  public Block() {
    this(new byte[256]);
  }

  /** For reading. */
  public Block(byte[] written) {
    array = written;
  }

  /** As a zigzag varint. */
  public Block putLong(long value) {
    reserve(10);
    long rest = value << 1 ^ value >> 63;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      array[position++] = (byte) (rest | 0x80);
    }
    array[position++] = (byte) rest;
    return this;
  }

  public long getLong() {
    long zigzag = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = array[position++];
      zigzag |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return zigzag >>> 1 ^ -(zigzag & 1);
      }
    }
  }

  public int getInt() {
    return (int) getLong();
  }

  public Block putBytes(Bytes bytes) {
    return put(bytes.toArray());
  }

  public Bytes getBytes() {
    int length = getInt();
    position += length;
    return Bytes.copyOf(array, position - length, length);
  }

  public Block putText(String text) {
    return put(text.getBytes(StandardCharsets.UTF_8));
  }

  public String getText() {
    int length = getInt();
    position += length;
    return new String(array, position - length, length, StandardCharsets.UTF_8);
  }

  /**
   * @param writer puts one element into this block
   */
  public <T> Block putList(List<T> list, Consumer<T> writer) {
    putLong(list.size());
    list.forEach(writer);
    return this;
  }

  public <T> List<T> getList(Supplier<T> reader) {
    int size = getInt();
    List<T> list = new ArrayList<>(size);
    while (list.size() < size) {
      list.add(reader.get());
    }
    return List.copyOf(list);
  }

  private Block put(byte[] bytes) {
    putLong(bytes.length).reserve(bytes.length);
    System.arraycopy(bytes, 0, array, position, bytes.length);
    position += bytes.length;
    return this;
  }

  private void reserve(int bytes) {
    if (array.length - position < bytes) {
      array = Arrays.copyOf(array, Math.max(2 * array.length, position + bytes));
    }
  }

  /** Leaves room for {@link #endSection} to write the length of what follows. */
  int beginSection() {
    reserve(Integer.BYTES);
    position += Integer.BYTES;
    return position;
  }

  void endSection(int start) {
    ByteBuffer.wrap(array).putInt(start - Integer.BYTES, position - start);
  }

  int getSectionBytes() {
    position += Integer.BYTES;
    return ByteBuffer.wrap(array).getInt(position - Integer.BYTES);
  }

  Block skip(int bytes) {
    position += bytes;
    return this;
  }

  /** How many bytes were written or read. */
  public int sizeBytes() {
    return position;
  }

  /** Returns the bytes that were written, and empties the block. */
  public byte[] drain() {
    byte[] written = Arrays.copyOf(array, position);
    position = 0;
    return written;
  }
}
