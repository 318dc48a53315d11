package org.logdiff.analysis.evidence.replica.key;

/**
 * Hands on what one thread has to say of keys that a {@link TouchedKeyFilter} lets through. They
 * are looked up {@value #AT_ONCE} at a time: the filter is larger than the processor's nearest
 * caches, and the lookups of many do not wait for each other as those of one after the other do.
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

  /** See {@link KeyTable#raise}. */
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
