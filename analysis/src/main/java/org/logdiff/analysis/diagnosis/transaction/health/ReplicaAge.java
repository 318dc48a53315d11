package org.logdiff.analysis.diagnosis.transaction.health;

import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.Replica;

/**
 * How recent the copy of a replica is. No timestamp that a producer has set counts.
 *
 * @param lastWriteMs the latest time that a broker has put into the log; -1 if there is none
 * @param inSyncMs when the replica was last known to be in the ISR; -1 if that is unknown
 * @param fetchedUntilMs when its fetch from a running broker ended; {@code Long.MAX_VALUE} if it
 *     was not fetched
 * @param earlier null if unknown
 */
public record ReplicaAge(
    long lastWriteMs,
    long inSyncMs,
    long fetchedUntilMs,
    FetchedReplica.EarlierHighWatermark earlier) {
  /**
   * @param inSyncMs see {@code BrokerCopies.inSyncUntilMs}
   */
  public static ReplicaAge of(Replica replica, long lastWriteMs, long inSyncMs) {
    FetchedReplica fetched = replica.fetched().orElse(null);
    return fetched == null
        ? new ReplicaAge(lastWriteMs, inSyncMs, Long.MAX_VALUE, null)
        : new ReplicaAge(
            lastWriteMs,
            fetched.wasInIsr() ? fetched.readFromMs() : -1,
            fetched.readUntilMs(),
            fetched.earlier());
  }

  /** Up to when the replica is known to have everything; -1 if that is unknown. */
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
