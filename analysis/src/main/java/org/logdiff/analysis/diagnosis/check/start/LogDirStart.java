package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.DamageKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * What a broker does with one log dir when it starts. Source: {@code
 * KafkaRaftServer.initializeLogDirs}, {@code LogManager.loadLogs}, Kafka 4.4.0.
 */
public final class LogDirStart {
  /** {@code DirectoryId.reserved}. */
  private static final int RESERVED_IDS = 100;

  private final LogDirectory listing;
  private final ClusterMetadataLog metadata;
  private final Optional<MetaProperties> meta;
  private final Optional<QuotedStart> quoted;
  private final ActiveSegments active;
  private final Map<OffsetCheckpoint.Kind, Map<TopicPartition, Long>> checkpoints =
      new EnumMap<>(OffsetCheckpoint.Kind.class);
  private final Set<String> cleanedTopics = new HashSet<>();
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
    active = new ActiveSegments(listing.view());
    quoted = QuotedStart.in(listing.view(), path());
    if (quoted.isPresent()) {
      hazards.addAll(quoted.get().hazards());
      return;
    }
    readMetaProperties();
    for (OffsetCheckpoint.Kind kind : OffsetCheckpoint.Kind.values()) {
      try {
        checkpoints.put(kind, BrokerTexts.offsets(listing.view(), path().resolve(kind.fileName())));
      } catch (LoadFailure e) {
        hazards.add(e.hazard());
      }
    }
    stored(OffsetCheckpoint.Kind.CLEANER)
        .keySet()
        .forEach(cleaned -> cleanedTopics.add(cleaned.topic()));
    listing.entries().stream()
        .filter(DirectoryEntry::isDirectory)
        .flatMap(entry -> ifForeign(entry.path()).stream())
        .forEach(hazards::add);
    readBootstrap();
  }

  /** Those of the log dir's own files and of the names in it. */
  List<Hazard> ownHazards() {
    return Stream.concat(hazards.stream(), MacFileHazard.inListedPartitions(listing).stream())
        .toList();
  }

  /**
   * Those that need no log to be loaded.
   *
   * @param account of the broker, with all its log dirs
   * @throws IOException if a directory cannot be read
   */
  public List<Hazard> hazards(BrokerAccount account) throws IOException {
    List<Hazard> all = new ArrayList<>(hazards);
    if (quoted.isEmpty()) {
      MacFileHazard.in(listing).ifPresent(all::add);
    }
    UnservedDirectories leftovers = new UnservedDirectories(listing.view(), metadata);
    for (PartitionDirectoryName name : listing.partitions()) {
      if (quoted.isPresent()
          || name.state() == PartitionDirectoryName.State.CURRENT
          || name.state() == PartitionDirectoryName.State.FUTURE) {
        continue;
      }
      try {
        for (Entry entry : account.of(name.partition()).entries()) {
          if (entry.directory().equals(path().resolve(name.name()))) {
            leftovers.addLeftover(name.partition(), entry);
            if (entry.reason() == Reason.SET_ASIDE) {
              all.add(holdsRecords(name.partition(), entry));
            }
          }
        }
      } catch (NoSuchFileException e) {
        continue; // a running broker has just deleted it
      }
    }
    all.addAll(leftovers.hazards(path()));
    return all;
  }

  /** What drops out of one of its directories. */
  public AccountedLog account(
      LoadedLog log, BrokerAccount account, List<BrokerAccount> beside, long atMs)
      throws IOException {
    return quoted.isPresent()
        ? quoted
            .get()
            .accounts()
            .getOrDefault(log.directory().getFileName().toString(), AccountedLog.NOTHING)
        : LogAccounting.of(listing.view(), account, beside, metadata, log, active, atMs);
  }

  public Path path() {
    return listing.path();
  }

  public Optional<MetaProperties> meta() {
    return meta;
  }

  public List<PartitionDirectoryName> partitions() {
    return listing.partitions().stream()
        .filter(name -> quoted.isEmpty() || quoted.get().logs().containsKey(name.name()))
        .toList();
  }

  public boolean isQuoted() {
    return quoted.isPresent();
  }

  /** Whether it is a slim copy that was made of some partitions only. */
  public boolean isPartial() {
    return SlimCopies.of(listing.view()).holding(path()).filter(SlimCopy::isPartial).isPresent();
  }

  /** The partitions of which a slim copy cannot tell. */
  public Predicate<TopicPartition> notReplayed() {
    Set<PartitionDirectoryName> replayed = Set.copyOf(partitions());
    Set<TopicPartition> others =
        listing.partitions().stream()
            .filter(name -> !replayed.contains(name))
            .map(PartitionDirectoryName::partition)
            .collect(Collectors.toSet());
    return partition ->
        others.contains(partition)
            || SlimCopies.of(listing.view())
                .holding(path())
                .filter(copy -> copy.isOnlyWitness(partition))
                .isPresent();
  }

  /** What is to be said if it is a slim copy. */
  public Optional<NotExamined> remark(String broker) {
    return SlimCopies.of(listing.view())
        .holding(path())
        .map(copy -> {
          boolean isWhole = !isPartial() && partitions().size() == listing.partitions().size();
          return new NotExamined(
              broker,
              "its start",
              "taken from the simulation that logdiff collect ran on the broker; --at and --config change nothing here"
                  + (isWhole
                      ? ""
                      : ". Not all partitions were simulated: run logdiff start on the broker"),
              !isWhole,
              isWhole);
        });
  }

  public boolean wasClean() {
    return hasCleanShutdownFile(listing);
  }

  public static boolean hasCleanShutdownFile(LogDirectory listing) {
    return listing.brokerFiles().stream()
        .anyMatch(file -> file.name().equals(CleanShutdownMarker.FILE_NAME));
  }

  Map<TopicPartition, Long> stored(OffsetCheckpoint.Kind kind) {
    return checkpoints.getOrDefault(kind, Map.of());
  }

  public LoadedLog load(PartitionDirectoryName name, boolean wasClean, GivenConfig given, long atMs)
      throws IOException {

    return load(
        name, wasClean, new PartitionStart(meta, metadata, given, cleanedTopics::contains, atMs));
  }

  public LoadedLog load(PartitionDirectoryName name, boolean wasClean, PartitionStart start)
      throws IOException {
    if (quoted.isPresent()) {
      return quoted.get().logs().get(name.name());
    }
    Path directory = path().resolve(name.name());
    if (name.state() == PartitionDirectoryName.State.DELETE) {
      return new LoadedLog(
          name.partition(), directory, LoadedLog.Use.DELETED, -1, -1, List.of(), List.of());
    }
    PartitionDirectory files = PartitionDirectory.listExisting(listing.view(), directory);
    active.note(directory, files);
    return start.of(
        listing.view(),
        directory,
        files.entries(),
        name,
        wasClean,
        stored(OffsetCheckpoint.Kind.RECOVERY_POINT).getOrDefault(name.partition(), 0L),
        stored(OffsetCheckpoint.Kind.LOG_START).getOrDefault(name.partition(), 0L),
        false);
  }

  public static Optional<Hazard> ifForeign(Path directory) {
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
              "it is missing, and only a ZooKeeper-mode broker creates it by itself"));
    }
    listing.metaProperties().damages().stream()
        .filter(
            damage -> damage.kind() != DamageKind.FIELD || !damage.field().equals("directory.id"))
        .limit(1)
        .forEach(damage ->
            hazards.add(new Hazard(Hazard.Cause.META_PROPERTIES, file, damage.toString())));
    if (listing.hasMetaProperties() && listing.metaProperties().damages().isEmpty()) {
      meta.filter(own -> own.nodeId().isEmpty())
          .ifPresent(own ->
              hazards.add(
                  new Hazard(
                      Hazard.Cause.META_PROPERTIES,
                      file,
                      "it has no node id, and only a ZooKeeper-mode broker adds one")));
      meta.flatMap(MetaProperties::directoryId)
          .filter(id -> id.mostSignificantBits() == 0 && id.leastSignificantBits() < RESERVED_IDS)
          .ifPresent(id ->
              hazards.add(
                  new Hazard(
                      Hazard.Cause.META_PROPERTIES, file, "its directory.id is a reserved one")));
    }
  }

  /** Every KRaft node reads the one beside its metadata log, although only a new quorum uses it. */
  private void readBootstrap() throws IOException {
    Path file = path().resolve(LogDirectory.BOOTSTRAP_CHECKPOINT_FILE_NAME);
    if (!listing.partitions(PartitionStart.METADATA).isEmpty()
        && !metadata.isOnZooKeeper(meta)
        && listing.view().describe(file) != null) {
      try {
        RaftRecords.readBootstrap(listing.view(), file);
      } catch (LoadFailure e) {
        hazards.add(e.hazard());
      }
    }
  }

  private Hazard holdsRecords(TopicPartition partition, Entry entry) throws IOException {
    boolean hasNoId =
        listing.view().describe(entry.directory().resolve(PartitionMetadata.FILE_NAME)) == null;
    return new Hazard(
            entry.location() == Location.STRAY_DIRECTORY
                ? Hazard.Cause.STRAY_HOLDS_RECORDS
                : Hazard.Cause.DELETE_DIRECTORY_HOLDS_RECORDS,
            entry.directory(),
            entry.offsets(),
            "it holds %s (%s)%s; %s"
                .formatted(
                    Shown.partition(partition),
                    PartitionCopy.of(listing.view(), entry.directory(), partition).extent(),
                    hasNoId ? " and has no partition.metadata" : "",
                    entry.why()))
        .withTopicId(metadata.topic(partition.topic()).map(TopicHistory::topicId));
  }
}
