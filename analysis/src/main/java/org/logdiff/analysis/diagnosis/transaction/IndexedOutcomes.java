package org.logdiff.analysis.diagnosis.transaction;

import java.io.IOException;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;

/** Which records of ended transactions a replica's index hides from read_committed consumers. */
public final class IndexedOutcomes {
  private final Replica replica;
  private final AbortIndex index;
  private final PendingEntries pending;

  public IndexedOutcomes(Replica replica) {
    this.replica = replica;
    index = new AbortIndex(replica.abortedEntries());
    pending = new PendingEntries(replica);
  }

  /**
   * @param firstOffset where the data of the record's transaction begins
   * @param isAbort whether the marker that ends that data is an ABORT
   */
  public boolean hides(
      long producerId, long offset, long firstOffset, long markerOffset, boolean isAbort)
      throws IOException {
    if (!replica.inventory().knows(EvidenceKind.TRANSACTION_INDEXES)) {
      return isAbort;
    }
    if (index.covers(producerId, offset)) {
      return true;
    }
    return isAbort
        && new BatchLocator()
            .holding(replica, markerOffset)
            .map(marker -> marker.header().maxTimestamp())
            .map(writtenMs -> pending.include(producerId, firstOffset, markerOffset, writtenMs))
            .orElse(true);
  }
}
