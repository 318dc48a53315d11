package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.format.Bytes;

/** The records of one key under suspicion, on all replicas, by offset. */
public final class SuspectKeyHistory {
  /** The key's number in {@link Suspects}. */
  public final int number;

  public final KeyHash hash;
  private final Bytes key;
  private final List<KeyRecord> records;

  SuspectKeyHistory(int number, KeyHash hash, Bytes key, List<KeyRecord> records) {
    this.number = number;
    this.hash = hash;
    this.key = key;
    this.records = records;
  }

  public Bytes key() {
    return key;
  }

  public List<KeyRecord> records() {
    return records;
  }

  /** The record at an offset, or null. */
  public KeyRecord at(long offset) {
    for (KeyRecord record : records) {
      if (record.offset() == offset) {
        return record;
      }
    }
    return null;
  }

  /**
   * A record that stands at two offsets, of which no replica has both though each covers the
   * other's. Had it been written twice, no cleaner would have kept the earlier and removed the
   * later.
   */
  public Optional<LonelyBatches.Misplaced> misplaced(List<ReplicaRange> ranges) {
    for (int i = 1; i < records.size(); i++) {
      KeyRecord later = records.get(i);
      for (KeyRecord earlier : records.subList(0, i)) {
        if ((earlier.mask() & later.mask()) == 0 && earlier.isSameAs(later)) {
          for (int r = 0; r < ranges.size(); r++) {
            if (earlier.isOn(r)
                && ranges.get(r).covers(later.offset())
                && !ranges.get(r).mayHide(later.offset(), later.offset())) {
              return Optional.of(
                  new LonelyBatches.Misplaced(
                      r,
                      earlier.batchBaseOffset(),
                      Integer.numberOfTrailingZeros(later.mask()),
                      later.batchBaseOffset(),
                      later.offset()));
            }
          }
        }
      }
    }
    return Optional.empty();
  }
}
