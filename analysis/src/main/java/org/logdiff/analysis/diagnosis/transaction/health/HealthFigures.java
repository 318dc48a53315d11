package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.Comparator;
import java.util.Objects;

/**
 * The health of the transactions of a topic or of a transactional id
 * (docs/reference/transactions.md). A transaction counts once in each partition that it wrote to. A
 * figure is null if nothing shows it.
 *
 * @param untimed ended transactions whose first timestamp is no time of sending; they are left out
 *     of the durations and of the time held
 * @param medianMs from the timestamp of the first record to that of the marker
 * @param stableOffsetLag the most offsets between last stable offset and log end in one partition
 * @param heldShare of the time, in which the last stable offset was held back; the mean over the
 *     partitions, weighted by their periods
 * @param fromMs the beginning of the period that the figures cover
 */
public record HealthFigures(
    long committed,
    long aborted,
    long open,
    long untimed,
    Double abortShare,
    Long medianMs,
    Long percentile99Ms,
    Double markersPerSecond,
    Double recordsPerTransaction,
    long stableOffsetLag,
    Double heldShare,
    Long fromMs,
    Long untilMs) {

  /** By the lag of the last stable offset, then by the longest transactions. */
  public static final Comparator<HealthFigures> MOST_HOLDING_FIRST =
      Comparator.comparingLong((HealthFigures each) -> -each.stableOffsetLag())
          .thenComparingLong(each -> -Objects.requireNonNullElse(each.percentile99Ms(), 0L));
}
