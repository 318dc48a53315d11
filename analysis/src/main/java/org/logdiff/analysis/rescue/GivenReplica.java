package org.logdiff.analysis.rescue;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.config.ReplicaConfig;
import org.logdiff.analysis.config.TopicConfiguration;
import org.logdiff.analysis.intake.Intake;
import org.logdiff.analysis.replica.Inventory;
import org.logdiff.analysis.replica.LastStop;
import org.logdiff.analysis.replica.LeaderEpochs;
import org.logdiff.analysis.replica.LogDir;
import org.logdiff.analysis.replica.LogEnd;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.ReplicaOpener;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.replica.Segment;
import org.logdiff.analysis.replica.SegmentOpener;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.request.ReplicaChoice;
import org.logdiff.analysis.slim.SlimCopies;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.TopicHistory;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SegmentExtent;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * The replica that somebody wants records from: in a log dir, a directory of any name, one that the
 * broker has set aside, or a segment by itself.
 */
final class GivenReplica implements Closeable {

  /** For what has no name; nothing is looked up by it. */
  private static final TopicPartition NAMELESS = new TopicPartition("", -1);

  private final Replica replica;
  private final Found found;
  private final GivenConfig givenConfig;
  private final Progress progress;
  private final Optional<KafkaUuid> topicId;
  private final IndexedAborts aborts;
  private final long storedEndOffset;
  private ClusterMetadataLog metadata;
  private ReplicaConfig config;

  private record Found(
      ReplicaSource source, List<Path> logDirs, Optional<Integer> nodeId, boolean isSetAside) {}

  private GivenReplica(
      Replica replica,
      Found found,
      Optional<PartitionDirectory> files,
      GivenConfig givenConfig,
      Progress progress,
      List<NotExamined> notes)
      throws IOException {
    this.replica = replica;
    this.found = found;
    this.givenConfig = givenConfig;
    this.progress = progress;
    aborts =
        files.isPresent() ? new IndexedAborts(replica, files.get(), notes) : new IndexedAborts();
    topicId =
        files.isPresent()
            ? files.get().partitionMetadata().value().map(PartitionMetadata::topicId)
            : Optional.empty();
    storedEndOffset = storedEndOffset(replica);
  }

  /**
   * Opens it.
   *
   * @param directories log dirs of one broker, a partition directory or a segment
   * @param notes takes what was not examined
   * @param failures takes why it cannot be opened
   */
  static Optional<GivenReplica> open(
      List<Path> directories,
      Optional<String> partition,
      GivenConfig config,
      Progress progress,
      List<NotExamined> notes,
      List<String> failures) {
    try {
      Optional<Found> found = find(directories, partition, notes, failures);
      if (found.isEmpty()) {
        return Optional.empty();
      }
      Path path = found.get().source().directory();
      if (SlimCopies.holding(path).isPresent()) {
        failures.add(
            path
                + " is part of a slim copy, which has no values and only hashes of keys;"
                + " give a full copy of the partition directory");
        return Optional.empty();
      }
      boolean isSegment = !ReadOnlyFile.describe(path).isDirectory();
      Optional<Replica> replica =
          isSegment
              ? loneSegment(path, failures)
              : ReplicaOpener.openLean(found.get().source(), notes, failures);
      if (replica.isEmpty()) {
        if (!isSegment) {
          failures.add(path + ": holds no .log file");
        }
        return Optional.empty();
      }
      Optional<PartitionDirectory> files =
          isSegment ? Optional.empty() : PartitionDirectory.list(path);
      return Optional.of(
          new GivenReplica(replica.get(), found.get(), files, config, progress, notes));
    } catch (IOException e) {
      failures.add(Unreadable.why(e));
      return Optional.empty();
    }
  }

  private static Optional<Found> find(
      List<Path> directories,
      Optional<String> partition,
      List<NotExamined> notes,
      List<String> failures)
      throws IOException {
    Optional<Found> renamed =
        directories.size() == 1 ? renamed(directories.get(0), partition) : Optional.empty();
    if (renamed.isPresent()) {
      return renamed;
    }
    List<String> refusals = new ArrayList<>();
    Optional<ReplicaChoice> choice = ReplicaChoice.of(directories, partition, notes, refusals);
    List<List<Path>> brokers = Intake.of(List.of(directories)).brokers();
    List<Path> paths = brokers.size() == 1 ? brokers.get(0) : List.of();
    Optional<TopicPartition> named = partition.flatMap(TopicPartition::parse);
    if (choice.isPresent()) {
      ReplicaSource source = choice.get().source();
      for (Path other : setAside(paths, source.partition())) {
        notes.add(
            new NotExamined(
                null,
                other.toString(),
                "another directory of this partition; to read it, give its path",
                false));
      }
      failures.addAll(refusals);
      return Optional.of(
          new Found(source, choice.get().logDirs(), nodeIdOf(source.logDir().meta()), false));
    }
    List<Path> candidates = named.isPresent() ? setAside(paths, named.get()) : List.of();
    if (candidates.size() == 1) {
      return find(candidates, partition, notes, failures);
    }
    if (candidates.size() > 1) {
      failures.add(
          named.get()
              + " is there more than once; give one of "
              + Words.and(candidates.stream().map(Path::toString).toList()));
      return Optional.empty();
    }
    Optional<Found> unnamed = paths.size() == 1 ? unnamed(paths.get(0), named) : Optional.empty();
    if (unnamed.isEmpty()) {
      failures.addAll(refusals);
    }
    return unnamed;
  }

