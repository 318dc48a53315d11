package org.logdiff.analysis.evidence.replica.key;

import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;

/** The bytes of numbered keys, off the heap. Serves several threads. */
public final class KeyBytes implements AutoCloseable {
  /** By key: the row after the key's length in {@link #words}, or 0. */
  private final LongTable starts;

  private final LongTable words;

  public KeyBytes(PagePool pool, int keys) {
    starts = new LongTable(pool, 1);
    starts.add(keys);
    words = new LongTable(pool, 1);
  }

  /** Stores the key of the record that a cursor stands on. */
  public synchronized void put(int number, RecordCursor record) {
    int length = record.keyLength();
    int start = words.addRow(length) + 1;
    starts.set(number, 0, start);
    words.add((length + Long.BYTES - 1) / Long.BYTES);
    for (int at = 0; at < length; at += Long.BYTES) {
      long word = 0;
      for (int i = Math.min(length, at + Long.BYTES) - 1; i >= at; i--) {
        word = word << Byte.SIZE | (record.array()[record.keyAt() + i] & 0xff);
      }
      words.set(start + at / Long.BYTES, 0, word);
    }
  }

  public synchronized boolean has(int number) {
    return starts.get(number, 0) != 0;
  }

  /** Null if the key was not stored. */
  public synchronized Bytes get(int number) {
    int start = starts.getInt(number, 0);
    if (start == 0) {
      return null;
    }
    byte[] key = new byte[words.getInt(start - 1, 0)];
    long word = 0;
    for (int i = 0; i < key.length; i++) {
      word = i % Long.BYTES == 0 ? words.get(start + i / Long.BYTES, 0) : word >>> Byte.SIZE;
      key[i] = (byte) word;
    }
    return Bytes.copyOf(key);
  }

  @Override
  public void close() {
    starts.close();
    words.close();
  }
}
