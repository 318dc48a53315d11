package org.logdiff.analysis.check.account;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.logdiff.analysis.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * The offsets of one partition that the evidence shows to exist, and where one broker has them.
 *
 * <p>The account goes by the borders of segments. Damage inside a live segment is found by whoever
 * reads its batches, and is left out of what that reader passes to {@link #dropouts}.
 *
 * @param entries by first offset; those of different directories may overlap
 * @param storedEndOffset how far the log in use went at least, by its checkpoints, indexes and
 *     producer snapshots; 0 if there is no such log
 */
public record PartitionAccount(
    TopicPartition partition, List<Entry> entries, long storedEndOffset) {

  public PartitionAccount {
    entries =
        entries.stream()
            .sorted(Comparator.comparingLong(entry -> entry.offsets().first()))
            .toList();
  }

  public List<Entry> in(Location location) {
    return entries.stream().filter(entry -> entry.location() == location).toList();
  }

  /** The offsets in live segments and in tiered storage. */
  public List<OffsetRange> served() {
    return entries.stream()
        .filter(entry -> entry.status() == Reason.Status.SERVED)
        .map(Entry::offsets)
        .toList();
  }

  /** The entries that are neither served nor discarded on purpose. */
  public List<Entry> unaccounted() {
    return entries.stream()
        .filter(
            entry ->
                entry.status() == Reason.Status.WANTED || entry.status() == Reason.Status.IN_DOUBT)
        .toList();
  }

  /**
   * The parts of the entries that a step leaves out. Its answer may be green only if each of them
   * is {@link Reason.Status#DISCARDED}, or is named with the reason why leaving it out is intended.
   *
   * @param kept the offsets that are served, exported or salvaged after the step, in any order
   */
  public List<Entry> dropouts(Collection<OffsetRange> kept) {
    OffsetRanges union = OffsetRanges.of(kept);
    List<Entry> dropouts = new ArrayList<>();
    for (Entry entry : entries) {
      OffsetRanges.of(List.of(entry.offsets()))
          .without(union)
          .toList()
          .forEach(part -> dropouts.add(entry.limitedTo(part)));
    }
    return dropouts;
  }
}
