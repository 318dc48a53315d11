package org.logdiff.analysis.evidence.replica.key;

/**
 * Buffers one thread's updates for a {@link KeyTable} or for {@link KeyNotes}, so that a stripe's
 * lock is taken once for many of them. The last ones take effect only with {@link #flush}.
 */
public final class KeyUpdates {
  /** The size of the buffer. Each thread has one. */
  private static final int CHANGES_BYTES = 1 << 20;

  /** Clearing a whole buffer takes longer than reading a small log, so the buffer begins small. */
  private static final int FIRST_CHANGES_BYTES = 16 << 10;

  private final KeyTable table;
  private final Taker taker;
  private final int[] count;

  /** Of a {@link KeyUpdate}, or of a {@link KeyNote}. */
  private final int words;

  /** Changes that are collected for each stripe. */
  private int most;

  /** Word by word, so that a change is in one line of the processor's cache; from the first on. */
  private long[] changes;

  /** Takes the changes to keys of one stripe. */
  interface Taker {
    /**
     * @param changes the words of each
     * @param from where the first begins
     * @param to where the last ends
     */
    void take(int stripe, long[] changes, int from, int to);
  }

  public KeyUpdates(KeyTable table) {
    this(table, table::take, KeyUpdate.WORDS);
  }

  KeyUpdates(KeyNotes notes) {
    this(notes.table(), notes::take, KeyNote.WORDS);
  }

  KeyUpdates(KeyTable table, Taker taker, int words) {
    this.words = words;
    this.table = table;
    this.taker = taker;
    count = new int[table.stripeCount()];
    most = changesPerStripe(FIRST_CHANGES_BYTES);
  }

  private int changesPerStripe(int bufferBytes) {
    return Math.max(1, bufferBytes / (count.length * words * Long.BYTES));
  }

  /** Adds a key if it belongs to the range that is being worked on. */
  public void add(KeyHash hash) {
    change(hash, KeyUpdate.ADDED, KeyState.NONE);
  }

  /** Raises states of a key to at least a value, if the table has the key. */
  public void raise(KeyHash hash, long mask, long toState) {
    change(hash, mask, toState);
  }

  /** Only for {@link KeyNotes}. */
  void note(KeyHash hash, long note) {
    change(hash, note, KeyState.NONE);
  }

  private void change(KeyHash hash, long what, long state) {
    if (!table.range().contains(hash)) {
      return;
    }
    if (changes == null) {
      changes = new long[count.length * most * words];
    }
    int stripe = table.stripeOf(hash.high());
    int at = (stripe * most + count[stripe]++) * words;
    changes[at] = hash.high();
    changes[at + 1] = hash.low();
    changes[at + KeyUpdate.WHAT] = what;
    if (words > KeyUpdate.STATE) {
      changes[at + KeyUpdate.STATE] = state;
    }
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
    int from = stripe * most * words;
    taker.take(stripe, changes, from, from + count[stripe] * words);
    count[stripe] = 0;
  }
}
