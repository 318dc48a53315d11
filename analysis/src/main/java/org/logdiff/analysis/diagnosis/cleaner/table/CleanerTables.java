package org.logdiff.analysis.diagnosis.cleaner.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.cleaner.CleanerConfig;
import org.logdiff.analysis.diagnosis.cleaner.CleanerReplay;
import org.logdiff.analysis.diagnosis.cleaner.CleaningRange;
import org.logdiff.analysis.diagnosis.cleaner.Forecast;
import org.logdiff.analysis.diagnosis.cleaner.Forecasts;
import org.logdiff.analysis.diagnosis.cleaner.LogState;
import org.logdiff.analysis.diagnosis.cleaner.LogStateReader;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.CleanerObstacles;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.CleanerSettings;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Column;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.NextPass;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Section;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/** Reads the replicas of compared partitions again, to make their tables. */
public final class CleanerTables {
  private static final int RECORD_ROWS_OF_EXAMPLE = 3;
  private static final List<ConfigKey> DECIDING_SETTINGS =
      List.of(
          ConfigKey.CLEANUP_POLICY,
          ConfigKey.DELETE_RETENTION_MS,
          ConfigKey.MIN_COMPACTION_LAG_MS,
          ConfigKey.MIN_CLEANABLE_DIRTY_RATIO);
  private static final List<EvidenceKind> DECIDING_FILES =
      List.of(
          EvidenceKind.CLEANER_CHECKPOINT,
          EvidenceKind.TRANSACTION_INDEXES,
          EvidenceKind.PRODUCER_SNAPSHOTS);

  private final EvidenceView view;
  private final GivenConfig given;
  private final List<Path> logDirs;
  private final Map<Path, ReplicaSource> sources = new HashMap<>();

  /**
   * @param directories those that were compared
   */
  public CleanerTables(
      EvidenceView view, List<List<Path>> directories, BrokerNames names, GivenConfig given) {
    this.view = view;
    this.given = given;
    RequestResolver resolver = new RequestResolver(view, directories, names);
    resolver.held().values().stream()
        .flatMap(List::stream)
        .forEach(source -> sources.put(source.directory(), source));
    logDirs = List.copyOf(resolver.logDirs().keySet());
  }

  /** Whether all replicas are the brokers' own files, and none is a slim copy or was fetched. */
  public boolean hasOwnFiles(PartitionReport report) {
    return report.replicas().stream()
        .map(replica -> sources.get(replica.directory()))
        .allMatch(source ->
            source != null
                && source.logDir().slim().isEmpty()
                && !FetchManifest.isIn(view, source.logDir().path()));
  }

  /**
   * Makes the table of a partition that was compared and {@link #hasOwnFiles}.
   *
   * @throws IOException if a replica cannot be read
   */
  public CleanerTable of(PartitionReport compared, TableRequest request, Progress progress)
      throws IOException {
    List<Finding> findings =
        EachMarker.in(compared.findings().stream().filter(ShownLoss::isLoss).toList());
    List<ShownLoss> losses =
        ShownLoss.among(
            findings, compared.replicas().stream().map(ReplicaSummary::name).toList(), request);
    SortedSet<Long> offsets = new TreeSet<>();
    request.offsets().ifPresent(offsets::addAll);
    for (ShownLoss loss : losses) {
      offsets.addAll(loss.recordOffsets());
      loss.exactOffset().ifPresent(offsets::add);
    }
    TopicConfiguration topic = configuration(compared);
    long totalBytes = compared.replicas().stream().mapToLong(ReplicaSummary::bytes).sum();
    AtomicLong doneBytes = new AtomicLong();
    LongConsumer bytesRead =
        bytes ->
            progress.advanced(
                compared.partition() + ": cleaning", doneBytes.addAndGet(bytes), 2 * totalBytes);
    List<Column> columns = new ArrayList<>();
    List<Map<Long, Forecast>> forecasts = new ArrayList<>();
    for (int i = 0; i < compared.replicas().size(); i++) {
      try (Replica replica = open(compared.replicas().get(i).directory())) {
        ReplicaConfig settings = topic.at(replica.nodeId(), request.atMs());
        CleanerConfig config = CleanerConfig.of(settings);
        LogState stored = LogStateReader.read(replica, config, request.atMs());
        LogState log = request.supposesPass() ? LogStateReader.supposingPass(stored) : stored;
        Forecasts cleaner = CleanerReplay.forecasts(log, config, request.atMs());
        CleanerObstacles obstacles = new CleanerObstacles(replica, log, settings, request.atMs());
        NextPass next = nextPass(obstacles, settings, cleaner.isBlocked());
        columns.add(
            column(compared.replicas().get(i).name(), replica, log, settings, next, obstacles));
        long expiredBelow = obstacles.expiredBelow().orElse(0);
        Map<Long, Forecast> own = new HashMap<>(cleaner.of(offsets, bytesRead));
        own.replaceAll((offset, forecast) -> offset < expiredBelow ? forecast.expired() : forecast);
        forecasts.add(own);
      }
    }
    boolean hasMore =
        request.offsets().isEmpty()
            && !losses.isEmpty()
            && (compared.findingsNotListed() > 0
                || FurtherKeys.count(findings) > findings.size()
                || findings.stream().map(ShownLoss::identity).distinct().count() > losses.size());
    return new CleanerTable(
        compared.partition(),
        request.atMs(),
        request.supposesPass(),
        columns,
        sections(new TableRows(compared, columns, forecasts), losses, request),
        hasMore);
  }

