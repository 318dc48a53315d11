package org.logdiff.analysis.evidence.replica.key;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Finds, per replica, the lowest offset at which a key occurs again, whatever the order in which
 * records are told: of any two records of a key, the later one told meets the lowest offset so far,
 * so that the key's second record is met by its first or meets it. What lies at or above the lowest
 * such offset cannot lower it, and is not looked at. By one thread; the offsets are shared.
 *
 * <p>The table has one state per replica and starts without keys. Records are collected, so that a
 * stripe's lock is taken once for many; they count only after {@link #flush}.
 */
public final class KeyOccurrences {
  private final KeyTable table;
  private final AtomicLongArray lowestSecond;
  private final long[] row;
  private final KeyUpdates records;

  /**
   * @param lowestSecond per replica; lowered to the lowest offset at which a key occurs again
   */
  public KeyOccurrences(KeyTable table, AtomicLongArray lowestSecond) {
    this.table = table;
    this.lowestSecond = lowestSecond;
    row = new long[lowestSecond.length()];
    records = new KeyUpdates(table, this::take, KeyUpdate.WORDS);
  }

  /** The replicas of a mask for which a record at an offset matters. */
  public int concerned(int replicas, long atOffset) {
    int concerned = 0;
    for (int r = 0; r < row.length; r++) {
      if ((replicas & 1 << r) != 0 && atOffset < lowestSecond.get(r)) {
        concerned |= 1 << r;
      }
    }
    return concerned;
  }

  /** A record of a key on the replicas of a mask. */
  public void add(KeyHash hash, int replicas, long atOffset) {
    records.raise(hash, replicas, stateOf(atOffset));
  }

  /** Brings all records into the table. */
  public void flush() {
    records.flush();
  }

  private void take(int number, long[] changes, int from, int to) {
    KeyStripe stripe = table.stripe(number);
    stripe.lock().lock();
    try {
      stripe.fetch(changes, from, to);
      for (int at = from; at < to; at += KeyUpdate.WORDS) {
        long mask = changes[at + KeyUpdate.WHAT];
        long state = changes[at + KeyUpdate.STATE];
        if (stripe.addAndRaise(changes[at], changes[at + 1], mask, state, row)) {
          meet(mask, state);
        }
      }
    } finally {
      stripe.lock().unlock();
    }
  }

  /** The row has the key's states from before this record. */
  private void meet(long mask, long state) {
    for (int r = 0; r < row.length; r++) {
      if ((mask & 1 << r) != 0 && row[r] != KeyState.NONE) {
        lowestSecond.accumulateAndGet(r, lowestOf(Math.min(row[r], state)), Math::min);
      }
    }
  }

  /** States can only be raised, so the lowest offset is the highest state. */
  private static long stateOf(long offset) {
    return Long.MAX_VALUE - offset;
  }

  private static long lowestOf(long state) {
    return Long.MAX_VALUE - state;
  }
}
