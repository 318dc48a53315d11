package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;

/**
 * Keeps recent answers that hold for all values, or for all tombstones, of one batch. Unlike {@code
 * RecentAnswers}, it makes no object for a question, and serves only one thread.
 */
final class AnswersByBatch<A> {
  private static final int MOST_PLACES = 1 << 15;

  /** 2^64 by the golden ratio, which spreads the offsets of equally long batches. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private record Answered<A>(long baseOffset, long producerId, boolean isTombstone, A answer) {}

  private final List<Answered<A>> places;
  private final Function<KeyRecord, A> work;

  /**
   * @param keys how many keys will be asked about
   */
  AnswersByBatch(int keys, Function<KeyRecord, A> work) {
    places =
        new ArrayList<>(
            Collections.nCopies(
                Integer.highestOneBit(Math.max(2, Math.min(MOST_PLACES, keys))), null));
    this.work = work;
  }

  A of(KeyRecord record) {
    int place =
        (int)
                ((record.batchBaseOffset() * SPREAD >>> Integer.SIZE) * places.size()
                    >>> Integer.SIZE)
            ^ (record.isTombstone() ? 1 : 0);
    Answered<A> kept = places.get(place);
    if (kept == null
        || kept.baseOffset != record.batchBaseOffset()
        || kept.producerId != record.producerId()
        || kept.isTombstone != record.isTombstone()) {
      kept =
          new Answered<>(
              record.batchBaseOffset(),
              record.producerId(),
              record.isTombstone(),
              work.apply(record));
      places.set(place, kept);
    }
    return kept.answer;
  }
}
