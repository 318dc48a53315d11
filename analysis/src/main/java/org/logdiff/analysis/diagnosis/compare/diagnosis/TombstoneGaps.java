package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;

/** The gaps that are left for tombstones beside the places of lost end markers. */
final class TombstoneGaps {
  private final RecordGaps gaps;
  private final OffsetRanges certainMarkers;

  TombstoneGaps(RecordGaps gaps, List<LostEnds.LostEnd> ends) {
    this.gaps = gaps;
    certainMarkers = certainPlaces(ends);
  }

  /**
   * From one offset to another, both inclusive. Where no other gap remains, a marker has to yield.
   */
  CandidateOffsets within(long from, long to) {
    CandidateOffsets all = gaps.within(from, to, gaps.listedPerKey());
    CandidateOffsets narrowed = without(all, certainMarkers);
    return narrowed.isEmpty() ? all : narrowed;
  }

  private static CandidateOffsets without(CandidateOffsets candidates, OffsetRanges taken) {
    return taken.isEmpty()
        ? candidates
        : new CandidateOffsets(
            OffsetRanges.of(candidates.ranges()).without(taken).toList(), candidates.isCut());
  }

  private static OffsetRanges certainPlaces(List<LostEnds.LostEnd> ends) {
    return OffsetRanges.of(
        ends.stream()
            .map(LostEnds.LostEnd::place)
            .filter(place -> place.offset() != null && place.candidates().only().isPresent())
            .map(place -> new OffsetRange(place.offset(), place.offset()))
            .toList());
  }
}
