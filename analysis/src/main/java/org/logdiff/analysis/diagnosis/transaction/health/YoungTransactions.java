package org.logdiff.analysis.diagnosis.transaction.health;

/**
 * Recognises a transaction that had only just begun when its replica was copied. Every copy of a
 * busy partition ends in such transactions, and the copy of the coordinator's log is always a
 * little older or newer than they are.
 */
public final class YoungTransactions {
  /** Half the default of transaction.timeout.ms. */
  public static final long MOST_AGE_MS = 30_000;

  private YoungTransactions() {}

  /**
   * The end of a log does not show when it was copied, because the partition may have been idle.
   *
   * @param startMs the start of its transaction by the coordinator's log; -1 if unknown
   * @param newestMs the latest time in the internal topics; -1 without the metadata log
   */
  static boolean include(OpenData data, ReplicaAge age, long startMs, long newestMs) {
    if (age.inSyncMs() < 0 && newestMs < 0) {
      return false;
    }
    long copiedMs = age.inSyncMs() < 0 ? Math.max(age.lastWriteMs(), newestMs) : age.asOfMs();
    WriteTime first = data.first();
    long beganMs =
        startMs >= 0
            ? startMs
            : Math.max(
                first.brokerBeforeMs(),
                first.mayBeSendingTime(copiedMs) ? first.timestampMs() : -1);
    return copiedMs - Math.min(beganMs, first.latestMs()) <= MOST_AGE_MS;
  }
}
