package org.logdiff.cli.watch;

/**
 * What is remembered of the comparisons of one kind, also across a restart.
 *
 * @param startedAtMs when the last one began, or {@link #NEVER}
 * @param endedAtMs when the last one ended with a result or a failure, or {@link #NEVER}
 * @param isUnfinished whether the last one that began has no result
 * @param failuresInARow how many have failed since the last result
 * @param problem why the last one failed; empty if it did not
 * @param result of the last one that had a result
 */
record ComparisonRecord(
    long startedAtMs,
    long endedAtMs,
    boolean isUnfinished,
    int failuresInARow,
    String problem,
    Result result) {
  static final long NEVER = -1;
  static final ComparisonRecord NONE =
      new ComparisonRecord(NEVER, NEVER, false, 0, "", new Result(NEVER, "", ""));

  /**
   * @param atMs when the comparison ended, or {@link #NEVER}
   * @param metrics as {@code --metrics} writes them
   * @param text the report, as it is printed
   */
  record Result(long atMs, String metrics, String text) {}

  ComparisonRecord started(long nowMs) {
    return new ComparisonRecord(nowMs, endedAtMs, true, failuresInARow, problem, result);
  }

  ComparisonRecord finished(Result fresh) {
    return new ComparisonRecord(startedAtMs, fresh.atMs(), false, 0, "", fresh);
  }

  ComparisonRecord failed(long nowMs, String why) {
    return new ComparisonRecord(startedAtMs, nowMs, true, failuresInARow + 1, why, result);
  }

  /** When nothing is left of what the failed comparisons were meant to do. */
  ComparisonRecord withoutFailures() {
    return new ComparisonRecord(startedAtMs, endedAtMs, false, 0, "", result);
  }
}
