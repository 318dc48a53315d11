package org.logdiff.repair.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.ReassignmentInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.logdiff.analysis.evidence.config.FetchFit;
import org.logdiff.live.FetchSizes;
import org.logdiff.repair.writer.KafkaLeaders;
import org.logdiff.repair.writer.Leaders;

/** A running cluster, through Admin. */
public final class KafkaCluster implements Cluster {
  private static final String DESCRIBE_CLUSTER = "Describe on the cluster";
  private static final String ALTER_CLUSTER = "Alter on the cluster";

  /** A short READ_TIMEOUT_MS is meant for open transactions, and would not last for a login. */
  private static final int LEAST_PATIENCE_MS = 15_000;

  private final Clients clients;
  private final Admin admin;
  private final int patienceMs;
  private final Leaders leaders;
  private final String id;
  private final Set<AclOperation> allowed;

  /**
   * @param patience how long a broker may take to answer before it counts as down
   */
  public KafkaCluster(Clients clients, Duration patience) {
    this.clients = clients;
    admin = clients.admin();
    patienceMs = Math.clamp(patience.toMillis(), LEAST_PATIENCE_MS, Integer.MAX_VALUE);
    leaders = new KafkaLeaders(clients, patience);
    DescribeClusterResult cluster =
        admin.describeCluster(
            new DescribeClusterOptions().includeAuthorizedOperations(true).timeoutMs(patienceMs));
    try {
      id = await(cluster.clusterId());
      allowed = orAll(await(cluster.authorizedOperations()));
    } catch (RetriableException e) {
      clients.close();
      throw new ClusterFailure(
          "no broker answers at %s. Check the address, and that CLIENT.PROPERTIES has the listener's security.protocol. If the cluster is slow, set READ_TIMEOUT_MS above %s. If the brokers are down, run logdiff start on all log dirs before you start any."
              .formatted(clients.address(), patienceMs),
          false);
    } catch (UnsupportedVersionException e) {
      clients.close();
      throw new ClusterFailure(
          clients.address()
              + " answers, but not as a broker does. Give a broker's port, and not a controller's.",
          false);
    } catch (KafkaException e) {
      clients.close();
      throw failure(e, "describing the cluster", DESCRIBE_CLUSTER);
    }
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public Set<AclOperation> allowed() {
    return allowed;
  }

  /** A service that does not list the operations has each request decide. */
  private static Set<AclOperation> orAll(Set<AclOperation> listed) {
    return listed == null ? EnumSet.allOf(AclOperation.class) : listed;
  }

  @Override
  public Map<String, TopicState> describe(Collection<String> topics) {
    // The controller answers this one, and comes first, so that no reassignment seems done too
    // early.
    Set<TopicPartition> moving =
        allowed.contains(AclOperation.DESCRIBE)
            ? get(
                    admin.listPartitionReassignments().reassignments(),
                    "listing the reassignments",
                    DESCRIBE_CLUSTER)
                .keySet()
            : Set.of();
    Map<String, TopicDescription> found = new LinkedHashMap<>();
    Map<String, KafkaFuture<TopicDescription>> answers =
        admin
            .describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
            .topicNameValues();
    for (String topic : topics) {
      try {
        found.put(topic, await(answers.get(topic)));
      } catch (UnknownTopicOrPartitionException | AuthorizationException e) {
        found.remove(topic); // Kafka gives the same answer for a topic that does not exist
      } catch (KafkaException e) {
        throw failure(e, "describing topic " + topic, "Describe on topic " + topic);
      }
    }
    Map<ConfigResource, KafkaFuture<Config>> settings =
        admin
            .describeConfigs(
                found.values().stream()
                    .filter(each -> allowedOn(each).contains(AclOperation.DESCRIBE_CONFIGS))
                    .map(each -> topic(each.name()))
                    .toList())
            .values();
    Map<String, TopicState> states = new LinkedHashMap<>();
    found.forEach((name, description) ->
        states.put(
            name,
            stateOf(
                description,
                moving,
                settings.containsKey(topic(name))
                    ? get(
                        settings.get(topic(name)),
                        "reading the settings of " + name,
                        "DescribeConfigs on topic " + name)
                    : new Config(List.of()))));
    return states;
  }

  /** KafkaApis.handleTopicMetadataRequest checks the ACL first, whether or not the topic exists. */
  @Override
  public boolean isDeleted(String topic) {
    try {
      await(admin.describeTopics(List.of(topic)).topicNameValues().get(topic));
      return false;
    } catch (UnknownTopicOrPartitionException e) {
      return true;
    } catch (AuthorizationException e) {
      return false;
    } catch (KafkaException e) {
      throw failure(e, "describing topic " + topic, "Describe on topic " + topic);
    }
  }

  @Override
  public Map<Integer, String> racks() {
    Map<Integer, String> racks = new TreeMap<>();
    get(admin.describeCluster().nodes(), "listing the brokers", DESCRIBE_CLUSTER)
        .forEach(node -> racks.put(node.id(), node.hasRack() ? node.rack() : ""));
    return racks;
  }

  @Override
  public Set<Integer> fencedBrokers() {
    try {
      return await(
              admin
                  .describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                  .nodes())
          .stream()
          .filter(Node::isFenced)
          .map(Node::id)
          .collect(Collectors.toSet());
    } catch (UnsupportedVersionException _) {
      return Set.of();
    } catch (KafkaException e) {
      throw failure(e, "listing the fenced brokers", DESCRIBE_CLUSTER);
    }
  }

  @Override
  public long fetchMaxBytes(int broker) {
    if (!allowed.contains(AclOperation.DESCRIBE_CONFIGS) || !racks().containsKey(broker)) {
      return FetchFit.DEFAULT_FETCH_MAX_BYTES;
    }
    return Optional.ofNullable(configOfBroker(broker).get(FetchFit.FETCH_MAX_BYTES))
        .map(ConfigEntry::value)
        .map(Long::valueOf)
        .orElse(FetchFit.DEFAULT_FETCH_MAX_BYTES);
  }

  @Override
  public boolean hasUnfitFetch(int broker, TopicPartition partition, FetchFit fit) {
    try {
      return FetchSizes.hasUnfitFetch(
          clients.settings(), broker, partition.topic(), partition.partition(), fit);
    } catch (IOException e) {
      throw new ClusterFailure(
          "%s could not be fetched: %s. Run this again.".formatted(partition, e.getMessage()),
          false);
    }
  }

  /** A broker that lists the operations at all lists Describe for a topic that it describes. */
  private static Set<AclOperation> allowedOn(TopicDescription topic) {
    Set<AclOperation> listed = topic.authorizedOperations();
    return orAll(listed == null || listed.isEmpty() ? null : listed);
  }

  private static TopicState stateOf(
      TopicDescription topic, Set<TopicPartition> moving, Config settings) {
    Map<TopicPartition, PartitionState> partitions = new LinkedHashMap<>();
    for (TopicPartitionInfo each : topic.partitions()) {
      TopicPartition partition = new TopicPartition(topic.name(), each.partition());
      partitions.put(
          partition,
          new PartitionState(
              each.leader() == null ? PartitionState.NO_LEADER : each.leader().id(),
              ids(each.replicas()),
              ids(each.isr()),
              // Both are null for a broker without DescribeTopicPartitions, which has no ELR.
              Stream.of(each.elr(), each.lastKnownElr())
                  .filter(Objects::nonNull)
                  .flatMap(nodes -> ids(nodes).stream())
                  .toList(),
              moving.contains(partition)));
    }
    return new TopicState(
        topic.topicId().toString(),
        partitions,
        values(settings, entry -> entry.value() != null),
        values(settings, entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG),
        allowedOn(topic));
  }

  private static List<Integer> ids(List<Node> nodes) {
    return nodes.stream().map(Node::id).toList();
  }

  private static Map<String, String> values(Config settings, Predicate<ConfigEntry> which) {
    Map<String, String> values = new HashMap<>();
    settings.entries().stream()
        .filter(which)
        .forEach(each -> values.put(each.name(), each.value()));
    return values;
  }

  public static ConfigResource topic(String name) {
    return new ConfigResource(ConfigResource.Type.TOPIC, name);
  }

  public static ConfigResource broker(int nodeId) {
    return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(nodeId));
  }

