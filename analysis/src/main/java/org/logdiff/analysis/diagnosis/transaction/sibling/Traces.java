package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Finds producers in all partitions of some log dirs. The producer snapshots around a segment tell
 * whether it is worth reading. For one thread at a time.
 */
final class Traces {
  private static final Set<String> WITHOUT_TRANSACTIONS =
      Set.of("__cluster_metadata", "__transaction_state", "__share_group_state");

  private final EvidenceView view;
  private final Map<Path, String> logDirs;
  private final Set<NotExamined> notes = new LinkedHashSet<>();
  private List<Log> logs;

  /**
   * By log and offset: the transactional producers by id. A cluster can have more than the heap
   * holds.
   */
  private final Map<Log, SoftReference<NavigableMap<Long, Map<Long, ProducerEntry>>>>
      knownSnapshots = new IdentityHashMap<>();

  private record Log(
      TopicPartition partition,
      String broker,
      List<SegmentFiles> segments,
      PartitionDirectory directory) {}

  record Search(long producerId, Window window, Consumer<Trace> sink) {}

  /**
   * The part of a producer's life that is looked for. The times count within {@code firstEpoch},
   * which under the older protocol lasts long.
   */
  record Window(int firstEpoch, int lastEpoch, long fromMs, long untilMs) {
    static final Window ALL = new Window(0, Short.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    boolean beginsAfter(int epoch, long atMs) {
      return epoch < firstEpoch || (epoch == firstEpoch && atMs < fromMs);
    }

    boolean endsBefore(int epoch, long atMs) {
      return epoch > lastEpoch || (epoch == firstEpoch && atMs > untilMs);
    }
  }

  /**
   * @param logDirs the brokers' names by log dir
   */
  Traces(EvidenceView view, Map<Path, String> logDirs) {
    this.view = view;
    this.logDirs = logDirs;
  }

  boolean hasOtherPartitionThan(TopicPartition partition) {
    return logs().stream().anyMatch(log -> !log.partition.equals(partition));
  }

  /** What could not be read. */
  List<NotExamined> notes() {
    return List.copyOf(notes);
  }

  /**
   * @param named partitions that are read whatever their snapshots say
   * @param hasEnough asked before each log
   */
  void find(List<Search> searches, Set<TopicPartition> named, BooleanSupplier hasEnough) {
    find(searches, named, any -> true, hasEnough);
  }

  /** The same in only some partitions. */
  void find(
      List<Search> searches,
      Set<TopicPartition> named,
      Predicate<TopicPartition> among,
      BooleanSupplier hasEnough) {
    SegmentCursor cursor = new SegmentCursor();
    for (Log log : logs()) {
      if (hasEnough.getAsBoolean()) {
        return;
      }
      try {
        if (among.test(log.partition)
            && !find(searches, log, named.contains(log.partition), cursor)) {
          note(
              log.broker,
              Shown.partition(log.partition),
              "parts of it are damaged or have disappeared");
        }
      } catch (IOException e) {
        note(log.broker, Shown.partition(log.partition), Unreadable.why(e));
      }
    }
  }

  /** Returns whether all segments that matter could be read. */
  private boolean find(List<Search> searches, Log log, boolean isNamed, SegmentCursor cursor)
      throws IOException {
    NavigableMap<Long, Map<Long, ProducerEntry>> snapshots =
        knownSnapshots.containsKey(log) ? knownSnapshots.get(log).get() : null;
    if (snapshots == null) {
      snapshots = snapshots(log.directory);
      knownSnapshots.put(log, new SoftReference<>(snapshots));
    }
    List<TraceWalk> walks =
        searches.stream().map(each -> new TraceWalk(log.partition, log.broker, each.sink)).toList();
    TraceReader reader = new TraceReader(view, cursor);
    for (int segment = 0; segment < log.segments.size(); segment++) {
      Map<Long, List<TraceWalk>> reading = new HashMap<>();
      for (int i = 0; i < walks.size(); i++) {
        Search search = searches.get(i);
        if (walks.get(i).awaitsMarker()
            || isNamed
            || mayHold(log, snapshots, segment, search.producerId, search.window)) {
          reading.computeIfAbsent(search.producerId, any -> new ArrayList<>()).add(walks.get(i));
        }
      }
      if (!reading.isEmpty()) {
        reader.read(log.segments.get(segment), reading);
      }
    }
    walks.forEach(TraceWalk::finish);
    return reader.isWhole();
  }

