package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ClusterObserver.LeftLog;
import org.logdiff.live.Observation;
import org.logdiff.live.state.PartitionState.Presence;

/** The content of a state file. For one thread at a time while it is changed. */
public final class ClusterState {
  /** A partition that no run has seen for so long is forgotten, unless it has an error. */
  private static final long FORGET_AFTER_MS = 90 * 86_400_000L;

  /** Up to this time, an observation that does not fit the history is taken for a late one. */
  private static final long MOST_DELAY_MS = 600_000;

  /** After so long without {@code risk --metadata-only}, its schedule is taken to have ended. */
  private static final long UNWATCHED_AFTER_MS = 7 * 86_400_000L;

  private final String clusterId;
  final SortedMap<TopicPartition, PartitionState> partitions = new TreeMap<>();

  /** By the selection of partitions, when a comparison began that has not ended. */
  final SortedMap<String, Long> unfinishedRuns = new TreeMap<>();

  /** The times of the last runs of {@code risk --metadata-only}, in order. */
  final List<Long> watchTimesMs = new ArrayList<>();

  final ErrorHistory errorHistory = new ErrorHistory();
  final UncompactedTopics uncompactedTopics = new UncompactedTopics();
  ShownTopics shownTopics = ShownTopics.UNKNOWN;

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

  /** The last errors that have ended, the latest first. */
  public List<ErrorHistory.Ended> endedErrors() {
    return List.copyOf(errorHistory.ended);
  }

  Cadence cadence() {
    return Cadence.of(watchTimesMs);
  }

  /** The topics that every run observes, whatever it selects. */
  Set<String> topics() {
    return partitions.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
  }

  /** By name, the ids of the topics that an observation lacks; an id is null before Kafka 2.8. */
  Map<String, String> missingTopics(Observation observation) {
    Set<String> shown =
        Stream.concat(observation.partitions().stream(), observation.others().stream())
            .map(each -> each.name().topic())
            .collect(Collectors.toSet());
    Map<String, String> ids = new HashMap<>();
    partitions.forEach((name, state) -> {
      if (!shown.contains(name.topic()) && isMissed(state, observation.atMs())) {
        ids.put(name.topic(), state.history().topicId());
      }
    });
    return ids;
  }

  /** Their findings are kept, in case a broker with outdated metadata was wrong about a topic. */
  void markDeleted(Set<String> topics, long atMs) {
    partitions.replaceAll((name, state) ->
        topics.contains(name.topic()) && isMissed(state, atMs)
            ? deleted(name, state, atMs)
            : state);
  }

  private PartitionState deleted(TopicPartition name, PartitionState state, long atMs) {
    if (state.presence() != Presence.DELETED) {
      errorHistory.topicDeleted(name, state.verdict(), atMs);
    }
    return state.with(Presence.DELETED);
  }

  /**
   * By node id, the partitions of which an unassigned broker may still have a log with an error.
   */
  Map<Integer, List<LeftLog>> leftLogs() {
    Map<Integer, List<LeftLog>> byNode = new TreeMap<>();
    partitions.forEach((name, state) -> {
      if (state.presence() != Presence.DELETED && state.presence() != Presence.HIDDEN) {
        for (int node : state.brokersWithLeftLogs()) {
          byNode
              .computeIfAbsent(node, any -> new ArrayList<>())
              .add(new LeftLog(name, wasRemovedWhileInSync(state.history().periods(), node)));
        }
      }
    });
    return byNode;
  }

  private static boolean wasRemovedWhileInSync(List<ObservedPeriod> periods, int node) {
    for (int i = periods.size() - 2; i >= 0; i--) {
      ObservedPeriod before = periods.get(i);
      if (before.replicas().contains(node)) {
        return before.isr().contains(node)
            && periods.get(i + 1).firstMs() - before.lastMs()
                <= Clearance.QUICKEST_REASSIGNMENTS_MS;
      }
    }
    return false;
  }

  /** The findings stay until a comparison has shown that no other replica has copied the fault. */
  void markLogGone(TopicPartition partition, int node, long atMs) {
    change(
        partition,
        state ->
            state.with(
                state
                    .verdict()
                    .withEach(each ->
                        each.isLeftOnBroker(state.history().last().replicas())
                                && each.node().getAsInt() == node
                            ? each.withTimes(each.firstFoundAtMs(), atMs)
                            : each)));
  }

  void watchedAt(long atMs) {
    watchTimesMs.removeIf(earlierMs -> earlierMs >= atMs);
    watchTimesMs.add(atMs);
    if (watchTimesMs.size() > Cadence.RUNS) {
      watchTimesMs.remove(0);
    }
  }

  public Optional<PartitionState> of(TopicPartition partition) {
    return Optional.ofNullable(partitions.get(partition));
  }

  /** Empty also if the state is of an earlier topic with that name. */
  Optional<PartitionState> of(TopicPartition partition, String topicId) {
    return of(partition).filter(state -> state.history().isOfTopic(topicId));
  }

  void change(TopicPartition partition, UnaryOperator<PartitionState> change) {
    partitions.computeIfPresent(
        partition,
        (name, before) -> {
          PartitionState after = change.apply(before);
          return after.with(errorHistory.changed(name, before.verdict(), after.verdict()));
        });
  }

