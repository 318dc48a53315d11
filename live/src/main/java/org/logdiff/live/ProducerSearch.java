package org.logdiff.live;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.format.TopicPartition;

/**
 * Where some producers have a transaction open, by DescribeProducers. No coordinator is asked.
 *
 * @param online the partitions that have a leader
 * @param unanswered the partitions that have no leader, or of which a replica has not answered
 * @param uncompacted of the topics that were named or found, those that no broker compacts
 */
public record ProducerSearch(
    List<ReportedTransactions.Transaction> open,
    Set<TopicPartition> online,
    Set<TopicPartition> unanswered,
    Set<String> uncompacted) {
  private static final String POLICY = "cleanup.policy";

  /**
   * @param producers empty to ask only for the leaders and the settings
   * @throws IOException if no broker describes the cluster
   */
  public static ProducerSearch ask(
      ClientSettings settings, Optional<LongPredicate> producers, Set<String> namedTopics)
      throws IOException {
    try (BulkQuestions brokers = new KafkaBulkWire(new KafkaWire(settings))) {
      Brokers.Cluster cluster = brokers.describeAll();
      List<Observation.Partition> asked =
          cluster.partitions().stream()
              .filter(each -> producers.isPresent() && !ClusterTransactions.isOfCoordinator(each))
              .map(each -> Observation.Partition.of(each, ObservedPeriod.UNKNOWN))
              .toList();
      ReportedTransactions all = new OpenTransactionProbe(brokers).ask(asked);
      List<ReportedTransactions.Transaction> open =
          Stream.concat(all.openOnAll().stream(), all.openOnSome().stream())
              .filter(each -> producers.orElseThrow().test(each.producerId()))
              .toList();
      Set<TopicPartition> unanswered = new TreeSet<>();
      all.unanswered().values().forEach(unanswered::addAll);
      asked.stream().filter(each -> each.leader() < 0).forEach(each -> unanswered.add(each.name()));
      Set<String> topics = new TreeSet<>(namedTopics);
      open.forEach(each -> topics.add(each.partition().topic()));
      return new ProducerSearch(
          open,
          cluster.partitions().stream()
              .filter(each -> each.leader() >= 0)
              .map(Brokers.Partition::name)
              .collect(Collectors.toSet()),
          unanswered,
          uncompacted(brokers, cluster, topics));
    } catch (Refusal e) {
      throw ClusterFetch.undescribed(e);
    }
  }

  private static Set<String> uncompacted(
      BulkQuestions brokers, Brokers.Cluster cluster, Set<String> topics) {
    Set<String> uncompacted = new TreeSet<>(topics);
    try {
      for (int node : cluster.addresses().keySet()) {
        Map<String, FetchManifest.Settings> settings =
            brokers.settings(node, topics, List.of(POLICY));
        uncompacted.removeIf(topic -> PartitionLister.mayBeCompacted(settings.get(topic)));
      }
      return uncompacted;
    } catch (Refusal e) {
      return Set.of(); // any of them may be compacted then
    }
  }
}
