package org.logdiff.analysis.diagnosis.check.account;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * The offsets of one partition that the evidence shows to exist, and where one broker has them.
 *
 * <p>The account goes by the borders of segments. Damage inside a live segment is found by whoever
 * reads its batches, and enters the {@link Balance} of that reader.
 *
 * @param entries by first offset; those of different directories may overlap
 * @param contradictions between the log in use and other files
 * @param logStartOffset of the log in use; 0 if there is none
 * @param logEndOffset likewise
 * @param storedEndOffset how far the log in use went at least, by its checkpoints, indexes and
 *     producer snapshots; 0 if there is no such log
 */
public record PartitionAccount(
    TopicPartition partition,
    List<Entry> entries,
    List<Contradiction> contradictions,
    long logStartOffset,
    long logEndOffset,
    long storedEndOffset) {

  public PartitionAccount {
    entries =
        entries.stream()
            .sorted(Comparator.comparingLong(entry -> entry.offsets().first()))
            .toList();
  }

  /** The offsets in live segments and in tiered storage. */
  public List<OffsetRange> served() {
    return entries.stream()
        .filter(entry -> entry.status() == Reason.Status.SERVED)
        .map(Entry::offsets)
        .toList();
  }

  /** The offsets that the log in use must answer for. They do not depend on the entries. */
  public Optional<OffsetRange> claim() {
    long end = Math.max(logEndOffset, storedEndOffset);
    return logStartOffset < end
        ? Optional.of(new OffsetRange(logStartOffset, end - 1))
        : Optional.empty();
  }

  /** The account as it was before a running broker appended the offsets from one on. */
  public PartitionAccount before(long endOffset) {
    List<Entry> earlier = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.location() != Location.LIVE_SEGMENTS || entry.offsets().last() < endOffset) {
        earlier.add(entry);
      } else if (entry.offsets().first() < endOffset) {
        earlier.add(entry.limitedTo(new OffsetRange(entry.offsets().first(), endOffset - 1)));
      }
    }
    // A stored offset beyond the present end is missing, whatever was appended.
    return new PartitionAccount(
        partition,
        earlier,
        contradictions,
        logStartOffset,
        endOffset,
        storedEndOffset > logEndOffset ? storedEndOffset : Math.min(storedEndOffset, endOffset));
  }

  /** The offsets from the first to before the end that live segments hold. */
  public List<OffsetRange> heldBetween(long first, long end) {
    return first < end
        ? OffsetRanges.of(served()).within(first, end - 1, Integer.MAX_VALUE)
        : List.of();
  }

  /**
   * The parts of the entries that a step leaves out.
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
