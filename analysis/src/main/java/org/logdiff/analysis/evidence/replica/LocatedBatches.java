package org.logdiff.analysis.evidence.replica;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * The batches of one segment that were searched for last. The findings of neighbouring keys ask for
 * the same few batches, and each search reads the index and the log. By any thread.
 */
public final class LocatedBatches {
  private static final int KEPT = 4;

  private final AtomicReferenceArray<Found> found = new AtomicReferenceArray<>(KEPT);
  private final AtomicInteger added = new AtomicInteger();

  /**
   * The first batch that ends at or above an offset of this segment. A later segment can hold it.
   */
  public record Found(long offset, Segment segment, long position, RecordBatchHeader header) {
    /** A damaged base offset must not answer for the offsets below it. */
    private boolean answers(long other) {
      return other == offset
          || (header.baseOffset() <= Math.min(offset, other) && other <= header.lastOffset());
    }
  }

  public Optional<Found> endingAtOrAbove(long offset) {
    for (int i = 0; i < KEPT; i++) {
      Found each = found.get(i);
      if (each != null && each.answers(offset)) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  public void add(Found batch) {
    found.set(Math.floorMod(added.getAndIncrement(), KEPT), batch);
  }
}
