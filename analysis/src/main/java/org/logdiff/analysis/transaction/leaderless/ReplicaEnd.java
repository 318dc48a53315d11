package org.logdiff.analysis.transaction.leaderless;

import org.logdiff.analysis.replica.Replica;

/**
 * How far the copy of a replica goes.
 *
 * @param nodeId -1 if unknown
 * @param inSyncMs when the replica was last known to be in the ISR; -1 if that is unknown
 */
public record ReplicaEnd(
    int nodeId, long logEndOffset, long inSyncMs, boolean isFetched, boolean isStoppedCleanly) {

  public static ReplicaEnd of(Replica replica, long inSyncMs) {
    return new ReplicaEnd(
        replica.nodeId().orElse(-1),
        replica.logEndOffset(),
        inSyncMs,
        replica.fetched().isPresent(),
        replica.lastStop().isKnownClean());
  }
}
