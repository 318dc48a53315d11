package org.logdiff.cli.compare.html;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Where offsets lie across a picture, in per cent of its width: the picture is as wide as the page,
 * and its letters keep their size.
 */
final class Scale {
  /** What digits are narrower than, in pixels, at the size of the axis. */
  private static final int DIGIT_PIXELS = 8;

  /** The width of a phone, less margins. */
  private static final int NARROWEST_PIXELS = 320;

  private static final int MOST_TICKS = 5;
  private static final double NARROWEST_GAP_PERCENT = 1;

  private final OffsetRange offsets;

  Scale(OffsetRange offsets) {
    this.offsets = offsets;
  }

  /** Of an offset's left edge; within the picture whatever the offset. */
  double at(long offset) {
    double at = 100.0 * ((double) offset - offsets.first()) / offsets.count();
    return Math.max(0, Math.min(100, at));
  }

  /** As an attribute's value. */
  static String percent(double value) {
    return String.format(Locale.ROOT, "%.3f%%", value);
  }

  /** The left edge, as an attribute's value. */
  String left(long offset) {
    return percent(at(offset));
  }

  /** The middle of an offset. */
  double middle(long offset) {
    return (at(offset) + at(offset + 1)) / 2;
  }

  /** The width from one offset to another, exclusive, and at least so much that it can be seen. */
  String width(long from, long end) {
    return percent(Math.max(0.3, at(end) - at(from)));
  }

  /** Offsets to be named on the axis: the first, the last, and what fits between, evenly. */
  List<Long> ticks() {
    int width = Long.toString(offsets.last()).length() * DIGIT_PIXELS + DIGIT_PIXELS;
    long fitting = Math.max(2, Math.min(MOST_TICKS, NARROWEST_PIXELS / width));
    long number = Math.min(fitting, offsets.count());
    TreeSet<Long> ticks = new TreeSet<>(Comparator.naturalOrder());
    for (int i = 0; i < number; i++) {
      double part = number == 1 ? 0 : (double) i / (number - 1);
      ticks.add(
          i == number - 1 && number > 1
              ? offsets.last()
              : offsets.first() + (long) (part * (offsets.count() - 1)));
    }
    return new ArrayList<>(ticks);
  }

  /** Joins ascending ranges wherever the gap between them is too narrow to draw. */
  List<OffsetRange> joined(List<OffsetRange> ranges) {
    List<OffsetRange> joined = new ArrayList<>();
    for (OffsetRange range : ranges) {
      int last = joined.size() - 1;
      if (last >= 0
          && at(range.first()) - at(joined.get(last).last() + 1) < NARROWEST_GAP_PERCENT) {
        joined.set(last, new OffsetRange(joined.get(last).first(), range.last()));
      } else {
        joined.add(range);
      }
    }
    return joined;
  }
}
