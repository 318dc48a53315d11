package org.logdiff.analysis.evidence.replica.key;

import java.util.function.ToIntFunction;

/**
 * Numbers keys in the order in which they are added, off the heap. While no key is added, several
 * threads may look keys up.
 */
public final class KeyIndex implements AutoCloseable {
  private static final long TAG = -1L << Integer.SIZE;

  /** With few keys, nearly every search for another key then ends at its first slot. */
  private static final int FEWEST_SLOTS = 256;

  private final LongTable hashes;

  /** Open addressing. A used slot has 32 bits of the hash, and the key's number plus one. */
  private final LongTable slots;

  /**
   * @param mostKeys how many keys will be added at most
   */
  public KeyIndex(PagePool pool, int mostKeys) {
    hashes = new LongTable(pool, 2);
    slots = new LongTable(pool, 1);
    slots.add(mostKeys == 0 ? 0 : Math.max(FEWEST_SLOTS, Math.multiplyExact(2, mostKeys)));
  }

  /** Returns whether the key is new. */
  public boolean add(KeyHash key) {
    int slot = slotOf(key);
    if (slots.get(slot, 0) != 0) {
      return false;
    }
    slots.set(slot, 0, (key.high() & TAG) | (hashes.addRow(key.high(), key.low()) + 1L));
    return true;
  }

  /** -1 for a key that was not added. */
  public int numberOf(KeyHash key) {
    return slots.size() == 0 ? -1 : slots.getInt(slotOf(key), 0) - 1;
  }

  /**
   * As {@link #numberOf}, for one thread. It first tries the key after the last one that it found,
   * because a large index is slow to search, and keys often come in their order.
   */
  public ToIntFunction<KeyHash> newFinder() {
    return new ToIntFunction<>() {
      private int last = -1;
      private boolean isInOrder;

      @Override
      public int applyAsInt(KeyHash key) {
        int next = last + 1;
        int number =
            isInOrder && next < hashes.size() && hasNumber(key, next) ? next : numberOf(key);
        isInOrder = number == next;
        last = number;
        return number;
      }
    };
  }

  public KeyHash hashOf(int number) {
    return new KeyHash(hashes.get(number, 0), hashes.get(number, 1));
  }

  private int slotOf(KeyHash key) {
    int slot = (int) ((key.low() >>> Integer.SIZE) * slots.size() >>> Integer.SIZE);
    for (long entry = slots.get(slot, 0);
        entry != 0 && !isOf(entry, key);
        entry = slots.get(slot, 0)) {
      slot = slot + 1 == slots.size() ? 0 : slot + 1;
    }
    return slot;
  }

  private boolean isOf(long entry, KeyHash key) {
    return (entry & TAG) == (key.high() & TAG) && hasNumber(key, (int) entry - 1);
  }

  private boolean hasNumber(KeyHash key, int number) {
    return hashes.get(number, 0) == key.high() && hashes.get(number, 1) == key.low();
  }

  @Override
  public void close() {
    hashes.close();
    slots.close();
  }
}
