package org.logdiff.analysis.evidence.replica.walk;

import java.util.List;
import java.util.OptionalLong;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The offsets at which a removed record or marker can have been.
 *
 * @param ranges smallest first
 * @param isCut whether there are more than are told apart: the last range of gaps then covers all
 *     others and what lies between them, so that no single offset in it is known to be a candidate
 */
public record CandidateOffsets(List<OffsetRange> ranges, boolean isCut) {
  public static final CandidateOffsets NONE = new CandidateOffsets(List.of(), false);

  public CandidateOffsets {
    ranges = ranges instanceof RangeView ? ranges : List.copyOf(ranges);
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  /** The only candidate; empty if there are several, or may be. */
  public OptionalLong only() {
    return !isCut && ranges.size() == 1 && ranges.get(0).count() == 1
        ? OptionalLong.of(ranges.get(0).first())
        : OptionalLong.empty();
  }

  /** Whether so many things can have been, each at an offset of its own. */
  public boolean haveRoomFor(int things) {
    return isCut || ranges.stream().mapToLong(OffsetRange::count).sum() >= things;
  }

  /** Whether the lowest candidate is a single offset, and certainly one. */
  public boolean beginsWithSingle(long offset) {
    return !isCut
        && !ranges.isEmpty()
        && ranges.get(0).first() == offset
        && ranges.get(0).count() == 1;
  }

  /** Those at or above an offset. */
  public CandidateOffsets from(long first) {
    int below = (int) ranges.stream().takeWhile(range -> range.last() < first).count();
    return new CandidateOffsets(
        RangeView.of(
            ranges.size() - below,
            i -> {
              OffsetRange range = ranges.get(below + i);
              return range.first() >= first ? range : new OffsetRange(first, range.last());
            }),
        isCut);
  }

  /** The same with an offset that lies above them all. */
  public CandidateOffsets and(long offset) {
    return new CandidateOffsets(
        RangeView.of(
            ranges.size() + 1,
            i -> i < ranges.size() ? ranges.get(i) : new OffsetRange(offset, offset)),
        isCut);
  }
}
