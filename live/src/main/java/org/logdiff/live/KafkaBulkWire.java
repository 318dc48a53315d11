package org.logdiff.live;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.DescribeProducersRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.TopicPartition;

/** The requests about many partitions, sent over the connections of a {@link KafkaWire}. */
final class KafkaBulkWire implements BulkQuestions {
  /** One request occupies one of the broker's request handler threads until it is answered. */
  private static final int ITEMS_PER_REQUEST = 2_000;

  private final KafkaWire wire;

  /** By error code. An exception is costly, and all partitions may be refused for one reason. */
  private final Map<Short, Refusal> refusals = new ConcurrentHashMap<>();

  KafkaBulkWire(KafkaWire wire) {
    this.wire = wire;
  }

  @Override
  public Brokers.Cluster describeAll() throws Refusal {
    return wire.describeAll();
  }

  @Override
  public Brokers.Cluster describeAllOn(int node) throws Refusal {
    return wire.describeAllOn(node);
  }

  /**
   * Asked by name, a broker refuses a client without the Describe permission whether or not the
   * topic exists. Asked by id, which takes version 12, it says first that the id is unknown ({@code
   * KafkaApis.handleTopicMetadataRequest}, Kafka 4.4.0). So only the id proves that a topic was
   * deleted together with its ACLs.
   */
  @Override
  public Set<String> unknownTopics(int node, Map<String, String> idsByName) throws Refusal {
    Map<Uuid, String> namesById = new HashMap<>();
    idsByName.forEach((name, id) ->
        Optional.ofNullable(id).ifPresent(any -> namesById.put(Uuid.fromString(id), name)));
    Set<String> unknown = new HashSet<>();
    Set<String> byName = new HashSet<>(idsByName.keySet());
    try {
      List<MetadataRequestTopic> ids =
          namesById.keySet().stream()
              .map(id -> new MetadataRequestTopic().setName(null).setTopicId(id))
              .toList();
      for (MetadataResponseTopic each : refused(node, ids, 12, Errors.UNKNOWN_TOPIC_ID)) {
        Optional.ofNullable(namesById.get(each.topicId())).ifPresent(unknown::add);
      }
      byName.removeAll(Set.copyOf(namesById.values()));
    } catch (Refusal e) {
      if (e.kind() != Refusal.Kind.UNSUPPORTED) {
        throw e;
      }
    }
    List<MetadataRequestTopic> names =
        byName.stream().map(name -> new MetadataRequestTopic().setName(name)).toList();
    refused(node, names, 7, Errors.UNKNOWN_TOPIC_OR_PARTITION)
        .forEach(each -> unknown.add(each.name()));
    return unknown;
  }

  private List<MetadataResponseTopic> refused(
      int node, List<MetadataRequestTopic> topics, int oldestVersion, Errors error) throws Refusal {
    if (topics.isEmpty()) {
      return List.of();
    }
    MetadataRequestData request =
        new MetadataRequestData().setTopics(topics).setAllowAutoTopicCreation(false);
    MetadataResponseData response =
        (MetadataResponseData)
            wire.send(
                node, ApiKeys.METADATA, oldestVersion, 12, v -> new MetadataRequest(request, v));
    // A broker on ZooKeeper knows no broker and no topic until the controller has told it.
    return response.brokers().isEmpty()
        ? List.of()
        : response.topics().stream().filter(each -> each.errorCode() == error.code()).toList();
  }

  /** {@code ReplicaManager.describeLogDirs} lists the logs that are loaded (Kafka 3.9.1). */
  @Override
  public Set<TopicPartition> logsAmong(int node, Collection<TopicPartition> partitions)
      throws Refusal {
    DescribeLogDirsResponseData response = wire.logDirs(node, partitions);
    return response.results().stream().allMatch(each -> each.errorCode() == Errors.NONE.code())
        ? KafkaWire.sizes(response).keySet()
        : Set.copyOf(partitions);
  }

  /** Only a controller on ZooKeeper sends LeaderAndIsr requests, so only its brokers offer them. */
  @Override
  public boolean isOnZooKeeper(int node) throws Refusal {
    ApiVersionsResponseData response =
        (ApiVersionsResponseData)
            wire.send(
                node, ApiKeys.API_VERSIONS, 0, 3, v -> new ApiVersionsRequest.Builder().build(v));
    return response.apiKeys().find(ApiKeys.LEADER_AND_ISR.id) != null;
  }

  @Override
  public Map<String, FetchManifest.Settings> settings(
      int node, Collection<String> topics, List<String> names) throws Refusal {
    Map<String, FetchManifest.Settings> settings = new HashMap<>();
    for (List<String> some : inParts(topics)) {
      settings.putAll(wire.settings(node, some, names));
    }
    return settings;
  }

