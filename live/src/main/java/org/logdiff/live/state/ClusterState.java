package org.logdiff.live.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.fetched.ObservedHistory;
import org.logdiff.analysis.fetched.ObservedPeriod;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;

/** The content of a state file. For one thread at a time while it is changed. */
public final class ClusterState {
  /** A partition that no run has seen for so long is forgotten: its topic was probably deleted. */
  private static final long FORGET_AFTER_MS = 90 * 86_400_000L;

  /** Up to this time, an observation that does not fit the history is taken for a late one. */
  private static final long MOST_DELAY_MS = 600_000;

  private final String clusterId;
  final SortedMap<TopicPartition, PartitionState> partitions = new TreeMap<>();

  /** By the selection of partitions, when a comparison began that has not ended. */
  final SortedMap<String, Long> unfinishedRuns = new TreeMap<>();

  /**
   * A state that remembers nothing.
   *
   * @param clusterId null if the brokers report none
   */
  public ClusterState(String clusterId) {
    this.clusterId = clusterId;
  }

  String clusterId() {
    return clusterId;
  }

  public Optional<PartitionState> of(TopicPartition partition) {
    return Optional.ofNullable(partitions.get(partition));
  }

  /** Empty also if the state is of an earlier topic with that name. */
  Optional<PartitionState> of(TopicPartition partition, String topicId) {
    return of(partition).filter(state -> state.history().isOfTopic(topicId));
  }

  void change(TopicPartition partition, UnaryOperator<PartitionState> change) {
    partitions.computeIfPresent(partition, (name, state) -> change.apply(state));
  }

  /** Adds an observation to the history of each of its partitions. */
  public void add(Observation observation) {
    Map<Integer, Long> runningSince = runningSince(observation);
    for (Observation.Partition seen : observation.partitions()) {
      PartitionState before = of(seen.name(), seen.topicId()).orElse(null);
      boolean hasEarlierLeaderRun =
          before != null
              && runningSince.getOrDefault(before.history().last().leader(), Long.MAX_VALUE)
                  <= before.history().last().lastMs();
      Observation.TopicSettings settings = observation.settingsOf(seen.name());
      ObservedPeriod now =
          ObservedPeriod.at(
              observation.atMs(),
              seen.leader(),
              seen.leaderEpoch(),
              seen.replicas(),
              seen.isr(),
              settings.deleteRetentionMs(),
              settings.isPaused(),
              seen.highWatermark(),
              hasEarlierLeaderRun);
      partitions.put(seen.name(), next(before, seen.topicId(), now));
    }
    partitions
        .values()
        .removeIf(state -> observation.atMs() - state.history().last().lastMs() > FORGET_AFTER_MS);
  }

  private static PartitionState next(PartitionState before, String topicId, ObservedPeriod now) {
    if (before == null) {
      return new PartitionState(
          ObservedHistory.startingWith(topicId, now), StoredVerdict.NONE, Optional.empty());
    }
    ObservedPeriod last = before.history().last();
    long elapsedMs = now.firstMs() - last.lastMs();
    // The clock was set back, or a topic without an id was created again.
    if (elapsedMs < -MOST_DELAY_MS
        || (now.leaderEpoch() < last.leaderEpoch() && elapsedMs > MOST_DELAY_MS)) {
      return new PartitionState(
          ObservedHistory.startingWith(topicId, now),
          before.verdict().withoutTimes(),
          Optional.empty());
    }
    ObservedHistory history = before.history().then(now);
    return before.with(
        topicId == null || history.topicId() != null
            ? history
            : new ObservedHistory(topicId, history.periods(), history.agreedAtMs()));
  }

  /**
   * By node id, since when a broker is known to have run without interruption. The controller takes
   * every leadership away from a broker that shuts down or is fenced, which raises the leader epoch
   * ({@code ReplicationControlManager.generateLeaderAndIsrUpdates}, Kafka 4.4.0; {@code
   * KafkaController.onBrokerFailure}, Kafka 3.9.1). So a broker has run for as long as it has led
   * any partition in one leader epoch.
   */
  private Map<Integer, Long> runningSince(Observation observation) {
    Map<Integer, Long> since = new HashMap<>();
    for (Observation.Partition seen : observation.partitions()) {
      for (ObservedPeriod period :
          of(seen.name(), seen.topicId())
              .map(state -> state.history().periods())
              .orElse(List.of())) {
        if (seen.leader() >= 0
            && period.leader() == seen.leader()
            && period.leaderEpoch() == seen.leaderEpoch()) {
          since.merge(seen.leader(), period.firstMs(), Math::min);
        }
      }
    }
    return since;
  }
}
