package org.logdiff.analysis.advice.repair;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/** A set of offsets that are added in ascending order, and written as in {@code 5-9 14}. */
final class OffsetRuns {
  /** The first offset of each run, and the offset behind it. */
  private long[] bounds = new long[16];

  private int size;

  /**
   * @throws IllegalArgumentException unless the offsets are above all earlier ones
   */
  void add(long first, long last) {
    if (last < first || (size > 0 && first < bounds[size - 1])) {
      throw new IllegalArgumentException("offset " + first + " is out of order");
    }
    if (size == 0 || first > bounds[size - 1]) {
      bounds = size < bounds.length ? bounds : Arrays.copyOf(bounds, 2 * size);
      bounds[size] = first;
      size += 2;
    }
    bounds[size - 1] = last + 1;
  }

  /** Takes one word of the {@link #lines}. */
  void add(String run) {
    String[] ends = run.split("-", 2);
    add(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
  }

  boolean contains(long offset) {
    int found = Arrays.binarySearch(bounds, 0, size, offset);
    int boundsUpToOffset = found >= 0 ? found + 1 : -found - 1;
    return boundsUpToOffset % 2 == 1;
  }

  /** A line ends with the first run that reaches this length. */
  List<String> lines(int characters) {
    List<String> lines = new ArrayList<>();
    StringJoiner line = new StringJoiner(" ");
    for (int i = 0; i < size; i += 2) {
      long last = bounds[i + 1] - 1;
      line.add(bounds[i] + (last == bounds[i] ? "" : "-" + last));
      if (line.length() >= characters || i + 2 == size) {
        lines.add(line.toString());
        line = new StringJoiner(" ");
      }
    }
    return lines;
  }
}
