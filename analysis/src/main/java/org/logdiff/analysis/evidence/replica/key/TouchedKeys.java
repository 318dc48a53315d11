package org.logdiff.analysis.evidence.replica.key;

/**
 * Passes on one thread's updates of the keys that a {@link TouchedKeyFilter} lets through. The
 * filter is larger than the processor's nearest caches, so {@value #AT_ONCE} keys are looked up at
 * a time, and their cache misses overlap.
 */
public final class TouchedKeys {
  private static final int AT_ONCE = Long.SIZE;

  private final KeyUpdates updates;
  private final TouchedKeyFilter filter;
  private final long[] highs = new long[AT_ONCE];
  private final long[] lows = new long[AT_ONCE];
  private final long[] masks = new long[AT_ONCE];
  private final long[] toStates = new long[AT_ONCE];
  private int count;

  public TouchedKeys(KeyUpdates updates, TouchedKeyFilter filter) {
    this.updates = updates;
    this.filter = filter;
  }

  /** Raises states of a key to at least a value, if the table has the key. */
  public void raise(KeyHash hash, long mask, long toState) {
    highs[count] = hash.high();
    lows[count] = hash.low();
    masks[count] = mask;
    toStates[count++] = toState;
    if (count == AT_ONCE) {
      sift();
    }
  }

  /** See {@link KeyUpdates#note}. */
  void note(KeyHash hash, long note) {
    raise(hash, note, KeyState.NONE);
  }

  private void sift() {
    for (long left = filter.mayHave(highs, count); left != 0; left &= left - 1) {
      int i = Long.numberOfTrailingZeros(left);
      updates.raise(new KeyHash(highs[i], lows[i]), masks[i], toStates[i]);
    }
    count = 0;
  }

  /** Hands on all that is collected. */
  public void flush() {
    sift();
    updates.flush();
  }
}
