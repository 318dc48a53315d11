package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/**
 * Holds the directories of all given nodes against the metadata log. It reads only small files, and
 * the logs that are out of place.
 */
public final class ClusterWitnesses {

  private static final int NAMED = 3;

  private final ClusterMetadataLog metadata;
  private final List<Node> nodes;
  private final List<Directory> directories = new ArrayList<>();
  private final Map<TopicPartition, List<Directory>> byPartition;

  /** The log dirs of one node. */
  public record Node(int id, List<LogDirectory> logDirs) {}

  /**
   * @param latestEpoch by its checkpoint; -1 without one
   */
  private record Directory(
      int node,
      EvidenceView view,
      Path path,
      PartitionDirectoryName name,
      KafkaUuid topicId,
      int latestEpoch,
      boolean isOnZooKeeper) {

    TopicPartition partition() {
      return name.partition();
    }

    boolean isInUse() {
      return name.state() == PartitionDirectoryName.State.CURRENT;
    }

    PartitionCopy copy() {
      return PartitionCopy.of(view, path, partition());
    }
  }

  /**
   * @param nodes of which the broker's own files were given completely
   */
  public ClusterWitnesses(ClusterMetadataLog metadata, List<Node> nodes, int threads) {
    this.metadata = metadata;
    this.nodes = List.copyOf(nodes);
    for (Node node : metadata.isReadToTheEnd() ? nodes : List.<Node>of()) {
      for (LogDirectory logDir : node.logDirs()) {
        try {
          boolean isOnZooKeeper = metadata.isOnZooKeeper(logDir.metaProperties().value());
          WorkThreads.map(
                  logDir.partitions(),
                  threads,
                  name -> read(node.id(), logDir, name, isOnZooKeeper))
              .forEach(directory -> directory.ifPresent(directories::add));
        } catch (IOException e) {
          continue; // UnreadFiles reports it
        }
      }
    }
    byPartition = directories.stream().collect(Collectors.groupingBy(Directory::partition));
  }

  /** Empty for the metadata log, and for a directory without a topic id. */
  private static Optional<Directory> read(
      int node, LogDirectory logDir, PartitionDirectoryName name, boolean isOnZooKeeper)
      throws IOException {
    Optional<PartitionDirectory> listing = logDir.partition(name);
    Optional<KafkaUuid> topicId = LogWitnesses.topicIdOf(listing);
    if (topicId.isEmpty()
        || name.partition().topic().equals(InternalTopic.CLUSTER_METADATA.topic())) {
      return Optional.empty();
    }
    int epoch =
        listing.get().leaderEpochs().value().stream()
            .flatMap(checkpoint -> checkpoint.entries().stream())
            .mapToInt(entry -> entry.epoch())
            .max()
            .orElse(-1);
    return Optional.of(
        new Directory(
            node, logDir.view(), listing.get().path(), name, topicId.get(), epoch, isOnZooKeeper));
  }

  private List<PartitionEvent> historyOf(Directory directory) {
    return LogWitnesses.historyOf(
        metadata, directory.partition(), Optional.of(directory.topicId()));
  }

  /**
   * {@link Invariant#LEADER_EPOCHS}, for a node that will go by this metadata log. One partition of
   * another broker may itself be wrong, so it takes two.
   */
  public Optional<Contradiction> laterEpochs(int node) {
    Map<TopicPartition, Contradiction> found = new TreeMap<>();
    boolean hasOwn = false;
    for (Directory each : directories) {
      List<PartitionEvent> history = historyOf(each);
      PartitionEvent last = history.isEmpty() ? null : history.get(history.size() - 1);
      if (each.isInUse()
          && !each.isOnZooKeeper()
          && last != null
          && each.latestEpoch() > last.leaderEpoch()) {
        hasOwn |= each.node() == node;
        found.putIfAbsent(
            each.partition(),
            MetadataAge.laterEpoch(
                each.path().resolve(LeaderEpochCheckpoint.FILE_NAME),
                each.partition(),
                each.latestEpoch(),
                last,
                false));
      }
    }
    return hasOwn || found.size() > 1 ? found.values().stream().findFirst() : Optional.empty();
  }

  /**
   * {@link Invariant#KNOWN_TOPICS}. Before a migration has copied the topics, the metadata log has
   * none.
   *
   * @param isWanted by node id, the brokers whose directories count
   */
  public Optional<Contradiction> unknownTopics(Predicate<Integer> isWanted) {
    return ofUnknown(
        directories.stream()
            .filter(each ->
                isWanted.test(each.node()) && !metadata.topics().isEmpty() && isUnknown(each))
            .toList());
  }

