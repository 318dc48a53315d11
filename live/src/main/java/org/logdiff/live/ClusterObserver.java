package org.logdiff.live;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.evidence.replica.intake.ForeignDescription;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;

/**
 * Observes a running cluster without reading a record. The number of requests grows with the
 * brokers, and by one for every 2,000 replicas.
 */
public final class ClusterObserver implements AutoCloseable {
  static final int BROKERS_AT_ONCE = 8;

  /**
   * A broker that has lost its connection to the controller goes on serving its old metadata, in
   * which it is still in every ISR. So this many further brokers are asked.
   */
  private static final int FURTHER_VIEWS = 2;

  private final BulkQuestions brokers;
  private final LongSupplier clock;

  ClusterObserver(BulkQuestions brokers, LongSupplier clock) {
    this.brokers = brokers;
    this.clock = clock;
  }

  /**
   * @throws IOException if the client's settings are unusable
   */
  public static ClusterObserver of(ClientSettings settings) throws IOException {
    return new ClusterObserver(
        new KafkaBulkWire(new KafkaWire(settings)), System::currentTimeMillis);
  }

  /**
   * @param further topics to observe as well, although they are not selected
   * @param given counts for the topics whose settings may not be read
   * @throws IOException if no broker describes the cluster
   */
  public Observation observe(Scope scope, Set<String> further, GivenConfig given)
      throws IOException {
    PartitionSelection selection = scope.selection();
    Brokers.Cluster first;
    try {
      first = brokers.describeAll();
    } catch (Refusal e) {
      throw ClusterFetch.undescribed(e);
    }
    long atMs = clock.getAsLong();
    Map<TopicPartition, Brokers.Partition> described = new HashMap<>();
    Map<Integer, String> running = new TreeMap<>(first.addresses());
    first.partitions().forEach(each -> described.put(each.name(), each));
    addFurtherViews(first, described, running);
    List<String> unmatched = ClusterTransactions.unmatched(selection, described.values());
    Map<String, Observation.TopicSettings> settings =
        new TopicSettingsReader(brokers, running.keySet(), fitting(given, first))
            .read(
                described.keySet().stream()
                    .filter(name -> selection.takes(name) || further.contains(name.topic()))
                    .map(TopicPartition::topic)
                    .collect(Collectors.toSet()));
    Predicate<TopicPartition> isCompacted =
        name -> settings.containsKey(name.topic()) && settings.get(name.topic()).mayBeCompacted();
    Predicate<TopicPartition> isSelected =
        name -> scope.names(name) || (scope.takes(name) && isCompacted.test(name));
    Map<TopicPartition, Long> highWatermarks =
        highWatermarks(
            described.values().stream()
                .filter(each -> isSelected.or(isCompacted).test(each.name()))
                .toList());
    Map<Boolean, List<Observation.Partition>> bySelection =
        described.values().stream()
            .sorted(Comparator.comparing(Brokers.Partition::name))
            .map(each ->
                Observation.Partition.of(
                    each, highWatermarks.getOrDefault(each.name(), ObservedPeriod.UNKNOWN)))
            .collect(Collectors.partitioningBy(each -> isSelected.test(each.name())));
    return new Observation(
        first.id(),
        atMs,
        running,
        selection,
        bySelection.get(true),
        bySelection.get(false),
        settings,
        unmatched);
  }

  /**
   * Without the descriptions of recreated topics, whose settings then count as unknown.
   *
   * @throws IOException if a whole file describes another cluster
   */
  private static GivenConfig fitting(GivenConfig given, Brokers.Cluster cluster)
      throws IOException {
    GivenConfig checked = given.checkedAgainst(new ListedIdentities(cluster));
    for (ForeignDescription each : checked.foreign()) {
      if (each.isWrongFile()) {
        throw new IOException("a file of --config does not fit this cluster: " + each.reason());
      }
    }
    return checked;
  }

  /**
   * Which of some topics that the brokers no longer list are deleted. The others are hidden by an
   * ACL, or nobody has answered. Every broker that answers must agree.
   *
   * @param idsByName an id is null before Kafka 2.8
   */
  public Set<String> deletedAmong(Map<String, String> idsByName, Observation observation) {
    Set<String> deleted = new HashSet<>(idsByName.keySet());
    int answers = 0;
    for (int node : observation.runningBrokers()) {
      if (deleted.isEmpty() || answers > FURTHER_VIEWS) {
        break;
      }
      try {
        deleted.retainAll(brokers.unknownTopics(node, idsByName));
        answers++;
      } catch (Refusal e) {
        continue; // it is named when it is asked for its transactions
      }
    }
    return answers == 0 ? Set.of() : deleted;
  }

