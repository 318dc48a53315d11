package org.logdiff.analysis.diagnosis.check.account;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * What one command makes of one log. Each offset that the evidence claims is either present after
 * the command, or is in an entry that says why it is absent. No balance can leave an offset out.
 *
 * @param claim empty if the log has no offsets
 * @param absent may also have offsets outside the claim, such as those of deleted segments
 */
public record Balance(
    TopicPartition partition,
    Path directory,
    Optional<OffsetRange> claim,
    List<OffsetRange> present,
    List<Entry> absent) {
  public Balance {
    present = List.copyOf(present);
    absent = List.copyOf(absent);
    List<OffsetRange> rest = uncovered(claim, present, absent);
    if (!rest.isEmpty()) {
      throw new IllegalArgumentException(directory + ": no account of offsets " + rest);
    }
  }

  /**
   * Enters each offset of the claim that is neither found nor explained as {@link
   * Reason#UNEXPLAINED}. So a command need not recognise the cause of a loss to report the loss.
   *
   * @param found by the command; where an entry of this log says otherwise, the entry counts
   * @param whyElse the words for unexplained offsets
   */
  public static Balance of(
      TopicPartition partition,
      Path directory,
      Optional<OffsetRange> claim,
      List<OffsetRange> found,
      List<Entry> explained,
      String whyElse) {
    List<Entry> absent = new ArrayList<>(explained);
    List<OffsetRange> present = OffsetRanges.of(found).without(ofLog(explained)).toList();
    for (OffsetRange rest : uncovered(claim, present, explained)) {
      absent.add(new Entry(rest, Location.NOWHERE, directory, Reason.UNEXPLAINED, whyElse));
    }
    return new Balance(partition, directory, claim, present, absent);
  }

  private static List<OffsetRange> uncovered(
      Optional<OffsetRange> claim, List<OffsetRange> present, List<Entry> absent) {
    return OffsetRanges.of(claim.stream().toList())
        .without(OffsetRanges.of(present))
        .without(ofLog(absent))
        .toList();
  }

  /** A copy of some offsets in another directory does not explain why the log lacks them. */
  private static OffsetRanges ofLog(List<Entry> entries) {
    return OffsetRanges.of(
        entries.stream()
            .filter(entry ->
                switch (entry.location()) {
                  case STRAY_DIRECTORY, DELETE_DIRECTORY, FUTURE_DIRECTORY -> false;
                  default -> entry.reason() != Reason.SUPERSEDED;
                })
            .map(Entry::offsets)
            .toList());
  }

  /** The absent offsets, without the gaps that compaction has left or may have left. */
  public List<Entry> dropouts() {
    return absent.stream()
        .filter(entry ->
            entry.reason() != Reason.COMPACTED && entry.reason() != Reason.PERHAPS_COMPACTED)
        .toList();
  }

  /** The gaps that are taken for compaction, although a lost segment would look the same. */
  public List<OffsetRange> unverifiedGaps() {
    return absent.stream()
        .filter(entry -> entry.status() == Reason.Status.UNVERIFIED)
        .map(Entry::offsets)
        .sorted(Comparator.comparingLong(OffsetRange::first))
        .toList();
  }

  /** The same with other judgements of the absent offsets. */
  public Balance with(UnaryOperator<Entry> judgement) {
    return new Balance(
        partition, directory, claim, present, absent.stream().map(judgement).toList());
  }
}
