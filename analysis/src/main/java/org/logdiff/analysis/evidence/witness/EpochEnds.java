package org.logdiff.analysis.evidence.witness;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the first entry after a producer epoch, without a walk through all entries. */
final class EpochEnds {
  private final long producerId;
  private final List<CoordinatorEntry> entries;

  /** The rows of the entries that have ended an epoch, by the highest epoch that each has ended. */
  private final NavigableMap<Integer, Integer> rows = new TreeMap<>();

  private int lowestOpenEpoch = Short.MIN_VALUE;

  EpochEnds(long producerId, List<CoordinatorEntry> entries) {
    this.producerId = producerId;
    this.entries = entries;
  }

  /** Takes each row of the entries, in order. */
  void add(int row) {
    CoordinatorEntry entry = entries.get(row);
    if (lowestOpenEpoch <= Short.MAX_VALUE
        && entry.isAfterEpoch(producerId, (short) lowestOpenEpoch)) {
      lowestOpenEpoch =
          entry.producerId() == producerId ? entry.producerEpoch() : Short.MAX_VALUE + 1;
      rows.put(lowestOpenEpoch - 1, row);
    }
  }

  Optional<CoordinatorEntry> of(short epoch) {
    return Optional.ofNullable(rows.ceilingEntry((int) epoch))
        .map(row -> entries.get(row.getValue()));
  }
}
