package org.logdiff.analysis.evidence.replica;

import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/** Finds the entries of one producer in a list that can have those of thousands. By any thread. */
public final class ByProducer<T> {
  private final List<T> entries;
  private final ToLongFunction<T> producerIdOf;

  /** Made at the first question, which most partitions never raise. */
  private List<T> sorted;

  public ByProducer(List<T> entries, ToLongFunction<T> producerIdOf) {
    this.entries = entries;
    this.producerIdOf = producerIdOf;
  }

  /** In the order that they have in the list. */
  public synchronized List<T> of(long producerId) {
    if (sorted == null) {
      sorted = entries.stream().sorted(Comparator.comparingLong(producerIdOf)).toList();
    }
    return sorted.subList(countOf(id -> id < producerId), countOf(id -> id <= producerId));
  }

  private int countOf(LongPredicate isLow) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isLow.test(producerIdOf.applyAsLong(sorted.get(middle)))) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
