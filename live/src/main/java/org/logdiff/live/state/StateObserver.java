package org.logdiff.live.state;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.ClusterObserver;
import org.logdiff.live.ClusterObserver.LeftLog;
import org.logdiff.live.Observation;
import org.logdiff.live.ReportedTransactions;
import org.logdiff.live.Scope;

/**
 * Observes a cluster for a state file. Each run observes all partitions of the file, whatever it
 * selects, and asks whether those that it no longer sees are deleted, and whether a broker has
 * deleted the wrong replica that was taken from it.
 */
public record StateObserver(ClientSettings brokers, Scope scope, GivenConfig config) {
  /** An observation, and the state that has it. */
  public record Observed(Observation observation, SharedState shared) {}

  /** The same with the open transactions. */
  public record Watched(Observation observation, ReportedTransactions open, ClusterState state) {}

  /** Observes without changing the file. */
  public Observation preview(StateFile file) throws IOException {
    try (ClusterObserver observer = ClusterObserver.of(brokers)) {
      return observe(observer, Optional.of(file));
    }
  }

  /**
   * For a run that reads records.
   *
   * @throws IOException if the cluster does not answer, or the file is refused
   */
  public Observed addTo(StateFile file) throws IOException {
    try (ClusterObserver observer = ClusterObserver.of(brokers)) {
      Observation observation = observe(observer, Optional.of(file));
      return new Observed(
          observation, store(observer, observation, state -> state.add(observation), file));
    }
  }

  /**
   * For {@code risk --metadata-only}.
   *
   * @throws IOException if the cluster does not answer, or the file is refused
   */
  public Watched watch(Optional<StateFile> file) throws IOException {
    try (ClusterObserver observer = ClusterObserver.of(brokers)) {
      Observation observation = observe(observer, file);
      ReportedTransactions open = observer.openTransactions(observation);
      Consumer<ClusterState> change = state -> TransactionRecords.add(observation, open, state);
      if (file.isPresent()) {
        return new Watched(
            observation, open, store(observer, observation, change, file.get()).state());
      }
      ClusterState state = new ClusterState(observation.clusterId());
      change.accept(state);
      return new Watched(observation, open, state);
    }
  }

  /** A large file takes seconds to read, and a run without a selection observes every topic. */
  private Observation observe(ClusterObserver observer, Optional<StateFile> file)
      throws IOException {
    Set<String> remembered =
        file.isEmpty() || scope.selection().takesAll()
            ? Set.of()
            : file.get().read().map(ClusterState::topics).orElse(Set.of());
    Observation observation = observer.observe(scope, remembered, config);
    if (file.isEmpty()
        || observation.settings().values().stream()
            .noneMatch(Observation.TopicSettings::areUnknown)) {
      return observation;
    }
    return file.get()
        .read()
        .map(state -> state.uncompactedTopics.appliedTo(observation, scope))
        .orElse(observation);
  }

  private static SharedState store(
      ClusterObserver observer,
      Observation observation,
      Consumer<ClusterState> change,
      StateFile file)
      throws IOException {
    SharedState shared = SharedState.after(change, observation.clusterId(), file, System::nanoTime);
    Set<String> deleted =
        observer.deletedAmong(shared.state().missingTopics(observation), observation);
    if (!deleted.isEmpty()) {
      shared.changeNow(state -> state.markDeleted(deleted, observation.atMs()));
    }
    for (Map.Entry<Integer, List<LeftLog>> left : shared.state().leftLogs().entrySet()) {
      List<TopicPartition> gone = observer.goneAmong(left.getKey(), left.getValue(), observation);
      if (!gone.isEmpty()) {
        shared.changeNow(state ->
            gone.forEach(each -> state.markLogGone(each, left.getKey(), observation.atMs())));
      }
    }
    return shared;
  }
}
