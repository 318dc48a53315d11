package org.logdiff.analysis.diagnosis.transaction.health;

/** The sums from which {@link HealthFigures} are computed. */
public final class HealthTally {
  private final Durations durations = new Durations();
  private long committed;
  private long aborted;
  private long open;
  private long markers;
  private long records;
  private long lag;
  private long heldMs;
  private long observedMs;
  private long fromMs = Long.MAX_VALUE;
  private long untilMs = -1;

  /** When the last stable offset was last released; -1 before the first time. */
  private long releasedMs = -1;

  void marker(long ms) {
    markers++;
    cover(ms);
  }

  /**
   * @param beganMs -1 if it is not known
   */
  void ended(boolean isCommit, long recordCount, long beganMs, long markerMs) {
    committed += isCommit ? 1 : 0;
    aborted += isCommit ? 0 : 1;
    records += recordCount;
    if (beganMs >= 0) {
      durations.add(Math.max(0, markerMs - beganMs));
      cover(beganMs);
    }
  }

  void stillOpen(long offsets) {
    open++;
    lag = Math.max(lag, offsets);
  }

  /**
   * Counts a period in which the last stable offset of one partition was held back, and the pause
   * before it. Periods come in order.
   *
   * @param beganMs -1 if it is not known; then neither is counted
   */
  void held(long beganMs, long endedMs) {
    if (beganMs >= 0) {
      long from = Math.max(beganMs, releasedMs);
      long held = Math.max(0, endedMs - from);
      heldMs += held;
      observedMs += releasedMs < 0 ? held : Math.max(0, endedMs - releasedMs);
    }
    releasedMs = Math.max(releasedMs, endedMs);
  }

  private void cover(long ms) {
    if (ms >= 0) {
      fromMs = Math.min(fromMs, ms);
      untilMs = Math.max(untilMs, ms);
    }
  }

  boolean isEmpty() {
    return markers == 0 && open == 0;
  }

  /** Adds the sums of another partition, or of another producer. */
  public HealthTally add(HealthTally other) {
    durations.addAll(other.durations);
    committed += other.committed;
    aborted += other.aborted;
    open += other.open;
    markers += other.markers;
    records += other.records;
    lag = Math.max(lag, other.lag);
    heldMs += other.heldMs;
    observedMs += other.observedMs;
    fromMs = Math.min(fromMs, other.fromMs);
    untilMs = Math.max(untilMs, other.untilMs);
    return this;
  }

  public HealthFigures figures() {
    long ended = committed + aborted;
    return new HealthFigures(
        committed,
        aborted,
        open,
        ended - durations.count(),
        ratio(aborted, ended),
        durations.percentile(50),
        durations.percentile(99),
        markers < 2 ? null : ratio(1000 * markers, untilMs - fromMs),
        ratio(records, ended),
        lag,
        ratio(heldMs, observedMs),
        untilMs < 0 ? null : fromMs,
        untilMs < 0 ? null : untilMs);
  }

  private static Double ratio(long part, long whole) {
    return whole <= 0 ? null : (double) part / whole;
  }
}
