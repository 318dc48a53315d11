package org.logdiff.analysis.witness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.witness.coverage.StateCoverage;

/**
 * A partition of {@code __transaction_state}, merged from the copies of several brokers: what one
 * has cleaned away another may still have.
 *
 * @param entries by offset
 * @param readable offsets at which some copy has a record that was read
 * @param whole the log dirs whose copies were read without trouble and go as far as any
 * @param lastOffsets by transactional id, the offset of its last record of any kind
 */
record StateLog(
    List<CoordinatorEntry> entries,
    ReadableOffsets readable,
    Set<Path> whole,
    Map<String, Long> lastOffsets,
    StateCoverage coverage) {
  /** One copy's entry, which is not built until it is merged. */
  private record Row(PackedEntries entries, int index) {
    long offset() {
      return entries.offset(index);
    }
  }

  /** Merges copies; of one whose leader died with an unreplicated tail that tail is left out. */
  static StateLog merge(List<StateLogCopy> copies) {
    LogLineage authority =
        LogLineage.authority(copies.stream().map(StateLogCopy::lineage).toList());
    long highWatermark =
        copies.stream().mapToLong(copy -> copy.highWatermark().orElse(0)).max().orElse(0);
    List<Row> rows = new ArrayList<>();
    List<OffsetRange> ranges = new ArrayList<>();
    Map<String, Long> lastOffsets = new HashMap<>();
    for (StateLogCopy copy : copies) {
      long end = copy.lineage().agreesUpTo(authority);
      copy.lastOffsets()
          .forEach((id, offset) -> lastOffsets.merge(id, offset < end ? offset : -1, Math::max));
      PackedEntries entries = copy.entries();
      for (int i = 0; i < entries.size(); i++) {
        if (entries.offset(i) < end) {
          rows.add(new Row(entries, i));
        }
      }
      ranges.addAll(copy.readable().within(0, end - 1, Integer.MAX_VALUE));
    }
    Set<Path> whole = whole(copies, authority);
    return new StateLog(
        joined(rows, highWatermark),
        ReadableOffsets.of(ranges),
        whole,
        lastOffsets,
        coverage(copies, !whole.isEmpty(), end(copies, authority)));
  }

  private static StateCoverage coverage(List<StateLogCopy> copies, boolean isIntact, long end) {
    return new StateCoverage(
        isIntact,
        copies.stream().mapToLong(StateLogCopy::currentAsOfMs).max().orElse(-1),
        copies.stream().mapToLong(StateLogCopy::fetchedFromMs).max().orElse(-1),
        copies.stream()
            .filter(copy -> copy.highWatermark().orElse(0) <= end)
            .flatMap(copy -> copy.checkpoint().stream())
            .toList());
  }

  private static long end(List<StateLogCopy> copies, LogLineage authority) {
    return copies.stream().mapToLong(copy -> copy.lineage().agreesUpTo(authority)).max().orElse(0);
  }

  /** Whether a later record about an entry's transactional id is there, or has been there. */
  boolean isSuperseded(CoordinatorEntry entry) {
    return hasReplaced(entry)
        || lastOffsets.getOrDefault(entry.transactionalId(), -1L) > entry.offset();
  }

  /** One entry for each offset. The sort is stable, so the copies are joined in their order. */
  private static PackedEntries joined(List<Row> rows, long highWatermark) {
    rows.sort(Comparator.comparingLong(Row::offset));
    PackedEntries.Builder merged = new PackedEntries.Builder();
    CoordinatorEntry joined = null;
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      CoordinatorEntry entry = replicated(row.entries().get(row.index()), highWatermark);
      joined = joined == null ? entry : join(joined, entry);
      if (i + 1 == rows.size() || rows.get(i + 1).offset() != row.offset()) {
        merged.add(joined);
        joined = null;
      }
    }
    return merged.build();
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
    long end = end(copies, authority);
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
