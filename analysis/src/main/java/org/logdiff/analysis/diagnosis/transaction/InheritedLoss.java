package org.logdiff.analysis.diagnosis.transaction;

import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;

/**
 * A marker that a replica lacks, for a transaction that the ledger cannot see. The transaction's
 * data lies below the log start offsets, or is compacted away.
 *
 * @param witness number of a replica that does not have the transaction open
 * @param proof what shows that the transaction has ended
 * @param end what the witness has of the end, a full marker or its gravestone; null if nothing is
 *     left
 * @param snapshot of the witness, taken after the end; null unless that is the proof
 * @param coordinator what its log says; null unless that is the proof
 * @param isProven whether {@code end} is the very end of this transaction, and no other one hides
 *     before
 * @param candidates offsets at which the end was
 * @param fate what becomes of the replica
 */
public record InheritedLoss(
    int replica,
    OpenAtLogEnd open,
    int witness,
    Proof proof,
    ProducerEvent end,
    Replica.SnapshotAt snapshot,
    CoordinatorWord.Ended coordinator,
    boolean isProven,
    CandidateOffsets candidates,
    Fate fate) {

  /** What shows that a transaction has ended. */
  public enum Proof {
    /** The witness has a later marker of the producer, or its gravestone. */
    MARKER,
    /**
     * The witness's log reaches down to the data, and has neither that nor the transaction open.
     */
    DATA_GONE,
    /** The witness's producer snapshots. */
    SNAPSHOT,
    /** The replica's own cleaner has passed it. */
    OWN_CLEANER,
    /** The coordinator had all markers written before the logs end. */
    COORDINATOR
  }

  /** Whether the end lay within the replica's log, or lies past it. */
  public enum Fate {
    /** The replica goes on without it. */
    LOST,
    /** It lay past the replica's log end, and no later one is there to come in its place. */
    GONE_BEFORE_CATCH_UP,
    /** As before, but a replica that may lead would have this one copied anew. */
    AT_RISK
  }

  /** Whether a full marker is left. */
  public boolean hasMarker() {
    return end != null && end.kind().isEnd();
  }
}
