package org.logdiff.analysis.compare.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyState;
import org.logdiff.analysis.replica.key.ReplicaRange;
import org.logdiff.format.Bytes;

/** The records of one key under suspicion, on all replicas, by offset. */
public final class KeyHistory {
  /**
   * A key that is written over and over has a long history; only its latest records matter, and
   * each replica's last.
   */
  private static final int LATEST_KEPT = 64;

  public final KeyHash hash;
  private Bytes key;
  private final List<KeyRecord> records = new ArrayList<>();
  private final long[] finalStates;

  public KeyHistory(Suspect suspect) {
    hash = suspect.hash();
    finalStates = suspect.states();
  }

  void add(Bytes itsKey, KeyRecord record) {
    if (key == null) {
      key = itsKey;
    }
    records.add(record);
    if (records.size() > 2 * LATEST_KEPT) {
      records.subList(0, LATEST_KEPT).removeIf(old -> !isFinalSomewhere(old));
    }
  }

  private boolean isFinalSomewhere(KeyRecord record) {
    return Arrays.stream(finalStates).anyMatch(state -> KeyState.offset(state) == record.offset());
  }

  public void addAll(KeyHistory later) {
    for (KeyRecord record : later.records) {
      add(later.key, record);
    }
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