  /**
   * A log dir's checkpoints say nothing of a directory that was set aside, but of its successor.
   */
  private static Optional<Found> renamed(Path directory, Optional<String> partition)
      throws IOException {
    Optional<TopicPartition> held =
        nameOf(directory)
            .filter(name -> name.state() != PartitionDirectoryName.State.CURRENT)
            .map(PartitionDirectoryName::partition)
            .filter(named -> partition.map(named.toString()::equals).orElse(true));
    if (held.isEmpty() || ReadOnlyFile.describe(directory) == null) {
      return Optional.empty();
    }
    SlimCopies.admit(directory);
    Path parent = directory.toAbsolutePath().normalize().getParent();
    Path file = parent.resolve(MetaProperties.FILE_NAME);
    Optional<MetaProperties> meta =
        ReadOnlyFile.describe(file) == null ? Optional.empty() : MetaProperties.read(file).value();
    String name = String.valueOf(parent.getFileName());
    return Optional.of(
        new Found(
            new ReplicaSource(name, LogDir.unknown(directory), directory, held.get()),
            meta.isPresent() ? List.of(parent) : List.of(),
            nodeIdOf(meta),
            true));
  }

  private static Optional<Integer> nodeIdOf(Optional<MetaProperties> meta) {
    return meta.flatMap(properties -> properties.nodeId().stream().boxed().findFirst());
  }

