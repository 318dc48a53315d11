package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.message.InternalTopic;

/**
 * Applies the invariants for the commands that do not simulate a start. Only brokers that have shut
 * down cleanly count: any other copy may be that of a running broker, whose files are from
 * different moments. Threads may share it.
 */
public final class StoppedBrokers {
  private final EvidenceView view;
  private final ClusterMetadataLog metadata;
  private final LeadershipClaims leaders;
  private final BrokerCopies copies;
  private final Collection<Path> allLogDirs;
  private final Map<Path, Broker> brokersByLogDir = new LinkedHashMap<>();
  private final Map<TopicPartition, List<ReplicaSource>> sources = new HashMap<>();
  private ClusterWitnesses cluster;

  /**
   * @param replica the name of the one that has the doubted file; null if all replicas have it
   */
  public record Violation(String replica, Contradiction contradiction) {
    /** The note leaves the command's question open. */
    public NotExamined note() {
      return contradiction.openNote(replica).withCause(NotExamined.Cause.FILES_DISAGREE);
    }
  }

  /** The log dirs of one node, and the facts that are worked out once for all its partitions. */
  private final class Broker {
    final List<LogDirectory> listings = new ArrayList<>();
    final List<LogDir> logDirs = new ArrayList<>();
    private Boolean isMetadataCurrent;
    private Map<String, Contradiction> linked;

    synchronized boolean isMetadataCurrent() throws IOException {
      if (isMetadataCurrent == null) {
        isMetadataCurrent = LogWitnesses.isCurrent(view, metadata, logDirs, allLogDirs);
      }
      return isMetadataCurrent;
    }

    synchronized Optional<Contradiction> linkedSegmentOf(TopicPartition partition) {
      if (linked == null) {
        linked =
            LinkedFiles.amongActiveSegments(
                listings,
                brokers()
                    .filter(other -> other != this)
                    .flatMap(other -> other.listings.stream())
                    .toList());
      }
      return Optional.ofNullable(linked.get(partition.toString()));
    }
  }

  /**
   * @param namesByLogDir of the given nodes of one cluster
   * @param metadata read from these log dirs, for the topics that will be asked for
   */
  public StoppedBrokers(
      EvidenceView view, Map<Path, String> namesByLogDir, ClusterMetadataLog metadata) {
    this(
        view,
        namesByLogDir,
        metadata,
        new BrokerCopies(view, namesByLogDir.keySet(), () -> metadata));
  }

  public StoppedBrokers(
      EvidenceView view,
      Map<Path, String> namesByLogDir,
      ClusterMetadataLog metadata,
      BrokerCopies copies) {
    this.view = view;
    this.copies = copies;
    this.metadata = metadata;
    leaders = new LeadershipClaims(metadata);
    allLogDirs = List.copyOf(namesByLogDir.keySet());
    Map<String, Broker> byName = new HashMap<>();
    namesByLogDir.forEach((path, name) ->
        list(path)
            .ifPresent(
                listing -> add(listing, name, byName.computeIfAbsent(name, any -> new Broker()))));
  }

  private Optional<LogDirectory> list(Path logDir) {
    try {
      return FetchManifest.isIn(view, logDir) ? Optional.empty() : LogDirectory.list(view, logDir);
    } catch (IOException e) {
      return Optional.empty(); // UnreadFiles reports it
    }
  }

  private void add(LogDirectory listing, String name, Broker broker) {
    LogDir logDir = LogDir.readQuietly(listing);
    broker.listings.add(listing);
    broker.logDirs.add(logDir);
    brokersByLogDir.put(listing.path(), broker);
    for (PartitionDirectoryName each : listing.partitions()) {
      if (each.state() == PartitionDirectoryName.State.CURRENT) {
        sources
            .computeIfAbsent(each.partition(), any -> new ArrayList<>())
            .add(
                new ReplicaSource(
                    name, logDir, listing.path().resolve(each.name()), each.partition()));
      }
    }
  }

  private Stream<Broker> brokers() {
    return brokersByLogDir.values().stream().distinct();
  }

  private List<ReplicaSource> stoppedWith(TopicPartition partition) {
    return sources.getOrDefault(partition, List.of()).stream()
        .filter(source ->
            source.logDir().slim().isEmpty()
                && copies.settled(source).logDir().copy().wasStoppedCleanly())
        .toList();
  }

  /** Checks all invariants of a partition whose replicas nobody has opened. */
  public List<Violation> violationsIn(TopicPartition partition) {
    if (stoppedWith(partition).isEmpty()) {
      return List.of();
    }
    List<Violation> found = new ArrayList<>(ofPlacement(partition));
    try {
      found.addAll(ofUnopened(partition));
    } catch (IOException e) {
      return found; // UnreadFiles reports it
    }
    return found;
  }

  /** The notes for a command that only reads the records of a partition. */
  public List<NotExamined> doubtsAboutRecords(TopicPartition partition) {
    return violationsIn(partition).stream()
        .filter(each -> each.contradiction().doubtsRecords())
        .map(Violation::note)
        .toList();
  }

  private List<Violation> ofUnopened(TopicPartition partition) throws IOException {
    Map<Optional<KafkaUuid>, List<Replica>> byTopicId = new LinkedHashMap<>();
    try {
      for (ReplicaSource source : sources.get(partition)) {
        Optional<PartitionDirectory> listing = PartitionDirectory.list(view, source.directory());
        List<Replica> ofTopic =
            byTopicId.computeIfAbsent(LogWitnesses.topicIdOf(listing), any -> new ArrayList<>());
        if (!isUnassigned(source)) {
          ReplicaOpener.openLean(source, listing, new ArrayList<>(), new ArrayList<>())
              .ifPresent(ofTopic::add);
        }
      }
      List<Violation> found = new ArrayList<>();
      for (Map.Entry<Optional<KafkaUuid>, List<Replica>> topic : byTopicId.entrySet()) {
        found.addAll(ofLogs(partition, topic.getKey(), topic.getValue(), false));
      }
      return found;
    } finally {
      for (Replica replica : byTopicId.values().stream().flatMap(List::stream).toList()) {
        replica.close();
      }
    }
  }

