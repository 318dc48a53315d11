package org.logdiff.analysis.advice.repair;

import java.util.Arrays;
import java.util.stream.LongStream;

/** A set of texts that takes eight bytes for each. All are added before the first is looked up. */
public final class Digests {
  private LongStream.Builder added = LongStream.builder();
  private long[] sorted;

  public void add(String text) {
    added.add(SavedIndex.hash(text).low());
  }

  /** The same number for the same text; negative if the text was not added. */
  public int indexOf(String text) {
    if (sorted == null) {
      sorted = added.build().toArray();
      added = null;
      Arrays.sort(sorted);
    }
    return Arrays.binarySearch(sorted, SavedIndex.hash(text).low());
  }
}
