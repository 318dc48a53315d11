package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.Arrays;

/**
 * Counts durations, rounded down to three significant digits. It grows with the distinct values.
 */
final class Durations {
  private long[] values = new long[1];
  private long[] counts = new long[1];
  private int size;
  private long total;

  void add(long ms) {
    long unit = 1;
    while (ms / unit >= 1000) {
      unit *= 10;
    }
    add(ms / unit * unit, 1);
  }

  void addAll(Durations other) {
    for (int i = 0; i < other.size; i++) {
      add(other.values[i], other.counts[i]);
    }
  }

  private void add(long value, long count) {
    total += count;
    int at = Arrays.binarySearch(values, 0, size, value);
    if (at >= 0) {
      counts[at] += count;
      return;
    }
    at = -at - 1;
    if (size == values.length) {
      values = Arrays.copyOf(values, 2 * size);
      counts = Arrays.copyOf(counts, 2 * size);
    }
    System.arraycopy(values, at, values, at + 1, size - at);
    System.arraycopy(counts, at, counts, at + 1, size - at);
    values[at] = value;
    counts[at] = count;
    size++;
  }

  long count() {
    return total;
  }

  /** By nearest rank; null if nothing was counted. */
  Long percentile(int percent) {
    long rank = (total * percent + 99) / 100;
    for (int i = 0; i < size; i++) {
      rank -= counts[i];
      if (rank <= 0) {
        return values[i];
      }
    }
    return null;
  }
}
