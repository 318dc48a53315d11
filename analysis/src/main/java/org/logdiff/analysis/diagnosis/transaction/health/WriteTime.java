package org.logdiff.analysis.diagnosis.transaction.health;

import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;

/**
 * When a data batch was appended. Its own timestamp is whatever its producer chose. The transaction
 * markers around it, and batches with LogAppendTime, carry a broker's clock. Each is -1 if there is
 * none.
 */
public record WriteTime(long timestampMs, long brokerBeforeMs, long brokerAfterMs) {
  private static final long SLACK_MS = TransactionCoordinatorLog.DELIVERY_MS;

  /** The batch had been appended by this time; {@code Long.MAX_VALUE} if nothing shows that. */
  public long latestMs() {
    return brokerAfterMs < 0 ? Long.MAX_VALUE : brokerAfterMs;
  }

  /** Whether the timestamp can be the time of sending. Good for statistics, and for no proof. */
  boolean isPlausible() {
    return timestampMs >= 0
        && timestampMs >= brokerBeforeMs - SLACK_MS
        && (brokerAfterMs < 0 || timestampMs <= brokerAfterMs + SLACK_MS);
  }

  /** The same, and the timestamp is not far beyond the time of the copy. */
  boolean mayBeSendingTime(long copiedMs) {
    return isPlausible() && timestampMs <= copiedMs + YoungTransactions.MOST_AGE_MS;
  }

  /** The time for statistics; -1 if there is none. */
  long estimatedMs() {
    return isPlausible() ? timestampMs : brokerAfterMs;
  }
}
