package org.logdiff.brokers.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The administrator of a cluster, by Kafka's own admin client. */
public final class Control {
  private static final long WAIT_MS = 300_000;

  private final Admin admin;

  public Control(Admin admin) {
    this.admin = admin;
  }

  public Control(String bootstrapServers) {
    this(
        Admin.create(
            Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                20_000,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                120_000)));
  }

  public boolean allBrokersUp() throws InterruptedException {
    return hasBrokers(Cluster.BROKERS.size());
  }

  public boolean hasBrokers(int count) throws InterruptedException {
    try {
      return admin.describeCluster().nodes().get().size() == count;
    } catch (ExecutionException e) {
      return false;
    }
  }

  /** The finalized level of {@code transaction.version}; 0 if the cluster has none. */
  public int transactionVersion() throws Exception {
    FinalizedVersionRange range =
        admin
            .describeFeatures()
            .featureMetadata()
            .get()
            .finalizedFeatures()
            .get("transaction.version");
    return range == null ? 0 : range.maxVersionLevel();
  }

  public void createTopic(String topic, int partitions, Map<String, String> config)
      throws Exception {
    Map<Integer, List<Integer>> assignment = new TreeMap<>();
    for (int partition = 0; partition < partitions; partition++) {
      assignment.put(partition, Cluster.BROKERS);
    }
    createTopic(topic, assignment, config);
  }

  public void createTopic(
      String topic, Map<Integer, List<Integer>> assignment, Map<String, String> config)
      throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, assignment).configs(config))).all().get();
  }

  /** A value of null removes the setting. */
  public void setTopic(String topic, String name, String value) throws Exception {
    alter(new ConfigResource(ConfigResource.Type.TOPIC, topic), name, value);
  }

  /** For all brokers, while they run. */
  public void setBrokers(String name, String value) throws Exception {
    alter(new ConfigResource(ConfigResource.Type.BROKER, ""), name, value);
  }

  /** For one broker, while it runs. A value of null removes the setting. */
  public void setBroker(int broker, String name, String value) throws Exception {
    alter(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)), name, value);
  }

  private void alter(ConfigResource resource, String name, String value) throws Exception {
    AlterConfigOp change =
        new AlterConfigOp(
            new ConfigEntry(name, value),
            value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
  }

  /** What is set for the topic itself, by name. */
  public Map<String, String> topicConfig(String topic) throws Exception {
    return own(
        new ConfigResource(ConfigResource.Type.TOPIC, topic),
        ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
  }

  /** The dynamic settings of one broker, by name. */
  public Map<String, String> brokerConfig(int broker) throws Exception {
    return own(
        new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)),
        ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG);
  }

  private Map<String, String> own(ConfigResource resource, ConfigEntry.ConfigSource source)
      throws Exception {
    Map<String, String> own = new TreeMap<>();
    admin.describeConfigs(Set.of(resource)).all().get().get(resource).entries().stream()
        .filter(entry -> entry.source() == source)
        .forEach(entry -> own.put(entry.name(), entry.value()));
    return own;
  }

  /** Gives a topic just these settings, in one change. */
  public void replaceTopicConfig(String topic, Map<String, String> wanted) throws Exception {
    List<AlterConfigOp> changes = new ArrayList<>();
    wanted.forEach((name, value) ->
        changes.add(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
    for (String name : topicConfig(topic).keySet()) {
      if (!wanted.containsKey(name)) {
        changes.add(new AlterConfigOp(new ConfigEntry(name, ""), AlterConfigOp.OpType.DELETE));
      }
    }
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes))
        .all()
        .get();
  }

  /**
   * Adds an ACL.
   *
   * @param topic null for the cluster
   */
  public void allow(String user, AclOperation operation, String topic) throws Exception {
    ResourcePattern resource =
        topic == null
            ? new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL)
            : new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL);
    AccessControlEntry entry =
        new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW);
    admin.createAcls(List.of(new AclBinding(resource, entry))).all().get();
  }

  /** Deletes all ACLs of a user for one topic. */
  public void forbid(String user, String topic) throws Exception {
    AclBindingFilter all =
        new AclBindingFilter(
            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL).toFilter(),
            new AccessControlEntryFilter(
                "User:" + user, null, AclOperation.ANY, AclPermissionType.ANY));
    admin.deleteAcls(List.of(all)).all().get();
  }

  public void deleteTopic(String topic) throws Exception {
    admin.deleteTopics(Set.of(topic)).all().get();
  }

  /** Deletes a topic, and creates an empty one of the same name. */
  public void createAgain(String topic) throws Exception {
    deleteTopic(topic);
    Waiting.until(
        topic + " is created again",
        WAIT_MS,
        () -> {
          try {
            createTopic(topic, 1, Map.of());
            return true;
          } catch (ExecutionException e) {
            if (e.getCause() instanceof TopicExistsException) {
              return false;
            }
            throw e;
          }
        });
  }

  public void commitGroup(String group, TopicPartition partition, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  public void deleteGroups(List<String> groups) throws Exception {
    admin.deleteConsumerGroups(groups).all().get();
  }

  /** Has the coordinator write a record of a transactional id, as the start of a producer does. */
  public void fence(String transactionalId) throws Exception {
    admin.fenceProducers(List.of(transactionalId)).all().get();
  }

  public boolean isTransactionComplete(String transactionalId) throws Exception {
    TransactionState state =
        admin
            .describeTransactions(List.of(transactionalId))
            .description(transactionalId)
            .get()
            .state();
    return state == TransactionState.COMPLETE_COMMIT || state == TransactionState.COMPLETE_ABORT;
  }

  public void deleteRecordsBefore(TopicPartition partition, long offset) throws Exception {
    admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset))).all().get();
  }

  /** The node id of the leader; -1 if there is none. */
  public int leader(TopicPartition partition) throws Exception {
    return Optional.ofNullable(describe(partition).leader()).map(Node::id).orElse(-1);
  }

  /** The node ids in sync, sorted; empty as long as the asked broker has not heard of the topic. */
  public List<Integer> inSync(TopicPartition partition) throws Exception {
    try {
      return describe(partition).isr().stream().map(Node::id).sorted().toList();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownTopicOrPartitionException) {
        return List.of();
      }
      throw e;
    }
  }

  /** The node ids, the preferred leader first. */
  public List<Integer> replicas(TopicPartition partition) throws Exception {
    return describe(partition).replicas().stream().map(Node::id).toList();
  }

  /** All partitions, also those of internal topics. */
  public Map<TopicPartition, TopicPartitionInfo> partitions()
      throws ExecutionException, InterruptedException {
    Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    Map<TopicPartition, TopicPartitionInfo> all = new HashMap<>();
    admin
        .describeTopics(topics)
        .allTopicNames()
        .get()
        .forEach((name, topic) ->
            topic
                .partitions()
                .forEach(each -> all.put(new TopicPartition(name, each.partition()), each)));
    return all;
  }

  /** The log dirs in which the running brokers have each partition. */
  Map<TopicPartition, List<Path>> logDirs() throws Exception {
    List<Integer> running = admin.describeCluster().nodes().get().stream().map(Node::id).toList();
    Map<TopicPartition, List<Path>> all = new HashMap<>();
    for (Map<String, LogDirDescription> broker :
        admin.describeLogDirs(running).allDescriptions().get().values()) {
      for (Map.Entry<String, LogDirDescription> logDir : broker.entrySet()) {
        logDir.getValue().replicaInfos().entrySet().stream()
            .filter(replica -> !replica.getValue().isFuture())
            .forEach(replica ->
                all.computeIfAbsent(replica.getKey(), any -> new ArrayList<>())
                    .add(Path.of(logDir.getKey())));
      }
    }
    return all;
  }

  private TopicPartitionInfo describe(TopicPartition partition) throws Exception {
    return admin
        .describeTopics(List.of(partition.topic()))
        .allTopicNames()
        .get()
        .get(partition.topic())
        .partitions()
        .get(partition.partition());
  }

  /** What a client of this isolation level is told to be the end. */
  public long latestOffset(TopicPartition partition, String isolation) throws Exception {
    IsolationLevel level = IsolationLevel.valueOf(isolation.toUpperCase(Locale.ROOT));
    return admin
        .listOffsets(Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(level))
        .partitionResult(partition)
        .get()
        .offset();
  }

  /** Puts the broker first among the replicas and has the preferred leader elected. */
  public void makeLeader(TopicPartition partition, int broker) throws Exception {
    if (leader(partition) == broker) {
      return;
    }
    prefer(partition, broker);
    elect(partition, broker);
  }

  /** Makes a broker the preferred leader. On ZooKeeper, this raises the leader epoch. */
  public void prefer(TopicPartition partition, int broker) throws Exception {
    List<Integer> replicas = new ArrayList<>(List.of(broker));
    Cluster.BROKERS.stream().filter(other -> other != broker).forEach(replicas::add);
    assign(partition, replicas);
  }

  /** Reassigns a partition, and waits until that is over. */
  public void assign(TopicPartition partition, List<Integer> replicas) throws Exception {
    beginAssigning(partition, replicas);
    Waiting.until(
        "reassignment over",
        WAIT_MS,
        () -> admin.listPartitionReassignments(Set.of(partition)).reassignments().get().isEmpty());
  }

  /** A reassignment to a stopped broker does not end before that broker is back. */
  public void beginAssigning(TopicPartition partition, List<Integer> replicas) throws Exception {
    admin
        .alterPartitionReassignments(
            Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
        .all()
        .get();
  }

  /** Elects a broker that is the preferred leader. */
  public void elect(TopicPartition partition, int broker) throws Exception {
    admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
    Waiting.until(
        "broker " + broker + " leads " + partition, WAIT_MS, () -> leader(partition) == broker);
  }

  /** Asks for the election in all partitions, and does not wait for the new leaders. */
  public void electPreferredLeaders() throws Exception {
    admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
  }

  /** As {@code kafka-features.sh upgrade}. */
  public void upgradeFeature(String feature, int level) throws Exception {
    FeatureUpdate update = new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.UPGRADE);
    admin.updateFeatures(Map.of(feature, update), new UpdateFeaturesOptions()).all().get();
  }

  public void close() {
    admin.close(Duration.ofSeconds(5));
  }
}