  private static List<Section> sections(
      TableRows rows, List<ShownLoss> losses, TableRequest request) {
    List<Section> sections = new ArrayList<>();
    losses.forEach(loss ->
        sections.add(rows.of(loss, Math.max(RECORD_ROWS_OF_EXAMPLE, request.listedRecords()))));
    List<CleanerTable.Row> ofLosses =
        sections.stream().flatMap(section -> section.rows().stream()).toList();
    sections.addAll(
        0,
        request.offsets().stream()
            .flatMap(SortedSet::stream)
            .filter(offset -> ofLosses.stream().noneMatch(row -> isRowOf(offset, row)))
            .map(rows::of)
            .toList());
    return sections;
  }

  /** A range of candidates says nothing about one of its offsets. */
  private static boolean isRowOf(long offset, CleanerTable.Row row) {
    return row.offsets() != null
        && row.offsets().contains(offset)
        && (!row.isLostRecord() || row.offsets().count() == 1);
  }

  /** A missed tombstone or marker shows that the topic is compacted, as a checkpoint does. */
  private TopicConfiguration configuration(PartitionReport report) {
    String topic = report.topic();
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(view, logDirs, Set.of(topic), given.isMigrating());
    boolean wasCleaned =
        report.findings().stream().anyMatch(ShownLoss::isMissed)
            || report.replicas().stream()
                .anyMatch(replica -> sources.get(replica.directory()).logDir().hasCleaned(topic));
    return TopicConfiguration.of(topic, given, metadata, metadata.topic(topic), wasCleaned);
  }

  /** The comparison has opened the same files, and has reported the notes on them. */
  private Replica open(Path directory) throws IOException {
    List<String> failures = new ArrayList<>();
    return ReplicaOpener.open(sources.get(directory), new ArrayList<>(), failures)
        .filter(replica -> !replica.segments().isEmpty())
        .orElseThrow(() ->
            new IOException(
                failures.isEmpty()
                    ? Shown.path(directory) + ": has no segment"
                    : String.join("; ", failures)));
  }

  private static Column column(
      String name,
      Replica replica,
      LogState log,
      ReplicaConfig settings,
      NextPass next,
      CleanerObstacles obstacles)
      throws IOException {
    return new Column(
        name,
        next,
        next == NextPass.STALLED ? obstacles.missedPass().orElseThrow().sinceMs() : null,
        log.logStartOffset(),
        log.logEndOffset(),
        log.lastStableOffset(),
        settings.longValue(ConfigKey.DELETE_RETENTION_MS),
        settings.isDeleted(),
        obstacles.retention(),
        Stream.concat(
                DECIDING_SETTINGS.stream(),
                settings.isCompacted() && settings.isDeleted()
                    ? Stream.of(ConfigKey.RETENTION_MS)
                    : Stream.empty())
            .filter(key -> !settings.value(key).isKnown())
            .map(ConfigKey::kafkaName)
            .toList(),
        DECIDING_FILES.stream().filter(kind -> !replica.inventory().knows(kind)).toList());
  }

  private static NextPass nextPass(
      CleanerObstacles obstacles, ReplicaConfig settings, boolean isBlocked) throws IOException {
    if (CleanerSettings.switchedOffBy(settings).isPresent()) {
      return NextPass.CLEANER_DISABLED;
    }
    CleaningRange range = obstacles.range();
    return switch (range.choice()) {
      case DIRTY_ENOUGH, OVERDUE ->
          obstacles.missedPass().isPresent() ? NextPass.STALLED : NextPass.DUE;
      case SUPPOSED -> NextPass.SUPPOSED;
      case NOT_COMPACTED -> NextPass.NOT_COMPACTED;
      case NOTHING_DIRTY, NOT_DIRTY_ENOUGH ->
          switch (isBlocked ? CleaningRange.Stop.LAST_STABLE_OFFSET : range.stop()) {
            case LAST_STABLE_OFFSET -> NextPass.AFTER_OPEN_TRANSACTION;
            case MIN_COMPACTION_LAG -> NextPass.AFTER_COMPACTION_LAG;
            case ACTIVE_SEGMENT ->
                range.dirtyBytes() == 0 ? NextPass.AFTER_ROLL : NextPass.AFTER_DIRTY_RATIO;
          };
    };
  }
}