  @Override
  public Map<String, String> settingsOfBroker(int broker) {
    return values(
        configOfBroker(broker),
        entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG);
  }

  private Config configOfBroker(int broker) {
    return get(
        admin.describeConfigs(List.of(broker(broker))).values().get(broker(broker)),
        "reading the settings of broker " + broker,
        "DescribeConfigs on the cluster");
  }

  @Override
  public void configure(
      ConfigResource resource, Map<String, String> set, Collection<String> removed) {
    List<AlterConfigOp> changes = new ArrayList<>();
    set.forEach((name, value) ->
        changes.add(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
    removed.forEach(name ->
        changes.add(new AlterConfigOp(new ConfigEntry(name, null), AlterConfigOp.OpType.DELETE)));
    boolean isTopic = resource.type() == ConfigResource.Type.TOPIC;
    String name = (isTopic ? "topic " : "broker ") + resource.name();
    get(
        admin.incrementalAlterConfigs(Map.of(resource, changes)).all(),
        "changing the settings of " + name,
        "AlterConfigs on " + (isTopic ? name : "the cluster"));
  }

  @Override
  public void reassign(Map<TopicPartition, List<Integer>> replicas) {
    Map<TopicPartition, Optional<NewPartitionReassignment>> lists = new HashMap<>();
    replicas.forEach(
        (partition, ids) -> lists.put(partition, Optional.of(new NewPartitionReassignment(ids))));
    get(admin.alterPartitionReassignments(lists).all(), "the reassignment", ALTER_CLUSTER);
  }

  @Override
  public void cancelReassignments(Set<TopicPartition> partitions) {
    Map<TopicPartition, Optional<NewPartitionReassignment>> none = new HashMap<>();
    partitions.forEach(partition -> none.put(partition, Optional.empty()));
    for (KafkaFuture<Void> answer : admin.alterPartitionReassignments(none).values().values()) {
      try {
        await(answer);
      } catch (NoReassignmentInProgressException _) {
        // It has finished meanwhile, which the next description shows.
      } catch (KafkaException e) {
        throw failure(e, "cancelling the reassignment", ALTER_CLUSTER);
      }
    }
  }

  @Override
  public void electPreferredLeaders(Set<TopicPartition> partitions) {
    get(
            admin.electLeaders(ElectionType.PREFERRED, partitions).partitions(),
            "the election",
            ALTER_CLUSTER)
        .forEach((partition, problem) -> {
          if (problem.isPresent() && !(problem.get() instanceof ElectionNotNeededException)) {
            throw failure(problem.get(), "the election in " + partition, ALTER_CLUSTER);
          }
        });
  }

  @Override
  public Optional<LogDirs> logDirs(int broker) {
    // Admin would wait for the address of a fenced broker until the timeout.
    if (!racks().containsKey(broker)) {
      return Optional.empty();
    }
    try {
      Collection<LogDirDescription> logDirs =
          await(
                  admin
                      .describeLogDirs(
                          List.of(broker), new DescribeLogDirsOptions().timeoutMs(patienceMs))
                      .descriptions()
                      .get(broker))
              .values();
      Map<TopicPartition, Long> sizes = new HashMap<>();
      logDirs.forEach(logDir ->
          logDir
              .replicaInfos()
              .forEach((partition, replica) -> sizes.merge(partition, replica.size(), Math::max)));
      return Optional.of(
          new LogDirs(
              sizes,
              logDirs.stream().anyMatch(logDir -> logDir.error() != null),
              !logDirs.isEmpty() && logDirs.stream().allMatch(LogDirDescription::isCordoned),
              logDirs.stream()
                  .filter(logDir -> !logDir.isCordoned())
                  .flatMapToLong(logDir -> logDir.usableBytes().stream())
                  .min()));
    } catch (RetriableException e) {
      return Optional.empty();
    } catch (KafkaException e) {
      throw failure(e, "listing the log dirs of broker " + broker, DESCRIBE_CLUSTER);
    }
  }

  @Override
  public OptionalLong firstOpenOffset(TopicPartition partition) {
    return get(
            admin.describeProducers(List.of(partition)).partitionResult(partition),
            "listing the producers of " + partition,
            "Read on topic " + partition.topic())
        .activeProducers()
        .stream()
        .flatMapToLong(producer -> producer.currentTransactionStartOffset().stream())
        .min();
  }

  @Override
  public Leaders leaders() {
    return leaders;
  }

  private <T> T get(KafkaFuture<T> answer, String what, String acl) {
    try {
      return await(answer);
    } catch (KafkaException e) {
      throw failure(e, what, acl);
    }
  }

  /** Throws what the request has failed with. */
  public static <T> T await(KafkaFuture<T> answer) {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e.getCause());
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }

  private ClusterFailure failure(Throwable problem, String what, String acl) {
    String reason =
        problem instanceof TimeoutException
            ? "the cluster did not answer in time, as when its controllers are down"
            : clients.explain(problem).replaceFirst("[.\\s]+$", "");
    if (problem instanceof AuthenticationException) {
      return new ClusterFailure(
          "the cluster refuses the login (%s). Check the user, the password and the certificates in CLIENT.PROPERTIES."
              .formatted(reason),
          false);
    }
    if (problem instanceof AuthorizationException) {
      return new ClusterFailure(what + " was denied. It needs the ACL " + acl + ".", true);
    }
    // The controller gives the last two for a broker that has just left, and for another's change.
    boolean mayPass =
        !(problem instanceof ApiException)
            || problem instanceof RetriableException
            || problem instanceof InvalidReplicaAssignmentException
            || problem instanceof ReassignmentInProgressException;
    return new ClusterFailure(
        what + " has failed: " + reason + (mayPass ? ". Run this again." : "."), !mayPass);
  }

  @Override
  public void close() throws IOException {
    try (clients) {
      leaders.close();
    }
  }
}
