package org.logdiff.cli.watch;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.cli.watch.Observer.Observed;
import org.logdiff.live.state.StateSummary;

/**
 * All that {@code watch} knows after a round, for its metrics and its page.
 *
 * @param observed empty before the first observation has ended
 * @param lastWithResult the last observation that did not fail
 * @param state as of the last time that the state file could be read; empty before it exists
 * @param stateProblem why the state file cannot be read now; empty if it can
 */
record WatchStatus(
    String runName,
    long startedAtMs,
    Optional<Observed> observed,
    Optional<Observed> lastWithResult,
    Optional<StateSummary> state,
    String stateProblem,
    Comparisons scheduled,
    Comparisons followUps,
    long nextScheduledMs) {

  record Comparisons(ComparisonKind kind, ComparisonRecord record, boolean isRunning) {
    static Comparisons of(Comparer comparer) {
      return new Comparisons(comparer.kind(), comparer.record(), comparer.isRunning());
    }

    boolean hasResult() {
      return record.result().atMs() != ComparisonRecord.NEVER;
    }
  }

  List<Comparisons> comparisons() {
    return List.of(scheduled, followUps);
  }

  /** The kind with the latest result; empty before the first. */
  Optional<Comparisons> latest() {
    return comparisons().stream()
        .filter(Comparisons::hasResult)
        .max(Comparator.comparingLong(each -> each.record().result().atMs()));
  }
}
