package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.invariant.ForeignLogs;
import org.logdiff.analysis.diagnosis.invariant.LogWitnesses;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.SegmentsAtStart;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;

/**
 * The account of one broker's records. It keeps only the listings of the log dirs; the account of a
 * partition is drawn up when it is asked for, from the ends of its segments. Threads may share it.
 */
public final class BrokerAccount {
  private final EvidenceView view;
  private final ClusterMetadataLog metadata;
  private final GivenConfig given;
  private final List<LogDir> logDirs = new ArrayList<>();
  private final Map<TopicPartition, ReplicaSource> inUse = new HashMap<>();
  private final Map<TopicPartition, List<Path>> setAside = new HashMap<>();
  private final Optional<Integer> nodeId;
  private final List<LogDirectory> listings = new ArrayList<>();
  private long lastWriteMs;
  private UploadHistory uploads;
  private ForeignLogs foreign;
  private List<Path> allLogDirs = List.of();
  private boolean isMetadataCurrent;

  /**
   * @param logDirs all that were given of one broker; none for a partition directory by itself
   * @param metadata read for at least the topics that will be asked for
   * @throws IOException if a log dir cannot be listed
   */
  public BrokerAccount(
      EvidenceView view, List<Path> logDirs, ClusterMetadataLog metadata, GivenConfig given)
      throws IOException {
    this.view = view;
    this.metadata = metadata;
    this.given = given;
    foreign = new ForeignLogs(view, logDirs, metadata);
    for (Path path : logDirs) {
      Optional<LogDirectory> listing = LogDirectory.list(view, path);
      if (listing.isPresent()) {
        add(listing.get());
      }
    }
    nodeId = this.logDirs.stream().flatMap(logDir -> logDir.nodeId().stream()).findFirst();
  }

  private BrokerAccount(EvidenceView view, ClusterMetadataLog metadata, GivenConfig given) {
    this.view = view;
    this.metadata = metadata;
    this.given = given;
    foreign = new ForeignLogs(view, List.of(), metadata);
    nodeId = Optional.empty();
  }

  /** For replicas whose log dirs are not known. */
  public static BrokerAccount withoutLogDirs(
      EvidenceView view, ClusterMetadataLog metadata, GivenConfig given) {
    return new BrokerAccount(view, metadata, given);
  }

  /** Each command reports damaged checkpoints in its own way, so their notes are dropped here. */
  private void add(LogDirectory listing) {
    LogDir logDir = LogDir.readQuietly(listing);
    logDirs.add(logDir);
    listings.add(listing);
    lastWriteMs = Math.max(lastWriteMs, lastWriteMs(listing.brokerFiles()));
    for (PartitionDirectoryName name : listing.partitions()) {
      Path directory = listing.path().resolve(name.name());
      if (name.state() == PartitionDirectoryName.State.CURRENT) {
        inUse.putIfAbsent(
            name.partition(), new ReplicaSource("", logDir, directory, name.partition()));
      } else {
        setAside.computeIfAbsent(name.partition(), none -> new ArrayList<>()).add(directory);
      }
    }
  }

  /**
   * Takes the log dirs of the other nodes as evidence too. Call it before the account is shared.
   *
   * @param all the log dirs of all nodes that were given, including this broker's
   * @param ofAll made of the same log dirs
   * @throws IOException if a log dir cannot be read
   */
  public BrokerAccount among(Collection<Path> all, ForeignLogs ofAll) throws IOException {
    foreign = ofAll;
    allLogDirs = List.copyOf(all);
    isMetadataCurrent = LogWitnesses.isCurrent(view, metadata, logDirs, all);
    return this;
  }

  /** Of the other brokers, takes only the replicas of a log that is set aside or doubted here. */
  public BrokerAccount beside(Collection<Path> otherLogDirs) {
    allLogDirs = List.copyOf(otherLogDirs);
    foreign.findReplicasIn(otherLogDirs);
    return this;
  }

  /** Takes the uploads that the caller has read, which may include those of other brokers. */
  public synchronized BrokerAccount knowing(UploadHistory history) {
    uploads = history;
    return this;
  }

