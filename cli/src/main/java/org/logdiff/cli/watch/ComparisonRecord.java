package org.logdiff.cli.watch;

import org.logdiff.cli.output.monitoring.ComparisonOutcome;

/**
 * What is remembered of the comparisons of one kind, also across a restart.
 *
 * @param startedAtMs when the last one began, or {@link #NEVER}
 * @param endedAtMs when the last one ended with a result or a failure, or {@link #NEVER}
 * @param isUnfinished whether the last one that began has no result
 * @param failuresInARow how many have failed since the last result
 * @param problem why the last one failed; empty if it did not
 * @param result of the last one that had a result
 * @param spentSinceMs the start of the scheduled comparison since which {@code spentBytes} count
 * @param spentBytes what the follow-ups of ordinary maintenance have fetched
 */
record ComparisonRecord(
    long startedAtMs,
    long endedAtMs,
    boolean isUnfinished,
    int failuresInARow,
    String problem,
    Result result,
    long spentSinceMs,
    long spentBytes) {
  static final long NEVER = -1;
  static final ComparisonRecord NONE =
      new ComparisonRecord(
          NEVER, NEVER, false, 0, "", new Result(NEVER, new ComparisonOutcome(0, 0, 0)), NEVER, 0);

  /**
   * @param atMs when the comparison ended, or {@link #NEVER}
   */
  record Result(long atMs, ComparisonOutcome outcome) {}

  boolean hasResult() {
    return result.atMs() != NEVER;
  }

  ComparisonRecord started(long nowMs) {
    return new ComparisonRecord(
        nowMs, endedAtMs, true, failuresInARow, problem, result, spentSinceMs, spentBytes);
  }

  ComparisonRecord finished(Result fresh) {
    return new ComparisonRecord(
        startedAtMs, fresh.atMs(), false, 0, "", fresh, spentSinceMs, spentBytes);
  }

  ComparisonRecord failed(long nowMs, String why) {
    return new ComparisonRecord(
        startedAtMs, nowMs, true, failuresInARow + 1, why, result, spentSinceMs, spentBytes);
  }

  /** Each scheduled comparison begins a new account. */
  long spentBytesSince(long scheduledMs) {
    return spentSinceMs == scheduledMs ? spentBytes : 0;
  }

  /** With the bytes of its last result added to an account. */
  ComparisonRecord charged(long scheduledMs) {
    long bytes = spentBytesSince(scheduledMs) + result.outcome().fetchedBytes();
    return new ComparisonRecord(
        startedAtMs, endedAtMs, isUnfinished, failuresInARow, problem, result, scheduledMs, bytes);
  }

  /** When nothing is left of what the failed comparisons were meant to do. */
  ComparisonRecord withoutFailures() {
    return new ComparisonRecord(
        startedAtMs, endedAtMs, false, 0, "", result, spentSinceMs, spentBytes);
  }
}
