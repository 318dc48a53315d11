package org.logdiff.analysis.evidence.replica.key;

/**
 * A Bloom filter of the keys that a difference touches, with two bits for each key within one word.
 * Replicas usually differ in few keys, so it rejects nearly every record, and unlike a {@link
 * KeyTable} it fits into the processor's cache. It serves one round.
 */
public final class TouchedKeyFilter {
  /** 4 MiB. */
  private static final int MOST_WORDS = 1 << 19;

  /** With fewer bits for each, most keys would seem to be there. */
  private static final int FEWEST_BITS_PER_KEY = 8;

  private static final int WANTED_BITS_PER_KEY = 16;

  /** Lets all keys through. */
  public static final TouchedKeyFilter NONE = new TouchedKeyFilter(new long[0]);

  /** Empty if everything may be in the table. */
  private final long[] words;

  private TouchedKeyFilter(long[] words) {
    this.words = words;
  }

  /** Of what a table holds now, while no other thread changes it. */
  public static TouchedKeyFilter of(KeyTable table) {
    TouchedKeyFilter filter = forKeys(table.size());
    if (filter.words.length > 0) {
      table.forEach((hash, states) -> filter.add(hash.high()));
    }
    return filter;
  }

  /** Of the keys that are added in some notes, while no other thread writes there. */
  public static TouchedKeyFilter of(KeyNotes notes) {
    TouchedKeyFilter filter = forKeys(notes.added());
    if (filter.words.length > 0) {
      notes.forEachAdded(filter::add);
    }
    return filter;
  }

  private static TouchedKeyFilter forKeys(long keys) {
    if (keys * FEWEST_BITS_PER_KEY > (long) MOST_WORDS * Long.SIZE) {
      return NONE;
    }
    long wanted = Long.highestOneBit(Math.max(1, keys * WANTED_BITS_PER_KEY / Long.SIZE)) << 1;
    return new TouchedKeyFilter(new long[(int) Math.min(MOST_WORDS, wanted)]);
  }

  private void add(long high) {
    words[wordOf(high)] |= bitsOf(high);
  }

  /**
   * Which of some keys there may be.
   *
   * @param highs the high halves of their hashes
   * @param count of them, at most 64
   * @return bit i is not set only if the key of number i is not there
   */
  long mayHave(long[] highs, int count) {
    long all = count == 0 ? 0 : -1L >>> Long.SIZE - count;
    if (words.length == 0) {
      return all;
    }
    long lacked = 0;
    for (int i = 0; i < count; i++) {
      long bits = ~words[wordOf(highs[i])] & bitsOf(highs[i]);
      // Without a branch: the next word is asked for before this one is there.
      lacked |= (bits | -bits) >>> Long.SIZE - 1 << i;
    }
    return all & ~lacked;
  }

  private int wordOf(long high) {
    return (int) high & words.length - 1;
  }

  /** By bits that neither the word nor the table's stripe depends on. */
  private static long bitsOf(long high) {
    return 1L << (high >>> 24) | 1L << (high >>> 32);
  }
}