  /** Read for the first tiered partition. An entry that cannot be read can only add doubt. */
  private synchronized UploadHistory uploads() throws IOException {
    if (uploads == null) {
      uploads = new UploadHistory(listings, new ArrayList<>());
    }
    return uploads;
  }

  /** A directory in one of these log dirs, with what its log dir's own files say. */
  public ReplicaSource sourceOf(String name, TopicPartition partition, Path directory) {
    return new ReplicaSource(
        name,
        logDirs.stream()
            .filter(logDir -> logDir.path().resolve(directory.getFileName()).equals(directory))
            .findFirst()
            .orElseGet(() -> LogDir.unknown(view, directory)),
        directory,
        partition);
  }

  /** Those that have a directory of any kind. */
  public SortedSet<TopicPartition> partitions() {
    SortedSet<TopicPartition> all = new TreeSet<>(inUse.keySet());
    all.addAll(setAside.keySet());
    return all;
  }

  /**
   * The account of a partition in these log dirs, without other replicas.
   *
   * @throws IOException if a file cannot be read
   */
  public PartitionAccount of(TopicPartition partition) throws IOException {
    return of(partition, List.of());
  }

  /**
   * The account of a partition in these log dirs, with the replicas of other brokers. Of a running
   * broker, only a replica that begins at an earlier offset counts.
   *
   * @throws IOException if a file cannot be read
   */
  public PartitionAccount of(TopicPartition partition, List<BrokerAccount> beside)
      throws IOException {
    ReplicaSource source = inUse.get(partition);
    Optional<PartitionDirectory> listing = source == null ? Optional.empty() : list(source);
    List<Replica> opened = new ArrayList<>();
    try (Replica replica = source == null ? null : open(source, listing).orElse(null)) {
      long start = replica == null ? 0 : replica.logStartOffset();
      List<BrokerAccount> others = replica == null ? List.of() : beside;
      Optional<KafkaUuid> topicId =
          others.isEmpty() ? Optional.empty() : LogWitnesses.topicIdOf(listing);
      for (BrokerAccount broker : others) {
        ReplicaSource other = broker.inUse.get(partition);
        if (other == null || (start == 0 && other.logDir().fetched().isPresent())) {
          continue;
        }
        Optional<PartitionDirectory> files = list(other);
        if (LogWitnesses.topicIdOf(files).equals(topicId)) {
          String name = broker.nodeId.map(id -> "broker " + id).orElse("another broker");
          open(new ReplicaSource(name, other.logDir(), other.directory(), partition), files)
              .ifPresent(opened::add);
        }
      }
      return of(
          partition,
          Optional.ofNullable(replica),
          opened.stream()
              .filter(other -> other.fetched().isEmpty() || other.logStartOffset() < start)
              .toList());
    } finally {
      for (Replica other : opened) {
        other.close();
      }
    }
  }

  private static Optional<PartitionDirectory> list(ReplicaSource source) throws IOException {
    return PartitionDirectory.list(source.view(), source.directory());
  }

  private static Optional<Replica> open(ReplicaSource source, Optional<PartitionDirectory> listing)
      throws IOException {
    return ReplicaOpener.openLean(source, listing, new ArrayList<>(), new ArrayList<>());
  }

  /**
   * The account of a partition whose replica the caller has opened.
   *
   * @param replica any directory or single segment; it counts as the directory in use
   * @param others the replicas of the same partition on other brokers; may be empty
   * @throws IOException if a file cannot be read
   */
  public PartitionAccount of(TopicPartition partition, Replica replica, List<Replica> others)
      throws IOException {
    return of(partition, Optional.of(replica), others);
  }

  private PartitionAccount of(
      TopicPartition partition, Optional<Replica> replica, List<Replica> others)
      throws IOException {
    Optional<PartitionDirectory> listing =
        replica.isEmpty()
            ? Optional.empty()
            : PartitionDirectory.list(view, replica.get().directory());
    PartitionSurroundings evidence = evidenceOf(partition, listing);
    PartitionAccount ofLog =
        replica.isPresent()
            ? LogEntries.of(
                evidence, witnessesOf(evidence, replica.get(), others), listing, foreign)
            : new PartitionAccount(partition, List.of(), List.of(), 0, 0, 0);
    List<Entry> entries = new ArrayList<>(ofLog.entries());
    for (Path directory : setAside.getOrDefault(partition, List.of())) {
      if (replica.filter(own -> isSame(own.directory(), directory)).isEmpty()) {
        SetAsideDirectory.entryOf(view, evidence, directory, replica, allLogDirs)
            .ifPresent(entries::add);
      }
    }
    return new PartitionAccount(
        partition,
        entries,
        ofLog.contradictions(),
        ofLog.logStartOffset(),
        ofLog.logEndOffset(),
        ofLog.storedEndOffset());
  }

