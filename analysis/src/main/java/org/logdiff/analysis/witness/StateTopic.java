package org.logdiff.analysis.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.logdiff.analysis.replica.walk.WorkThreads;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.witness.coverage.StateCoverage;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * All partitions of {@code __transaction_state} in some log dirs, with an index by producer id. The
 * entries stay {@link PackedEntries packed} until somebody asks for the history of a producer.
 */
final class StateTopic {
  /** The most entries that are kept of one copy of a partition. */
  private static final int ENTRY_LIMIT = 200_000;

  private final EvidenceView view;

  /** A producer id has entries in only one partition, unless the log is inconsistent. */
  private final Map<Long, List<ProducerRows>> rowsByProducer = new HashMap<>();

  private final Map<Integer, StateCoverage> coverage = new HashMap<>();
  private final Map<TopicPartition, List<long[]>> producersByPartition = new HashMap<>();
  private final List<NotExamined> notes = new ArrayList<>();

  /** The indexes of one producer id's entries in one partition's log. */
  private record ProducerRows(StateLog log, int[] rows) {
    List<CoordinatorEntry> entries() {
      return IntStream.of(rows).mapToObj(log.entries()::get).toList();
    }
  }

  /** The result of reading one partition. */
  private record Read(
      StateCoverage coverage,
      Map<Long, ProducerRows> rowsByProducer,
      Map<TopicPartition, long[]> producersByPartition,
      List<NotExamined> notes) {}

  /**
   * Reads the topic, and keeps the entries of some producer ids.
   *
   * @param observers by the number of a partition, who gets its states, from the thread that reads
   *     them
   * @param threads how many partitions are read at once
   */
  StateTopic(
      EvidenceView view,
      List<Path> logDirs,
      LongPredicate isAskedFor,
      IntFunction<Consumer<TransactionLogRecord.State>> observers,
      int threads) {
    this.view = view;
    Map<TopicPartition, List<LogDirectory>> holders = holders(logDirs);
    List<TopicPartition> partitions = List.copyOf(holders.keySet());
    HighWatermarks highWatermarks = new HighWatermarks();
    Read[] reads = new Read[partitions.size()];
    try {
      WorkThreads.share(
          threads,
          reads.length,
          i -> {
            TopicPartition partition = partitions.get(i);
            reads[i] =
                read(
                    partition,
                    holders.get(partition),
                    highWatermarks,
                    isAskedFor,
                    observers.apply(partition.partition()));
          });
    } catch (IOException interrupted) {
      throw new UncheckedIOException(interrupted);
    }
    for (int i = 0; i < reads.length; i++) {
      add(partitions.get(i), reads[i]);
    }
  }

  private void add(TopicPartition partition, Read read) {
    coverage.put(partition.partition(), read.coverage());
    read.rowsByProducer()
        .forEach(
            (id, rows) -> rowsByProducer.computeIfAbsent(id, any -> new ArrayList<>(1)).add(rows));
    read.producersByPartition()
        .forEach(
            (named, ids) ->
                producersByPartition.computeIfAbsent(named, any -> new ArrayList<>()).add(ids));
    notes.addAll(read.notes());
  }

  /** Which log dirs hold which partition of the topic. */
  private Map<TopicPartition, List<LogDirectory>> holders(List<Path> logDirs) {
    Map<TopicPartition, List<LogDirectory>> holders = new TreeMap<>();
    for (Path path : logDirs) {
      try {
        Optional<LogDirectory> listed = LogDirectory.list(view, path);
        listed.ifPresent(
            logDir ->
                logDir.partitions().stream()
                    .filter(name -> name.state() == PartitionDirectoryName.State.CURRENT)
                    .filter(
                        name -> name.partition().topic().equals(TransactionCoordinatorLog.TOPIC))
                    .forEach(
                        name ->
                            holders
                                .computeIfAbsent(name.partition(), p -> new ArrayList<>())
                                .add(logDir)));
      } catch (IOException e) {
        notes.add(cannotRead(path, e));
      }
    }
    return holders;
  }

