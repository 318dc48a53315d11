package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;

/**
 * The last elements of a producer's sequence, packed into numbers. As objects, they would live just
 * long enough for the garbage collector to copy every one of them.
 */
final class BatchRing {
  private static final int WORDS = 6;
  private static final ProducerBatch.Type[] TYPES = ProducerBatch.Type.values();

  private final int mostWords;
  private long[] words = {};
  private int next;
  private boolean isCut;

  BatchRing(int mostBatches) {
    mostWords = mostBatches * WORDS;
  }

  void add(ProducerBatch batch) {
    if (next == mostWords) {
      next = 0;
      isCut = true;
    } else if (next == words.length) {
      words = Arrays.copyOf(words, Math.min(mostWords, Math.max(2 * WORDS, 4 * next)));
    }
    words[next] =
        (long) batch.epoch() << Integer.SIZE
            | batch.type().ordinal() << 2
            | (batch.followsGap() ? 2 : 0)
            | (batch.isOneBatch() ? 1 : 0);
    words[next + 1] = batch.firstOffset();
    words[next + 2] = batch.lastOffset();
    words[next + 3] = batch.firstMs();
    words[next + 4] = batch.lastMs();
    words[next + 5] =
        (long) batch.leaderEpoch() << Integer.SIZE
            | Integer.toUnsignedLong(batch.coordinatorEpoch());
    next += WORDS;
  }

  /** A new list, the oldest first. Elements that were dropped count as a gap. */
  List<ProducerBatch> toList() {
    List<ProducerBatch> batches = new ArrayList<>();
    for (int at = isCut ? next - mostWords : 0; at < next; at += WORDS) {
      batches.add(read(Math.floorMod(at, mostWords)));
    }
    if (isCut) {
      batches.set(0, batches.get(0).afterGap());
    }
    return batches;
  }

  private ProducerBatch read(int at) {
    return new ProducerBatch(
        TYPES[(int) words[at] >>> 2],
        (short) (words[at] >> Integer.SIZE),
        words[at + 1],
        words[at + 2],
        words[at + 3],
        words[at + 4],
        (int) (words[at + 5] >> Integer.SIZE),
        (int) words[at + 5],
        (words[at] & 2) != 0,
        (words[at] & 1) != 0);
  }
}
