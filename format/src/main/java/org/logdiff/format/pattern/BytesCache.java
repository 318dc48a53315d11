package org.logdiff.format.pattern;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Remembers values by ranges of bytes, and allocates nothing for a lookup. It forgets all values
 * when it is full. For one thread.
 */
public final class BytesCache<V> {
  private static final int MOST_BYTES = 2 << 20;
  private static final int BYTES_BESIDE_KEY = 100;

  private final Map<Key, V> values = new HashMap<>();
  private final Key asked = new Key();

  /** The quickest hash under the JVM's first compiler too, because the processor computes it. */
  private final CRC32C checksum = new CRC32C();

  private long usedBytes;

  private static final class Key {
    byte[] bytes;
    int from;
    int to;
    int hash;

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Arrays.equals(bytes, from, to, key.bytes, key.from, key.to);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /** Null if no value is remembered. */
  public V get(byte[] bytes, int at, int length) {
    return values.get(fill(asked, bytes, at, length));
  }

  /** Remembers a value by a copy of the bytes. */
  public void put(byte[] bytes, int at, int length, V value) {
    if (usedBytes > MOST_BYTES) {
      values.clear();
      usedBytes = 0;
    }
    usedBytes += length + BYTES_BESIDE_KEY;
    values.put(fill(new Key(), Arrays.copyOfRange(bytes, at, at + length), 0, length), value);
  }

  private Key fill(Key key, byte[] bytes, int at, int length) {
    checksum.reset();
    checksum.update(bytes, at, length);
    key.bytes = bytes;
    key.from = at;
    key.to = at + length;
    key.hash = (int) checksum.getValue();
    return key;
  }
}
