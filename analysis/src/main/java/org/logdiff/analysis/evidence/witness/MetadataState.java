package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.internal.MetadataBody;

/**
 * Takes the records of {@code __cluster_metadata} one after the other and keeps what concerns some
 * topics and the brokers.
 *
 * <p>Source of the rules: {@code org.apache.kafka.metadata.PartitionRegistration.merge}, {@code
 * org.apache.kafka.image.MetadataDelta}, Kafka 4.4.0.
 */
final class MetadataState {
  /** Changes kept, of all kinds together: some 300 bytes each. */
  static final long CHANGE_LIMIT = Math.max(500_000, Runtime.getRuntime().maxMemory() / 1024);

  private final Predicate<String> isAskedFor;
  private final Map<KafkaUuid, TopicHistory.Builder> topics = new LinkedHashMap<>();
  private final Map<String, TopicHistory.Builder> current = new HashMap<>();

  /**
   * By name, the settings of topics that do not exist yet. Kafka keeps settings by the topic's name
   * until a topic of that name is deleted ({@code ConfigurationsDelta}). Kafka 3.3 writes them
   * before the TopicRecord, even if it then refuses to create the topic.
   */
  private final Map<String, List<ConfigSetting>> settingsBeforeTopic = new HashMap<>();

  private final List<ConfigSetting> brokerConfigChanges = new ArrayList<>();
  private final List<BrokerEvent> brokerEvents = new ArrayList<>();

  /** Per node: the greatest feature level of {@code metadata.version} that it registered with. */
  private final Set<Integer> kraftBrokers = new HashSet<>();

  private final Map<Integer, Integer> metadataVersions = new HashMap<>();

  private final Map<Integer, String> racks = new HashMap<>();

  /** By node id, the directory ids of its registration. */
  private final Map<Integer, List<KafkaUuid>> logDirs = new HashMap<>();

  private final List<BrokerEvent> withNewLogDirs = new ArrayList<>();

  /** The finalized level of {@code metadata.version}; null until a record sets it. */
  private Integer finalizedVersion;

  private boolean isElrEnabled;

  /** Where the first broker registered in KRaft mode. A migration has copied its topics by then. */
  private long firstKRaftBrokerOffset = Long.MAX_VALUE;

  private int changes;

  MetadataState(Predicate<String> isAskedFor) {
    this.isAskedFor = isAskedFor;
  }

  Predicate<String> askedFor() {
    return isAskedFor;
  }

  /** How many changes are kept. */
  long changes() {
    return changes;
  }

  /** Whether a record would change anything here. */
  boolean concerns(MetadataBody body) {
    return switch (body) {
      case MetadataBody.Topic topic -> isAskedFor.test(topic.name());
      case MetadataBody.Config config ->
          config.resourceType() == MetadataBody.Config.BROKER
              || config.resourceType() == MetadataBody.Config.TOPIC
                  && isAskedFor.test(config.resourceName());
      default -> // Partitions name their topic by id only, and it may have been created in the same
          // transaction.
          !(body instanceof MetadataBody.Undecoded);
    };
  }

  /** Applies a record for which {@link #concerns} holds. */
  void apply(MetadataBody body, RecordPoint at) {
    switch (body) {
      case MetadataBody.Topic topic -> add(topic, at);
      case MetadataBody.RemoveTopic removed -> remove(removed, at);
      case MetadataBody.Partition partition -> add(partition, at);
      case MetadataBody.PartitionChange change -> change(change, at);
      case MetadataBody.ClearElr clear -> clearElr(clear, at);
      case MetadataBody.Config config -> configure(config, at);
      case MetadataBody.FeatureLevel level -> {
        if (level.name().equals("metadata.version")) {
          finalizedVersion = (int) level.featureLevel();
        } else if (level.name().equals("eligible.leader.replicas.version")) {
          isElrEnabled = level.featureLevel() > 0;
        }
      }
      default -> broker(body, at);
    }
  }

  private void add(MetadataBody.Topic topic, RecordPoint at) {
    if (isAskedFor.test(topic.name())) {
      TopicHistory.Builder builder = new TopicHistory.Builder(topic.name(), topic.topicId(), at);
      topics.put(topic.topicId(), builder);
      current.put(topic.name(), builder);
      settingsBeforeTopic.getOrDefault(topic.name(), List.of()).forEach(builder::add);
      settingsBeforeTopic.remove(topic.name());
      changes++;
    }
  }

