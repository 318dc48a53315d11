package org.logdiff.cli.watch;

import java.util.OptionalLong;

/**
 * When each run is due.
 *
 * @param timeOfDayMs of the scheduled comparison, in UTC; empty to count from the last one
 * @param stallLimitMs a comparison that reports no progress for this long is ended
 */
record Timetable(
    long observeEveryMs, long compareEveryMs, OptionalLong timeOfDayMs, long stallLimitMs) {
  private static final int OBSERVATIONS_BEFORE_RETRY = 5;
  private static final int OBSERVATIONS_BEFORE_UNHEALTHY = 10;
  private static final long SHORTEST_UNHEALTHY_MS = 600_000;
  private static final long LONGEST_OBSERVATION_MS = 120_000;

  /**
   * The scheduled comparison waits for a whole ISR for this part of its interval: 2 of 24 hours.
   */
  private static final int PARTS_OF_WAITING = 12;

  /** A follow-up is repeated, and waits for the next one, by this part: 1 of 24 hours. */
  private static final int PARTS_OF_REPEATING = 24;

  /** The time from which the next scheduled comparison is due. */
  long nextScheduledMs(ComparisonRecord last, long nowMs) {
    if (!hasBegun(last, nowMs)) {
      return nowMs;
    }
    if (last.isUnfinished()) {
      return retryAtMs(last);
    }
    if (timeOfDayMs.isEmpty()) {
      return last.startedAtMs() + compareEveryMs;
    }
    // Two budgets are not spent in quick succession because one comparison began late.
    long earliestMs = last.startedAtMs() + compareEveryMs / 4;
    return earliestMs + Math.floorMod(timeOfDayMs.getAsLong() - earliestMs, compareEveryMs);
  }

  /**
   * A partition gets no verdict while one of its replicas is away, so a comparison that meets a
   * rolling restart waits for the end of that restart.
   */
  boolean isScheduledDue(ComparisonRecord last, boolean areAllInSync, long nowMs) {
    boolean mayWait = !areAllInSync && hasBegun(last, nowMs);
    return nowMs
        >= nextScheduledMs(last, nowMs) + (mayWait ? compareEveryMs / PARTS_OF_WAITING : 0);
  }

  /** A broker that keeps leaving the ISR has follow-ups run for half of the time at most. */
  boolean mayFollowUp(ComparisonRecord last, long nowMs) {
    return !hasBegun(last, nowMs)
        || nowMs >= (last.isUnfinished() ? retryAtMs(last) : last.endedAtMs() + durationMs(last));
  }

  /**
   * A partition with an error or without a verdict is compared again if its last comparison was
   * before this time. No observation shows a repair that only writes tombstones.
   */
  long repeatBeforeMs(ComparisonRecord lastFollowUp, long nowMs) {
    return nowMs
        - Math.max(
            compareEveryMs / PARTS_OF_REPEATING, PARTS_OF_REPEATING * durationMs(lastFollowUp));
  }

  /** An observation that takes so long leaves the page out of date. */
  long lateAfterMs() {
    return observeEveryMs + LONGEST_OBSERVATION_MS;
  }

  /** For how long the observations may stand before the process should be restarted. */
  long unhealthyAfterMs() {
    return Math.max(SHORTEST_UNHEALTHY_MS, OBSERVATIONS_BEFORE_UNHEALTHY * observeEveryMs);
  }

  /** The pause doubles with each failure, because each attempt has a budget of its own. */
  private long retryAtMs(ComparisonRecord last) {
    if (last.failuresInARow() == 0) {
      return last.startedAtMs();
    }
    double pauseMs =
        Math.scalb((double) OBSERVATIONS_BEFORE_RETRY * observeEveryMs, last.failuresInARow() - 1);
    return last.endedAtMs() + (long) Math.min(compareEveryMs, pauseMs);
  }

  /** A start in the future means that the clock was set back. */
  private static boolean hasBegun(ComparisonRecord last, long nowMs) {
    return last.startedAtMs() != ComparisonRecord.NEVER && last.startedAtMs() <= nowMs;
  }

  private static long durationMs(ComparisonRecord last) {
    return Math.max(0, last.endedAtMs() - last.startedAtMs());
  }
}