  /** A snapshot forgets deleted topics, but a broker on ZooKeeper has missed no deletion. */
  private boolean isUnknown(Directory directory) {
    String topic = directory.partition().topic();
    return directory.isInUse()
        && metadata.topic(directory.topicId()).isEmpty()
        && (directory.isOnZooKeeper()
            ? !metadata.topics().isEmpty()
            : metadata.neverHad(topic, directory.topicId()) && metadata.topic(topic).isEmpty());
  }

  private Optional<Contradiction> ofUnknown(List<Directory> unknown) {
    List<String> topics =
        unknown.stream().map(each -> each.partition().topic()).distinct().sorted().toList();
    return unknown.stream()
        .findFirst()
        .map(first ->
            new Contradiction(
                Invariant.KNOWN_TOPICS,
                metadata.directory().orElseThrow(),
                first.path(),
                "the metadata log %slacks %s %s, which broker %d holds"
                    .formatted(
                        first.isOnZooKeeper() ? "is from a migration, and " : "",
                        topics.size() == 1 ? "the topic" : "the topics",
                        Words.some(topics.stream().map(Shown::topic).toList(), NAMED),
                        first.node()),
                false));
  }

  /**
   * {@link Invariant#ASSIGNMENT}: by partition, the records that a node holds in place of the
   * assigned brokers, or that another node holds in place of this one.
   */
  public Map<TopicPartition, Contradiction> misplaced(int node) {
    Map<TopicPartition, Contradiction> found = new TreeMap<>();
    for (Directory each : directories) {
      if (each.node() == node
          ? each.isInUse()
          : metadata.replicas(each.partition()).contains(node)) {
        ifMisplaced(each).ifPresent(misplaced -> found.putIfAbsent(each.partition(), misplaced));
      }
    }
    return found;
  }

  /** {@link Invariant#KNOWN_TOPICS} and {@link Invariant#ASSIGNMENT}, for one directory. */
  Optional<Contradiction> contradictionOf(ReplicaSource source) {
    return byPartition.getOrDefault(source.partition(), List.of()).stream()
        .filter(each -> each.path().equals(source.directory()))
        .findFirst()
        .flatMap(each -> isUnknown(each) ? ofUnknown(List.of(each)) : ifMisplaced(each));
  }

  private Optional<Contradiction> ifMisplaced(Directory each) {
    List<PartitionEvent> history = historyOf(each);
    if (history.isEmpty() || each.isOnZooKeeper() || metadata.brokerEvents(each.node()).isEmpty()) {
      return Optional.empty();
    }
    PartitionEvent last = history.get(history.size() - 1);
    if (last.replicas().contains(each.node()) || isLeftover(each, history)) {
      return Optional.empty();
    }
    return Optional.of(
        new Contradiction(
            Invariant.ASSIGNMENT,
            each.path(),
            last.at().sighting().file().getParent(),
            "broker %d holds %s (%s), but the partition is assigned to %s %s, and no given replica there has these records"
                .formatted(
                    each.node(),
                    Shown.partition(each.partition()),
                    each.copy().extent(),
                    last.replicas().size() == 1 ? "broker" : "brokers",
                    Words.and(last.replicas().stream().map(String::valueOf).toList())),
            true));
  }

  /** A former replica may end in records that were never committed, so any assigned log will do. */
  private boolean isLeftover(Directory directory, List<PartitionEvent> history) {
    List<Integer> assigned = history.get(history.size() - 1).replicas();
    long end = directory.copy().logEndOffset();
    long assignedEnd =
        byPartition.get(directory.partition()).stream()
            .filter(other -> other.isInUse() && assigned.contains(other.node()))
            .mapToLong(other -> other.copy().logEndOffset())
            .max()
            .orElse(0);
    boolean mayBeFormerReplica =
        history.get(0).kind() == PartitionEvent.Kind.SNAPSHOT
            || history.stream().anyMatch(event -> event.replicas().contains(directory.node()));
    boolean areAllGiven = nodes.stream().map(Node::id).toList().containsAll(assigned);
    return end <= Math.max(0, assignedEnd)
        || (mayBeFormerReplica && (assignedEnd > 0 || !areAllGiven));
  }
}
