package org.logdiff.cli.compare;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.output.monitoring.ShownState;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.Observation;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StateObserver;
import org.logdiff.live.state.StateSchedule;

/**
 * What {@code --state} changes in a comparison of a running cluster.
 *
 * @param request with the observations as evidence
 */
record StateRun(ComparisonRequest request, FetchSchedule schedule, Optional<StateFile> file) {
  /**
   * Observes the cluster, and adds that to the state file.
   *
   * @param isPreview whether the file must stay as it is, as for {@code --estimate}
   * @throws IOException if the cluster does not answer, or the file is refused
   */
  static StateRun begin(
      EvidenceView view,
      Optional<StateFile> file,
      StateSchedule.Request wanted,
      Supplier<ClientSettings> brokers,
      ComparisonRequest request,
      boolean isPreview)
      throws IOException {
    if (file.isEmpty()) {
      return new StateRun(request, FetchSchedule.ALL, file);
    }
    StateObserver observer = new StateObserver(brokers.get(), wanted.scope(), request.config());
    if (isPreview) {
      Observation observation = observer.preview(file.get());
      return new StateRun(
          request,
          StateSchedule.preview(file.get().read(observation.clusterId()), observation, wanted),
          file);
    }
    StateObserver.Observed observed = observer.addTo(file.get());
    return new StateRun(
        request.with(request.config().with(observed.shared()), request.ignoresIds()),
        new StateSchedule(
            view, observed.shared(), observed.observation(), wanted, System::currentTimeMillis),
        file);
  }

  /**
   * The result with what earlier runs know of the open transactions. Call it after {@link #finish}.
   */
  Result<ComparisonReport> withStoredOutcomes(EvidenceView view, Result<ComparisonReport> result) {
    return schedule instanceof StateSchedule remembering
        ? Results.revised(
            result,
            remembering.withStoredOutcomes(result.report()),
            report -> Comparison.resultOf(view, report))
        : result;
  }

  /**
   * Empty without a state file.
   *
   * @param showsNames false for a redacted report
   */
  Optional<ShownState> finish(ComparisonReport report, boolean showsNames) throws IOException {
    if (!(schedule instanceof StateSchedule remembering)) {
      return Optional.empty();
    }
    StateSchedule.Summaries summaries = remembering.finish(report);
    return Optional.of(
        new ShownState(
            summaries.selected(), summaries.whole(), file.orElseThrow().path(), showsNames));
  }

  /** The fingerprints that mute findings of the report. Call it after {@link #finish}. */
  Set<String> known(Set<String> given) {
    return schedule instanceof StateSchedule remembering ? remembering.knownWithAliases() : given;
  }
}
