package org.logdiff.analysis.transaction.sibling;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.replica.slim.SlimCopies;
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
 * Finds a producer in all partitions of some log dirs. The producer snapshots around a segment tell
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
   * @param snapshots by offset: the transactional producers by id
   */
  private record Log(
      TopicPartition partition,
      String broker,
      List<SegmentFiles> segments,
      NavigableMap<Long, Map<Long, ProducerEntry>> snapshots) {}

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

  /** What could not be read. */
  List<NotExamined> notes() {
    return List.copyOf(notes);
  }

  /**
   * @param named partitions that are read whatever their snapshots say
   */
  void find(long producerId, Window window, Set<TopicPartition> named, Consumer<Trace> sink) {
    SegmentCursor cursor = new SegmentCursor();
    for (Log log : logs()) {
      TraceWalk walk = new TraceWalk(view, log.partition, log.broker, producerId, sink);
      try {
        for (int i = 0; i < log.segments.size(); i++) {
          if (walk.awaitsMarker()
              || named.contains(log.partition)
              || mayHold(view, log, i, producerId, window)) {
            walk.read(log.segments.get(i), cursor);
          }
        }
        walk.finish();
        if (!walk.isWhole()) {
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

  private static boolean mayHold(
      EvidenceView view, Log log, int segment, long producerId, Window window) {
    SegmentFiles files = log.segments.get(segment);
    long endOffset =
        segment + 1 < log.segments.size()
            ? log.segments.get(segment + 1).baseOffset()
            : Long.MAX_VALUE;
    Optional<ProducerEntry> before =
        entry(log.snapshots.floorEntry(files.baseOffset()), producerId);
    Optional<ProducerEntry> after = entry(log.snapshots.ceilingEntry(endOffset), producerId);
    if (before.filter(entry -> window.endsBefore(entry.epoch(), entry.timestamp())).isPresent()
        || after
            .filter(entry -> window.beginsAfter(entry.epoch(), entry.timestamp()))
            .isPresent()) {
      return false;
    }
    return before.isPresent()
        || after.isPresent()
        || entry(log.snapshots.lowerEntry(endOffset), producerId).isPresent()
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
      logDirs.forEach(
          (path, broker) -> {
            try {
              LogDirectory.list(view, path)
                  .ifPresent(
                      logDir -> logDir.partitions().forEach(name -> add(logDir, name, broker)));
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
        logs.add(
            new Log(
                name.partition(), broker, directory.get().segments(), snapshots(directory.get())));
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
          .ifPresent(
              snapshot ->
                  snapshots.put(
                      file.name().offset().orElse(0),
                      snapshot.producerEntries().stream()
                          .filter(
                              entry -> entry.coordinatorEpoch() >= 0 || entry.hasOpenTransaction())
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
