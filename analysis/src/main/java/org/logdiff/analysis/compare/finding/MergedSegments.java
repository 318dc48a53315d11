package org.logdiff.analysis.compare.finding;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.ReplacedSegmentDoubt;
import org.logdiff.analysis.replica.Copying;
import org.logdiff.analysis.replica.LogEnd;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.Segment;
import org.logdiff.analysis.replica.walk.BatchLocator;
import org.logdiff.analysis.report.Finding;

/**
 * Doubts a missing value, tombstone or marker that a copy of a running broker can have skipped. If
 * the cleaner merges a segment into one that was already copied, the copy has no batch from the end
 * of the earlier segment to the next one, and no file shows that a segment was there.
 */
final class MergedSegments {
  private final List<Replica> replicas;
  private final BatchLocator locator = new BatchLocator();

  MergedSegments(List<Replica> replicas) {
    this.replicas = replicas;
  }

  Finding addedTo(Finding loss) throws IOException {
    for (Replica replica : replicas) {
      if (replica.name().equals(loss.replica())
          && loss.offset() != null
          && copyingMayExplain(replica, loss.offset())
          && isOnAnotherReplica(loss)) {
        return ReplacedSegmentDoubt.addedTo(loss);
      }
    }
    return loss;
  }

  /**
   * If the cleaner has passed the copy's last segment, a record beyond the copy's end can also have
   * superseded the missing one, which then need not lie between two segments.
   */
  private static boolean copyingMayExplain(Replica replica, long offset) throws IOException {
    Segment before = replica.segments().get(replica.segmentOf(offset));
    return Copying.mayHaveOverlappedCleaning(replica, before, false)
        && (Copying.mayExplainCleanerOffset(replica) || LogEnd.of(before) <= offset);
  }

  /** The offset of a tombstone or marker that no replica has any more is only an inference. */
  private boolean isOnAnotherReplica(Finding loss) throws IOException {
    if (KindMeaning.of(loss) != KindMeaning.MISSED) {
      return KindMeaning.of(loss) == KindMeaning.LOST_RECORDS;
    }
    for (Replica other : replicas) {
      if (locator.holding(other, loss.offset()).isPresent()) {
        return true;
      }
    }
    return false;
  }
}
