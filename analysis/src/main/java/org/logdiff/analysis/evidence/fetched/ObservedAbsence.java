package org.logdiff.analysis.evidence.fetched;

import java.util.OptionalLong;

/**
 * Consecutive observations that showed a replica outside the ISR.
 *
 * @param earliestMs the observation before them: the replica left the ISR after this time. Empty if
 *     it was already outside the ISR at the first observation
 * @param firstMs the first observation that showed it outside the ISR
 * @param lastMs the last such observation
 * @param endedMs the observation after them; empty if the replica is still outside the ISR
 * @param deleteRetentionMs the lowest value in that time, or {@link ObservedPeriod#UNKNOWN}.
 *     Raising the value does not move the delete horizons that a cleaner has already set
 * @param compactedUntilMs compaction was paused from this time to the end of the absence; the end
 *     of the absence, or the last observation, if it was not paused then
 * @param isNewReplica whether the broker had no replica at the observation before
 * @param wasIdle whether the high watermark was the same at the beginning and after the end
 */
public record ObservedAbsence(
    int node,
    OptionalLong earliestMs,
    long firstMs,
    long lastMs,
    OptionalLong endedMs,
    long deleteRetentionMs,
    long compactedUntilMs,
    boolean isNewReplica,
    boolean wasIdle) {
  /** Kafka's default of {@code delete.retention.ms}. */
  private static final long DEFAULT_RETENTION_MS = 86_400_000;

  public boolean isOver() {
    return endedMs.isPresent();
  }

  /** The same absence, with a time before which it cannot have begun. */
  public ObservedAbsence notBefore(long atMs) {
    return new ObservedAbsence(
        node,
        OptionalLong.of(atMs),
        firstMs,
        lastMs,
        endedMs,
        deleteRetentionMs,
        compactedUntilMs,
        isNewReplica,
        wasIdle);
  }

  /** The earliest time at which the replica can have left the ISR, as far as that is known. */
  public long sinceMs() {
    return earliestMs.orElse(firstMs);
  }

  /** A value of {@code delete.retention.ms}, or Kafka's default if it is unknown. */
  public static long assumed(long retentionMs) {
    return retentionMs == ObservedPeriod.UNKNOWN ? DEFAULT_RETENTION_MS : retentionMs;
  }

  /** Whether a cleaner can have removed a tombstone or a marker that the replica did not have. */
  public boolean mayHaveOutlastedRetention() {
    return mayHaveOutlasted(assumed(deleteRetentionMs));
  }

  /** Whether the replica can have been out of the ISR for so long while the cleaners ran. */
  public boolean mayHaveOutlasted(long horizonMs) {
    return earliestMs.isEmpty()
        || (compactedUntilMs > sinceMs() && compactedUntilMs - sinceMs() >= horizonMs);
  }
}
