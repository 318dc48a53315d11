package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * What a broker does with one partition directory when it starts. Source: {@code
 * LogManager.loadLog}, {@code KafkaRaftLog.createLog}, Kafka 4.4.0.
 *
 * @param meta of its log dir; empty if that cannot be read
 * @param cleaned whether its log dir's cleaner-offset-checkpoint names a topic
 * @param atMs when it starts; milliseconds since 1970
 */
public record PartitionStart(
    Optional<MetaProperties> meta,
    ClusterMetadataLog metadata,
    GivenConfig given,
    Predicate<String> cleaned,
    long atMs,
    CleanerProfile version) {
  public static final String METADATA_TOPIC = "__cluster_metadata";
  public static final TopicPartition METADATA = new TopicPartition(METADATA_TOPIC, 0);

  /** Of the version that the broker has registered with; else of the latest. */
  PartitionStart(
      Optional<MetaProperties> meta,
      ClusterMetadataLog metadata,
      GivenConfig given,
      Predicate<String> cleaned,
      long atMs) {
    this(
        meta,
        metadata,
        given,
        cleaned,
        atMs,
        meta.flatMap(own -> metadata.metadataVersion(own.nodeId().orElse(-1)))
            .map(CleanerProfile::ofMetadataVersion)
            .orElse(CleanerProfile.V4_4));
  }

  /**
   * What goes wrong with a replica that the caller has read whole; nothing if its log dir's own
   * files were not given.
   *
   * @param isIntact whether no damage was found in its log
   * @throws IOException if the medium fails
   */
  public static List<Hazard> hazardsOf(
      ReplicaSource source, ClusterMetadataLog metadata, GivenConfig given, boolean isIntact)
      throws IOException {
    return of(source, Optional.empty(), metadata, given, isIntact)
        .map(LoadedLog::hazards)
        .orElse(List.of());
  }

  /**
   * @param listing of the directory, if the caller has one. It is used only if the broker has
   *     stopped, since a running broker changes the files
   */
  static Optional<LoadedLog> of(
      ReplicaSource source,
      Optional<PartitionDirectory> listing,
      ClusterMetadataLog metadata,
      GivenConfig given,
      boolean isIntact)
      throws IOException {
    LogDir logDir = source.logDir();
    String topic = source.partition().topic();
    if (logDir.meta().isEmpty()
        || (logDir.stoppedCleanly().isEmpty() && !topic.equals(METADATA_TOPIC))) {
      return Optional.empty();
    }
    Optional<QuotedStart> quoted = QuotedStart.in(logDir.view(), logDir.path());
    return quoted.isPresent()
        ? quoted.map(start -> start.logs().get(source.partition().toString()))
        : unlessChanged(
            source.view(),
            source.directory(),
            () ->
                new PartitionStart(
                        logDir.meta(),
                        metadata,
                        given,
                        logDir::hasCleaned,
                        System.currentTimeMillis())
                    .of(
                        source.view(),
                        source.directory(),
                        listing.isPresent() && logDir.stoppedCleanly().orElse(false)
                            ? listing.get().entries()
                            : PartitionDirectory.listExisting(source.view(), source.directory())
                                .entries(),
                        PartitionDirectoryName.parse(source.partition().toString()).orElseThrow(),
                        logDir.stoppedCleanly().orElse(false),
                        LogDir.entry(logDir.recoveryPoints(), source.partition()).orElse(0),
                        LogDir.entry(logDir.logStartOffsets(), source.partition()).orElse(0),
                        isIntact));
  }

  /** The metadata log of a log dir; empty if a running node has changed it meanwhile. */
  public static Optional<LoadedLog> metadataLog(
      EvidenceView view, Path logDir, Optional<MetaProperties> meta, ClusterMetadataLog metadata)
      throws IOException {
    Optional<QuotedStart> quoted = QuotedStart.in(view, logDir);
    if (quoted.isPresent()) {
      return Optional.ofNullable(quoted.get().logs().get(METADATA.toString()));
    }
    Path directory = logDir.resolve(METADATA.toString());
    return unlessChanged(
        view,
        directory,
        () ->
            new PartitionStart(meta, metadata, GivenConfig.NONE, topic -> false, 0)
                .of(
                    view,
                    directory,
                    view.list(directory),
                    PartitionDirectoryName.parse(METADATA.toString()).orElseThrow(),
                    false,
                    0,
                    0,
                    false));
  }

  interface Replay {
    LoadedLog run() throws IOException;
  }

  /**
   * Empty if the start goes wrong while a broker writes to the directory, since that broker will
   * start with other files. Few starts go wrong, so only those are replayed between two listings.
   */
  static Optional<LoadedLog> unlessChanged(EvidenceView view, Path directory, Replay replay)
      throws IOException {
    try {
      LoadedLog first = replay.run();
      if (first.hazards().isEmpty()) {
        return Optional.of(first);
      }
      Optional<PartitionDirectory> before = PartitionDirectory.listAgain(view, directory);
      LoadedLog log = replay.run();
      return log.hazards().isEmpty()
              || PartitionDirectory.listAgain(view, directory)
                  .flatMap(after -> before.map(after::isSameListing))
                  .orElse(false)
          ? Optional.of(log)
          : Optional.empty();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  LoadedLog of(
      EvidenceView view,
      Path directory,
      List<DirectoryEntry> entries,
      PartitionDirectoryName name,
      boolean wasClean,
      long recoveryPoint,
      long logStartOffset,
      boolean isKnownIntact)
      throws IOException {
    TopicPartition partition = name.partition();
    boolean isMetadata = partition.topic().equals(METADATA_TOPIC);
    ReplicaConfig config =
        TopicConfiguration.of(
                partition.topic(),
                given,
                metadata,
                metadata.topic(partition.topic()),
                cleaned.test(partition.topic()))
            .last(nodeId());
    List<Hazard> hazards = new ArrayList<>();
    try {
      // The metadata log is opened as after a crash each time, and no checkpoint names it.
      LogLoading log =
          new LogLoading(
              view,
              directory,
              entries,
              new LogLoading.Given(
                  wasClean && !isMetadata,
                  recoveryPoint,
                  logStartOffset,
                  config.longValue(ConfigKey.INDEX_INTERVAL_BYTES),
                  isKnownIntact,
                  version),
              hazards);
      Optional<KafkaUuid> topicId =
          BrokerTexts.topicId(view, directory.resolve(PartitionMetadata.FILE_NAME));
      LoadedLog.Use use = isMetadata ? LoadedLog.Use.SERVED : use(name, topicId);
      int expired = 0;
      String assumed = null;
      RaftLog raft = null;
      if (isMetadata) {
        // No recovery point says what was flushed; after a clean shutdown all was, so nothing is
        // merely torn.
        if (wasClean
            && hazards.isEmpty()
            && log.segments(0).stream()
                .anyMatch(segment -> segment.fate() == LoadedLog.Fate.TRUNCATED)) {
          hazards.add(
              new Hazard(
                  Hazard.Cause.METADATA_TRUNCATED,
                  log.kept().get(log.kept().size() - 1).log.path(),
                  "it ends in damage, from offset " + log.logEndOffset() + " on"));
        }
        hazards.replaceAll(hazard ->
            new Hazard(
                Hazard.Cause.METADATA_TRUNCATED, hazard.path(), hazard.offsets(), hazard.seen()));
        // On ZooKeeper it is left from a migration, and nothing opens it as a raft log.
        if (!metadata.isOnZooKeeper(meta)) {
          raft = new RaftStart(view, directory, log, hazards).replay(nodeId(), topicId);
        }
      } else if (use == LoadedLog.Use.SERVED) {
        Retention retention = new Retention(log, config, atMs);
        expired = isKnownIntact ? 0 : retention.expired();
        assumed = expired == 0 ? null : retention.assumed().orElse(null);
        hazards.addAll(retention.hazards());
        // A copy made while the broker stopped has the active time index at full size. With a
        // cleanup.policy that is only assumed, that is too little for an error.
        boolean isPolicyAssumed =
            config.value(ConfigKey.CLEANUP_POLICY).certainty()
                == ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT;
        hazards.removeIf(hazard ->
            isPolicyAssumed
                && hazard.cause() == Hazard.Cause.EARLY_RETENTION
                && hazard.offsets().last() + 1 == log.logEndOffset());
      } else if (use == LoadedLog.Use.RENAMED_TO_STRAY
          && log.logEndOffset() > log.logStartOffset()) {
        strayByMistake(
                directory,
                partition,
                topicId,
                new OffsetRange(log.logStartOffset(), log.logEndOffset() - 1))
            .ifPresent(hazards::add);
      }
      return new LoadedLog(
          partition,
          directory,
          use,
          log.logStartOffset(),
          log.logEndOffset(),
          log.segments(expired),
          hazards,
          assumed,
          raft);
    } catch (LoadFailure e) {
      hazards.add(e.hazard());
      return new LoadedLog(
          partition, directory, LoadedLog.Use.NOT_LOADED, -1, -1, List.of(), hazards);
    }
  }

  Optional<Integer> nodeId() {
    return meta.flatMap(properties -> properties.nodeId().stream().boxed().findFirst());
  }

  private LoadedLog.Use use(PartitionDirectoryName name, Optional<KafkaUuid> topicId) {
    boolean isKRaft = !metadata.isOnZooKeeper(meta);
    if (name.state() == PartitionDirectoryName.State.STRAY) {
      return LoadedLog.Use.LEFT_AS_STRAY;
    }
    if (isKRaft && (topicId.isEmpty() || isPlacedElsewhere(name.partition(), topicId.get()))) {
      return LoadedLog.Use.RENAMED_TO_STRAY;
    }
    return name.state() == PartitionDirectoryName.State.FUTURE
        ? LoadedLog.Use.FUTURE
        : LoadedLog.Use.SERVED;
  }

  /**
   * The broker asks the controller first, so a topic that this copy of the metadata lacks proves
   * nothing.
   */
  private boolean isPlacedElsewhere(TopicPartition partition, KafkaUuid topicId) {
    List<Integer> replicas = metadata.replicas(partition);
    return metadata
            .topic(partition.topic())
            .filter(topic -> topic.removed().isPresent() || !topic.topicId().equals(topicId))
            .isPresent()
        || (!replicas.isEmpty() && nodeId().filter(node -> !replicas.contains(node)).isPresent());
  }

  /** A replica of a topic that was deleted, or one that was reassigned, is meant to go. */
  private Optional<Hazard> strayByMistake(
      Path directory, TopicPartition partition, Optional<KafkaUuid> topicId, OffsetRange offsets) {
    return topicId.flatMap(metadata::topic).isPresent()
        ? Optional.empty()
        : Optional.of(
            new Hazard(
                    topicId.isEmpty() ? Hazard.Cause.NO_TOPIC_ID : Hazard.Cause.OTHER_TOPIC_ID,
                    directory.resolve(PartitionMetadata.FILE_NAME),
                    offsets,
                    topicId.map(id -> "it has topic id " + id).orElse("it is missing"))
                .withTopicId(metadata.topic(partition.topic()).map(TopicHistory::topicId)));
  }
}
