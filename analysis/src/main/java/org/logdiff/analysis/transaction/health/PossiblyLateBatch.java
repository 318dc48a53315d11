package org.logdiff.analysis.transaction.health;

import java.util.OptionalLong;
import org.logdiff.analysis.witness.alignment.ClockSkew;

/**
 * An older client's first open batch, if it directly follows an ABORT of the same producer epoch.
 * The batch may have been on its way when the producer aborted (KAFKA-12671). This class says
 * whether a time shows otherwise, on the assumption that the producer's clock is not ahead.
 *
 * @param copiedMs the latest time that the evidence is known to cover
 * @param isSurelyHeld false if the transaction may only seem old, because its partition was copied
 *     before the internal topics
 */
record PossiblyLateBatch(OpenData data, long copiedMs, boolean isSurelyHeld) {

  /** By the partition's log alone. */
  boolean isSentAfterAbort() {
    return isSentSince(assumedDecidedMs());
  }

  /**
   * By the coordinator's log too. A producer stamps a record before it begins the transaction.
   *
   * @param decidedMs when the coordinator decided the abort; empty if that entry is gone
   */
  boolean isOfTransaction(long startMs, OptionalLong decidedMs) {
    long decided = decidedMs.orElse(assumedDecidedMs());
    long leadMs = leaderLeadMs(decided);
    return isAppendedSince(startMs + leadMs)
        || isSentSince(Math.max(decided, startMs - ClockSkew.ASSUMED_MS) + leadMs);
  }

  /**
   * How far the leader's clock, which the producer may share, is ahead of the coordinator's. Of a
   * small difference, a part is only the ABORT's way to the leader.
   */
  private long leaderLeadMs(long decidedMs) {
    long differenceMs = data.markerBefore().timestampMs() - decidedMs;
    return differenceMs > ClockSkew.ASSUMED_MS
        ? differenceMs
        : Math.max(0, differenceMs - ClockSkew.CLOSE_MS);
  }

  /** A busy producer sends just before its ABORT is appended, so any slow copy has such batches. */
  private long assumedDecidedMs() {
    return data.markerBefore().timestampMs() - (isSurelyHeld ? 0 : ClockSkew.CLOSE_MS);
  }

  private boolean isSentSince(long ms) {
    WriteTime first = data.first();
    return !first.isAppendTime() && first.mayBeSendingTime(copiedMs) && first.timestampMs() >= ms;
  }

  /** The ABORT itself precedes the transaction, even if the leader's clock is ahead. */
  private boolean isAppendedSince(long ms) {
    WriteTime first = data.first();
    long earliestMs = first.isAppendTime() ? first.timestampMs() : first.brokerBeforeMs();
    return earliestMs > data.markerBefore().timestampMs() && earliestMs >= ms;
  }
}