  private static List<Path> setAside(List<Path> logDirs, TopicPartition partition)
      throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path logDir : logDirs) {
      DirectoryEntry entry = ReadOnlyFile.describe(logDir);
      if (entry != null && entry.isDirectory()) {
        LogDirectory.list(logDir).stream()
            .flatMap(listing -> listing.partitions().stream())
            .filter(name -> name.partition().equals(partition))
            .filter(name -> name.state() != PartitionDirectoryName.State.CURRENT)
            .forEach(name -> found.add(logDir.resolve(name.name())));
      }
    }
    return found;
  }

  /** A file, or a directory of segments whose name is no partition's. */
  private static Optional<Found> unnamed(Path path, Optional<TopicPartition> named)
      throws IOException {
    DirectoryEntry entry = ReadOnlyFile.describe(path);
    if (entry == null) {
      return Optional.empty();
    }
    Optional<TopicPartition> partition = named;
    if (!entry.isDirectory()) {
      Path parent = path.toAbsolutePath().normalize().getParent();
      SlimCopies.admit(parent);
      partition = named.or(() -> nameOf(parent).map(PartitionDirectoryName::partition));
    } else if (nameOf(path).isPresent()
        || PartitionDirectory.list(path).filter(files -> !files.segments().isEmpty()).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Found(
            new ReplicaSource(
                path.toString(), LogDir.unknown(path), path, partition.orElse(NAMELESS)),
            List.of(),
            Optional.empty(),
            false));
  }

  private static Optional<PartitionDirectoryName> nameOf(Path directory) {
    return Optional.ofNullable(directory.toAbsolutePath().normalize().getFileName())
        .flatMap(name -> PartitionDirectoryName.parse(name.toString()));
  }

  private static Optional<Replica> loneSegment(Path file, List<String> failures)
      throws IOException {
    ReadOnlyFile log = ReadOnlyFile.open(file);
    LogFileName name = LogFileName.parse(file.getFileName().toString());
    OptionalLong base = name.kind() == LogFileName.Kind.LOG ? name.offset() : firstOffset(log);
    if (base.isEmpty()) {
      log.close();
      failures.add(file + ": holds no record batch; give a .log file or a partition directory");
      return Optional.empty();
    }
    Optional<OffsetIndexLookup> index =
        name.kind() == LogFileName.Kind.LOG
            ? SegmentOpener.index(
                file.resolveSibling(file.getFileName().toString().replace(".log", ".index")))
            : Optional.empty();
    Segment segment = new Segment(base.getAsLong(), log, index, SegmentExtent.UNKNOWN);
    return Optional.of(
        new Replica(
            file.getFileName().toString(),
            file,
            Optional.empty(),
            List.of(segment),
            segment.baseOffset(),
            LogEnd.of(segment),
            OptionalLong.empty(),
            OptionalLong.empty(),
            Inventory.NOTHING_KNOWN,
            LeaderEpochs.NONE,
            List.of(),
            List.of(),
            List.of(),
            new LastStop(Optional.empty(), OptionalLong.empty()),
            Optional.empty()));
  }

  private static OptionalLong firstOffset(ReadOnlyFile log) throws IOException {
    SegmentCursor spans = new SegmentCursor();
    spans.openUnnamed(log);
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      if (kind == SpanKind.BATCH) {
        return OptionalLong.of(spans.baseOffset());
      }
    }
    return OptionalLong.empty();
  }

  /** A number that no segment of this log could reach is itself damaged. */
  private static long storedEndOffset(Replica replica) {
    long limit = replica.logEndOffset() + Integer.MAX_VALUE;
    return Stream.of(
            replica.highWatermark().stream(),
            replica.lastStop().recoveryPoint().stream(),
            replica.snapshots().stream().mapToLong(Replica.SnapshotAt::offset),
            replica.leaderEpochs().entries().stream().mapToLong(LeaderEpochs.Entry::startOffset))
        .flatMapToLong(offsets -> offsets)
        .filter(offset -> offset < limit)
        .max()
        .orElse(0);
  }

  Replica replica() {
    return replica;
  }

  String name() {
    return replica.name();
  }

  /** Empty if neither a directory's name nor the user tells it. */
  Optional<TopicPartition> partition() {
    return Optional.of(found.source().partition()).filter(named -> !named.equals(NAMELESS));
  }

  Optional<Integer> nodeId() {
    return found.nodeId();
  }

  /** Of its broker, as far as they were given. */
  List<Path> logDirs() {
    return found.logDirs();
  }

  /** Whether its broker has renamed it, to delete it or as a stray. */
  boolean isSetAside() {
    return found.isSetAside();
  }

  Optional<KafkaUuid> topicId() {
    return topicId;
  }

  IndexedAborts aborts() {
    return aborts;
  }

  /** Whether an ABORT at these offsets would be among {@link #aborts}. */
  boolean indexesEachAbortIn(Hole hole) {
    int last = replica.segmentOf(hole.lastOffset());
    boolean isClosed = last + 1 < replica.segments().size();
    OptionalLong recoveryPoint = replica.lastStop().recoveryPoint();
    // A crash can cut an index short at the end of an entry, unless it was flushed.
    boolean isFlushed =
        replica.lastStop().wasClean().orElse(false)
            || (recoveryPoint.isPresent()
                ? recoveryPoint.getAsLong() > hole.lastOffset()
                : isClosed)
            || aborts.hasMarkerIn(
                hole.lastOffset() + 1,
                isClosed ? replica.segments().get(last + 1).baseOffset() - 1 : Long.MAX_VALUE);
    return hole.kind() != Hole.Kind.MISSING
        && isFlushed
        && replica.segments().subList(replica.segmentOf(hole.firstOffset()), last + 1).stream()
            .allMatch(segment -> aborts.isWhole(segment.baseOffset()));
  }

  /** How far the log went at least, by the checkpoints and producer snapshots. */
  long storedEndOffset() {
    return storedEndOffset;
  }

  /** A clean shutdown stores the log end as the recovery point. */
  boolean isStoredEndExact() {
    return replica.lastStop().wasClean().orElse(false)
        && replica.lastStop().recoveryPoint().isPresent();
  }

  /** Read when it is first needed; most exports never ask. */
  ClusterMetadataLog metadata() {
    if (metadata == null) {
      metadata = ClusterMetadataLog.read(logDirs(), Set.of(topic()), givenConfig.isMigrating());
    }
    return metadata;
  }

  /** The topic that these files are of, which may have been deleted since. */
  Optional<TopicHistory> topicHistory() {
    return topicId.isPresent() ? metadata().topic(topicId.get()) : metadata().topic(topic());
  }

  ReplicaConfig config() {
    if (config == null) {
      config = configOf(topicHistory());
    }
    return config;
  }

  ReplicaConfig configOf(Optional<TopicHistory> history) {
    boolean wasCleaned = found.source().logDir().hasCleaned(topic());
    return TopicConfiguration.of(topic(), givenConfig, metadata(), history, wasCleaned)
        .last(nodeId());
  }

  boolean mayBeCompacted() {
    return replica.cleanedTo().isPresent() || config().mayBeCompacted();
  }

  private String topic() {
    return found.source().partition().topic();
  }

  void progress(long doneBytes) {
    progress.advanced(name() + ": reading", doneBytes, replica.sizeBytes());
  }

  @Override
  public void close() throws IOException {
    replica.close();
  }
}