  private void remove(MetadataBody.RemoveTopic removed, RecordPoint at) {
    TopicHistory.Builder topic = topics.get(removed.topicId());
    if (topic != null) {
      topic.remove(at);
      current.remove(topic.name(), topic);
    }
  }

  private void add(MetadataBody.Partition partition, RecordPoint at) {
    TopicHistory.Builder topic = topics.get(partition.topicId());
    if (topic != null) {
      changes++;
      topic.events(partition.partitionId()).add(eventOf(partition, at));
    }
  }

  static PartitionEvent eventOf(MetadataBody.Partition partition, RecordPoint at) {
    return new PartitionEvent(
        at.isSnapshot() ? PartitionEvent.Kind.SNAPSHOT : PartitionEvent.Kind.CREATED,
        at,
        partition.leader(),
        partition.leaderEpoch(),
        partition.replicas(),
        partition.isr(),
        partition.leaderRecoveryState() == 1,
        partition.eligibleLeaderReplicas().orElse(List.of()),
        partition.directories(),
        partition.partitionEpoch(),
        partition.lastKnownElr().orElse(List.of()));
  }

  private void change(MetadataBody.PartitionChange change, RecordPoint at) {
    TopicHistory.Builder topic = topics.get(change.topicId());
    if (topic == null) {
      return;
    }
    List<PartitionEvent> events = topic.events(change.partitionId());
    if (events.isEmpty()) {
      return;
    }
    changes++;
    events.add(after(events.getLast(), change, at));
  }

  static PartitionEvent after(
      PartitionEvent before, MetadataBody.PartitionChange change, RecordPoint at) {
    boolean hasLeader = change.leader() != MetadataBody.PartitionChange.NO_LEADER_CHANGE;
    return new PartitionEvent(
        PartitionEvent.Kind.CHANGED,
        at,
        hasLeader ? change.leader() : before.leader(),
        hasLeader ? before.leaderEpoch() + 1 : before.leaderEpoch(),
        change.replicas().orElse(before.replicas()),
        change.isr().orElse(before.isr()),
        change.leaderRecoveryState() < 0 ? before.isUnclean() : change.leaderRecoveryState() == 1,
        change.eligibleLeaderReplicas().orElse(before.eligibleLeaderReplicas()),
        change.directories().orElse(before.directories()),
        before.partitionEpoch() + 1,
        change.lastKnownElr().orElse(before.lastKnownElr()));
  }

  private void clearElr(MetadataBody.ClearElr clear, RecordPoint at) {
    Collection<TopicHistory.Builder> cleared =
        clear.topicName().isEmpty()
            ? current.values()
            : Stream.ofNullable(current.get(clear.topicName())).toList();
    for (TopicHistory.Builder topic : cleared) {
      for (List<PartitionEvent> events : topic.eventsByPartition().values()) {
        PartitionEvent before = events.isEmpty() ? null : events.get(events.size() - 1);
        if (before != null
            && !(before.eligibleLeaderReplicas().isEmpty() && before.lastKnownElr().isEmpty())) {
          changes++;
          events.add(
              new PartitionEvent(
                  PartitionEvent.Kind.CHANGED,
                  at,
                  before.leader(),
                  before.leaderEpoch(),
                  before.replicas(),
                  before.isr(),
                  before.isUnclean(),
                  List.of(),
                  before.directories(),
                  before.partitionEpoch() + 1,
                  List.of()));
        }
      }
    }
  }

  private void configure(MetadataBody.Config config, RecordPoint at) {
    boolean isTopic = config.resourceType() == MetadataBody.Config.TOPIC;
    ConfigSetting.Source source =
        isTopic
            ? ConfigSetting.Source.TOPIC
            : config.resourceName().isEmpty()
                ? ConfigSetting.Source.CLUSTER
                : ConfigSetting.Source.BROKER;
    ConfigSetting setting =
        new ConfigSetting(source, config.resourceName(), config.name(), config.value(), at);
    changes++;
    if (!isTopic) {
      brokerConfigChanges.add(setting);
    } else if (current.containsKey(config.resourceName())) {
      current.get(config.resourceName()).add(setting);
    } else {
      settingsBeforeTopic
          .computeIfAbsent(config.resourceName(), none -> new ArrayList<>())
          .add(setting);
    }
  }

