package org.logdiff.analysis.diagnosis.compare.scan;

import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/**
 * Where two batches of a cleaned log overlap, either base offset can be the damaged one. So the
 * batch after one that is out of order counts only if another replica has it too. Else it can
 * belong anywhere up to the batch after it.
 */
final class UnsureOffsets {
  private final OffsetRanges[] unknown;
  private final long[] fromOffset;
  private int afterDamageMask;
  private int unsureMask;

  /**
   * @param unknown per replica; takes what is unsure
   */
  UnsureOffsets(OffsetRanges[] unknown) {
    this.unknown = unknown;
    fromOffset = new long[unknown.length];
  }

  void outOfOrder(int replica) {
    afterDamageMask |= 1 << replica;
  }

  /**
   * @param mask replicas that have it with equal bytes
   */
  void batch(int mask, long baseOffset) {
    endBefore(mask, baseOffset);
    if ((afterDamageMask & mask) != 0 && Integer.bitCount(mask) == 1) {
      unsureMask |= mask;
      fromOffset[Integer.numberOfTrailingZeros(mask)] = baseOffset;
    }
    afterDamageMask &= ~mask;
  }

  void endBefore(int mask, long offset) {
    for (int ending = unsureMask & mask; ending != 0; ending &= ending - 1) {
      int replica = Integer.numberOfTrailingZeros(ending);
      unknown[replica].add(fromOffset[replica], Math.max(fromOffset[replica], offset - 1));
    }
    unsureMask &= ~mask;
  }

  /** Of some replicas, those whose current batch is where it says. */
  int sure(int mask) {
    return mask & ~unsureMask;
  }
}
