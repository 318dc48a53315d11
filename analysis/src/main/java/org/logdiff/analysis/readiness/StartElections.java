package org.logdiff.analysis.readiness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Election;
import org.logdiff.analysis.assess.ElectionForecast;
import org.logdiff.analysis.assess.Hazard;
import org.logdiff.analysis.check.start.BrokerTexts;
import org.logdiff.analysis.check.start.ElectionHazard;
import org.logdiff.analysis.config.DescribedPartition;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.LogDir;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.ReplicaOpener;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.PartitionHistory;
import org.logdiff.analysis.witness.TopicHistory;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/** The elections that the start of one broker sets off, and what all replicas then truncate. */
final class StartElections {
  private static final int PARTITIONS_NAMED = 3;

  private final EvidenceView view;
  private final BrokerLogDirs own;
  private final BrokerStart.Cluster cluster;
  private final GivenConfig given;
  private final ShortLogs rule;
  private final int node;
  private final Map<Path, LogDir> logDirs = new HashMap<>();
  private final Map<String, ElectionForecast> forecasts = new HashMap<>();
  private final List<TopicPartition> withUnseenLeader = new ArrayList<>();
  private final List<TopicPartition> afterUnseenElection = new ArrayList<>();

  StartElections(
      EvidenceView view, BrokerLogDirs own, BrokerStart.Cluster cluster, GivenConfig given) {
    this.view = view;
    this.own = own;
    this.cluster = cluster;
    this.given = given;
    rule = new ShortLogs(view, own, cluster, given);
    node = own.nodeId().orElse(-1);
  }

  /**
   * @param isShort whether the broker's own log is known to lack committed records
   */
  Optional<Hazard> of(TopicPartition partition, boolean isShort) throws IOException {
    Optional<Election> known = rule.roles(partition).filter(each -> each.replicas().contains(node));
    Optional<DescribedPartition> described = given.described(partition);
    if (known.isEmpty() || known.get().isOutdatedBy(described)) {
      // A description does not name the last known leader.
      if (!own.wasClean()
          && described
              .filter(
                  now ->
                      now.leader() < 0
                          && now.replicas().size() > 1
                          && now.elr().equals(List.of(node)))
              .isPresent()) {
        withUnseenLeader.add(partition);
      }
      return Optional.empty();
    }
    Election state = known.get().afterStop(node);
    if (state.hasLeader()
        && hasMissedUncleanElection(partition)
        && own.inUse(partition).isPresent()
        && !isAnyGiven(partition, state.isr())) {
      afterUnseenElection.add(partition);
    }
    if (state.hasLeader() || state.replicas().size() == 1 || !(isShort || needsLogs(state))) {
      return Optional.empty();
    }
    Optional<ElectionForecast> forecast = forecast(partition, state);
    if (forecast.isEmpty()) {
      return Optional.empty();
    }
    forecasts.put(partition.toString(), forecast.get());
    List<Election> elections = forecast.get().electionsAtStartOf(node, cluster.starting());
    if (elections.stream().anyMatch(each -> needsUnseenLog(each, forecast.get().logs().keySet()))) {
      withUnseenLeader.add(partition);
    }
    Path directory =
        own.inUse(partition).orElseGet(() -> own.first().resolve(partition.toString()));
    // A short last known leader that starts now is elected when the ELR has emptied.
    List<Election> withLater =
        Stream.concat(
                elections.stream(),
                forecast.get().electionsAtStartOf(node, state.stopped()).stream()
                    .filter(each -> each.leader() == node))
            .toList();
    return forecast
        .get()
        .gravestOf(withLater)
        .flatMap(loss -> ElectionHazard.of(loss, node, directory, this::name));
  }

  /** Whether another broker was elected uncleanly since this one was last in the ISR. */
  private boolean hasMissedUncleanElection(TopicPartition partition) {
    boolean hasMissed = false;
    for (PartitionEvent event : history(partition)) {
      hasMissed = event.isOutOfSync(node) && (hasMissed || event.isUnclean());
    }
    return hasMissed;
  }

  private List<PartitionEvent> history(TopicPartition partition) {
    return cluster.metadata().partition(partition).map(PartitionHistory::events).orElse(List.of());
  }

  private boolean isAnyGiven(TopicPartition partition, Set<Integer> nodes) {
    return cluster.nodes().stream()
        .anyMatch(
            each ->
                each.nodeId().filter(nodes::contains).isPresent()
                    && each.inUse(partition).isPresent());
  }

  private boolean needsUnseenLog(Election elected, Set<Integer> seen) {
    return elected.way() == Election.Way.UNCLEAN
        ? !seen.containsAll(elected.replicas())
        : elected.leader() != node && !seen.contains(elected.leader());
  }

  /** The checkpoints are enough to judge a clean election after a clean shutdown. */
  private boolean needsLogs(Election state) {
    return !own.wasClean()
        || state.reachable(state.replicas(), rule::wasShutdownClean).stream()
            .anyMatch(each -> each.way() != Election.Way.FROM_ISR_OR_ELR);
  }

  private Optional<ElectionForecast> forecast(TopicPartition partition, Election state)
      throws IOException {
    List<Replica> replicas = new ArrayList<>();
    try {
      for (BrokerLogDirs broker : cluster.nodes()) {
        for (LogDirectory listing : broker.listings()) {
          Path directory = listing.path().resolve(partition.toString());
          if (broker.inUse(partition).equals(Optional.of(directory))) {
            LogDir logDir =
                logDirs.computeIfAbsent(listing.path(), any -> LogDir.readQuietly(listing));
            open(new ReplicaSource(broker.name(), logDir, directory, partition))
                .ifPresent(replicas::add);
          }
        }
      }
      return ElectionForecast.of(state, history(partition), replicas);
    } finally {
      for (Replica replica : replicas) {
        replica.close();
      }
    }
  }

  /** Empty for a log that cannot be read, or that an earlier topic of this name has left. */
  private Optional<Replica> open(ReplicaSource source) {
    try {
      Optional<KafkaUuid> topicId =
          cluster.metadata().topic(source.partition().topic()).map(TopicHistory::topicId);
      boolean isOfOtherTopic =
          BrokerTexts.topicIdIfAny(view, source.directory())
              .filter(id -> !topicId.orElse(id).equals(id))
              .isPresent();
      return isOfOtherTopic
          ? Optional.empty()
          : ReplicaOpener.open(source, new ArrayList<>(), new ArrayList<>());
    } catch (IOException e) {
      return Optional.empty(); // the report lists the files that could not be read
    }
  }

  private String name(int id) {
    return cluster.nodes().stream()
        .filter(each -> each.nodeId().equals(Optional.of(id)))
        .findFirst()
        .orElseThrow()
        .name();
  }

  /** By the name of the partition. */
  Map<String, ElectionForecast> forecasts() {
    return forecasts;
  }

  List<NotExamined> notes() {
    return Stream.of(
            note(withUnseenLeader, "this start sets off an unclean election"),
            note(afterUnseenElection, "this broker has missed an unclean election"))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<NotExamined> note(List<TopicPartition> partitions, String election) {
    return partitions.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                own.name(),
                "what the replicas of "
                    + Words.some(
                        partitions.stream().map(Shown::partition).toList(), PARTITIONS_NAMED)
                    + " truncate",
                election
                    + ", whose leader may lack committed records. Give the other nodes' log dirs with --beside",
                true));
  }
}
