package org.logdiff.analysis.replica.key;

/**
 * What one thread has to say of keys to a {@link KeyTable} or to {@link KeyNotes}, collected so
 * that a stripe's lock is taken once for much of it. It is there only after {@link #flush}.
 */
public final class KeyUpdates {
  /** The size of the buffer. Each thread has one. */
  private static final int CHANGES_BYTES = 1 << 20;

  /** Clearing a whole buffer takes longer than reading a small log, so the buffer begins small. */
  private static final int FIRST_CHANGES_BYTES = 16 << 10;

  private final KeyTable table;
  private final Taker taker;
  private final int[] count;

  /** Changes that are collected for each stripe. */
  private int most;

  /** Word by word, so that a change is in one line of the processor's cache; from the first on. */
  private long[] changes;

  /** Takes the changes to keys of one stripe. */
  interface Taker {
    /**
     * @param changes {@link KeyChange#WORDS} for each
     * @param from where the first begins
     * @param to where the last ends
     */
    void take(int stripe, long[] changes, int from, int to);
  }

  public KeyUpdates(KeyTable table) {
    this(table, table::take);
  }

  public KeyUpdates(KeyNotes notes) {
    this(notes.table(), notes::take);
  }

  private KeyUpdates(KeyTable table, Taker taker) {
    this.table = table;
    this.taker = taker;
    count = new int[table.stripeCount()];
    most = changesPerStripe(FIRST_CHANGES_BYTES);
  }

  private int changesPerStripe(int bufferBytes) {
    return Math.max(1, bufferBytes / (count.length * KeyChange.WORDS * Long.BYTES));
  }

  /** See {@link KeyTable#add}. */
  public void add(KeyHash hash) {
    change(hash, KeyChange.ADDED, KeyState.NONE);
  }

  /** See {@link KeyTable#raise}. */
  public void raise(KeyHash hash, long mask, long toState) {
    change(hash, mask, toState);
  }

  /**
   * A record that counts whatever became of transactions; only for {@link KeyNotes}.
   *
   * @param replicas that have it
   * @param isTouched whether its key is to be added
   */
  public void met(KeyHash hash, int replicas, boolean isTouched, long state) {
    change(hash, KeyChange.met(replicas, isTouched), state);
  }

  private void change(KeyHash hash, long what, long state) {
    if (!table.range().contains(hash)) {
      return;
    }
    if (changes == null) {
      changes = new long[count.length * most * KeyChange.WORDS];
    }
    int stripe = table.stripeOf(hash.high());
    int at = (stripe * most + count[stripe]++) * KeyChange.WORDS;
    changes[at] = hash.high();
    changes[at + 1] = hash.low();
    changes[at + KeyChange.WHAT] = what;
    changes[at + KeyChange.STATE] = state;
    if (count[stripe] == most) {
      flush(stripe);
      grow();
    }
  }

  private void grow() {
    int next = Math.min(8 * most, changesPerStripe(CHANGES_BYTES));
    if (next > most) {
      flush();
      most = next;
      changes = null;
    }
  }

  /** Hands on all that is collected. */
  public void flush() {
    for (int stripe = 0; stripe < count.length; stripe++) {
      if (count[stripe] > 0) {
        flush(stripe);
      }
    }
  }

  private void flush(int stripe) {
    int from = stripe * most * KeyChange.WORDS;
    taker.take(stripe, changes, from, from + count[stripe] * KeyChange.WORDS);
    count[stripe] = 0;
  }
}