  /**
   * The log of a partition on a broker that is no longer assigned to it.
   *
   * @param wasInSync whether the broker was in the ISR shortly before it was taken out
   */
  public record LeftLog(TopicPartition partition, boolean wasInSync) {}

  /** The partitions whose log a broker is known to have deleted. Only that broker can say so. */
  public List<TopicPartition> goneAmong(int node, List<LeftLog> logs, Observation observation) {
    if (!observation.runningBrokers().contains(node)) {
      return List.of();
    }
    List<TopicPartition> names = logs.stream().map(LeftLog::partition).toList();
    try {
      Set<TopicPartition> kept;
      try {
        kept = brokers.logsAmong(node, names);
      } catch (Refusal e) {
        if (e.kind() != Refusal.Kind.NOT_AUTHORIZED) {
          throw e;
        }
        kept = perhapsKept(node, logs);
      }
      return names.stream().filter(Predicate.not(kept::contains)).toList();
    } catch (Refusal e) {
      return List.of(); // the next observation asks again
    }
  }

  /**
   * For a client that may not list the logs. On KRaft, a broker gives up each log that its metadata
   * does not assign to it, also at its start ({@code LogManager.isStrayKraftReplica}). On
   * ZooKeeper, it is told only once, and keeps the log if it is down then ({@code
   * KafkaController.stopRemovedReplicasOfReassignedPartition}; both Kafka 3.9.1).
   */
  private Set<TopicPartition> perhapsKept(int node, List<LeftLog> logs) throws Refusal {
    boolean isOnZooKeeper = brokers.isOnZooKeeper(node);
    Set<TopicPartition> unassigned =
        brokers.describeAllOn(node).partitions().stream()
            .filter(each -> !each.replicas().contains(node))
            .map(Brokers.Partition::name)
            .collect(Collectors.toSet());
    return logs.stream()
        .filter(log -> !unassigned.contains(log.partition()) || (isOnZooKeeper && !log.wasInSync()))
        .map(LeftLog::partition)
        .collect(Collectors.toSet());
  }

  /** The brokers are chosen at random, so that no single one decides run after run. */
  private void addFurtherViews(
      Brokers.Cluster first,
      Map<TopicPartition, Brokers.Partition> described,
      Map<Integer, String> running) {
    List<Integer> nodes = new ArrayList<>(running.keySet());
    Collections.shuffle(nodes);
    for (int node : nodes.subList(0, nodes.size() < 2 ? 0 : FURTHER_VIEWS)) {
      try {
        Brokers.Cluster view = brokers.describeAllOn(node);
        if (Objects.equals(view.id(), first.id())) {
          view.partitions()
              .forEach(each -> described.merge(each.name(), each, ClusterObserver::later));
        }
      } catch (Refusal e) {
        continue; // it is named when it is asked for its transactions
      }
    }
  }

  /**
   * The response does not say which of two ISRs of one leader epoch is the later, so a replica
   * counts as in sync only if both have it.
   */
  private static Brokers.Partition later(Brokers.Partition one, Brokers.Partition other) {
    if (!Objects.equals(one.topicId(), other.topicId())) {
      return one;
    }
    if (one.leaderEpoch() != other.leaderEpoch()) {
      return one.leaderEpoch() > other.leaderEpoch() ? one : other;
    }
    return other.isr().containsAll(one.isr())
        ? one
        : new Brokers.Partition(
            one.name(),
            one.topicId(),
            one.leader(),
            one.leaderEpoch(),
            one.replicas(),
            one.isr().stream().filter(other.isr()::contains).toList());
  }

  private Map<TopicPartition, Long> highWatermarks(List<Brokers.Partition> described)
      throws IOException {
    Map<Integer, List<TopicPartition>> byLeader =
        described.stream()
            .filter(each -> each.leader() >= 0)
            .collect(
                Collectors.groupingBy(
                    Brokers.Partition::leader,
                    Collectors.mapping(Brokers.Partition::name, Collectors.toList())));
    Map<TopicPartition, Long> offsets = new ConcurrentHashMap<>();
    Parallel.forEach(
        byLeader.keySet(),
        BROKERS_AT_ONCE,
        leader -> {
          try {
            offsets.putAll(brokers.highWatermarks(leader, byLeader.get(leader)).values());
          } catch (Refusal e) {
            return; // without them, the observation is evidence for fewer offsets
          }
        });
    return offsets;
  }

  /** Asks each replica in the ISR of the observed partitions for its open transactions. */
  public ReportedTransactions openTransactions(Observation observation) throws IOException {
    return new OpenTransactionProbe(brokers).ask(observation.partitions());
  }

  @Override
  public void close() {
    brokers.close();
  }
}
