package org.logdiff.analysis.evidence.witness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A partition of {@code __transaction_state}, merged from the copies of several brokers: what one
 * has cleaned away another may still have.
 *
 * @param sources by producer id, the entries that were kept
 * @param highWatermark the highest of any copy
 * @param commonEnd the offset that all copies reach
 * @param readable offsets at which some copy has a record that was read
 * @param whole the log dirs whose copies were read without trouble and go as far as any
 * @param lastOffsets by transactional id, the offset of its last record of any kind
 */
record StateLog(
    Map<Long, List<MergedEntries.Source>> sources,
    long highWatermark,
    long commonEnd,
    long endOffset,
    ReadableOffsets readable,
    Set<Path> whole,
    Map<String, Long> lastOffsets,
    StateCoverage coverage) {
  /**
   * Merges copies; of one whose leader died with an unreplicated tail that tail is left out.
   *
   * @param transactionalIds those of the kept entries
   */
  static StateLog merge(List<StateLogCopy> copies, Set<String> transactionalIds) {
    LogLineage authority =
        LogLineage.authority(copies.stream().map(StateLogCopy::lineage).toList());
    long highWatermark =
        copies.stream().mapToLong(copy -> copy.highWatermark().orElse(0)).max().orElse(0);
    Map<Long, List<MergedEntries.Source>> sources = new HashMap<>();
    List<OffsetRange> ranges = new ArrayList<>();
    Map<String, Long> lastOffsets = new HashMap<>();
    for (StateLogCopy copy : copies) {
      long end = copy.lineage().agreesUpTo(authority);
      copy.lastOffsetsOf(transactionalIds)
          .forEach((id, offset) -> lastOffsets.merge(id, offset < end ? offset : -1, Math::max));
      copy.entries()
          .forEach((id, segments) -> {
            List<MergedEntries.Source> own = sources.computeIfAbsent(id, any -> new ArrayList<>(3));
            segments.forEach(each -> own.add(new MergedEntries.Source(each, end)));
          });
      copy.readable().forEach(each -> ranges.addAll(each.within(0, end - 1, Integer.MAX_VALUE)));
    }
    Set<Path> whole = whole(copies, authority);
    return new StateLog(
        sources,
        highWatermark,
        copies.stream().mapToLong(copy -> copy.lineage().agreesUpTo(authority)).min().orElse(0),
        end(copies, authority),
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
        copies.stream().allMatch(StateLogCopy::lacksTail),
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

  /** In the order of their offsets. */
  List<CoordinatorEntry> entriesOf(long producerId) {
    return MergedEntries.of(sources.getOrDefault(producerId, List.of()), highWatermark, commonEnd);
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
}
