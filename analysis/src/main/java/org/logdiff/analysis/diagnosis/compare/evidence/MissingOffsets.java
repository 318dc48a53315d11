package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/** The offsets at which a tombstone or a marker that a replica lacks can have been. */
final class MissingOffsets {
  private final List<ReplicaRange> ranges;
  private final RecordGaps gaps;
  private final List<ProducerEvent> batches;
  private final List<OffsetRanges> lacking;

  /** By an offset, the last marker below it that is not whole on all replicas; -1 for none. */
  private final Map<Long, Long> lastIncompleteMarker = new ConcurrentHashMap<>();

  MissingOffsets(List<ReplicaRange> ranges, RecordGaps gaps, Survey survey) {
    this.ranges = ranges;
    this.gaps = gaps;
    batches = survey.events;
    lacking = List.of(survey.lacking);
  }

  /** Whether some replica lacks a record in a range. The end offset is not part of the range. */
  boolean areIn(long fromOffset, long endOffset) {
    long end =
        Math.min(endOffset, ranges.stream().mapToLong(ReplicaRange::end).max().orElseThrow());
    return fromOffset < end
        && (!isComplete(fromOffset, end)
            || ranges.stream().anyMatch(range -> range.end() < end || !range.covers(fromOffset))
            || lacking.stream().anyMatch(offsets -> offsets.intersects(fromOffset, end - 1)));
  }

  /**
   * Whether some replica has a record at each offset of a range, and all have each marker in it.
   */
  boolean isComplete(long fromOffset, long endOffset) {
    return gaps.areAbsent(fromOffset, endOffset - 1)
        && fromOffset > lastIncompleteMarker.computeIfAbsent(endOffset, this::lastIncompleteMarker);
  }

  private long lastIncompleteMarker(long endOffset) {
    int all = (1 << ranges.size()) - 1;
    return batches.stream()
        .filter(each -> each.firstOffset() < endOffset && each.kind() != ProducerEvent.Kind.DATA)
        .filter(each -> !each.kind().isEnd() || each.mask() != all)
        .mapToLong(ProducerEvent::lastOffset)
        .max()
        .orElse(-1);
  }
}