  @Override
  public Answers<Long> highWatermarks(int leader, Collection<TopicPartition> partitions)
      throws Refusal {
    return latestOffsets(leader, partitions, ListOffsetsRequest.CONSUMER_REPLICA_ID);
  }

  @Override
  public Answers<Long> logEndOffsets(int node, Collection<TopicPartition> partitions)
      throws Refusal {
    return latestOffsets(node, partitions, ListOffsetsRequest.DEBUGGING_REPLICA_ID);
  }

  private Answers<Long> latestOffsets(
      int node, Collection<TopicPartition> partitions, int replicaId) throws Refusal {
    Answers<Long> answers = new Answers<>(new HashMap<>(), new HashMap<>());
    for (List<TopicPartition> some : inParts(partitions)) {
      List<ListOffsetsRequestData.ListOffsetsTopic> topics = new ArrayList<>();
      byTopic(some)
          .forEach((topic, numbers) ->
              topics.add(
                  new ListOffsetsRequestData.ListOffsetsTopic()
                      .setName(topic)
                      .setPartitions(numbers.stream().map(KafkaBulkWire::latest).toList())));
      ListOffsetsResponseData response =
          (ListOffsetsResponseData)
              wire.send(
                  node,
                  ApiKeys.LIST_OFFSETS,
                  4,
                  9,
                  v ->
                      ListOffsetsRequest.Builder.forReplica(v, replicaId)
                          .setTargetTimes(topics)
                          .build(v));
      for (ListOffsetsResponseData.ListOffsetsTopicResponse topic : response.topics()) {
        for (ListOffsetsResponseData.ListOffsetsPartitionResponse each : topic.partitions()) {
          put(answers, topic.name(), each.partitionIndex(), each.errorCode(), each::offset);
        }
      }
    }
    return answers;
  }

  private static ListOffsetsRequestData.ListOffsetsPartition latest(int partition) {
    return new ListOffsetsRequestData.ListOffsetsPartition()
        .setPartitionIndex(partition)
        .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP);
  }

  @Override
  public Answers<List<FetchedReplica.Producer>> openTransactions(
      int node, Collection<TopicPartition> partitions) throws Refusal {
    Answers<List<FetchedReplica.Producer>> answers =
        new Answers<>(new HashMap<>(), new HashMap<>());
    for (List<TopicPartition> some : inParts(partitions)) {
      DescribeProducersRequestData request = new DescribeProducersRequestData();
      byTopic(some)
          .forEach((topic, numbers) ->
              request
                  .topics()
                  .add(
                      new DescribeProducersRequestData.TopicRequest()
                          .setName(topic)
                          .setPartitionIndexes(numbers)));
      DescribeProducersResponseData response =
          (DescribeProducersResponseData)
              wire.send(
                  node,
                  ApiKeys.DESCRIBE_PRODUCERS,
                  0,
                  0,
                  v -> new DescribeProducersRequest.Builder(request).build(v));
      for (DescribeProducersResponseData.TopicResponse topic : response.topics()) {
        for (DescribeProducersResponseData.PartitionResponse each : topic.partitions()) {
          put(
              answers,
              topic.name(),
              each.partitionIndex(),
              each.errorCode(),
              () ->
                  each.activeProducers().stream()
                      .filter(producer -> producer.currentTxnStartOffset() >= 0)
                      .map(KafkaWire::producer)
                      .toList());
        }
      }
    }
    return answers;
  }

  private <T> void put(
      Answers<T> answers, String topic, int number, short errorCode, Supplier<T> value) {
    if (TopicPartition.isLegalTopic(topic) && number >= 0) {
      TopicPartition partition = new TopicPartition(topic, number);
      if (errorCode == Errors.NONE.code()) {
        answers.values().put(partition, value.get());
      } else {
        answers.refused().put(partition, refusals.computeIfAbsent(errorCode, KafkaWire::refusal));
      }
    }
  }

  private static Map<String, List<Integer>> byTopic(List<TopicPartition> partitions) {
    return partitions.stream()
        .collect(
            Collectors.groupingBy(
                TopicPartition::topic,
                Collectors.mapping(TopicPartition::partition, Collectors.toList())));
  }

  private static <T> List<List<T>> inParts(Collection<T> items) {
    List<T> all = List.copyOf(items);
    List<List<T>> parts = new ArrayList<>();
    for (int from = 0; from < all.size(); from += ITEMS_PER_REQUEST) {
      parts.add(all.subList(from, Math.min(all.size(), from + ITEMS_PER_REQUEST)));
    }
    return parts;
  }

  @Override
  public void close() {
    wire.close();
  }
}
