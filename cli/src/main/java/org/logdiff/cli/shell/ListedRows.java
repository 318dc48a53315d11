package org.logdiff.cli.shell;

import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Interruption;
import org.logdiff.cli.option.OffsetSpan;

/** The rows of a list in log order: the batches that a filter takes, and the lost markers. */
final class ListedRows {
  private static final long FIRST_STRETCH_OFFSETS = 256;

  private final BatchFilter filter;
  private final Window window;
  private final AlignedBatches aligned;
  private final NavigableSet<OffsetRange> lost = new TreeSet<>(AlignedBatches.IN_LOG_ORDER);
  private AlignedBatches.Row stored;

  /**
   * A part of a list.
   *
   * @param offsets that each of its rows reaches into
   * @param takes which of those rows belong to it
   */
  record Window(OffsetSpan offsets, Predicate<OffsetRange> takes) {
    static Window of(OffsetSpan offsets) {
      return new Window(offsets, any -> true);
    }

    boolean has(OffsetRange row) {
      return row.last() >= offsets.first() && row.first() <= offsets.last() && takes.test(row);
    }
  }

  /** All that a list is made of. */
  record Source(
      List<LogSteps> logs, BatchFilter filter, List<OffsetRange> lost, Interruption interruption) {
    ListedRows rows(Window window) {
      return new ListedRows(this, window);
    }

    /**
     * The last rows of a window that ends within the log. Batches can only be read forwards, so
     * this reads ever longer stretches, each of which ends where the one before it has begun.
     */
    Window lastOf(Window window, int most) {
      NavigableSet<OffsetRange> found = new TreeSet<>(AlignedBatches.IN_LOG_ORDER);
      long lowest = Math.max(0, window.offsets().first());
      long to = window.offsets().last();
      long length = FIRST_STRETCH_OFFSETS;
      // A row that begins below the stretches can be followed by rows that are not read yet.
      while (to >= lowest && (found.size() < most || found.first().first() <= to)) {
        long from = Math.max(lowest, to - length);
        ListedRows rows = rows(new Window(new OffsetSpan(from, to), window.takes()));
        for (AlignedBatches.Row row = rows.next(); row != null; row = rows.next()) {
          found.add(row.offsets());
          if (found.size() > most) {
            found.pollFirst();
          }
        }
        to = from - 1;
        length = Math.min(length, Long.MAX_VALUE / 4) * 4;
      }
      return found.isEmpty()
          ? new Window(new OffsetSpan(0, 0), any -> false)
          : new Window(
              new OffsetSpan(Math.max(lowest, found.first().first()), window.offsets().last()),
              found::contains);
    }
  }

  private ListedRows(Source source, Window window) {
    this.window = window;
    filter = source.filter();
    aligned = new AlignedBatches(source.logs(), window.offsets(), source.interruption());
    source.lost().stream().filter(window::has).forEach(lost::add);
  }

  /** Null after the last row. The row of a marker that no replica has any more has no batches. */
  AlignedBatches.Row next() {
    if (stored == null) {
      stored = nextStored();
    }
    if (!lost.isEmpty()
        && (stored == null
            || AlignedBatches.IN_LOG_ORDER.compare(lost.first(), stored.offsets()) < 0)) {
      return new AlignedBatches.Row(lost.pollFirst(), new TreeMap<>(), Set.of());
    }
    AlignedBatches.Row row = stored;
    stored = null;
    if (row != null) {
      lost.remove(row.offsets());
    }
    return row;
  }

  /** Of the last row that has batches. */
  AlignedBatches.Likeness likeness(AlignedBatches.Row row) {
    return aligned.likeness(row);
  }

  private AlignedBatches.Row nextStored() {
    for (AlignedBatches.Row row = aligned.next(); row != null; row = aligned.next()) {
      if (window.takes().test(row.offsets())
          && isTaken(row)
          && (!filter.isOnlyDiffering() || likeness(row) != AlignedBatches.Likeness.SAME)) {
        return row;
      }
    }
    return null;
  }

  private boolean isTaken(AlignedBatches.Row row) {
    for (Item.Batch copy : row.batches().values()) {
      if (filter.takes(copy)) {
        return true;
      }
    }
    return false;
  }
}
