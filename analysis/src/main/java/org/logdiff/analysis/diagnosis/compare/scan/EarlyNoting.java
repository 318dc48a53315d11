package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.AbortIndex;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyNotes;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Decides from when on the first pass also notes the records that all replicas have. Once a replica
 * lacks a record that is not aborted, the sieve will need all records, and noting them now saves a
 * pass. The threads share this decision. It affects only how much is read again, and no result.
 */
final class EarlyNoting {
  private final List<Replica> replicas;
  private final List<AbortIndex> aborted;
  private volatile boolean isDecided;
  private volatile boolean isOn;

  EarlyNoting(List<Replica> replicas) {
    this.replicas = replicas;
    aborted =
        replicas.stream()
            .map(replica ->
                new AbortIndex(
                    LazyList.map(replica.abortedTransactions(), Replica.AbortedIn::entry)))
            .toList();
  }

  boolean isOn() {
    return isOn;
  }

  /** Takes a batch of which another replica lacks a record. */
  void lacked(ReplicaCursor holder, KeyNotes notes) {
    if (!isDecided && !mayBeAborted(holder)) {
      isDecided = true;
      isOn = wouldFit(holder.span(), notes);
    }
  }

  private boolean mayBeAborted(ReplicaCursor holder) {
    SegmentCursor batch = holder.span();
    return batch.isTransactional()
        && (!holder.replica().inventory().knows(EvidenceKind.TRANSACTION_INDEXES)
            || aborted.get(holder.number()).covers(batch.producerId(), batch.lastOffset()));
  }

  /** An estimate, which takes one batch as typical of the largest replica. */
  private boolean wouldFit(SegmentCursor batch, KeyNotes notes) {
    double batches =
        (double) replicas.stream().mapToLong(Replica::sizeBytes).max().orElseThrow()
            / batch.length();
    return notes.wouldHold(batches * batch.recordsCount(), batch.isTransactional() ? batches : 0);
  }
}
