package org.logdiff.format.index;

import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;

/** The first entries in some bytes of an index, decoded when asked for. */
final class StoredEntries<E> extends AbstractList<E> implements RandomAccess {
  private final EntryFormat<E> format;
  private final byte[] bytes;
  private final int count;

  StoredEntries(EntryFormat<E> format, byte[] bytes, int count) {
    this.format = format;
    this.bytes = bytes;
    this.count = count;
  }

  int position(int i) {
    return Objects.checkIndex(i, count) * format.sizeBytes();
  }

  @Override
  public E get(int i) {
    return format.read(bytes, position(i));
  }

  @Override
  public int size() {
    return count;
  }
}