  /**
   * Checks the invariants that replicas still have to meet when a comparison has found them
   * consistent.
   */
  public List<Violation> ofConsistent(
      TopicPartition partition, Optional<KafkaUuid> topicId, List<Replica> replicas)
      throws IOException {
    List<Violation> found = new ArrayList<>(ofPlacement(partition));
    found.addAll(ofLogs(partition, topicId, replicas, true));
    return found;
  }

  /**
   * Checks that the metadata log has the partition, and assigns it to the brokers that hold its
   * records.
   */
  public List<Violation> ofPlacement(TopicPartition partition) {
    List<Violation> found = new ArrayList<>();
    if (!metadata.isReadToTheEnd()
        || partition.topic().equals(InternalTopic.CLUSTER_METADATA.topic())) {
      return found;
    }
    for (ReplicaSource source : stoppedWith(partition)) {
      if (isUnassigned(source)
          || metadata.topic(partition.topic()).isEmpty()
          || metadata.isOnZooKeeper(source.logDir().meta())) {
        cluster()
            .contradictionOf(source)
            .ifPresent(each -> found.add(new Violation(source.name(), each)));
      }
    }
    return found;
  }

  private boolean isUnassigned(ReplicaSource source) {
    List<Integer> assigned = metadata.replicas(source.partition());
    return !assigned.isEmpty()
        && source.logDir().nodeId().filter(id -> !assigned.contains(id)).isPresent();
  }

  /** This reads the small files of all partitions, which a healthy cluster never needs. */
  private synchronized ClusterWitnesses cluster() {
    if (cluster == null) {
      cluster =
          new ClusterWitnesses(
              metadata,
              brokers()
                  .filter(broker -> broker.logDirs.get(0).slim().isEmpty())
                  .flatMap(broker ->
                      broker.logDirs.get(0).nodeId().stream()
                          .map(id -> new ClusterWitnesses.Node(id, broker.listings)))
                  .toList(),
              1);
    }
    return cluster;
  }

  /**
   * @param areConsistent whether all batches were read and agree, so that one replica stands for
   *     all
   */
  private List<Violation> ofLogs(
      TopicPartition partition,
      Optional<KafkaUuid> topicId,
      List<Replica> replicas,
      boolean areConsistent)
      throws IOException {
    List<Violation> found = new ArrayList<>();
    for (Contradiction each :
        LinkedFiles.amongDirectories(view, replicas.stream().map(Replica::directory).toList())) {
      found.add(new Violation(null, LinkedFiles.sharedByBrokers(each.doubted(), each.witness())));
    }
    List<LogWitnesses> logs = witnessesOf(partition, topicId, replicas);
    for (LogWitnesses log : logs) {
      LogBounds bounds = LogBounds.of(log, List.of());
      List<Contradiction> own =
          areConsistent ? log.besideSegments(bounds) : log.contradictions(bounds);
      List<Segment> segments = log.replica().segments();
      if (view.hasSeveralNames(segments.get(segments.size() - 1).log().path())) {
        brokersByLogDir
            .get(log.logDirs().get(0).path())
            .linkedSegmentOf(partition)
            .ifPresent(own::add);
      }
      own.forEach(each -> found.add(new Violation(log.replica().name(), each)));
    }
    for (LogWitnesses log : areConsistent ? logs.stream().limit(1).toList() : logs) {
      if (found.isEmpty()) {
        againstMetadata(log)
            .ifPresent(each ->
                found.add(new Violation(areConsistent ? null : log.replica().name(), each)));
      }
    }
    return found;
  }

  private List<LogWitnesses> witnessesOf(
      TopicPartition partition, Optional<KafkaUuid> topicId, List<Replica> replicas)
      throws IOException {
    List<PartitionEvent> history = LogWitnesses.historyOf(metadata, partition, topicId);
    List<LogWitnesses> logs = new ArrayList<>();
    for (ReplicaSource source : stoppedWith(partition)) {
      Broker broker = brokersByLogDir.get(source.logDir().path());
      Path directory = source.directory().toAbsolutePath().normalize();
      for (Replica replica : replicas) {
        if (replica.directory().toAbsolutePath().normalize().equals(directory)) {
          List<Replica> others = new ArrayList<>(replicas);
          others.removeIf(other -> other == replica || other.fetched().isPresent());
          logs.add(
              new LogWitnesses(
                  partition,
                  replica,
                  broker.logDirs,
                  metadata,
                  history,
                  broker.isMetadataCurrent(),
                  others));
        }
      }
    }
    return logs;
  }

  private Optional<Contradiction> againstMetadata(LogWitnesses log) throws IOException {
    MetadataAge age = new MetadataAge(log);
    if (!age.isDescribed()) {
      return Optional.empty();
    }
    Optional<String> why = leaders.whyOfOtherLeaders(log.replica(), log.history());
    if (why.isEmpty() && log.others().stream().allMatch(other -> other.lastStop().isKnownClean())) {
      why = leaders.whyAllOlder(log);
    }
    return why.isEmpty()
        ? age.olderThanTopic()
        : Optional.of(
            new Contradiction(
                Invariant.LEADER_EPOCHS,
                log.replica().directory(),
                metadata.directory().orElseThrow(),
                why.get(),
                true));
  }
}
