package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OffsetShortage;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/**
 * Finds whether some removed records can each have had an offset of its own. A tombstone can have
 * been in any gap above its value, so the ranges are nested. By Hall's theorem it then suffices to
 * compare, for each gap, the records that cannot have been below it with the offsets from there on.
 * That takes two counters for each gap, and nothing for each key.
 */
final class OffsetDemand {
  private final OffsetRanges gaps;
  private final long furtherOffsets;

  /** By the index of the lowest gap in which they can have been. */
  private final int[] tombstones;

  private final int[] markers;

  /**
   * @param furtherOffsets how many offsets outside the gaps can have held such a record too
   */
  OffsetDemand(OffsetRanges gaps, long furtherOffsets) {
    this.gaps = gaps;
    this.furtherOffsets = furtherOffsets;
    tombstones = new int[gaps.count() + 1];
    markers = new int[gaps.count() + 1];
  }

  /** A value above the last gap is not counted: no rule takes it for deleted. */
  void addTombstoneAbove(long valueOffset) {
    tombstones[gaps.firstEndingAtOrAbove(valueOffset + 1)]++;
  }

  void addMarkerFrom(long lowestOffset) {
    if (gaps.intersects(lowestOffset, lowestOffset)) {
      markers[gaps.firstEndingAtOrAbove(lowestOffset)]++;
    }
  }

  /** The fewest keys that show the greatest shortage; empty if all records fit. */
  Optional<OffsetShortage> shortage() {
    OffsetShortage greatest = null;
    long mostLacking = 0;
    long keys = 0;
    long lostMarkers = 0;
    long free = furtherOffsets;
    for (int gap = gaps.count() - 1; gap >= 0; gap--) {
      keys += tombstones[gap];
      lostMarkers += markers[gap];
      free += gaps.last(gap) - gaps.first(gap) + 1;
      if (tombstones[gap] > 0 && keys + lostMarkers - free > mostLacking) {
        mostLacking = keys + lostMarkers - free;
        greatest = new OffsetShortage(gaps.first(gap), keys, lostMarkers, free);
      }
    }
    return Optional.ofNullable(greatest);
  }
}
