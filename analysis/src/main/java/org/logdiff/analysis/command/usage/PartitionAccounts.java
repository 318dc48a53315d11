package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.diagnosis.cleaner.CleanerConfig;
import org.logdiff.analysis.diagnosis.cleaner.LogStateReader;
import org.logdiff.analysis.diagnosis.cleaner.ProducerStates;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.CleanerObstacles;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.SegmentsAtStart;
import org.logdiff.analysis.evidence.replica.UnknownEvidence;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LeftoverSuffix;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.message.InternalTopic;

/** Accounts for the directories of one topic on one broker. */
final class PartitionAccounts {
  /** A running broker deletes and replaces segments while they are read. */
  private static final int ATTEMPTS = 3;

  private static final long TORN_END_MS = Duration.ofMinutes(1).toMillis();

  private static final String LATER_FILES =
      "a segment without a timestamp, or with one in the future, is as old as its file, and that is newer than the time of this answer; if this is a copy, make it with its file times (cp -a)";

  /**
   * A partition's directory.
   *
   * @param logDir what the files beside it say
   */
  record Place(LogDir logDir, PartitionDirectoryName name, DirectoryEntry entry) {
    boolean isCurrent() {
      return name.state() == PartitionDirectoryName.State.CURRENT;
    }
  }

  private final EvidenceView view;
  private final Usage.Survey survey;
  private final String topic;
  private final List<Place> places;
  private final Set<TopicPartition> inUse;
  private final Set<TopicPartition> moving;
  private final ReplicaConfig config;
  private final TopicRetention limits;
  private final TieringSettings tiering;
  private final UnservedRecords unserved;
  private final Map<Account, StoredLog> served = new LinkedHashMap<>();

  PartitionAccounts(EvidenceView view, Usage.Survey survey, String topic, List<Place> places) {
    this.view = view;
    this.survey = survey;
    this.topic = topic;
    this.places = places;
    inUse = in(places, PartitionDirectoryName.State.CURRENT);
    moving = in(places, PartitionDirectoryName.State.FUTURE);
    TopicConfiguration configuration =
        TopicConfiguration.of(
            topic,
            survey.request().config(),
            survey.metadata(),
            survey.metadata().topic(topic),
            places.stream().anyMatch(place -> place.logDir().hasCleaned(topic)));
    configuration.notes().stream()
        .map(note -> new NotExamined(null, "configuration", note, false))
        .filter(note -> !survey.notes().contains(note))
        .forEach(survey.notes()::add);
    config = configuration.last(Optional.ofNullable(survey.broker().nodeId()));
    limits = TopicRetention.of(topic, config, areSettingsUpToDate());
    tiering = new TieringSettings(configuration, Optional.ofNullable(survey.broker().nodeId()));
    unserved = new UnservedRecords(survey.records(), survey.notes());
  }

  /**
   * Whether the settings in the metadata are those of these directories when the broker last ran. A
   * full disk tears the last batch of the metadata log, which hides no earlier change.
   */
  private boolean areSettingsUpToDate() {
    ClusterMetadataLog metadata = survey.metadata();
    Optional<TopicHistory> known = metadata.topic(topic);
    if (known.isEmpty()) {
      return true;
    }
    String doubt = null;
    if (!metadata.isReadToTheEnd() && metadata.lastRecordMs() < survey.lastRunMs() - TORN_END_MS) {
      doubt = "the metadata log can be read only up to " + Times.readable(metadata.lastRecordMs());
    } else if (places.stream().anyMatch(place -> hasOtherId(view, place, known.get().topicId()))) {
      doubt = "a directory has another topic id than the topic in the metadata log";
    }
    if (doubt != null) {
      survey
          .notes()
          .add(
              new NotExamined(
                  null,
                  "the settings of " + topic,
                  doubt
                      + ", so no segment is moved or deleted by these settings; give a controller's log dir with --beside",
                  true));
    }
    return doubt == null;
  }

  private static boolean hasOtherId(EvidenceView view, Place place, KafkaUuid topicId) {
    try {
      return place.isCurrent()
          && PartitionMetadata.read(view, place.entry().path().resolve(PartitionMetadata.FILE_NAME))
              .value()
              .filter(own -> !own.topicId().equals(topicId))
              .isPresent();
    } catch (IOException e) {
      return false; // an unreadable directory is reported when it is accounted for
    }
  }

