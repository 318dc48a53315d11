package org.logdiff.analysis.evidence.witness;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * A partition of {@code __transaction_state}. The first pass makes an index of its producers, and
 * keeps their entries only if those are few. Otherwise the partition is read again when one of its
 * producers becomes a suspect. Serves several threads.
 */
final class StatePartition {
  /** Up to so many entries, a second pass would save no memory worth its time. */
  private static final int FEW_ENTRIES = 1_000;

  /** Keeping the entries of so many producer ids is taken to cost as much as one more pass. */
  private static final int PRODUCERS_PER_PASS = 10_000;

  private final TopicPartition partition;
  private final List<LogDirectory> logDirs;
  private final HighWatermarks highWatermarks;
  private final ProducerIndex index;
  private final long endOffset;
  private final List<NotExamined> notes = new CopyOnWriteArrayList<>();

  /** All answers about a producer come from one pass, although a running broker writes on. */
  private final Map<Long, StateLog> logsByProducer = new HashMap<>();

  /** That of the first pass, which a later pass can only exceed, unless that one meets damage. */
  private volatile StateCoverage coverage;

  private int furtherPasses;

  StatePartition(
      TopicPartition partition,
      List<LogDirectory> logDirs,
      HighWatermarks highWatermarks,
      LongPredicate isAskedFor,
      Consumer<TransactionLogRecord.State> observer) {
    this.partition = partition;
    this.logDirs = logDirs;
    this.highWatermarks = highWatermarks;
    StatePass pass = new StatePass(isAskedFor, observer, FEW_ENTRIES);
    StateLog log = read(pass);
    index = pass.index();
    endOffset = log.endOffset();
    coverage = log.coverage();
    if (pass.hasKeptAll()) {
      index.all().forEach(id -> logsByProducer.put(id, log));
    }
  }

  private StateLog read(StatePass pass) {
    List<StateLogCopy> copies =
        logDirs.stream()
            .map(each -> new StateLogCopy(partition, each, pass.patterns(), notes))
            .toList();
    copies.forEach(copy -> copy.open(highWatermarks));
    StateSegments.readAll(logDirs.get(0).view(), pass, copies);
    copies.forEach(StateLogCopy::finish);
    return StateLog.merge(
        copies,
        pass.patterns().stream()
            .map(TransactionLogRecord.State::transactionalId)
            .collect(Collectors.toSet()));
  }

  /**
   * Reads the entries of some producers of the index. If suspects keep coming, it reads those of
   * all producers, which bounds the number of passes.
   */
  synchronized void load(LongStream suspects) {
    Set<Long> wanted = notLoaded(suspects);
    if (wanted.isEmpty()) {
      return;
    }
    if (furtherPasses++ > index.size() / PRODUCERS_PER_PASS) {
      wanted = notLoaded(index.all());
    }
    StateLog log = read(new StatePass(wanted::contains, state -> {}, Long.MAX_VALUE));
    wanted.forEach(id -> logsByProducer.put(id, log));
    if (coverage.isIntact() && !log.coverage().isIntact()) {
      coverage = log.coverage();
    }
    if (log.endOffset() < endOffset) {
      coverage = new StateCoverage(false, -1, -1, false, List.of());
      notes.add(
          new NotExamined(
              null,
              "the transactions in " + Shown.partition(partition),
              "its files were truncated or removed while they were being read; run logdiff again",
              true));
    }
  }

  private Set<Long> notLoaded(LongStream ids) {
    return ids.boxed().filter(id -> !logsByProducer.containsKey(id)).collect(Collectors.toSet());
  }

  private synchronized StateLog logOf(long producerId) {
    load(LongStream.of(producerId));
    return logsByProducer.get(producerId);
  }

  /** Builds the history of a producer id of the index; empty if no entry is left. */
  Optional<ProducerHistory> historyOf(long producerId) {
    StateLog log = logOf(producerId);
    return Optional.of(log.entriesOf(producerId))
        .filter(entries -> !entries.isEmpty())
        .map(entries -> ProducerHistory.of(producerId, entries, log));
  }

  int number() {
    return partition.partition();
  }

  ProducerIndex index() {
    return index;
  }

  StateCoverage coverage() {
    return coverage;
  }

  List<NotExamined> notes() {
    return notes;
  }
}
