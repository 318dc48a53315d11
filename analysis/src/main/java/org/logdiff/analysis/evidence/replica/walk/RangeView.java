package org.logdiff.analysis.evidence.replica.walk;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.logdiff.analysis.report.OffsetRange;

/**
 * An unmodifiable list of ranges that are computed from others. Thousands of lost markers can each
 * have a thousand candidates among the same gaps. A finding copies such a list, and so does not
 * keep all the gaps on the heap.
 */
final class RangeView extends AbstractList<OffsetRange> {
  private static final int MOST_COPIED = 4;

  private final int size;
  private final IntFunction<OffsetRange> ranges;

  private RangeView(int size, IntFunction<OffsetRange> ranges) {
    this.size = size;
    this.ranges = ranges;
  }

  static List<OffsetRange> of(int size, IntFunction<OffsetRange> ranges) {
    if (size <= 1) {
      return size == 1 ? List.of(ranges.apply(0)) : List.of();
    }
    RangeView view = new RangeView(size, ranges);
    return size <= MOST_COPIED ? List.copyOf(view) : view;
  }

  @Override
  public OffsetRange get(int index) {
    return ranges.apply(Objects.checkIndex(index, size));
  }

  @Override
  public int size() {
    return size;
  }
}
