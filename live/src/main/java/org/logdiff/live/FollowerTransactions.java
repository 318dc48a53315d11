package org.logdiff.live;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;

/**
 * Where the followers differ from the leader, which is the replica that {@code txns} reads. It is
 * the same question that {@code risk --metadata-only} asks, so the two cannot contradict each
 * other.
 *
 * @param stuck as in {@link ReportedTransactions}
 * @param stuckOn by partition, the brokers that have a transaction open that has ended on another
 * @param isOnLeader the partitions in which the leader is one of those brokers
 * @param unanswered as in {@link ReportedTransactions}
 * @param outOfSync the partitions with a replica that was not asked, because it is not in the ISR
 */
public record FollowerTransactions(
    List<ReportedTransactions.Transaction> stuck,
    Map<TopicPartition, Set<Integer>> stuckOn,
    Set<TopicPartition> isOnLeader,
    Map<ReportedTransactions.Unanswered, Set<TopicPartition>> unanswered,
    List<TopicPartition> outOfSync) {
  /** Of a run that asks one broker only. */
  public static final FollowerTransactions NOT_ASKED =
      new FollowerTransactions(List.of(), Map.of(), Set.of(), Map.of(), List.of());

  /** The probe has ruled out that the replica is only behind, which no copy of a log can do. */
  public Outlook addedTo(Outlook outlook, TopicPartition partition) {
    boolean hasEndedElsewhere =
        stuck.stream()
            .anyMatch(each ->
                each.partition().equals(partition)
                    && each.producerId() == outlook.data().producerId()
                    && each.firstOffset() == outlook.data().firstOffset());
    return hasEndedElsewhere ? outlook.withMarkerElsewhere() : outlook;
  }

  /**
   * @throws IOException if no broker describes the cluster
   */
  public static FollowerTransactions ask(ClientSettings settings, PartitionSelection selection)
      throws IOException {
    try (BulkQuestions brokers = new KafkaBulkWire(new KafkaWire(settings))) {
      Map<TopicPartition, Observation.Partition> partitions = new TreeMap<>();
      for (Brokers.Partition each : brokers.describeAll().partitions()) {
        if (selection.takes(each.name())
            && each.replicas().size() > 1
            && !ClusterTransactions.isOfCoordinator(each)) {
          partitions.put(each.name(), Observation.Partition.of(each, ObservedPeriod.UNKNOWN));
        }
      }
      ReportedTransactions open =
          new OpenTransactionProbe(brokers).ask(List.copyOf(partitions.values()));
      Map<TopicPartition, Set<Integer>> stuckOn = new TreeMap<>();
      Set<TopicPartition> isOnLeader = new TreeSet<>();
      for (ReportedTransactions.Transaction each : open.stuck()) {
        stuckOn.computeIfAbsent(each.partition(), any -> new TreeSet<>()).addAll(each.openOn());
        if (each.openOn().contains(partitions.get(each.partition()).leader())) {
          isOnLeader.add(each.partition());
        }
      }
      return new FollowerTransactions(
          open.stuck(),
          stuckOn,
          isOnLeader,
          open.unanswered(),
          partitions.values().stream()
              .filter(each -> !each.isr().containsAll(each.replicas()))
              .map(Observation.Partition::name)
              .toList());
    } catch (Refusal e) {
      throw ClusterFetch.undescribed(e);
    }
  }
}