  private LogWitnesses witnessesOf(
      PartitionSurroundings evidence, Replica replica, List<Replica> others) {
    return new LogWitnesses(
        evidence.partition(),
        replica,
        logDirs,
        metadata,
        evidence.history(),
        isMetadataCurrent,
        others);
  }

  /**
   * The entry for the first segments of a directory in use, which retention is about to delete.
   *
   * @param count of those segments
   * @return empty if they hold no offsets
   * @throws IOException if a file cannot be read
   */
  public Optional<Entry> expiring(TopicPartition partition, int count, long atMs)
      throws IOException {
    ReplicaSource source = inUse.get(partition);
    try (Replica replica = source == null ? null : open(source, list(source)).orElse(null)) {
      Optional<PartitionDirectory> listing =
          replica == null ? Optional.empty() : PartitionDirectory.list(view, source.directory());
      if (listing.isEmpty()) {
        return Optional.empty();
      }
      List<SegmentFiles> segments = SegmentsAtStart.of(listing.get()).segments();
      long end =
          count < segments.size() ? segments.get(count).baseOffset() : replica.logEndOffset();
      if (count > segments.size() || end <= replica.logStartOffset()) {
        return Optional.empty();
      }
      Expiry.Judgement judgement =
          new Expiry(evidenceOf(partition, listing), segments, replica).of(count, atMs);
      return Optional.of(
          new Entry(
              new OffsetRange(replica.logStartOffset(), end - 1),
              Location.LIVE_SEGMENTS,
              source.directory(),
              judgement.reason(),
              judgement.why()));
    }
  }

  /** Whether retention limits are set for the partition's topic, and not only assumed. */
  public boolean knowsRetention(TopicPartition partition) {
    return configOf(partition, Optional.empty())
        .last(nodeId)
        .value(ConfigKey.RETENTION_MS)
        .isKnown();
  }

  /** Whether the metadata says that a replica has every committed record of its partition. */
  public boolean hasAllCommitted(TopicPartition partition, Replica replica) throws IOException {
    return evidenceOf(partition, PartitionDirectory.list(view, replica.directory()))
        .hasAllCommitted(replica.nodeId());
  }

  private static boolean isSame(Path one, Path other) {
    return one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
  }

  private PartitionSurroundings evidenceOf(
      TopicPartition partition, Optional<PartitionDirectory> listing) throws IOException {
    Optional<KafkaUuid> topicId = LogWitnesses.topicIdOf(listing);
    TopicConfiguration config = configOf(partition, topicId.flatMap(metadata::topic));
    return new PartitionSurroundings(
        partition,
        nodeId,
        logDirs.stream()
            .flatMap(logDir -> logDir.meta().flatMap(MetaProperties::directoryId).stream())
            .collect(Collectors.toSet()),
        metadata,
        config,
        config.isTiered().orElse(false)
            ? uploads().uploadedEndOffset(topicId, partition)
            : OptionalLong.empty(),
        LogWitnesses.historyOf(metadata, partition, topicId),
        isMetadataCurrent,
        Math.max(lastWriteMs, listing.map(own -> lastWriteMs(own.entries())).orElse(0L)));
  }

  /**
   * @param topic the one with the directory's topic id; if empty, the latest one of that name
   */
  private TopicConfiguration configOf(TopicPartition partition, Optional<TopicHistory> topic) {
    String name = partition.topic();
    return TopicConfiguration.of(
        name,
        given,
        metadata,
        topic.or(() -> metadata.topic(name)),
        logDirs.stream().anyMatch(logDir -> logDir.hasCleaned(name)));
  }

  private static long lastWriteMs(List<DirectoryEntry> files) {
    return files.stream().mapToLong(DirectoryEntry::lastModifiedMs).max().orElse(0);
  }
}
