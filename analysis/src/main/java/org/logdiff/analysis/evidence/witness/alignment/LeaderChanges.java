package org.logdiff.analysis.evidence.witness.alignment;

/** What is known of the time between two leader epochs of a partition. */
public interface LeaderChanges {
  LeaderChanges UNKNOWN = new LeaderChanges() {};

  /** Whether a marker can have been skipped or truncated. */
  default boolean mayLoseMarkers(int fromEpoch, int toEpoch) {
    return true;
  }

  /**
   * When the last outage ended, by the controller's clock; the largest long if that is unknown, or
   * if an election was unclean.
   */
  default long outageEndMs(int fromEpoch, int toEpoch) {
    return Long.MAX_VALUE;
  }

  /**
   * Whether an epoch's leader kept running after the controller had fenced it, as in a long pause.
   * It can then have taken records while its markers were skipped.
   */
  default boolean hasOutlivedFencing(int epoch) {
    return false;
  }

  /** For how long the partition certainly had no leader. */
  default long leaderlessMs(int fromEpoch, int toEpoch) {
    return 0;
  }
}