  private static NotExamined cannotRead(Path path, IOException why) {
    return new NotExamined(null, Shown.path(path), "cannot be read: " + Shown.message(why), false);
  }

  private static Read read(
      TopicPartition partition,
      List<LogDirectory> logDirs,
      HighWatermarks highWatermarks,
      LongPredicate isAskedFor,
      Consumer<TransactionLogRecord.State> observer) {
    List<NotExamined> notes = new ArrayList<>();
    List<StateLogCopy> copies = new ArrayList<>();
    for (LogDirectory logDir : logDirs) {
      Path path = logDir.path().resolve(partition.toString());
      try {
        Optional<PartitionDirectory> directory = PartitionDirectory.list(logDir.view(), path);
        if (directory.isPresent()) {
          StateLogCopy copy =
              new StateLogCopy(partition, logDir, isAskedFor, observer, ENTRY_LIMIT, notes);
          copy.read(directory.get(), highWatermarks);
          copies.add(copy);
        }
      } catch (IOException e) {
        notes.add(cannotRead(path, e));
      }
    }
    return indexed(StateLog.merge(copies), isAskedFor, notes);
  }

  private static Read indexed(StateLog log, LongPredicate isAskedFor, List<NotExamined> notes) {
    Map<Long, IntStream.Builder> rows = new HashMap<>();
    Map<TopicPartition, Set<Long>> named = new HashMap<>();
    for (int row = 0; row < log.entries().size(); row++) {
      CoordinatorEntry entry = log.entries().get(row);
      for (Long producerId : producerIdsOf(entry)) {
        if (isAskedFor.test(producerId)) {
          rows.computeIfAbsent(producerId, id -> IntStream.builder()).add(row);
          for (TopicPartition each : entry.partitions()) {
            named.computeIfAbsent(each, any -> new HashSet<>()).add(producerId);
          }
        }
      }
    }
    Map<Long, ProducerRows> byProducer = new HashMap<>();
    rows.forEach((id, own) -> byProducer.put(id, new ProducerRows(log, own.build().toArray())));
    Map<TopicPartition, long[]> packed = new HashMap<>();
    named.forEach((each, ids) -> packed.put(each, ids.stream().mapToLong(id -> id).toArray()));
    return new Read(log.coverage(), byProducer, packed, notes);
  }

  /** The end of a transaction that used up the epochs belongs to the previous producer id too. */
  private static long[] producerIdsOf(CoordinatorEntry entry) {
    long previous = entry.state().previousProducerId();
    boolean isMovedOn =
        previous >= 0
            && previous != entry.producerId()
            && entry.producerEpoch() == 0
            && entry.speaksProtocol2()
            && entry.status().isComplete();
    return isMovedOn ? new long[] {entry.producerId(), previous} : new long[] {entry.producerId()};
  }

  /** Builds the history of a producer id anew; empty if no entry is left. */
  Optional<ProducerHistory> historyOf(long producerId) {
    return rowsByProducer.getOrDefault(producerId, List.of()).stream()
        .map(rows -> ProducerHistory.of(producerId, rows.entries(), rows.log()))
        .reduce(ProducerHistory::inconsistent);
  }

  /** The producer ids that have entries. */
  Set<Long> producerIds() {
    return rowsByProducer.keySet();
  }

  /** By the number of each partition of the topic that a log dir has. */
  Map<Integer, StateCoverage> coverage() {
    return coverage;
  }

  /** Whether an entry has a partition among those of its transaction. */
  boolean names(TopicPartition partition) {
    return producersByPartition.containsKey(partition);
  }

  /** The producer ids of those entries, in order. */
  LongStream producerIdsIn(TopicPartition partition) {
    return producersByPartition.getOrDefault(partition, List.of()).stream()
        .flatMapToLong(LongStream::of)
        .sorted()
        .distinct();
  }

  List<NotExamined> notes() {
    return notes.stream().distinct().toList();
  }
}
