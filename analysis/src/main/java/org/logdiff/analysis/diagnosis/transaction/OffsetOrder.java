package org.logdiff.analysis.diagnosis.transaction;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntToLongFunction;

/** Sorts numbers of things by these things' offsets. */
final class OffsetOrder {
  private OffsetOrder() {}

  /**
   * Sorts a part of an array; equal offsets keep their order. Costs memory only if it is not sorted
   * yet, as where damage has moved a batch.
   */
  static void sort(int[] numbers, int from, int to, IntToLongFunction offsetOf) {
    for (int i = from + 1; i < to; i++) {
      if (offsetOf.applyAsLong(numbers[i - 1]) > offsetOf.applyAsLong(numbers[i])) {
        int[] sorted =
            Arrays.stream(numbers, from, to)
                .boxed()
                .sorted(Comparator.comparingLong(offsetOf::applyAsLong))
                .mapToInt(Integer::intValue)
                .toArray();
        System.arraycopy(sorted, 0, numbers, from, sorted.length);
        return;
      }
    }
  }
}