  private void broker(MetadataBody body, RecordPoint at) {
    switch (body) {
      case MetadataBody.RegisterBroker broker -> {
        add(broker.brokerId(), BrokerEvent.Kind.REGISTERED, at);
        List<KafkaUuid> earlier = logDirs.put(broker.brokerId(), broker.logDirs());
        if (earlier != null
            && !earlier.isEmpty()
            && !broker.logDirs().isEmpty()
            && Collections.disjoint(earlier, broker.logDirs())) {
          withNewLogDirs.add(brokerEvents.get(brokerEvents.size() - 1));
        }
        racks.put(broker.brokerId(), broker.rack().orElse(""));
        if (broker.isMigratingZkBroker()) {
          kraftBrokers.remove(broker.brokerId());
        } else {
          kraftBrokers.add(broker.brokerId());
          firstKRaftBrokerOffset = Math.min(firstKRaftBrokerOffset, at.offset());
        }
        broker.features().stream()
            .filter(feature -> feature.name().equals("metadata.version"))
            .forEach(feature ->
                metadataVersions.put(broker.brokerId(), (int) feature.maxSupportedVersion()));
        if (!broker.fenced()) {
          add(broker.brokerId(), BrokerEvent.Kind.UNFENCED, at);
        }
      }
      case MetadataBody.BrokerRegistrationChange change -> {
        if (change.fenced() != 0) {
          add(
              change.brokerId(),
              change.fenced() < 0 ? BrokerEvent.Kind.UNFENCED : BrokerEvent.Kind.FENCED,
              at);
        }
        if (change.inControlledShutdown() == 1) {
          add(change.brokerId(), BrokerEvent.Kind.CONTROLLED_SHUTDOWN, at);
        }
      }
      case MetadataBody.FenceBroker fenced -> add(fenced.id(), BrokerEvent.Kind.FENCED, at);
      case MetadataBody.UnfenceBroker unfenced -> add(unfenced.id(), BrokerEvent.Kind.UNFENCED, at);
      case MetadataBody.UnregisterBroker gone -> {
        add(gone.brokerId(), BrokerEvent.Kind.UNREGISTERED, at);
        logDirs.remove(gone.brokerId());
      }
      default -> {}
    }
  }

  private void add(int nodeId, BrokerEvent.Kind kind, RecordPoint at) {
    changes++;
    brokerEvents.add(new BrokerEvent(nodeId, kind, at));
  }

  boolean has(KafkaUuid topicId) {
    return topics.containsKey(topicId);
  }

  /** Puts the changes that have led to the snapshot's partitions and brokers in their place. */
  void beginWith(EarlierChanges earlier) {
    topics.forEach((id, topic) ->
        topic
            .eventsByPartition()
            .forEach((number, events) -> {
              if (!events.isEmpty() && events.getFirst().at().isSnapshot()) {
                events.addAll(0, earlier.leadingTo(id, number, events.removeFirst()));
              }
            }));
    List<BrokerEvent> ofSnapshot =
        brokerEvents.stream().filter(each -> each.at().isSnapshot()).toList();
    brokerEvents.subList(0, ofSnapshot.size()).clear();
    brokerEvents.addAll(0, earlier.leadingTo(ofSnapshot));
    withNewLogDirs.addAll(0, earlier.withNewLogDirs());
  }

  List<TopicHistory> topics() {
    return topics.values().stream().map(TopicHistory.Builder::build).toList();
  }

  List<ConfigSetting> brokerConfigChanges() {
    return brokerConfigChanges;
  }

  List<BrokerEvent> brokerEvents() {
    return brokerEvents;
  }

  /**
   * Those that last registered in KRaft mode, not as brokers on ZooKeeper that are being migrated.
   */
  Set<Integer> kraftBrokers() {
    return kraftBrokers;
  }

  Map<Integer, List<KafkaUuid>> logDirs() {
    return logDirs;
  }

  /** The registrations that have none of the broker's earlier directory ids. */
  List<BrokerEvent> withNewLogDirs() {
    return withNewLogDirs;
  }

  long firstKRaftBrokerOffset() {
    return firstKRaftBrokerOffset;
  }

  Integer finalizedVersion() {
    return finalizedVersion;
  }

  Map<Integer, Integer> metadataVersions() {
    return metadataVersions;
  }

  Map<Integer, String> racks() {
    return racks;
  }

  boolean isElrEnabled() {
    return isElrEnabled;
  }
}
