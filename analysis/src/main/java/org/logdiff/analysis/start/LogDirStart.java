package org.logdiff.analysis.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.PartitionCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.slim.SlimCopies;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.DamageKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * What a broker does with one log dir when it starts. Source: {@code
 * KafkaRaftServer.initializeLogDirs}, {@code LogManager.loadLogs}, Kafka 4.4.0.
 */
public final class LogDirStart {
  private final LogDirectory listing;
  private final ClusterMetadataLog metadata;
  private final Optional<MetaProperties> meta;
  private final Optional<QuotedStart> quoted;
  private final Map<OffsetCheckpoint.Kind, Map<TopicPartition, Long>> checkpoints =
      new EnumMap<>(OffsetCheckpoint.Kind.class);
  private final List<Hazard> hazards = new ArrayList<>();

  /**
   * Reads the log dir's own files and the names in it.
   *
   * @throws IOException if they cannot be read
   */
  public LogDirStart(LogDirectory listing, ClusterMetadataLog metadata) throws IOException {
    this.listing = listing;
    this.metadata = metadata;
    meta = listing.metaProperties().value();
    quoted = QuotedStart.in(path());
    if (quoted.isPresent()) {
      hazards.addAll(quoted.get().hazards());
      return;
    }
    readMetaProperties();
    for (OffsetCheckpoint.Kind kind : OffsetCheckpoint.Kind.values()) {
      try {
        checkpoints.put(kind, BrokerTexts.offsets(path().resolve(kind.fileName())));
      } catch (LoadFailure e) {
        hazards.add(e.hazard());
      }
    }
    listing.entries().stream()
        .filter(DirectoryEntry::isDirectory)
        .flatMap(entry -> ifForeign(entry.path()).stream())
        .forEach(hazards::add);
    listing.partitions().stream()
        .filter(name -> name.state() == PartitionDirectoryName.State.STRAY)
        .forEach(this::lookIntoStray);
  }

  /** Those that need no log to be loaded. */
  public List<Hazard> hazards() {
    return List.copyOf(hazards);
  }

  Path path() {
    return listing.path();
  }

  Optional<MetaProperties> meta() {
    return meta;
  }

  List<PartitionDirectoryName> partitions() {
    return listing.partitions().stream()
        .filter(name -> quoted.isEmpty() || quoted.get().logs().containsKey(name.name()))
        .toList();
  }

  boolean isQuoted() {
    return quoted.isPresent();
  }

  /** The partitions of which a slim copy cannot tell. */
  Predicate<TopicPartition> notReplayed() {
    Set<PartitionDirectoryName> replayed = Set.copyOf(partitions());
    Set<TopicPartition> others =
        listing.partitions().stream()
            .filter(name -> !replayed.contains(name))
            .map(PartitionDirectoryName::partition)
            .collect(Collectors.toSet());
    return partition -> others.contains(partition) || SlimCopies.isOnlyWitness(path(), partition);
  }

  /** What is to be said if it is a slim copy. */
  Optional<NotExamined> remark(String broker) {
    return SlimCopies.holding(path())
        .map(
            copy -> {
              boolean isWhole =
                  copy.manifest().selection().takesAll()
                      && partitions().size() == listing.partitions().size();
              return new NotExamined(
                  broker,
                  "its start",
                  "quoted from the replay that logdiff collect has run on the broker; --at and --config change nothing here"
                      + (isWhole
                          ? ""
                          : ". Not all partitions were replayed: run logdiff start on the broker"),
                  !isWhole,
                  isWhole);
            });
  }

  boolean wasClean() {
    return listing.brokerFiles().stream()
        .anyMatch(file -> file.name().equals(CleanShutdownMarker.FILE_NAME));
  }

  Map<TopicPartition, Long> stored(OffsetCheckpoint.Kind kind) {
    return checkpoints.getOrDefault(kind, Map.of());
  }

  LoadedLog load(PartitionDirectoryName name, boolean wasClean, GivenConfig given, long atMs)
      throws IOException {
    return load(name, wasClean, new PartitionStart(meta, metadata, given, atMs));
  }

  LoadedLog load(PartitionDirectoryName name, boolean wasClean, PartitionStart start)
      throws IOException {
    if (quoted.isPresent()) {
      return quoted.get().logs().get(name.name());
    }
    Path directory = path().resolve(name.name());
    if (name.state() == PartitionDirectoryName.State.DELETE) {
      return new LoadedLog(
          name.partition(), directory, LoadedLog.Use.DELETED, -1, -1, List.of(), List.of());
    }
    return start.of(
        directory,
        name,
        wasClean,
        stored(OffsetCheckpoint.Kind.RECOVERY_POINT).getOrDefault(name.partition(), 0L),
        stored(OffsetCheckpoint.Kind.LOG_START).getOrDefault(name.partition(), 0L),
        false);
  }

  static Optional<Hazard> ifForeign(Path directory) {
    String name = directory.getFileName().toString();
    return name.equals(LogDirectory.REMOTE_LOG_INDEX_CACHE)
            || PartitionDirectoryName.parse(name).isPresent()
        ? Optional.empty()
        : Optional.of(
            new Hazard(
                Hazard.Cause.FOREIGN_NAME,
                directory,
                "it is a directory, and its name is not that of a partition"));
  }

  private void readMetaProperties() throws IOException {
    Path file = path().resolve(MetaProperties.FILE_NAME);
    if (!listing.hasMetaProperties()) {
      hazards.add(
          new Hazard(
              Hazard.Cause.META_PROPERTIES,
              file,
              "it is missing, and only a broker with ZooKeeper writes it by itself"));
    }
    listing.metaProperties().damages().stream()
        .filter(
            damage -> damage.kind() != DamageKind.FIELD || !damage.field().equals("directory.id"))
        .limit(1)
        .forEach(
            damage ->
                hazards.add(new Hazard(Hazard.Cause.META_PROPERTIES, file, damage.toString())));
  }

  /**
   * A start without partition.metadata has set the records aside, and nothing has filled the new
   * directory.
   */
  private void lookIntoStray(PartitionDirectoryName name) {
    TopicPartition partition = name.partition();
    PartitionCopy stray = PartitionCopy.of(path().resolve(name.name()), partition);
    PartitionCopy current = PartitionCopy.of(path().resolve(partition.toString()), partition);
    if (current.logEndOffset() >= 0
        && stray.logEndOffset() > current.logEndOffset()
        && hasNoTopicId(stray.directory())) {
      hazards.add(
          new Hazard(
              Hazard.Cause.STRAY_HOLDS_RECORDS,
              stray.directory(),
              "it holds "
                  + partition
                  + " ("
                  + stray.extent()
                  + ") and has no partition.metadata; the directory in use has less ("
                  + current.extent()
                  + ")"
                  + metadata
                      .topic(partition.topic())
                      .map(topic -> "; by the metadata the topic's id is " + topic.topicId())
                      .orElse("")));
    }
  }

  private static boolean hasNoTopicId(Path directory) {
    try {
      return ReadOnlyFile.describe(directory.resolve(PartitionMetadata.FILE_NAME)) == null;
    } catch (IOException e) {
      return false; // loading it says why
    }
  }
}
