package org.logdiff.cli.shell;

import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.cli.shell.ListedRows.Window;

/**
 * The rows that {@code batches} or {@code markers} has listed last.
 *
 * @param window the part of the list whose first rows they are
 */
record ShownPage(
    BatchFilter filter,
    ReplicaLists.Form form,
    Window window,
    OffsetRange first,
    OffsetRange last) {
  Window following() {
    return new Window(
        new OffsetSpan(Math.max(last.first(), window.offsets().first()), filter.span().last()),
        row -> AlignedBatches.IN_LOG_ORDER.compare(row, last) > 0);
  }

  /** The first row can begin below the window, as the offsets of a lost marker do. */
  Window preceding() {
    long start = window.offsets().first();
    return new Window(
        new OffsetSpan(filter.span().first(), Math.max(first.first(), start)),
        row -> AlignedBatches.IN_LOG_ORDER.compare(row, first) < 0 || row.last() < start);
  }

  Window again() {
    return new Window(
        new OffsetSpan(window.offsets().first(), Math.max(window.offsets().first(), last.first())),
        window.takes().and(row -> AlignedBatches.IN_LOG_ORDER.compare(row, last) <= 0));
  }
}
