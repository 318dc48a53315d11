package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;

/**
 * A batch in a diverged tail says nothing about what the other logs had at its offsets. So those
 * offsets count as gaps where no other log has a batch.
 */
final class DivergedOffsets {
  private DivergedOffsets() {}

  /**
   * @param gaps the offsets at which no replica has a batch
   */
  static OffsetRanges addedTo(OffsetRanges gaps, List<Replica> replicas, List<ReplicaRange> ranges)
      throws IOException {
    long from = Long.MAX_VALUE;
    long tailEnd = 0;
    long comparedEnd = 0;
    for (int r = 0; r < replicas.size(); r++) {
      comparedEnd = Math.max(comparedEnd, ranges.get(r).end());
      if (ranges.get(r).partsAtEnd()) {
        from = Math.min(from, ranges.get(r).end());
        tailEnd = Math.max(tailEnd, replicas.get(r).logEndOffset());
      }
    }
    long end = Math.min(tailEnd, comparedEnd);
    // A list that has merged its last gaps would lose that mark.
    if (from >= end || gaps.dropped() > 0) {
      return gaps;
    }
    OffsetRanges hidden = OffsetRanges.of(List.of(new OffsetRange(from, end - 1)));
    for (int r = 0; r < replicas.size(); r++) {
      hidden = hidden.without(batchesOf(replicas.get(r), from, Math.min(end, ranges.get(r).end())));
    }
    List<OffsetRange> all = new ArrayList<>(gaps.toList());
    all.addAll(hidden.toList());
    return OffsetRanges.of(all);
  }

  private static OffsetRanges batchesOf(Replica replica, long from, long end) throws IOException {
    OffsetRanges offsets = OffsetRanges.firstOf(Integer.MAX_VALUE);
    BatchLocator locator = new BatchLocator();
    Optional<BatchLocator.Located> batch =
        from < end ? locator.firstEndingAtOrAbove(replica, from) : Optional.empty();
    while (batch.isPresent() && batch.get().header().baseOffset() < end) {
      offsets.add(batch.get().header().baseOffset(), batch.get().header().lastOffset());
      batch = locator.after(replica, batch.get());
    }
    return offsets;
  }
}
