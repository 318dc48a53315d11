package org.logdiff.cli.watch;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.risk.ForecastAnswer;
import org.logdiff.cli.watch.Observer.Observed;
import org.logdiff.live.state.OutageForecast;
import org.logdiff.live.state.StateSummary;

/**
 * All that {@code watch} knows after a round. Its metrics and its page are made from this alone.
 *
 * @param observed empty before the first observation has ended
 * @param answer of the last observation that did not fail
 * @param state as of the last time that the state file could be read; empty before it exists
 * @param stateProblem why the state file cannot be read now; empty if it can
 * @param awaitingFollowUp how many partitions a follow-up comparison will take as soon as it may
 */
record WatchStatus(
    Setup setup,
    Optional<Observed> observed,
    Optional<ForecastAnswer> answer,
    Optional<StateView> state,
    String stateProblem,
    Comparisons scheduled,
    Comparisons followUps,
    int awaitingFollowUp,
    long nextScheduledMs) {

  /**
   * What does not change while the process runs.
   *
   * @param externalUrl empty if it was not given
   */
  record Setup(
      String runName,
      String externalUrl,
      RunArguments arguments,
      PageCommands commands,
      Timetable timetable,
      long startedAtMs) {}

  record Comparisons(ComparisonKind kind, ComparisonRecord record, boolean isRunning) {
    static Comparisons of(Comparer comparer) {
      return new Comparisons(comparer.kind(), comparer.record(), comparer.isRunning());
    }
  }

  List<Comparisons> comparisons() {
    return List.of(scheduled, followUps);
  }

  /** The kind with the latest result; empty before the first. */
  Optional<ComparisonKind> latest() {
    return comparisons().stream()
        .filter(each -> each.record().hasResult())
        .max(Comparator.comparingLong(each -> each.record().result().atMs()))
        .map(Comparisons::kind);
  }

  Optional<OutageForecast> forecast() {
    return answer.map(ForecastAnswer::forecast);
  }

  Optional<StateSummary> summary() {
    return state.map(StateView::summary);
  }

  /** Empty if no broker has reported one. */
  String clusterId() {
    return summary().map(StateSummary::clusterId).orElse("");
  }

  /** What the scheduled comparison could not do. A follow-up reads too little to make up for it. */
  long failures() {
    ComparisonRecord last = scheduled.record();
    return last.result().outcome().failures()
        + (last.failuresInARow() > 0 ? 1 : 0)
        + (stateProblem.isEmpty() ? 0 : 1);
  }

  /** The status of a comparison that would leave the state file as it is now. */
  ExitStatus exitStatus() {
    return summary()
        .filter(each -> each.total() > 0)
        .map(each -> ExitStatus.of(each.verdict()))
        .orElse(ExitStatus.UNDETERMINED)
        .and(failures() > 0 ? ExitStatus.NOT_DONE : ExitStatus.CLEAN);
  }
}
