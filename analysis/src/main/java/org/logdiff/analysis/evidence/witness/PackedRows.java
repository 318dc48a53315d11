package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Rows of numbers that change little from one row to the next, in one or two bytes for each number.
 * The first column ascends. Each block stores the differences between its rows as zigzag varints.
 */
final class PackedRows {
  private static final int BLOCK_ROWS = 64;
  private static final int LONGEST_VARINT_BYTES = 10;

  private final List<byte[]> blocks = new ArrayList<>(1);
  private final long[] last;
  private long[] firstKeys = new long[1];
  private byte[] open = new byte[0];
  private int openBytes;
  private int openRows;

  PackedRows(int columns) {
    last = new long[columns];
  }

  /** The first column of the last row. */
  long lastKey() {
    return last[0];
  }

  void add(long[] row) {
    if (openRows == BLOCK_ROWS) {
      closeBlock();
    }
    if (openRows++ == 0) {
      Arrays.fill(last, 0);
      if (firstKeys.length == blocks.size()) {
        firstKeys = Arrays.copyOf(firstKeys, 2 * blocks.size());
      }
      firstKeys[blocks.size()] = row[0];
    }
    if (open.length < openBytes + row.length * LONGEST_VARINT_BYTES) {
      open = Arrays.copyOf(open, 2 * openBytes + row.length * LONGEST_VARINT_BYTES);
    }
    for (int column = 0; column < row.length; column++) {
      long difference = row[column] - last[column];
      last[column] = row[column];
      long bits = (difference << 1) ^ (difference >> 63);
      for (; (bits & ~0x7fL) != 0; bits >>>= 7) {
        open[openBytes++] = (byte) (bits | 0x80);
      }
      open[openBytes++] = (byte) bits;
    }
  }

  private void closeBlock() {
    blocks.add(Arrays.copyOf(open, openBytes));
    openBytes = 0;
    openRows = 0;
  }

  /** Makes the rows readable, after the last of them. */
  void finish() {
    closeBlock();
    open = null;
  }

  /** A reader that stands on the first row whose first column is at least a key. */
  Reader from(long key) {
    int found = Arrays.binarySearch(firstKeys, 0, blocks.size(), key);
    Reader reader = new Reader(found >= 0 ? found : Math.max(0, -found - 2));
    do {
      reader.next();
    } while (reader.key() < key);
    return reader;
  }

  /** Walks the rows in order. */
  final class Reader {
    private final long[] row = new long[last.length];
    private int block;
    private int at;

    private Reader(int block) {
      this.block = block;
    }

    /** The first column; the largest long after the last row. */
    long key() {
      return block < blocks.size() ? row[0] : Long.MAX_VALUE;
    }

    long get(int column) {
      return row[column];
    }

    void next() {
      if (at == blocks.get(block).length) {
        Arrays.fill(row, 0);
        at = 0;
        if (++block == blocks.size()) {
          return;
        }
      }
      byte[] bytes = blocks.get(block);
      for (int column = 0; column < row.length; column++) {
        long bits = bytes[at] & 0x7f;
        for (int shift = 7; bytes[at++] < 0; shift += 7) {
          bits |= (bytes[at] & 0x7fL) << shift;
        }
        row[column] += (bits >>> 1) ^ -(bits & 1);
      }
    }
  }
}
