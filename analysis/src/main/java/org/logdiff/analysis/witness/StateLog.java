package org.logdiff.analysis.witness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A partition of {@code __transaction_state}, merged from the copies of several brokers: what one
 * has cleaned away another may still have.
 *
 * @param entries by offset
 * @param readable offsets at which some copy has a record that was read
 * @param whole the log dirs whose copies were read without trouble and go as far as any
 * @param currentAsOfMs up to when all records of the partition are known; -1 if unknown
 */
record StateLog(
    List<CoordinatorEntry> entries, ReadableOffsets readable, Set<Path> whole, long currentAsOfMs) {
  StateLog {
    entries = List.copyOf(entries);
  }

  /** Merges copies; of one whose leader died with an unreplicated tail that tail is left out. */
  static StateLog merge(List<StateLogCopy> copies) {
    LogLineage authority =
        LogLineage.authority(copies.stream().map(StateLogCopy::lineage).toList());
    long highWatermark =
        copies.stream().mapToLong(copy -> copy.highWatermark().orElse(0)).max().orElse(0);
    Map<Long, CoordinatorEntry> merged = new TreeMap<>();
    List<OffsetRange> ranges = new ArrayList<>();
    for (StateLogCopy copy : copies) {
      long end = copy.lineage().agreesUpTo(authority);
      for (CoordinatorEntry entry : copy.entries()) {
        if (entry.offset() < end) {
          merged.merge(entry.offset(), replicated(entry, highWatermark), StateLog::join);
        }
      }
      ranges.addAll(copy.readable().within(0, end - 1, Integer.MAX_VALUE));
    }
    return new StateLog(
        List.copyOf(merged.values()),
        ReadableOffsets.of(ranges),
        whole(copies, authority),
        copies.stream().mapToLong(StateLogCopy::currentAsOfMs).max().orElse(-1));
  }

  /**
   * Whether nothing about its transactional id follows an entry. That takes two whole copies, and
   * one of them must have the entry: else it was compacted away for later ones, or for a tombstone.
   */
  boolean endsWith(CoordinatorEntry last) {
    return whole.size() >= 2 && !hasReplaced(last);
  }

  /** Whether only copies that are behind have an entry, so that a later record has replaced it. */
  boolean hasReplaced(CoordinatorEntry entry) {
    return !whole.isEmpty()
        && entry.sightings().stream().map(Sighting::logDir).noneMatch(whole::contains);
  }

  private static Set<Path> whole(List<StateLogCopy> copies, LogLineage authority) {
    long end =
        copies.stream().mapToLong(copy -> copy.lineage().agreesUpTo(authority)).max().orElse(0);
    return copies.stream()
        .filter(StateLogCopy::isIntact)
        .filter(copy -> copy.lineage().logEndOffset() == end)
        .filter(copy -> copy.lineage().agreesUpTo(authority) == end)
        .map(StateLogCopy::logDir)
        .collect(Collectors.toSet());
  }

  private static CoordinatorEntry replicated(CoordinatorEntry entry, long highWatermark) {
    return entry.offset() < highWatermark ? with(entry, true, entry.sightings()) : entry;
  }

  /** Two copies of one record. If they differ although the lineages agree, the later epoch's. */
  private static CoordinatorEntry join(CoordinatorEntry a, CoordinatorEntry b) {
    if (!a.state().equals(b.state())) {
      return a.leaderEpoch() >= b.leaderEpoch() ? a : b;
    }
    List<Sighting> sightings = new ArrayList<>(a.sightings());
    sightings.addAll(b.sightings());
    return with(a, true, sightings);
  }

  private static CoordinatorEntry with(
      CoordinatorEntry entry, boolean isReplicated, List<Sighting> sightings) {
    return new CoordinatorEntry(
        entry.log(),
        entry.offset(),
        entry.leaderEpoch(),
        entry.timestampMs(),
        entry.state(),
        isReplicated,
        sightings);
  }
}
