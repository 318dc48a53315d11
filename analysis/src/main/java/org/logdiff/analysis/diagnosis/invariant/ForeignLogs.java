package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * Finds directories that hold segments of another partition. A segment does not name its partition,
 * and all partitions of a topic have the same topic id, so neither the broker nor {@code
 * partition.metadata} notices such a copy. Threads may share it.
 *
 * <p>An application can write the same batches to two topics. So the other topics are searched only
 * for a segment that contradicts its time index, and that no other replica confirms.
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>another partition has the same segment, and more speaks for this partition, or the evidence fits a producer that writes to both</td><td>its own log</td></tr>
 * <tr><td>another partition has the same segment, and more speaks for that partition</td><td>a copy</td></tr>
 * <tr><td>another partition has the same segment, and as much speaks for either</td><td>in doubt</td></tr>
 * <tr><td>its leader epochs contradict the metadata log</td><td>in doubt</td></tr>
 * </table>
 */
public final class ForeignLogs {
  /** Two segments count as equal if they are equal in so many bytes at both ends. */
  private static final int COMPARED_BYTES = 16 << 10;

  /** So many batches of a segment are looked up on the other replicas. */
  private static final int SAMPLED_BATCHES = 8;

  /** In place of a topic's name, which is never empty. */
  private static final String ALL_TOPICS = "";

  private final EvidenceView view;

  /** By their absolute paths. Listings are kept under the paths that were given. */
  private final Map<Path, Path> logDirs = new LinkedHashMap<>();

  private final ClusterMetadataLog metadata;
  private final LeadershipClaims leaders;
  private final Map<String, List<Log>> byTopic = new LinkedHashMap<>();

  /** By topic and base offset, the logs that have such a segment. */
  private final Map<String, Map<Long, List<Log>>> byBaseOffset = new HashMap<>();

  /**
   * The same by the header of the segment's first batch; read only if several partitions have one.
   */
  private final Map<String, Map<ByteBuffer, List<Log>>> byFirstBatch = new HashMap<>();

  private boolean isListed;
  private List<Path> furtherLogDirs = List.of();

  /**
   * @param original the partition whose records these are; empty unless that is proven and a
   *     rebuild of the replica would lose nothing
   */
  public record Suspicion(OffsetRange offsets, String why, Optional<TopicPartition> original) {}

  private record Log(TopicPartition partition, Path directory) {}

  /** What the other evidence says for a directory's being in its own place, the worst first. */
  private enum Standing {
    CONTRADICTED,
    /** Other replicas have the same batches, but other evidence contradicts them all. */
    SHARED,
    UNKNOWN,
    CONFIRMED
  }

  /**
   * @param logDirs of all brokers that were given
   */
  public ForeignLogs(EvidenceView view, Collection<Path> logDirs, ClusterMetadataLog metadata) {
    this.view = view;
    logDirs.forEach(given -> this.logDirs.putIfAbsent(normal(given), given));
    this.metadata = metadata;
    leaders = new LeadershipClaims(metadata);
  }

  /**
   * Adds log dirs that are searched only for the other replicas of a doubted log. Call it before
   * this object is shared.
   */
  public void findReplicasIn(Collection<Path> others) {
    furtherLogDirs = List.copyOf(others);
  }

  public LeadershipClaims leaders() {
    return leaders;
  }

