package org.logdiff.repair.commit;

import static org.logdiff.repair.cluster.KafkaCluster.await;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeTransactionsResult;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.CommitMarker;

/** Checks that a transaction is open on all replicas, and that no coordinator will end it. */
record HangingTransaction(Admin admin, TopicPartition partition) {
  private static final String STATE = "__transaction_state";
  private static final Set<TransactionState> AT_REST =
      Set.of(
          TransactionState.EMPTY,
          TransactionState.COMPLETE_COMMIT,
          TransactionState.COMPLETE_ABORT);

  /**
   * @return the marker that commits the transaction
   * @throws Stop if a check fails
   */
  CommitMarker find(long startOffset) {
    CommitMarker marker = openOnAllReplicas(startOffset);
    requireNoRunningTransaction(marker.producer().producerId());
    return marker;
  }

  /** A replica that has the lost marker can repair the others, and may know of an ABORT. */
  private CommitMarker openOnAllReplicas(long startOffset) {
    TopicPartitionInfo described = describe();
    require(
        described.isr().containsAll(described.replicas()),
        "a replica of " + partition + " is not in the ISR");
    ProducerState found = null;
    for (Node broker : described.replicas()) {
      DescribeProducersOptions ofBroker = new DescribeProducersOptions().brokerId(broker.id());
      ProducerState open =
          await(admin.describeProducers(Set.of(partition), ofBroker).partitionResult(partition))
              .activeProducers()
              .stream()
              .filter(
                  each -> each.currentTransactionStartOffset().equals(OptionalLong.of(startOffset)))
              .findAny()
              .orElse(null);
      require(
          open != null,
          "broker " + broker.id() + " has no open transaction from offset " + startOffset);
      if (broker.equals(described.leader())) {
        found = open;
      }
    }
    require(found != null, partition + " has no leader");
    return new CommitMarker(partition, described.leader(), found);
  }

  private TopicPartitionInfo describe() {
    String problem = "there is no " + partition + ", or this user may not describe it";
    try {
      List<TopicPartitionInfo> partitions = partitionsOf(partition.topic());
      require(partition.partition() < partitions.size(), problem);
      return partitions.get(partition.partition());
    } catch (UnknownTopicOrPartitionException | AuthorizationException e) {
      throw new Stop(problem + ".");
    }
  }

  private List<TopicPartitionInfo> partitionsOf(String topic) {
    return await(admin.describeTopics(Set.of(topic)).allTopicNames()).get(topic).partitions();
  }

  /**
   * One marker ends all open records of a producer, also those of a transaction that still runs.
   */
  private void requireNoRunningTransaction(long producerId) {
    List<Node> coordinators = coordinators();
    requireAllIdsVisible();
    ListTransactionsOptions ofProducer =
        new ListTransactionsOptions().filterProducerIds(Set.of(producerId));
    Map<Integer, Collection<TransactionListing>> byBroker =
        await(admin.listTransactions(ofProducer).allByBrokerId());
    require(
        coordinators.equals(coordinators())
            && coordinators.stream().map(Node::id).allMatch(byBroker::containsKey),
        "a transaction coordinator has just moved; run this again");
    for (TransactionListing each :
        byBroker.values().stream().flatMap(Collection::stream).toList()) {
      String id = each.transactionalId();
      require(
          AT_REST.contains(each.state())
              || !await(admin.describeTransactions(Set.of(id)).description(id))
                  .topicPartitions()
                  .contains(partition),
          "the transactional id " + id + " is running a transaction in " + partition);
    }
  }

  /**
   * ListTransactions silently leaves out the ids that the user may not describe, whereas
   * DescribeTransactions refuses them. So this describes one id that no ACL names, and one for each
   * name or prefix that has an ACL.
   */
  private void requireAllIdsVisible() {
    String unused = UUID.randomUUID().toString();
    Set<String> ids = new TreeSet<>(Set.of(unused));
    for (AclBinding acl : aclsOfIds()) {
      ids.add(
          acl.pattern().name()
              + (acl.pattern().patternType() == PatternType.PREFIXED ? unused : ""));
    }
    DescribeTransactionsResult described = admin.describeTransactions(ids);
    for (String id : ids) {
      try {
        await(described.description(id));
      } catch (KafkaException e) {
        require(
            !(e instanceof AuthorizationException),
            "this user may not describe all transactional ids, so a running transaction could be hidden. It needs the ACL --operation Describe --transactional-id '*', and no ACL that denies it an id");
        require(
            e instanceof TransactionalIdNotFoundException,
            "a transaction coordinator does not answer (" + e + ")");
      }
    }
  }

  private Collection<AclBinding> aclsOfIds() {
    ResourcePatternFilter anyId =
        new ResourcePatternFilter(ResourceType.TRANSACTIONAL_ID, null, PatternType.ANY);
    try {
      return await(
          admin.describeAcls(new AclBindingFilter(anyId, AccessControlEntryFilter.ANY)).values());
    } catch (KafkaException e) {
      require(
          e instanceof SecurityDisabledException,
          "the ACLs of transactional ids cannot be listed, which needs Describe on the cluster (%s)"
              .formatted(e));
      return List.of();
    }
  }

  /**
   * ListTransactions asks only the running brokers, and none lists a partition without a leader.
   */
  private List<Node> coordinators() {
    try {
      List<TopicPartitionInfo> partitions = partitionsOf(STATE);
      for (TopicPartitionInfo each : partitions) {
        require(
            each.leader() != null && !each.leader().isEmpty(),
            "%s-%s has no leader, so a running transaction could be hidden"
                .formatted(STATE, each.partition()));
      }
      return partitions.stream().map(TopicPartitionInfo::leader).toList();
    } catch (KafkaException e) {
      throw new Stop(
          "the coordinators cannot be listed, which needs Describe on topic %s (%s)."
              .formatted(STATE, e));
    }
  }

  private static void require(boolean isMet, String problem) {
    if (!isMet) {
      throw new Stop(problem + ".");
    }
  }
}
