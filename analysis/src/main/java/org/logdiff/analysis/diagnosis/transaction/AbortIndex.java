package org.logdiff.analysis.diagnosis.transaction;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.index.AbortedTxn;

/** Finds the entry of a replica's transaction indexes that belongs to an ABORT marker. */
public final class AbortIndex {
  private static final Comparator<AbortedTxn> BY_ABORT =
      Comparator.comparingLong(AbortedTxn::producerId).thenComparingLong(AbortedTxn::lastOffset);

  private final List<AbortedTxn> entries;

  /** Made at the first question, which most partitions never raise. */
  private volatile List<AbortedTxn> byAbort;

  /**
   * @param entries in the order of the files
   */
  public AbortIndex(List<AbortedTxn> entries) {
    this.entries = entries;
  }

  private synchronized List<AbortedTxn> sort() {
    if (byAbort == null) {
      byAbort = entries.stream().sorted(BY_ABORT).toList();
    }
    return byAbort;
  }

  /** The first entry of an ABORT at an offset. By any thread. */
  public Optional<AbortedTxn> entryOf(long producerId, long abortOffset) {
    return firstEndingFrom(producerId, abortOffset)
        .filter(entry -> entry.lastOffset() == abortOffset);
  }

  /** Whether an offset lies within an aborted transaction of a producer. By any thread. */
  public boolean covers(long producerId, long offset) {
    return firstEndingFrom(producerId, offset)
        .filter(entry -> entry.firstOffset() <= offset)
        .isPresent();
  }

  private Optional<AbortedTxn> firstEndingFrom(long producerId, long abortOffset) {
    List<AbortedTxn> sorted = byAbort == null ? sort() : byAbort;
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      AbortedTxn entry = sorted.get(middle);
      boolean isBelow =
          entry.producerId() < producerId
              || (entry.producerId() == producerId && entry.lastOffset() < abortOffset);
      if (isBelow) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < sorted.size() && sorted.get(low).producerId() == producerId
        ? Optional.of(sorted.get(low))
        : Optional.empty();
  }
}
