package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/**
 * The controller's word: what {@code __cluster_metadata-0} in some log dirs says of topics and
 * brokers. Brokers hold a copy of the controllers' log; the one that goes furthest is replayed.
 * Only what concerns the topics asked for is kept.
 *
 * <p>All times are by the controller's clock.
 */
public final class ClusterMetadataLog {
  private static final TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);

  private final List<TopicHistory> topics;
  private final Map<String, TopicHistory> byName = new HashMap<>();
  private final Map<KafkaUuid, TopicHistory> byId = new HashMap<>();
  private final Map<KafkaUuid, Integer> partitionsAtCreation = new ConcurrentHashMap<>();
  private final Map<String, ConfigSetting> clusterConfig;
  private final List<ConfigSetting> brokerConfigChanges;
  private final List<BrokerEvent> brokerEvents;
  private final List<BrokerEvent> withNewLogDirs;
  private final Map<Integer, Integer> metadataVersions;
  private final Map<Integer, String> racks;
  private final Optional<Integer> finalizedVersion;
  private final Set<Integer> kraftBrokers;
  private final Map<Integer, List<KafkaUuid>> logDirs;
  private final List<NotExamined> notes;
  private final Optional<Path> readFrom;
  private final boolean isReadToTheEnd;
  private final boolean endsAtNewerRecord;
  private final boolean isElrEnabled;
  private final Map<Integer, BrokerEvent.Kind> lastBrokerEvents = new HashMap<>();
  private final long lastRecordMs;
  private final long endOffset;
  private final List<Long> controllerChanges;
  private final Set<Integer> controllers;
  private final long firstKRaftBrokerOffset;
  private final Predicate<String> hasWholeHistory;

  private ClusterMetadataLog(Optional<MetadataReplay> replay, List<NotExamined> notes) {
    this.topics = replay.map(r -> r.state().topics()).orElse(List.of());
    this.brokerConfigChanges =
        replay.map(r -> List.copyOf(r.state().brokerConfigChanges())).orElse(List.of());
    this.clusterConfig = lastOf(ConfigSetting.Source.CLUSTER, "");
    this.brokerEvents = replay.map(r -> List.copyOf(r.state().brokerEvents())).orElse(List.of());
    this.metadataVersions =
        replay.map(r -> Map.copyOf(r.state().metadataVersions())).orElse(Map.of());
    this.racks = replay.map(r -> Map.copyOf(r.state().racks())).orElse(Map.of());
    this.finalizedVersion = replay.map(r -> r.state().finalizedVersion());
    this.kraftBrokers = replay.map(r -> Set.copyOf(r.state().kraftBrokers())).orElse(Set.of());
    this.logDirs = replay.map(r -> Map.copyOf(r.state().logDirs())).orElse(Map.of());
    this.withNewLogDirs =
        replay.map(r -> List.copyOf(r.state().withNewLogDirs())).orElse(List.of());
    this.notes = List.copyOf(notes);
    this.isElrEnabled = replay.filter(r -> r.state().isElrEnabled()).isPresent();
    brokerEvents.forEach(event -> lastBrokerEvents.put(event.nodeId(), event.kind()));
    this.firstKRaftBrokerOffset =
        replay.map(r -> r.state().firstKRaftBrokerOffset()).orElse(Long.MAX_VALUE);
    this.readFrom = replay.map(MetadataReplay::logDir);
    this.controllerChanges = replay.map(MetadataReplay::controllerChanges).orElse(List.of());
    this.controllers = replay.map(MetadataReplay::controllers).orElse(Set.of());
    this.endOffset = replay.map(MetadataReplay::nextOffset).orElse(-1L);
    this.lastRecordMs = replay.map(MetadataReplay::lastRecordMs).orElse(-1L);
    for (TopicHistory topic : topics) {
      byName.put(topic.name(), topic);
      byId.putIfAbsent(topic.topicId(), topic);
    }
    this.isReadToTheEnd = replay.filter(r -> r.silence().isEmpty()).isPresent();
    this.endsAtNewerRecord = replay.filter(MetadataReplay::endsAtNewerRecord).isPresent();
    this.hasWholeHistory =
        replay
            .filter(MetadataReplay::isWholeHistory)
            .map(r -> r.state().askedFor())
            .orElse(topic -> false);
  }

  /**
   * Reads what log dirs say of some topics, by name; streams through one copy of the log. The copy
   * of a broker on ZooKeeper is not read.
   */
  public static ClusterMetadataLog read(EvidenceView view, List<Path> logDirs, Set<String> topics) {
    return read(view, logDirs, topics, false);
  }

  /**
   * As above.
   *
   * @param isMigrating whether to read the copies of brokers on ZooKeeper too. A migration that was
   *     rolled back leaves them stale (KAFKA-16463).
   */
  public static ClusterMetadataLog read(
      EvidenceView view, List<Path> logDirs, Set<String> topics, boolean isMigrating) {
    return readMatching(view, logDirs, topics::contains, isMigrating);
  }

  /** As above, for the topics whose names pass a test. */
  public static ClusterMetadataLog readMatching(
      EvidenceView view, List<Path> logDirs, Predicate<String> topics, boolean isMigrating) {
    return readMatching(view, logDirs, topics, isMigrating, MetadataState.CHANGE_LIMIT);
  }

  static ClusterMetadataLog readMatching(
      EvidenceView view,
      List<Path> logDirs,
      Predicate<String> topics,
      boolean isMigrating,
      long changeLimit) {
    return replayed(
        view,
        logDirs,
        isMigrating,
        copy -> MetadataReplay.of(copy.logDir(), copy.directory(), topics, changeLimit));
  }

  /** The last state of all topics. Their history begins only at the newest snapshot. */
  public static ClusterMetadataLog readLatest(
      EvidenceView view, List<Path> logDirs, boolean isMigrating) {
    return replayed(
        view,
        logDirs,
        isMigrating,
        copy -> MetadataReplay.fromNewestSnapshot(copy.logDir(), copy.directory()));
  }

  private static ClusterMetadataLog replayed(
      EvidenceView view,
      List<Path> logDirs,
      boolean isMigrating,
      Function<Copy, MetadataReplay> replayOf) {
    List<NotExamined> notes = new ArrayList<>();
    MetadataReplay best = null;
    for (Copy copy : copies(view, logDirs, notes)) {
      MetadataReplay replay = replayOf.apply(copy);
      if (!isMigrating
          && isOnZooKeeper(metaProperties(view, copy.logDir()), replay.state().kraftBrokers())) {
        notes.add(
            new NotExamined(
                null,
                Shown.path(copy.directory().path()),
                "this broker is on ZooKeeper (meta.properties has version 0), so its metadata log may be stale, and nothing was taken from it. If a migration to KRaft is in progress, add --config zookeeper.metadata.migration.enable=true",
                false));
        continue;
      }
      replay
          .silence()
          .ifPresent(why ->
              notes.add(
                  new NotExamined(
                      null,
                      Shown.partition(PARTITION) + " from offset " + replay.nextOffset() + " on",
                      why,
                      replay.isCutOff())));
      if (best == null || replay.nextOffset() > best.nextOffset()) {
        best = replay;
      }
      if (replay.silence().isEmpty() || replay.isCutOff()) {
        break;
      }
    }
    return new ClusterMetadataLog(Optional.ofNullable(best), notes);
  }

  /**
   * A copy of the log; the one to be heard first is the one of the latest lineage and the longest.
   *
   * @param logEndOffset -1 if it was not read
   */
  private record Copy(
      Path logDir, PartitionDirectory directory, int leaderEpoch, long logEndOffset) {
    static final Comparator<Copy> LONGEST_FIRST =
        Comparator.comparingInt(Copy::leaderEpoch)
            .thenComparingLong(Copy::logEndOffset)
            .thenComparingLong(Copy::lastSizeBytes)
            .reversed();

    Copy withLogEnd() {
      return new Copy(
          logDir,
          directory,
          leaderEpoch,
          PartitionCopy.of(directory.view(), directory.path(), PARTITION).logEndOffset());
    }

    private long lastBaseOffset() {
      return last().map(SegmentFiles::baseOffset).orElse(-1L);
    }

    private long lastSizeBytes() {
      return last()
          .map(segment ->
              SlimCopies.of(directory.view())
                  .originalBytes(segment.log().path(), segment.log().sizeBytes()))
          .orElse(-1L);
    }

    private Optional<SegmentFiles> last() {
      List<SegmentFiles> segments = directory.segments();
      return segments.isEmpty() ? Optional.empty() : Optional.of(segments.get(segments.size() - 1));
    }
  }

  private static List<Copy> copies(EvidenceView view, List<Path> logDirs, List<NotExamined> notes) {
    List<Copy> copies = new ArrayList<>();
    for (Path logDir : logDirs) {
      Path path = logDir.resolve(PARTITION.toString());
      try {
        Optional<PartitionDirectory> directory = PartitionDirectory.list(view, path);
        if (directory.isPresent()) {
          int epoch = StateLogCopy.epochs(directory.get()).latest().orElse(-1);
          copies.add(new Copy(logDir, directory.get(), epoch, -1));
        }
      } catch (IOException e) {
        notes.add(
            new NotExamined(null, Shown.path(path), "cannot be read: " + Shown.message(e), false));
      }
    }
    // Each node rolls its segments at its own offsets, and then their names and sizes say nothing.
    if (copies.stream().map(Copy::lastBaseOffset).distinct().count() > 1) {
      copies.replaceAll(Copy::withLogEnd);
    }
    copies.sort(Copy.LONGEST_FIRST);
    return copies;
  }

  private static Optional<MetaProperties> metaProperties(EvidenceView view, Path logDir) {
    try {
      return MetaProperties.read(view, logDir.resolve(MetaProperties.FILE_NAME)).value();
    } catch (IOException e) {
      return Optional.empty(); // whoever reads the log dir's own files says why
    }
  }

  /** The copy of {@code __cluster_metadata-0} that was read; empty if there is none. */
  public Optional<Path> directory() {
    return readFrom.map(logDir -> logDir.resolve(InternalTopic.CLUSTER_METADATA.topic() + "-0"));
  }

  /** Whether reading only this log dir's copy would give the same metadata and the same notes. */
  public boolean isOnlyFrom(Path logDir) {
    return notes.isEmpty() && readFrom.equals(Optional.of(logDir));
  }

  /**
   * Whether a broker is on ZooKeeper. Version 0 of meta.properties alone does not prove it: a
   * broker keeps that file when it is migrated ({@code KafkaRaftServer.initializeLogDirs}, Kafka
   * 4.0.2).
   */
  public boolean isOnZooKeeper(Optional<MetaProperties> meta) {
    return isOnZooKeeper(meta, kraftBrokers);
  }

  private static boolean isOnZooKeeper(Optional<MetaProperties> meta, Set<Integer> kraftBrokers) {
    return meta.filter(own ->
            own.version() == 0
                && own.nodeId().isPresent()
                && !kraftBrokers.contains(own.nodeId().getAsInt()))
        .isPresent();
  }

  /** From where on the witness is silent, and why; and what could not be read. */
  public List<NotExamined> notes() {
    return notes;
  }

  /** Whether the copy that goes furthest was replayed whole; else later changes may be unknown. */
  public boolean isReadToTheEnd() {
    return isReadToTheEnd;
  }

  /**
   * Whether the replay has stopped at a change that a newer Kafka wrote. The cluster has gone on
   * from there, so the last leader and ISR that were read are history, and not the present state.
   */
  public boolean endsAtNewerRecord() {
    return endsAtNewerRecord;
  }

  /** Whether nothing is known: no log dir has the log. */
  public boolean isSilent() {
    return topics.isEmpty() && brokerEvents.isEmpty();
  }

  /** All topics of the names asked for, in the order of their creation. */
  public List<TopicHistory> topics() {
    return topics;
  }

  /** The topic of an id. */
  public Optional<TopicHistory> topic(KafkaUuid topicId) {
    return Optional.ofNullable(byId.get(topicId));
  }

  /**
   * Whether the log was read from its first record to its last, and no topic of a name that was
   * asked for has ever had an id. A snapshot cannot show that: it forgets deleted topics.
   */
  public boolean neverHad(String name, KafkaUuid topicId) {
    return hasWholeHistory.test(name) && !byId.containsKey(topicId);
  }

  /**
   * Whether a topic's record shows when it was created, and not when it was migrated or
   * snapshotted.
   */
  public boolean wasCreatedInKRaftMode(TopicHistory topic) {
    return !topic.created().isSnapshot() && topic.created().offset() > firstKRaftBrokerOffset;
  }

  /** How many partitions a topic was created with; 0 if the log does not reach back that far. */
  public int partitionsAtCreation(TopicHistory topic) {
    return partitionsAtCreation.computeIfAbsent(topic.topicId(), _ -> countAtCreation(topic));
  }

  private int countAtCreation(TopicHistory topic) {
    // The records of one request are written in one batch, and so have one timestamp.
    return wasCreatedInKRaftMode(topic)
        ? (int)
            topic.partitions().values().stream()
                .filter(
                    each -> each.events().getFirst().timestampMs() == topic.created().timestampMs())
                .count()
        : 0;
  }

  /** The latest topic of a name. */
  public Optional<TopicHistory> topic(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** The leaders and in-sync replicas of a partition of the latest topic of that name. */
  public Optional<PartitionHistory> partition(TopicPartition partition) {
    return topic(partition.topic()).map(topic -> topic.partitions().get(partition.partition()));
  }

  /** The node ids that should hold a partition, at the end; empty if nothing is known. */
  public List<Integer> replicas(TopicPartition partition) {
    return partition(partition).map(history -> history.last().replicas()).orElse(List.of());
  }

  /** The partitions that a node should hold at the end, of the topics that were asked for. */
  public List<TopicPartition> assignedTo(int nodeId) {
    return byName.values().stream()
        .filter(topic -> topic.removed().isEmpty())
        .flatMap(topic ->
            topic.partitions().values().stream()
                .filter(history -> history.last().replicas().contains(nodeId))
                .map(history -> new TopicPartition(topic.name(), history.partition())))
        .toList();
  }

  /**
   * The feature level of {@code metadata.version} that the cluster runs with, if the log has it.
   */
  public Optional<Integer> finalizedMetadataVersion() {
    return finalizedVersion;
  }

  /**
   * The greatest feature level of {@code metadata.version} that a broker knew when it last
   * registered, which tells its release; empty if nothing says.
   */
  public Optional<Integer> metadataVersion(int nodeId) {
    return Optional.ofNullable(metadataVersions.get(nodeId));
  }

  /** The rack with which a broker last registered, which is "" for none; empty if unknown. */
  public Optional<String> rack(int nodeId) {
    return Optional.ofNullable(racks.get(nodeId));
  }

  /** The highest {@link #metadataVersion} of any broker. */
  public Optional<Integer> highestBrokerMetadataVersion() {
    return metadataVersions.values().stream().max(Integer::compare);
  }

  /** The broker that has registered a log dir, or else one whose replica is assigned to it. */
  public Optional<Integer> brokerOf(KafkaUuid directoryId) {
    return logDirs.keySet().stream()
        .filter(node -> logDirs.get(node).contains(directoryId))
        .min(Comparator.naturalOrder())
        .or(() ->
            byName.values().stream()
                .filter(topic -> topic.removed().isEmpty())
                .flatMap(topic -> topic.partitions().values().stream())
                .map(PartitionHistory::last)
                .flatMap(last ->
                    last.replicas().stream()
                        .filter(node -> last.directoryOf(node).equals(Optional.of(directoryId))))
                .findFirst());
  }

  /** Whether the cluster has the feature of eligible leader replicas (KIP-966). */
  public boolean isElrEnabled() {
    return isElrEnabled;
  }

  /** Whether the controller last took a broker for running, and so can elect it. */
  public boolean isActive(int nodeId) {
    return lastBrokerEvents.get(nodeId) == BrokerEvent.Kind.UNFENCED;
  }

  /** Whether a broker has not asked for a shutdown since it was last unfenced. */
  public boolean endsWithoutShutdown(int nodeId) {
    return brokerEvents(nodeId).stream()
        .map(BrokerEvent::kind)
        .filter(kind -> kind != BrokerEvent.Kind.FENCED)
        .reduce((earlier, later) -> later)
        .filter(BrokerEvent.Kind.CONTROLLED_SHUTDOWN::equals)
        .isEmpty();
  }

  /** Whether a broker has registered with none of its earlier log dirs, between two offsets. */
  public boolean hasReplacedLogDirs(int nodeId, long afterOffset, long beforeOffset) {
    return withNewLogDirs.stream()
        .anyMatch(each ->
            each.nodeId() == nodeId
                && afterOffset < each.at().offset()
                && each.at().offset() < beforeOffset);
  }

  /** What the controller noted of a broker, in order. */
  public List<BrokerEvent> brokerEvents(int nodeId) {
    return brokerEvents.stream().filter(event -> event.nodeId() == nodeId).toList();
  }

  /**
   * A topic's configuration at the end as a broker sees it: set for the topic, else for that
   * broker, else for all brokers. Empty if it is set nowhere in the metadata; then the broker's own
   * properties file decides, or Kafka's default.
   *
   * @param name as of a topic, {@code delete.retention.ms}
   */
  public Optional<ConfigSetting> config(String topic, String name, int nodeId) {
    Optional<ConfigSetting> ofTopic = topic(topic).map(t -> t.config().get(name));
    if (ofTopic.isPresent()) {
      return ofTopic;
    }
    Map<String, ConfigSetting> ofBroker =
        lastOf(ConfigSetting.Source.BROKER, Integer.toString(nodeId));
    for (String brokerName : TopicConfigSynonyms.of(name)) {
      if (ofBroker.containsKey(brokerName)) {
        return Optional.of(ofBroker.get(brokerName));
      }
      if (clusterConfig.containsKey(brokerName)) {
        return Optional.of(clusterConfig.get(brokerName));
      }
    }
    return Optional.empty();
  }

  /** What was set for single brokers and for all brokers, in order. */
  public List<ConfigSetting> brokerConfigChanges() {
    return brokerConfigChanges;
  }

  private Map<String, ConfigSetting> lastOf(ConfigSetting.Source source, String resource) {
    return TopicHistory.ofLast(
        brokerConfigChanges.stream()
            .filter(change -> change.source() == source && change.resource().equals(resource))
            .toList());
  }

  /** Up to when it tells, in milliseconds by the controller's clock; -1 if it is silent. */
  public long lastRecordMs() {
    return lastRecordMs;
  }

  /** The offsets from which on the times may be those of another controller's clock. */
  public List<Long> controllerChanges() {
    return controllerChanges;
  }

  /** The offset after the last record that was read; -1 without a log. */
  public long endOffset() {
    return endOffset;
  }

  /**
   * The node ids of the registered controllers. They register from metadata.version 3.7 on
   * (KIP-919).
   */
  public Set<Integer> controllers() {
    return controllers;
  }
}