  private static Set<TopicPartition> in(List<Place> places, PartitionDirectoryName.State state) {
    return places.stream()
        .filter(place -> place.name().state() == state)
        .map(place -> place.name().partition())
        .collect(Collectors.toSet());
  }

  List<Account> all() {
    List<Account> accounts = new ArrayList<>();
    for (Place place : places) {
      account(place).ifPresent(accounts::add);
    }
    int partitions =
        Math.max(
            served.size(),
            survey.metadata().topic(topic).map(known -> known.partitions().size()).orElse(0));
    long topicBytes = served.values().stream().mapToLong(StoredLog::bytes).sum();
    served.forEach((account, log) -> {
      try {
        MistakenSettings.perPartition(account, log, limits, partitions, topicBytes, survey.atMs());
      } catch (IOException e) {
        survey.failures().add(account.path + ": " + Unreadable.why(e));
      }
    });
    return accounts;
  }

  /**
   * Empty if a broker has deleted the directory. What cannot be read still counts with its size.
   */
  private Optional<Account> account(Place place) {
    for (int attempt = 1; ; attempt++) {
      Account account =
          new Account(
              place.name().name(), Optional.of(place.name().partition()), place.entry().path());
      try {
        Optional<PartitionDirectory> directory = PartitionDirectory.list(view, account.path);
        if (directory.isPresent()) {
          enter(account, place, directory.get());
        }
        return directory.map(listed -> account);
      } catch (IOException e) {
        if (attempt == ATTEMPTS || !survey.isRunning()) {
          survey.failures().add(account.path + ": " + Unreadable.why(e));
          account.movable.clear();
          account.needs.clear();
          return Optional.of(account);
        }
      }
    }
  }

  private void enter(Account account, Place place, PartitionDirectory directory)
      throws IOException {
    account.bytes = directory.entries().stream().mapToLong(DirectoryEntry::sizeBytes).sum();
    StoredLog log = null;
    List<SegmentFiles> segments = SegmentsAtStart.of(directory).segments();
    if (!segments.isEmpty()) {
      log =
          new StoredLog(
              view,
              segments,
              LogDir.entry(place.logDir().logStartOffsets(), place.name().partition()),
              survey.headers());
      account.preallocatedBytes = log.preallocatedBytes();
      account.bytes -= account.preallocatedBytes;
    }
    if (!place.isCurrent()) {
      boolean hasReplica = inUse.contains(place.name().partition());
      FileAccounts.unserved(account, place.entry(), place.name().state(), hasReplica, unserved);
      return;
    }
    List<DirectoryEntry> foreign = directory.unrecognised();
    account.bytes +=
        FileAccounts.unknown(view, account, foreign, survey.notes())
            - foreign.stream().mapToLong(DirectoryEntry::sizeBytes).sum();
    FileAccounts.leftovers(account, directory, segments, unserved, survey.notes());
    if (log != null && topic.equals(InternalTopic.CLUSTER_METADATA.topic())) {
      FileAccounts.metadataLog(survey, account, directory, log);
    } else if (log != null) {
      serve(account, place, directory, log);
      served.put(account, log);
    }
  }

  private void serve(Account account, Place place, PartitionDirectory directory, StoredLog log)
      throws IOException {
    TopicPartition partition = place.name().partition();
    Optional<KafkaUuid> topicId =
        limits.isUploaded()
            ? directory.partitionMetadata().value().map(PartitionMetadata::topicId)
            : Optional.empty();
    // What lies below the log start goes without an upload.
    long keptFrom =
        limits.isUploaded()
            ? Math.min(
                log.logEndOffset(),
                Math.max(
                    log.logStartOffset(), survey.uploads().uploadedEndOffset(topicId, partition)))
            : log.logEndOffset();
    RetentionAccount retention =
        new RetentionAccount(account, log, config, limits, keptFrom, survey.atMs());
    OptionalLong highWatermark = LogDir.entry(place.logDir().highWatermarks(), partition);
    retention.enter(
        survey.startMs(),
        new OverdueRetention(
            survey, account, log, limits, highWatermark, moving.contains(partition)));
    tiering.enter(account, log, survey.atMs());
    if (log.isAgedByLaterFile(survey.atMs())) {
      survey.notes().add(new NotExamined(null, account.name, LATER_FILES, false, true));
    }
    MistakenSettings.onCompacted(account, log, limits, survey.atMs());
    if (limits.isUploaded()) {
      awaitUpload(account, place, log, topicId, keptFrom, retention.notUploadedBytes());
    } else if (survey.request().makesRoom()
        && !limits.isTiered()
        && (config.value(ConfigKey.CONFLUENT_TIER_ENABLE).isKnown()
            || account.unknownFiles.stream().noneMatch(name -> name.contains("tierstate")))
        && directory.leftoverSegments().stream()
            .noneMatch(files -> files.leftover().orElseThrow() == LeftoverSuffix.SWAP)) {
      MovableFiles.offerExpired(survey, account, log, limits, highWatermark);
    }
    if (config.isCompacted()) {
      compact(account, place, log, retention);
    } else if (limits.policy().certainty() == ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT
        && log.bytes() > 0) {
      account.need(SpaceAction.GIVE_SETTINGS, Relief.of(0));
    }
  }