  static boolean mayHoldAny(PartitionDirectory directory) throws IOException {
    if (snapshots(directory).values().stream().anyMatch(producers -> !producers.isEmpty())) {
      return true;
    }
    SegmentCursor cursor = new SegmentCursor();
    for (SegmentFiles segment : directory.segments()) {
      try (ReadOnlyFile log =
          segment.log().sizeBytes() > Siblings.ALWAYS_READ_BYTES
              ? null
              : segment.log().open(directory.view()).orElse(null)) {
        if (log != null) {
          cursor.open(log, segment.baseOffset());
          while (cursor.next() != null) {
            if (cursor.kind() == SpanKind.BATCH && cursor.isTransactional()) {
              return true;
            }
          }
        }
      }
    }
    return false;
  }

  private boolean mayHold(
      Log log,
      NavigableMap<Long, Map<Long, ProducerEntry>> snapshots,
      int segment,
      long producerId,
      Window window) {
    SegmentFiles files = log.segments.get(segment);
    long endOffset =
        segment + 1 < log.segments.size()
            ? log.segments.get(segment + 1).baseOffset()
            : Long.MAX_VALUE;
    Optional<ProducerEntry> before = entry(snapshots.floorEntry(files.baseOffset()), producerId);
    Optional<ProducerEntry> after = entry(snapshots.ceilingEntry(endOffset), producerId);
    if (before.filter(entry -> window.endsBefore(entry.epoch(), entry.timestamp())).isPresent()
        || after
            .filter(entry -> window.beginsAfter(entry.epoch(), entry.timestamp()))
            .isPresent()) {
      return false;
    }
    return before.isPresent()
        || after.isPresent()
        || entry(snapshots.lowerEntry(endOffset), producerId).isPresent()
        || SlimCopies.of(view).originalBytes(files.log().path(), files.log().sizeBytes())
            <= Siblings.ALWAYS_READ_BYTES;
  }

  private static Optional<ProducerEntry> entry(
      Map.Entry<Long, Map<Long, ProducerEntry>> snapshot, long producerId) {
    return Optional.ofNullable(snapshot).map(found -> found.getValue().get(producerId));
  }

  private List<Log> logs() {
    if (logs == null) {
      logs = new ArrayList<>();
      logDirs.forEach((path, broker) -> {
        try {
          LogDirectory.list(view, path)
              .ifPresent(logDir -> logDir.partitions().forEach(name -> add(logDir, name, broker)));
        } catch (IOException e) {
          note(broker, Shown.path(path), Unreadable.why(e));
        }
      });
      logs.sort(Comparator.comparing(Log::partition).thenComparing(Log::broker));
    }
    return logs;
  }

  private void add(LogDirectory logDir, PartitionDirectoryName name, String broker) {
    if (name.state() != PartitionDirectoryName.State.CURRENT
        || WITHOUT_TRANSACTIONS.contains(name.partition().topic())) {
      return;
    }
    try {
      Optional<PartitionDirectory> directory = logDir.partition(name);
      if (directory.isPresent()) {
        logs.add(new Log(name.partition(), broker, directory.get().segments(), directory.get()));
      }
    } catch (IOException e) {
      note(broker, Shown.partition(name.partition()), Unreadable.why(e));
    }
  }

  private static NavigableMap<Long, Map<Long, ProducerEntry>> snapshots(
      PartitionDirectory directory) throws IOException {
    NavigableMap<Long, Map<Long, ProducerEntry>> snapshots = new TreeMap<>();
    for (LogFile file : directory.producerSnapshots()) {
      PartitionDirectory.readProducerSnapshot(directory.view(), file)
          .value()
          .ifPresent(snapshot ->
              snapshots.put(
                  file.name().offset().orElse(0),
                  snapshot.producerEntries().stream()
                      .filter(entry -> entry.coordinatorEpoch() >= 0 || entry.hasOpenTransaction())
                      .collect(
                          Collectors.toMap(
                              ProducerEntry::producerId,
                              entry -> entry,
                              (first, second) -> first))));
    }
    return snapshots;
  }

  private void note(String broker, String what, String why) {
    notes.add(
        new NotExamined(broker, what + ", searched for a producer's transactions", why, false));
  }
}
