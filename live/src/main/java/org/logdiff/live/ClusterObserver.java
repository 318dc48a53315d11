package org.logdiff.live;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.fetched.ObservedPeriod;
import org.logdiff.analysis.replica.select.PartitionSelection;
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

  /** One observation, over connections of its own. */
  public static Observation once(
      ClientSettings settings, PartitionSelection selection, GivenConfig given) throws IOException {
    try (ClusterObserver observer = of(settings)) {
      return observer.observe(selection, given);
    }
  }

  /**
   * @param given counts for the topics whose settings may not be read
   * @throws IOException if no broker describes the cluster
   */
  public Observation observe(PartitionSelection selection, GivenConfig given) throws IOException {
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
    described.keySet().removeIf(name -> !selection.takes(name));
    Map<String, Observation.TopicSettings> settings =
        new TopicSettingsReader(brokers, running.keySet(), given)
            .read(
                described.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
    if (selection.takesAll()) {
      settings.values().removeIf(topic -> !topic.mayBeCompacted());
      described.keySet().removeIf(name -> !settings.containsKey(name.topic()));
    }
    Map<TopicPartition, Long> highWatermarks = highWatermarks(described);
    return new Observation(
        first.id(),
        atMs,
        running,
        described.values().stream()
            .sorted(Comparator.comparing(Brokers.Partition::name))
            .map(
                each ->
                    new Observation.Partition(
                        each.name(),
                        each.topicId(),
                        each.leader(),
                        each.leaderEpoch(),
                        List.copyOf(each.replicas()),
                        List.copyOf(each.isr()),
                        highWatermarks.getOrDefault(each.name(), ObservedPeriod.UNKNOWN)))
            .toList(),
        settings,
        unmatched);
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

  private Map<TopicPartition, Long> highWatermarks(Map<TopicPartition, Brokers.Partition> described)
      throws IOException {
    Map<Integer, List<TopicPartition>> byLeader =
        described.keySet().stream()
            .filter(name -> described.get(name).leader() >= 0)
            .collect(Collectors.groupingBy(name -> described.get(name).leader()));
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
  public OpenTransactions openTransactions(Observation observation) throws IOException {
    return new OpenTransactionProbe(brokers).ask(observation.partitions());
  }

  @Override
  public void close() {
    brokers.close();
  }
}
