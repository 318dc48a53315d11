package org.logdiff.analysis.diagnosis.transaction;

import java.util.stream.IntStream;

/** How many events each producer has; 24 to 48 bytes of heap for each, and no object. */
final class ProducerCounts {
  private static final int INITIAL_SLOTS = 1 << 8;

  /** 2^64 by the golden ratio: ids that follow one another get apart. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private long[] slots = new long[INITIAL_SLOTS];

  /** By slot; 0 where it is free. */
  private int[] counts = new int[INITIAL_SLOTS];

  private int used;

  /** Counts one more event of a producer. */
  void add(long producerId) {
    int slot = slotOf(producerId);
    if (counts[slot] == 0) {
      slots[slot] = producerId;
      used++;
    }
    counts[slot]++;
    if (2 * used > slots.length) {
      grow();
    }
  }

  int of(long producerId) {
    return counts[slotOf(producerId)];
  }

  /** Each producer once, ascending. */
  long[] ids() {
    return IntStream.range(0, slots.length)
        .filter(slot -> counts[slot] > 0)
        .mapToLong(slot -> slots[slot])
        .sorted()
        .toArray();
  }

  /** The producer's slot, or the free one where it belongs. */
  private int slotOf(long producerId) {
    int slot = (int) (producerId * SPREAD >>> Long.numberOfLeadingZeros(slots.length - 1L));
    while (counts[slot] > 0 && slots[slot] != producerId) {
      slot = slot + 1 & slots.length - 1;
    }
    return slot;
  }

  private void grow() {
    long[] oldSlots = slots;
    int[] oldCounts = counts;
    slots = new long[2 * oldSlots.length];
    counts = new int[slots.length];
    for (int i = 0; i < oldSlots.length; i++) {
      if (oldCounts[i] > 0) {
        int slot = slotOf(oldSlots[i]);
        slots[slot] = oldSlots[i];
        counts[slot] = oldCounts[i];
      }
    }
  }
}
