package org.logdiff.analysis.evidence.replica.walk;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Ascending ranges of offsets, adjacent ones joined, up to a limit. What does not fit is either
 * counted, or the last range is widened over it.
 */
public final class OffsetRanges {
  private final int limit;
  private final boolean coversAll;
  private long[] bounds = new long[8];
  private int count;
  private long dropped;

  private OffsetRanges(int limit, boolean coversAll) {
    this.limit = limit;
    this.coversAll = coversAll;
  }

  /** The first so many ranges. */
  public static OffsetRanges firstOf(int limit) {
    return new OffsetRanges(limit, false);
  }

  /**
   * All ranges: if there are more than so many, the last one covers the others together with what
   * lies between them. For what may be there rather than what is.
   */
  public static OffsetRanges coveringAll(int limit) {
    return new OffsetRanges(limit, true);
  }

  /** The union of ranges in any order. */
  public static OffsetRanges of(Collection<OffsetRange> ranges) {
    OffsetRanges union = firstOf(Integer.MAX_VALUE);
    ranges.stream()
        .sorted(Comparator.comparingLong(OffsetRange::first))
        .forEach(range -> union.add(range.first(), range.last()));
    return union;
  }

  /** Adds a range that starts at or above the end of the last one, or overlaps it. */
  public void add(long first, long last) {
    if (count > 0 && first <= bounds[2 * count - 1] + 1) {
      bounds[2 * count - 1] = Math.max(bounds[2 * count - 1], last);
      return;
    }
    if (count == limit) {
      dropped++;
      if (coversAll) {
        bounds[2 * count - 1] = last;
      }
      return;
    }
    if (bounds.length == 2 * count) {
      bounds = Arrays.copyOf(bounds, 4 * count);
    }
    bounds[2 * count] = first;
    bounds[2 * count + 1] = last;
    count++;
  }

  /** Adds all ranges of another list that lies above this one. */
  public void addAll(OffsetRanges later) {
    for (int i = 0; i < later.count; i++) {
      add(later.first(i), later.last(i));
    }
    dropped += later.dropped;
  }

  /**
   * What is left when others are taken away. The same as it is if not all ranges are told apart:
   * then it is not known what is left.
   */
  public OffsetRanges without(OffsetRanges taken) {
    if (dropped > 0) {
      return this;
    }
    OffsetRanges left = new OffsetRanges(Integer.MAX_VALUE, coversAll);
    int next = 0;
    for (int i = 0; i < count; i++) {
      long from = first(i);
      while (next < taken.count && taken.last(next) < from) {
        next++;
      }
      for (int t = next; t < taken.count && taken.first(t) <= last(i); t++) {
        if (taken.first(t) > from) {
          left.add(from, taken.first(t) - 1);
        }
        from = taken.last(t) + 1;
      }
      if (from <= last(i)) {
        left.add(from, last(i));
      }
    }
    return left;
  }

  public int count() {
    return count;
  }

  /** How many ranges did not fit, or are not told apart. */
  public long dropped() {
    return dropped;
  }

  public boolean isEmpty() {
    return count == 0;
  }

  public long first(int i) {
    return bounds[2 * i];
  }

  public long last(int i) {
    return bounds[2 * i + 1];
  }

  /** Whether any range has an offset from one to another, both inclusive. */
  public boolean intersects(long from, long to) {
    int i = firstEndingAtOrAbove(from);
    return from <= to && i < count && first(i) <= to;
  }

  /** The index of that range, or the number of ranges if there is none. */
  public int firstEndingAtOrAbove(long offset) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (last(middle) < offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * The parts of the ranges from one offset to another, both inclusive. If there are more than so
   * many, the last one covers the others together with what lies between them.
   */
  public List<OffsetRange> within(long from, long to, int most) {
    int until = firstEndingAtOrAbove(to);
    if (until < count && first(until) <= to) {
      until++;
    }
    int start = firstEndingAtOrAbove(from);
    if (from > to || start >= until) {
      return List.of();
    }
    int size = Math.min(most, until - start);
    // Only the end of the last range can still change.
    long end = Math.min(to, last(until - 1));
    return RangeView.of(
        size,
        i ->
            new OffsetRange(
                Math.max(from, first(start + i)), i == size - 1 ? end : last(start + i)));
  }

  /**
   * The parts of the ranges from one offset to another, both inclusive, at most so many, and
   * whether some are not told apart.
   */
  public CandidateOffsets candidates(long from, long to, int most) {
    List<OffsetRange> ranges = within(from, to, most);
    boolean isLimited =
        ranges.size() == most
            && firstEndingAtOrAbove(from) + most < count
            && first(firstEndingAtOrAbove(from) + most) <= to;
    return new CandidateOffsets(ranges, isLimited || isWidened(from, to));
  }

  /** Whether an offset between two, both inclusive, lies in the range that covers many. */
  private boolean isWidened(long from, long to) {
    return coversAll
        && dropped > 0
        && from <= to
        && first(count - 1) <= to
        && from <= last(count - 1);
  }

  /**
   * Whether any range has an offset from one to another, both inclusive, for certain: of a range
   * that covers many, only its ends are certain.
   */
  public boolean certainlyIntersects(long from, long to) {
    if (!isWidened(from, to)) {
      return intersects(from, to);
    }
    return from <= first(count - 1)
        || last(count - 1) <= to
        || firstEndingAtOrAbove(from) < count - 1;
  }

  public List<OffsetRange> toList() {
    return List.copyOf(within(Long.MIN_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE));
  }

  /** The last so many ranges that begin below an offset, as far as they lie below it. */
  public List<OffsetRange> lastBelow(long offset, int most) {
    int until = firstEndingAtOrAbove(offset);
    if (until < count && first(until) < offset) {
      until++;
    }
    return until == 0 ? List.of() : within(first(Math.max(0, until - most)), offset - 1, most);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OffsetRanges that
        && dropped == that.dropped
        && Arrays.equals(bounds, 0, 2 * count, that.bounds, 0, 2 * that.count);
  }

  @Override
  public int hashCode() {
    return 31 * count + Long.hashCode(bounds[0]);
  }
}
