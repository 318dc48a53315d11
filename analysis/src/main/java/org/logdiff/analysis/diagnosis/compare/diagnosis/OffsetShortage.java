package org.logdiff.analysis.diagnosis.compare.diagnosis;

/**
 * Some keys differ as if their tombstones were missed, but the logs have too few gaps for that.
 *
 * @param firstOffset the first gap above these keys' values
 * @param markers the lost markers that need one of the same offsets
 * @param freeOffsets from the first offset on, at most so many have no record on any replica
 */
public record OffsetShortage(long firstOffset, long keys, long markers, long freeOffsets) {
  /** At least so many of the keys differ for another reason than a missed tombstone. */
  public long keysWithoutOffset() {
    return Math.min(keys, keys + markers - freeOffsets);
  }
}
