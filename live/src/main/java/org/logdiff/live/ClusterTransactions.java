package org.logdiff.live;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;

/** Asks a running cluster where transactions are open, without fetching any records. */
public final class ClusterTransactions {
  private static final int REQUESTS_AT_ONCE = 8;

  private final Brokers brokers;
  private final Set<TopicPartition> held = new ConcurrentSkipListSet<>();
  private final Map<TopicPartition, String> unanswered = new ConcurrentSkipListMap<>();

  /**
   * @param clusterId null if the brokers report none
   * @param statePartitions how many partitions {@code __transaction_state} has; 0 if it does not
   *     exist or may not be described
   * @param asked how many partitions have answered
   * @param held those with an open transaction
   * @param unanswered why each of the others has not answered
   * @param unmatched the selected names and globs that match no partition
   */
  public record Answer(
      String clusterId,
      int statePartitions,
      long asked,
      Set<TopicPartition> held,
      Map<TopicPartition, String> unanswered,
      List<String> unmatched) {}

  ClusterTransactions(Brokers brokers) {
    this.brokers = brokers;
  }

  /**
   * @param selection empty to ask no partition
   * @param broker whose replicas to ask; empty for the leaders
   * @throws IOException if no broker describes the cluster
   */
  public static Answer ask(
      ClientSettings settings, Optional<PartitionSelection> selection, OptionalInt broker)
      throws IOException {
    try (Brokers wire = new KafkaWire(settings)) {
      return new ClusterTransactions(wire).ask(selection, broker);
    }
  }

  Answer ask(Optional<PartitionSelection> selection, OptionalInt broker) throws IOException {
    Brokers.Cluster cluster = described();
    List<Brokers.Partition> all = cluster.partitions();
    List<Brokers.Partition> selected =
        all.stream()
            .filter(each -> selection.isPresent() && selection.get().takes(each.name()))
            .filter(each -> !isOfCoordinator(each))
            .filter(each -> broker.isEmpty() || each.replicas().contains(broker.getAsInt()))
            .toList();
    Parallel.forEach(selected, REQUESTS_AT_ONCE, each -> ask(each, broker.orElse(each.leader())));
    return new Answer(
        cluster.id(),
        (int) all.stream().filter(ClusterTransactions::isOfCoordinator).count(),
        selected.size() - unanswered.size(),
        Set.copyOf(held),
        unanswered,
        selection.map(names -> unmatched(names, all)).orElse(List.of()));
  }

  private Brokers.Cluster described() throws IOException {
    try {
      return brokers.describeAll();
    } catch (Refusal e) {
      throw ClusterFetch.undescribed(e);
    }
  }

  static boolean isOfCoordinator(Brokers.Partition partition) {
    return partition.name().topic().equals("__transaction_state");
  }

  static List<String> unmatched(PartitionSelection selection, Collection<Brokers.Partition> all) {
    return selection.unmatchedAmong(all.stream().map(Brokers.Partition::name).toList());
  }

  private void ask(Brokers.Partition partition, int node) {
    if (node < 0) {
      unanswered.put(partition.name(), "it has no leader");
      return;
    }
    try {
      if (isHeld(partition, node)) {
        held.add(partition.name());
      }
    } catch (Refusal e) {
      unanswered.put(partition.name(), "broker " + node + " " + e.getMessage());
    }
  }

  /**
   * Brokers before Kafka 2.8 do not describe producers, but each fetch response has both offsets.
   */
  private boolean isHeld(Brokers.Partition partition, int node) throws Refusal {
    Optional<List<FetchedReplica.Producer>> producers = brokers.producers(node, partition);
    if (producers.isPresent()) {
      return producers.get().stream().anyMatch(each -> each.currentTxnStartOffset() >= 0);
    }
    Brokers.Records end =
        brokers.fetch(node, partition, brokers.logEndOffset(node, partition), true, 1);
    return end.lastStableOffset() < end.highWatermark();
  }
}
