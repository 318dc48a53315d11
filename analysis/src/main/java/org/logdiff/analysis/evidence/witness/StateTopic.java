package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/** All partitions of {@code __transaction_state} in some log dirs. */
final class StateTopic {
  private final EvidenceView view;
  private final List<StatePartition> partitions;
  private final Map<Integer, StateCoverage> coverage = new ConcurrentHashMap<>();
  private final List<NotExamined> notes = new ArrayList<>();
  private final Set<Long> unknownProducers = ConcurrentHashMap.newKeySet();
  private volatile boolean wasSearched;

  /**
   * Reads the topic, for questions about some producer ids.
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
    List<TopicPartition> names = List.copyOf(holders.keySet());
    HighWatermarks highWatermarks = new HighWatermarks();
    StatePartition[] reads = new StatePartition[names.size()];
    try {
      WorkThreads.share(
          threads,
          reads.length,
          i -> {
            TopicPartition partition = names.get(i);
            reads[i] =
                new StatePartition(
                    partition,
                    holders.get(partition),
                    highWatermarks,
                    isAskedFor,
                    observers.apply(partition.partition()));
          });
    } catch (IOException interrupted) {
      throw new UncheckedIOException(interrupted);
    }
    partitions = List.of(reads);
    partitions.forEach(this::updateCoverage);
  }

  private void updateCoverage(StatePartition partition) {
    coverage.compute(partition.number(), (number, old) -> partition.coverage());
  }

  /** Which log dirs hold which partition of the topic. */
  private Map<TopicPartition, List<LogDirectory>> holders(List<Path> logDirs) {
    Map<TopicPartition, List<LogDirectory>> holders = new TreeMap<>();
    for (Path path : logDirs) {
      try {
        Optional<LogDirectory> listed = LogDirectory.list(view, path);
        listed.ifPresent(logDir ->
            logDir.partitions().stream()
                .filter(name -> name.state() == PartitionDirectoryName.State.CURRENT)
                .filter(name -> name.partition().topic().equals(TransactionCoordinatorLog.TOPIC))
                .forEach(name ->
                    holders.computeIfAbsent(name.partition(), p -> new ArrayList<>()).add(logDir)));
      } catch (IOException e) {
        notes.add(cannotRead(path, e));
      }
    }
    return holders;
  }

  private static NotExamined cannotRead(Path path, IOException why) {
    return new NotExamined(null, Shown.path(path), "cannot be read: " + Shown.message(why), false);
  }

  /**
   * Builds the history of a producer id; empty if no entry is left. A producer id has entries in
   * only one partition, unless the log is inconsistent.
   */
  Optional<ProducerHistory> historyOf(long producerId) {
    List<ProducerHistory> found = new ArrayList<>();
    for (StatePartition partition : partitions) {
      if (partition.index().has(producerId)) {
        partition.historyOf(producerId).ifPresent(found::add);
        updateCoverage(partition);
      }
    }
    if (found.isEmpty()) {
      unknownProducers.add(producerId);
    }
    return found.stream().reduce(ProducerHistory::inconsistent);
  }

  StateQuestions openQuestions() {
    return new StateQuestions(unknownProducers, wasSearched);
  }

  private boolean hasAny(Predicate<ProducerIndex> test) {
    boolean isFound = partitions.stream().map(StatePartition::index).anyMatch(test);
    if (!isFound) {
      wasSearched = true;
    }
    return isFound;
  }

  boolean hasProducers() {
    return hasAny(index -> index.size() > 0);
  }

  /** By the number of each partition of the topic that a log dir has. */
  Map<Integer, StateCoverage> coverage() {
    return coverage;
  }

  /** Whether an entry has a partition among those of its transaction. */
  boolean names(TopicPartition partition) {
    return hasAny(index -> index.in(partition).count() > 0);
  }

  /** Selects producer ids, in order, and reads their entries together. */
  LongStream suspects(Function<ProducerIndex, LongStream> selection) {
    wasSearched = true;
    partitions.forEach(each -> each.load(selection.apply(each.index())));
    return partitions.stream()
        .map(StatePartition::index)
        .flatMapToLong(selection)
        .sorted()
        .distinct();
  }

  List<NotExamined> notes() {
    return Stream.concat(notes.stream(), partitions.stream().flatMap(each -> each.notes().stream()))
        .distinct()
        .toList();
  }
}
