package org.logdiff.live.state;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How often {@code risk --metadata-only} runs, and what that allows for a topic's horizon: the
 * least time for which the cleaners keep a tombstone or marker that a replica lacks.
 *
 * @param intervalMs the usual time between two runs; 0 until there have been a few
 */
record Cadence(long intervalMs) {
  /**
   * So many runs are remembered. The second longest of their intervals is the usual one: a run can
   * be missed, and further ones are made by hand and by {@code watch} after each comparison.
   */
  static final int RUNS = 6;

  private static final int LEAST_INTERVALS = 3;

  /** The manual asks for a run every minute. Rarer runs do not make longer gaps acceptable. */
  private static final long LONGEST_INTERVAL_MS = 60_000;

  /** No broker restarts in less time, and nobody acts on a warning in less. */
  private static final long SHORTEST_HORIZON_MS = 10_000;

  private static final int INTERVALS_IN_GAP = 3;

  /**
   * @param runsMs the times of the last runs, in order
   */
  static Cadence of(List<Long> runsMs) {
    long[] intervalsMs =
        IntStream.range(1, runsMs.size())
            .mapToLong(i -> runsMs.get(i) - runsMs.get(i - 1))
            .sorted()
            .toArray();
    return new Cadence(
        intervalsMs.length < LEAST_INTERVALS
            ? 0
            : Math.min(LONGEST_INTERVAL_MS, intervalsMs[intervalsMs.length - 2]));
  }

  /** Whether some run falls into the second half of the horizon, in which the warning is due. */
  boolean canWarn(long horizonMs) {
    return horizonMs >= Math.max(SHORTEST_HORIZON_MS, 2 * intervalMs);
  }

  /** The least time between two observations that counts as a gap, and not as the usual pause. */
  long leastGapMs(long horizonMs) {
    if (canWarn(horizonMs)) {
      return horizonMs;
    }
    return INTERVALS_IN_GAP * (horizonMs < SHORTEST_HORIZON_MS ? LONGEST_INTERVAL_MS : intervalMs);
  }
}