  /** Adds an observation to the history of its selected partitions, and of all that are known. */
  public void add(Observation observation) {
    forgetEndedWatching(observation.atMs());
    Map<Integer, Long> runningSince = runningSince(observation);
    Cadence cadence = cadence();
    Set<TopicPartition> shown = new HashSet<>();
    for (Observation.Partition seen : observation.partitions()) {
      shown.add(seen.name());
      add(seen, observation, runningSince, cadence);
    }
    // A run with a selection can have other credentials, as the repair script has. What it may not
    // see of the other topics says nothing about them.
    boolean takesAll = observation.selection().takesAll();
    for (Observation.Partition seen : observation.others()) {
      if (partitions.containsKey(seen.name())) {
        shown.add(seen.name());
        Observation.TopicSettings settings = observation.settingsOf(seen.name());
        if (settings != null && (settings.wereRead() || takesAll)) {
          add(seen, observation, runningSince, cadence);
        }
      }
    }
    Map<String, Observation.Partition> ofTopics = new HashMap<>();
    Stream.concat(observation.partitions().stream(), observation.others().stream())
        .forEach(each -> ofTopics.putIfAbsent(each.name().topic(), each));
    partitions.replaceAll((name, state) ->
        !shown.contains(name) && isMissed(state, observation.atMs())
            ? missing(name, state, ofTopics.get(name.topic()), observation)
            : state);
    shownTopics = ShownTopics.of(observation);
    uncompactedTopics.add(observation);
    partitions
        .values()
        .removeIf(state ->
            observation.atMs() - state.history().last().lastMs() > FORGET_AFTER_MS
                && (state.presence() == Presence.DELETED || !state.verdict().hasErrors(Set.of())));
  }

  /**
   * An ACL hides all partitions of a topic or none, and no topic loses a partition. So a partition
   * that is missing from a topic was one of an earlier topic with that name, or else the metadata
   * is outdated.
   *
   * @param sibling another partition of the topic; null if the observation has none
   */
  private PartitionState missing(
      TopicPartition name,
      PartitionState state,
      Observation.Partition sibling,
      Observation observation) {
    if (sibling == null) {
      return observation.selection().takes(name) ? state.with(Presence.HIDDEN) : state;
    }
    return sibling.topicId() != null && state.history().isOfTopic(sibling.topicId())
        ? state
        : deleted(name, state, observation.atMs());
  }

  /** Whether it matters that an observation at some time lacks a partition. */
  private static boolean isMissed(PartitionState state, long atMs) {
    return state.history().last().lastMs() < atMs
        && state.presence() != Presence.DELETED
        && (state.presence() != Presence.UNCOMPACTED || !state.verdict().findings().isEmpty());
  }

  /** Otherwise one run by hand would make each later night a gap. */
  private void forgetEndedWatching(long nowMs) {
    if (watchTimesMs.isEmpty()) { // an earlier release does not store the times
      partitions.values().stream()
          .filter(state -> state.openTransactions().isPresent())
          .mapToLong(state -> state.history().last().lastMs())
          .max()
          .ifPresent(watchTimesMs::add);
    } else if (nowMs - watchTimesMs.get(watchTimesMs.size() - 1) > UNWATCHED_AFTER_MS) {
      watchTimesMs.clear();
      partitions.replaceAll((name, state) -> state.withOpen(Optional.empty()));
    }
  }

  private void add(
      Observation.Partition seen,
      Observation observation,
      Map<Integer, Long> runningSince,
      Cadence cadence) {
    PartitionState before = partitions.get(seen.name());
    long emptyAtMs = shownTopics.lack(seen.name()) ? shownTopics.atMs : StoredVerdict.NEVER;
    if (before != null && !isSameLog(before, seen)) {
      long elapsedMs = observation.atMs() - before.history().last().lastMs();
      if (elapsedMs <= 0 && elapsedMs > -MOST_DELAY_MS) {
        return; // a late observation of the earlier topic with that name
      }
      emptyAtMs = Math.max(emptyAtMs, before.history().last().lastMs());
      deleted(seen.name(), before, observation.atMs());
      before = null;
    }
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
    PartitionState next = next(before, seen.topicId(), now);
    if (before == null && !next.absentReplicas().isEmpty() && emptyAtMs <= observation.atMs()) {
      next = next.emptyAt(seen.highWatermark() == 0 ? observation.atMs() : emptyAtMs);
    }
    boolean counts =
        settings.mayBeCompacted()
            || (before != null
                && before.presence() != Presence.UNCOMPACTED
                && (Recheck.of(next, cadence).isPresent() || !next.absentReplicas().isEmpty()));
    partitions.put(
        seen.name(),
        next.with(counts ? Presence.COMPACTED : Presence.UNCOMPACTED)
            .with(
                next.hasLostSettings()
                    ? next.delay()
                    : next.delay().then(settings.compactionDelayMs(), now)));
  }

  private static boolean isSameLog(PartitionState known, Observation.Partition seen) {
    return known.history().isOfTopic(seen.topicId())
        && (known.presence() != Presence.DELETED
            || (known.history().topicId() != null && seen.topicId() != null));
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
    StoredVerdict verdict =
        before
            .verdict()
            .withEach(each ->
                each.node().stream().anyMatch(history.last().replicas()::contains)
                    ? each.withTimes(each.firstFoundAtMs(), StoredVerdict.NEVER)
                    : each);
    return before
        .with(verdict)
        .with(before.lastSettings().then(last, history))
        .with(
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
