package org.logdiff.analysis.diagnosis.transaction.health;

import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Replica;

/**
 * How recent the copy of a replica is. No timestamp that a producer has set counts.
 *
 * @param lastWriteMs the latest time that a broker has put into the log; -1 if there is none
 * @param inSyncMs when the replica was last known to be in the ISR; -1 if that is unknown
 * @param isInSyncInferred whether that is the time of the metadata log of a broker that may have
 *     run, so that the partition may have been copied long before
 * @param fetchedUntilMs when its fetch from a running broker ended; {@code Long.MAX_VALUE} if it
 *     was not fetched
 * @param earlier null if unknown
 */
public record ReplicaAge(
    long lastWriteMs,
    long inSyncMs,
    boolean isInSyncInferred,
    long fetchedUntilMs,
    FetchedReplica.EarlierHighWatermark earlier) {
  /**
   * @param inSyncMs see {@code BrokerCopies.inSyncUntilMs}
   */
  public static ReplicaAge of(Replica replica, long lastWriteMs, long inSyncMs) {
    FetchedReplica fetched = replica.fetched().orElse(null);
    return fetched == null
        ? new ReplicaAge(
            lastWriteMs, inSyncMs, mayBeCopiedSlowly(replica.copy()), Long.MAX_VALUE, null)
        : new ReplicaAge(
            lastWriteMs,
            fetched.wasInIsr() ? fetched.readFromMs() : -1,
            false,
            fetched.readUntilMs(),
            fetched.earlier());
  }

  private static boolean mayBeCopiedSlowly(BrokerCopy copy) {
    return !copy.wasSeenRunning()
        && !copy.wasStoppedCleanly()
        && copy.reason() != BrokerCopy.Reason.STATED_DOWN;
  }

  /** What holds however long before the metadata log the partition was copied. */
  ReplicaAge proven() {
    return isInSyncInferred
        ? new ReplicaAge(lastWriteMs, -1, false, fetchedUntilMs, earlier)
        : this;
  }

  /** Up to when the replica most likely has everything; -1 if that is unknown. */
  public long asOfMs() {
    return Math.max(lastWriteMs, inSyncMs);
  }

  /**
   * When logdiff first saw that a running broker had an offset; {@code Long.MAX_VALUE} for a
   * broker's own files.
   */
  long seenMs(long offset) {
    return earlier != null && offset < earlier.offset() ? earlier.answeredMs() : fetchedUntilMs;
  }
}