  private static Path normal(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /**
   * @throws IOException if the replica cannot be read
   */
  public Optional<Suspicion> of(TopicPartition partition, Replica replica) throws IOException {
    Log own = new Log(partition, normal(replica.directory()));
    if (replica.fetched().isPresent()
        || !own.directory().endsWith(partition.toString())
        || replica.logStartOffset() >= replica.logEndOffset()) {
      return Optional.empty();
    }
    Set<Log> twins = new LinkedHashSet<>();
    BatchLocator locator = new BatchLocator();
    for (Segment segment : replica.segments()) {
      twins.addAll(candidates(own, segment, partition.topic()));
      if (!fitsTimeIndex(replica, segment, locator)
          && standing(own, replica, segment) != Standing.CONFIRMED) {
        twins.addAll(candidates(own, segment, ALL_TOPICS));
      }
    }
    for (Log twin : twins) {
      try (Replica other = open(view, twin).orElse(null)) {
        List<Segment> shared = other == null ? List.of() : sharedSegments(replica, other);
        if (!shared.isEmpty()) {
          return ofTwins(own, replica, twin, other, shared);
        }
      }
    }
    // Replicas that share a copy do not confirm it.
    return leaders
        .whyOfOtherLeaders(replica, historyOf(own))
        .map(why ->
            new Suspicion(
                new OffsetRange(replica.logStartOffset(), replica.logEndOffset() - 1),
                why,
                Optional.empty()));
  }

  private Optional<Suspicion> ofTwins(
      Log own, Replica replica, Log twin, Replica other, List<Segment> shared) throws IOException {
    Segment last = shared.get(shared.size() - 1);
    UnreadFiles unread = UnreadFiles.fromNowOn(view);
    Standing ours = standing(own, replica, last);
    Standing theirs = standing(twin, other, last);
    long first = Math.max(replica.logStartOffset(), shared.get(0).baseOffset());
    long end = Math.min(replica.logEndOffset(), LogEnd.of(last));
    if (ours.compareTo(theirs) > 0 || end <= first) {
      return Optional.empty();
    }
    boolean isAlone =
        ours == Standing.UNKNOWN
            && theirs == Standing.UNKNOWN
            && replica.lastStop().closedAtOffset().isPresent()
            && replica.logEndOffset() == other.logEndOffset();
    if ((ours == Standing.CONFIRMED || isAlone)
        && fitsTimeIndex(replica, last, new BatchLocator())
        && !showsCopying(own, last, twin, other)
        && fitsBroadcast(own, twin, last, isAlone)) {
      return Optional.empty();
    }
    OffsetRange offsets = new OffsetRange(first, end - 1);
    String same =
        "its batches there are byte for byte those of %s in %s"
            .formatted(
                Shown.partition(twin.partition()), Shown.fileName(twin.directory().getParent()));
    if (ours == theirs || ours == Standing.SHARED) {
      return Optional.of(
          new Suspicion(
              offsets,
              same
                  + ", so one is probably a copy of the other"
                  + (ours == Standing.UNKNOWN
                      ? ", unless a producer writes the same records to both; another replica would tell"
                      : ours == Standing.CONFIRMED
                          ? ", unless a producer writes the same records to both"
                          : ""),
              Optional.empty()));
    }
    // A replica that could not be read may speak against the other partition.
    List<Log> witnesses = new ArrayList<>(siblingsOf(own));
    witnesses.addAll(siblingsOf(twin));
    boolean areAllRead = unread.in(witnesses.stream().map(Log::directory).toList()).isEmpty();
    boolean hasOwnTail = end < replica.logEndOffset();
    for (Log sibling : siblingsOf(own)) {
      hasOwnTail &=
          PartitionCopy.of(view, sibling.directory(), own.partition()).logEndOffset()
              < replica.logEndOffset();
    }
    return Optional.of(
        new Suspicion(
            offsets,
            same + contradiction(own, replica).map(why -> ", and " + why).orElse(""),
            hasOwnTail || !areAllRead ? Optional.empty() : Optional.of(twin.partition())));
  }

  /**
   * A producer that broadcasts writes to all partitions of the topic, whatever the keys hash to.
   *
   * @param isAlone whether no other replica confirms the log, so that the keys have to speak for it
   */
  private boolean fitsBroadcast(Log own, Log twin, Segment shared, boolean isAlone)
      throws IOException {
    String topic = own.partition().topic();
    int partitions = metadata.topic(topic).map(known -> known.partitions().size()).orElse(0);
    for (Log log : logsOf(topic)) {
      partitions = Math.max(partitions, log.partition().partition() + 1);
      if (!log.partition().equals(own.partition())
          && !log.partition().equals(twin.partition())
          && list(log).stream()
              .flatMap(listing -> listing.segments().stream())
              .anyMatch(segment -> segment.log().sizeBytes() > 0)) {
        return false;
      }
    }
    KeyPlacement keys = KeyPlacement.of(shared, Math.max(2, partitions));
    return isAlone ? partitions == 2 && keys == KeyPlacement.CHOSEN : keys != KeyPlacement.HASHED;
  }

  /**
   * Whether the files' times are those of a copy. Either the segment was written after the broker's
   * shutdown, or all files have the other partition's times to the millisecond, although a broker
   * writes and syncs the files of two partitions one after the other.
   */
  private boolean showsCopying(Log own, Segment shared, Log twin, Replica ofTwin)
      throws IOException {
    Map<String, Long> times = timesOf(own);
    DirectoryEntry shutdown =
        view.describe(own.directory().resolveSibling(CleanShutdownMarker.FILE_NAME));
    String segment = shared.log().path().getFileName().toString();
    if (shutdown != null
        && times.getOrDefault(segment, 0L) > shutdown.lastModifiedMs() + Invariant.CLOCKS_APART_MS
        && ofTwin.inventory().has(EvidenceKind.FILE_TIMES)) {
      return true;
    }
    boolean isEqual = times.equals(timesOf(twin));
    for (Log other : siblingsOf(twin)) {
      isEqual |= times.equals(timesOf(other));
    }
    return isEqual && times.values().stream().filter(ms -> ms % 1000 != 0).distinct().count() > 1;
  }

  private Map<String, Long> timesOf(Log log) throws IOException {
    Map<String, Long> times = new HashMap<>();
    view.list(log.directory()).forEach(file -> times.put(file.name(), file.lastModifiedMs()));
    return times;
  }

  /**
   * The last entry of a closed segment's time index names the batch with the largest timestamp
   * ({@code LogSegment.onBecomeInactiveSegment}, Kafka 4.4.0).
   */
  private static boolean fitsTimeIndex(Replica replica, Segment segment, BatchLocator locator)
      throws IOException {
    TimeIndexEntry last = segment.extent().lastTimed().orElse(null);
    return last == null
        || locator
            .holding(replica, last.offset(segment.baseOffset()))
            .filter(batch -> batch.header().maxTimestamp() == last.timestamp())
            .isPresent();
  }

  /** A producer that sends every record to all partitions makes more than two logs alike. */
  private List<Log> candidates(Log own, Segment segment, String topic) {
    Map<ByteBuffer, List<Log>> headers = firstBatchesBeside(own, segment, topic);
    if (headers.isEmpty()) {
      return List.of();
    }
    List<Log> others =
        new ArrayList<>(
            firstBatchOf(view, own, segment.baseOffset()).map(headers::get).orElse(List.of()));
    others.removeIf(log -> log.partition().equals(own.partition()));
    return others.isEmpty() || others.stream().map(Log::partition).distinct().count() > 1
        ? List.of()
        : others;
  }

  /** Empty unless another partition of the topic has a segment with the same base offset. */
  private synchronized Map<ByteBuffer, List<Log>> firstBatchesBeside(
      Log own, Segment segment, String topic) {
    List<Log> sameName =
        byBaseOffset
            .computeIfAbsent(topic, this::segmentsOf)
            .getOrDefault(segment.baseOffset(), List.of());
    if (sameName.stream().allMatch(log -> log.partition().equals(own.partition()))) {
      return Map.of();
    }
    return byFirstBatch.computeIfAbsent(
        topic + " " + segment.baseOffset(),
        any -> {
          Map<ByteBuffer, List<Log>> logs = new HashMap<>();
          for (Log log : sameName) {
            firstBatchOf(view, log, segment.baseOffset())
                .ifPresent(
                    first -> logs.computeIfAbsent(first, none -> new ArrayList<>()).add(log));
          }
          return logs;
        });
  }

  private Map<Long, List<Log>> segmentsOf(String topic) {
    Map<Long, List<Log>> logs = new HashMap<>();
    List<Log> all = logsOf(topic);
    for (Log log : all.stream().map(Log::partition).distinct().count() > 1 ? all : List.<Log>of()) {
      try {
        list(log).stream()
            .flatMap(listing -> listing.segments().stream())
            .filter(segment -> segment.log().sizeBytes() > 0)
            .forEach(segment ->
                logs.computeIfAbsent(segment.baseOffset(), any -> new ArrayList<>()).add(log));
      } catch (IOException e) {
        continue; // UnreadFiles reports it
      }
    }
    return logs;
  }

  /** Whoever examines a log dir reports why it cannot be read. */
  private synchronized List<Log> logsOf(String topic) {
    for (Path logDir : isListed ? List.<Path>of() : logDirs.keySet()) {
      try {
        LogDirectory.list(view, logDirs.get(logDir)).stream()
            .flatMap(listing -> listing.partitions().stream())
            .filter(name -> name.state() == PartitionDirectoryName.State.CURRENT)
            .forEach(name ->
                byTopic
                    .computeIfAbsent(name.partition().topic(), any -> new ArrayList<>())
                    .add(new Log(name.partition(), logDir.resolve(name.name()))));
      } catch (IOException e) {
        continue;
      }
    }
    isListed = true;
    return topic.equals(ALL_TOPICS)
        ? byTopic.values().stream().flatMap(List::stream).toList()
        : byTopic.getOrDefault(topic, List.of());
  }

  /** The header of a segment's first batch, which has its offset and its checksum. */
  private static Optional<ByteBuffer> firstBatchOf(EvidenceView view, Log log, long baseOffset) {
    Path path = log.directory().resolve(LogFileName.of(LogFileName.Kind.LOG, baseOffset).name());
    try (ReadOnlyFile file = view.open(path)) {
      return file.sizeBytes() < RecordBatchHeader.SIZE_BYTES
          ? Optional.empty()
          : Optional.of(bytesOf(file, 0, RecordBatchHeader.SIZE_BYTES));
    } catch (IOException e) {
      return Optional.empty(); // UnreadFiles reports it
    }
  }

  private static ByteBuffer bytesOf(ReadOnlyFile file, long position, int length)
      throws IOException {
    byte[] bytes = new byte[length];
    file.readFully(bytes, 0, length, position);
    return ByteBuffer.wrap(bytes);
  }

  private static Optional<Replica> open(EvidenceView view, Log log) {
    try {
      Optional<LogDirectory> listing = LogDirectory.list(view, log.directory().getParent());
      return listing.isEmpty()
          ? Optional.empty()
          : ReplicaOpener.openLean(
              new ReplicaSource(
                  "",
                  LogDir.read(
                      listing.get(), new SmallFiles("", new ArrayList<>(), new ArrayList<>())),
                  log.directory(),
                  log.partition()),
              new ArrayList<>(),
              new ArrayList<>());
    } catch (IOException e) {
      return Optional.empty(); // UnreadFiles reports it
    }
  }

  /**
   * The segments that are equal as far as the shorter one goes. One transaction can write equal
   * markers to two partitions, and one producer an equal batch, so it takes two batches of records.
   */
  private static List<Segment> sharedSegments(Replica one, Replica other) throws IOException {
    List<Segment> shared = new ArrayList<>();
    int batches = 0;
    for (Segment ours : one.segments()) {
      Segment theirs = other.segments().get(other.segmentOf(ours.baseOffset()));
      long size = Math.min(ours.sizeBytes(), theirs.sizeBytes());
      int length = (int) Math.min(size, COMPARED_BYTES);
      if (theirs.baseOffset() == ours.baseOffset()
          && bytesOf(ours.log(), 0, length).equals(bytesOf(theirs.log(), 0, length))
          && bytesOf(ours.log(), size - length, length)
              .equals(bytesOf(theirs.log(), size - length, length))) {
        int found = dataBatchesOf(ours, size).size();
        batches += found;
        if (found > 0) {
          shared.add(ours);
        }
      }
    }
    return batches < 2 ? List.of() : shared;
  }

  /** The first few that end at or before a position. */
  private static List<RecordBatchHeader> dataBatchesOf(Segment segment, long endPosition)
      throws IOException {
    List<RecordBatchHeader> headers = new ArrayList<>();
    SegmentCursor spans = SegmentCursor.ofHeaders();
    spans.open(segment.log(), segment.baseOffset());
    while (headers.size() < SAMPLED_BATCHES
        && spans.next() == SpanKind.BATCH
        && spans.position() + spans.length() <= endPosition) {
      if (!spans.isControl() && spans.recordsCount() != 0) {
        headers.add(spans.header());
      }
    }
    return headers;
  }

  private static Optional<RecordBatchHeader> headerAt(Replica replica, long offset)
      throws IOException {
    return replica.covers(offset)
        ? new BatchLocator().holding(replica, offset).map(BatchLocator.Located::header)
        : Optional.empty();
  }

  private List<Log> siblingsOf(Log log) throws IOException {
    List<Log> all = new ArrayList<>(logsOf(log.partition().topic()));
    for (Path logDir : furtherLogDirs) {
      Log other = new Log(log.partition(), normal(logDir).resolve(log.partition().toString()));
      list(other).ifPresent(any -> all.add(other));
    }
    return all.stream()
        .filter(other -> other.partition().equals(log.partition()) && !other.equals(log))
        .toList();
  }

  /**
   * @param doubted a segment that the replica has, or that is equal to one of its segments
   */
  private Standing standing(Log log, Replica replica, Segment doubted) throws IOException {
    List<RecordBatchHeader> batches = dataBatchesOf(doubted, doubted.sizeBytes());
    boolean isContradicted = false;
    boolean isShared = false;
    for (Log sibling : siblingsOf(log)) {
      try (Replica other = open(view, sibling).orElse(null)) {
        boolean isContradictedHere = false;
        for (RecordBatchHeader batch : other == null ? List.<RecordBatchHeader>of() : batches) {
          Optional<RecordBatchHeader> there = headerAt(other, batch.baseOffset());
          if (there.equals(Optional.of(batch))) {
            isShared = true;
            isContradictedHere = false;
            break;
          }
          isContradictedHere |= there.isPresent();
        }
        isContradicted |= isContradictedHere;
      }
    }
    if (isContradicted || contradiction(log, replica).isPresent()) {
      return isShared ? Standing.SHARED : Standing.CONTRADICTED;
    }
    return isShared ? Standing.CONFIRMED : Standing.UNKNOWN;
  }

  private Optional<String> contradiction(Log log, Replica replica) throws IOException {
    long closedAt = replica.lastStop().closedAtOffset().orElse(replica.logEndOffset());
    return closedAt != replica.logEndOffset()
        ? Optional.of(
            "it ends at offset %d, although the broker closed this log at %d"
                .formatted(replica.logEndOffset(), closedAt))
        : leaders.whyOfOtherLeaders(replica, historyOf(log));
  }

  private List<PartitionEvent> historyOf(Log log) throws IOException {
    return LogWitnesses.historyOf(metadata, log.partition(), LogWitnesses.topicIdOf(list(log)));
  }

  private Optional<PartitionDirectory> list(Log log) throws IOException {
    Path logDir = log.directory().getParent();
    return PartitionDirectory.list(
        view, logDirs.getOrDefault(logDir, logDir).resolve(log.directory().getFileName()));
  }
}
