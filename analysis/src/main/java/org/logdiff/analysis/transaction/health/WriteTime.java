package org.logdiff.analysis.transaction.health;

import org.logdiff.analysis.witness.TransactionCoordinatorLog;

/**
 * When a data batch was appended. Its own timestamp is whatever its producer chose; the transaction
 * markers around it carry a broker's clock. Each is -1 if there is none.
 */
public record WriteTime(long timestampMs, long markerBeforeMs, long markerAfterMs) {
  private static final long SLACK_MS = TransactionCoordinatorLog.DELIVERY_MS;

  /** Whether the timestamp can be the time of sending, as far as the markers show. */
  public boolean isPlausible() {
    return timestampMs >= 0
        && timestampMs >= markerBeforeMs - SLACK_MS
        && (markerAfterMs < 0 || timestampMs <= markerAfterMs + SLACK_MS);
  }

  /** The batch was not appended before this time; -1 if nothing shows that. */
  public long earliestMs() {
    return isPlausible() ? Math.max(timestampMs, markerBeforeMs) : markerBeforeMs;
  }

  /** The batch had been appended by this time; {@code Long.MAX_VALUE} if nothing shows that. */
  public long latestMs() {
    return Math.min(
        isPlausible() ? timestampMs + SLACK_MS : Long.MAX_VALUE,
        markerAfterMs < 0 ? Long.MAX_VALUE : markerAfterMs);
  }

  /** The time to show; -1 if there is none. */
  public long shownMs() {
    return isPlausible() ? timestampMs : markerAfterMs;
  }
}