  private void compact(Account account, Place place, StoredLog log, RetentionAccount retention)
      throws IOException {
    CompactionAccount compaction = new CompactionAccount(account, log, config, survey.atMs());
    KeyCensus census = survey.request().isDeep() && log.bytes() > 0 ? new KeyCensus(topic) : null;
    if (census == null
        && compaction.isCleanUpToActive(
            LogDir.entry(place.logDir().cleanerOffsets(), place.name().partition()))) {
      compaction.enterClean();
      compaction.offerDeadline(survey.request().selection());
      return;
    }
    try (Replica replica = open(place)) {
      UnknownEvidence.note(
              replica,
              "compacted segments may be counted as waiting for the cleaner",
              EvidenceKind.CLEANER_CHECKPOINT)
          .filter(note -> !survey.notes().contains(note))
          .ifPresent(survey.notes()::add);
      compaction.enter(
          replica,
          survey.otherReplicas(place.name().partition()),
          survey.profile(),
          census,
          survey.progressOf(account.name, log.bytes()));
    }
    compaction.offerDeadline(survey.request().selection());
    for (int s = 0; census != null && s < log.count(); s++) {
      account.excessBytes +=
          Math.min(
              census.supersededBytes(log.baseOffset(s)),
              log.sizeBytes(s) - retention.beyondBytes(s));
    }
  }

  /**
   * No segment is uploaded that reaches beyond the last stable offset. Source: {@code
   * RemoteLogManager.candidateLogSegments}, Kafka 4.2.1.
   */
  private void awaitUpload(
      Account account,
      Place place,
      StoredLog log,
      Optional<KafkaUuid> topicId,
      long uploadedEnd,
      long waitingBytes)
      throws IOException {
    TopicPartition partition = place.name().partition();
    Optional<Obstacle> found =
        survey.uploads().unfinished(topicId, partition, log, waitingBytes, survey.atMs());
    if (found.isEmpty() && waitingBytes > 0) {
      int next = log.segmentOf(Math.max(uploadedEnd, log.logStartOffset()));
      Optional<ProducerStates.Open> open;
      try (Replica replica = open(place)) {
        open =
            LogStateReader.read(replica, CleanerConfig.of(config), survey.atMs())
                .producers()
                .firstOpen();
      }
      found =
          open.filter(transaction -> transaction.firstOffset() < log.endOffset(next))
              .map(transaction ->
                  CleanerObstacles.openTransaction(
                      transaction, log.bytes(next, log.active()), "the upload to tiered storage"))
              .or(() ->
                  Optional.of(survey.uploads().notBegun(topicId, partition, waitingBytes, limits)));
    }
    found.ifPresent(obstacle -> {
      account.add(obstacle);
      account.need(
          obstacle.kind() == Obstacle.Kind.OPEN_TRANSACTION
              ? Note.LIST_TRANSACTIONS
              : SpaceAction.RESUME_UPLOADS,
          Relief.of(waitingBytes));
    });
  }

  private Replica open(Place place) throws IOException {
    List<NotExamined> notes = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    Optional<Replica> replica =
        ReplicaOpener.open(
            new ReplicaSource(
                survey.broker().name(),
                place.logDir(),
                place.entry().path(),
                place.name().partition()),
            Optional.of(limits.isUploaded()),
            notes,
            failures);
    survey.failures().addAll(failures);
    notes.stream().filter(NotExamined::leavesVerdictOpen).forEach(survey.notes()::add);
    return replica.orElseThrow(
        () -> new IOException("its segments have vanished while they were read"));
  }
}
