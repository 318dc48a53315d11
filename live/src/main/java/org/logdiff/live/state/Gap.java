package org.logdiff.live.state;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;

/**
 * A time in which no run observed a partition, and which is long enough for a replica to leave the
 * ISR, miss a tombstone and return.
 *
 * @param fromMs the last observation before the gap, or an earlier one if periods were merged
 * @param untilMs the first observation after it, or a later one
 */
public record Gap(long fromMs, long untilMs, long lengthMs, long horizonMs) {
  /**
   * The last gap since all replicas were read. A partition that only the nightly comparison
   * observes has none, because {@code --max-age} is the rule for it.
   */
  static Optional<Gap> sinceRead(PartitionState state, Cadence cadence) {
    List<ObservedPeriod> periods = state.history().periods();
    long readAtMs = state.verdict().readAtMs();
    for (int i = periods.size() - 1;
        state.openTransactions().isPresent() && i >= 0 && periods.get(i).lastMs() > readAtMs;
        i--) {
      ObservedPeriod period = periods.get(i);
      Optional<Gap> gap =
          of(state, period, period, period.firstMs(), period.lastMs(), period.longestGapMs());
      if (i > 0 && period.firstMs() > readAtMs && !isIdle(periods.get(i - 1), period)) {
        ObservedPeriod before = periods.get(i - 1);
        long lengthMs = period.firstMs() - before.lastMs();
        gap =
            gap.filter(within -> within.counts(cadence))
                .or(() -> of(state, before, period, before.lastMs(), period.firstMs(), lengthMs));
      }
      if (gap.filter(each -> each.counts(cadence)).isPresent()) {
        return gap;
      }
    }
    return Optional.empty();
  }

  private static Optional<Gap> of(
      PartitionState state,
      ObservedPeriod before,
      ObservedPeriod after,
      long fromMs,
      long untilMs,
      long lengthMs) {
    long horizonMs =
        Math.min(
            state.horizonMs(before.deleteRetentionMs(), fromMs),
            state.horizonMs(after.deleteRetentionMs(), fromMs));
    return before.isPaused() && after.isPaused()
        ? Optional.empty()
        : Optional.of(new Gap(fromMs, untilMs, lengthMs, horizonMs));
  }

  private boolean counts(Cadence cadence) {
    return lengthMs >= cadence.leastGapMs(horizonMs);
  }

  /** A replica misses nothing while nothing is written. */
  private static boolean isIdle(ObservedPeriod before, ObservedPeriod after) {
    return before.highWatermark() >= 0 && before.highWatermark() == after.highWatermark();
  }
}
