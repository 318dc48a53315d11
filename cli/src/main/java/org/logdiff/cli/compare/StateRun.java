package org.logdiff.cli.compare;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.ClusterObserver;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.Observation;
import org.logdiff.live.state.SharedState;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StateSchedule;
import org.logdiff.live.state.StateSummary;

/**
 * What {@code --state} changes in a comparison of a running cluster.
 *
 * @param request with the observations as evidence
 */
record StateRun(ComparisonRequest request, FetchSchedule schedule) {
  /**
   * Observes the cluster, and adds that to the state file.
   *
   * @param isPreview whether the file must stay as it is, as for {@code --estimate}
   * @throws IOException if the cluster does not answer, or the file is refused
   */
  static StateRun begin(
      Optional<StateFile> file,
      StateSchedule.Limits limits,
      Supplier<ClientSettings> brokers,
      ComparisonRequest request,
      boolean isPreview)
      throws IOException {
    if (file.isEmpty()) {
      return new StateRun(request, FetchSchedule.ALL);
    }
    PartitionSelection selection =
        new PartitionSelection(request.partitions(), request.topicGlobs());
    Observation observation = ClusterObserver.once(brokers.get(), selection, request.config());
    if (isPreview) {
      return new StateRun(
          request,
          StateSchedule.preview(
              file.get().read(observation.clusterId()), observation, selection, limits));
    }
    SharedState shared = SharedState.after(observation, file.get());
    return new StateRun(
        request.with(request.config().with(shared), request.ignoresIds()),
        new StateSchedule(shared, observation, selection, limits, System::currentTimeMillis));
  }

  /** Empty without a state file. */
  Optional<StateSummary> finish(ComparisonReport report, Set<String> known) throws IOException {
    return schedule instanceof StateSchedule remembering
        ? Optional.of(remembering.finish(report, known))
        : Optional.empty();
  }
}
