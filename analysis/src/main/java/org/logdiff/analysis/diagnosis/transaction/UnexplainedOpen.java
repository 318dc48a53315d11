package org.logdiff.analysis.diagnosis.transaction;

/**
 * A transaction that holds a replica's last stable offset where another's is not held, or that its
 * cleaner has passed, although no lost marker can be shown.
 *
 * <p>That includes a transaction that only a snapshot at the log start shows as open. If that
 * replica is behind, the marker is also at risk. There is no note if the transaction may be
 * running: its last timestamp is within 15 minutes of that of the log's last batch, or the other
 * replicas have it open too and show no end in between.
 *
 * @param notOpenMask the replicas that have come as far, and do not have it open
 */
public record UnexplainedOpen(int replica, OpenAtLogEnd open, int notOpenMask, Reason reason) {
  /** What can be said of it. */
  public enum Reason {
    /** Nothing shows an end, and it is young enough to be running. */
    MAY_BE_RUNNING,
    /**
     * Others have the producer's transaction open from a later offset; its next marker ends both.
     */
    BEGINS_LATER_ELSEWHERE,
    /** Likewise, and it lacks the marker of the producer's transaction before. */
    JOINED_TO_NEXT,
    /** It has ended or is overdue, and either never got a marker or lost it without a trace. */
    HANGS,
    /** The replica's cleaner has passed it, so it had ended there. */
    PASSED_BY_CLEANER,
    /** It has ended elsewhere, and only the running broker still has it open. */
    UNTIL_RESTART,
    /** Only a snapshot has it open, and the broker may have a newer one. */
    OUTDATED_SNAPSHOT
  }
}
