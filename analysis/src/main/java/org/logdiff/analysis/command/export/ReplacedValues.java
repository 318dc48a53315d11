package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;

/**
 * Finds the committed records that compaction removes if some transactions of a partition commit.
 * Each replica goes by its own markers. One pass serves any number of transactions. It needs a
 * table of their keys for each replica, off the heap, and 8 bytes for each record that it finds
 * there.
 */
final class ReplacedValues implements AutoCloseable {
  private final TopicPartition partition;
  private final PagePool pool = PagePool.unlimited();
  private final LatestRecords keys = new LatestRecords(pool);
  private final Map<SavedTransaction, Found> transactions = new HashMap<>();
  private final Map<Long, NavigableMap<Long, Found>> byProducer = new HashMap<>();
  private final Set<KafkaUuid> topicIds = new HashSet<>();
  private final Map<GivenReplica, LatestRecords> committed = new LinkedHashMap<>();
  private final Map<GivenReplica, LogOutcomes> outcomes = new HashMap<>();
  private final Map<GivenReplica, Map<Long, Long>> undecidedUpTo = new HashMap<>();
  private final List<SavedTransaction> undecided = new ArrayList<>();
  private long lastOffset = -1;
  private long longestSpan;

  /** Of one transaction. */
  private static final class Found {
    final Map<GivenReplica, LongStream.Builder> offsets = new LinkedHashMap<>();
    long lastOffset;
  }

  ReplacedValues(TopicPartition partition) {
    this.partition = partition;
  }

  /** Takes each record of each transaction, before {@link #search}. */
  void add(SavedTransaction transaction, ChosenRecords at) {
    if (at.record.hasKey()) {
      if (keys.offsetOf(at.record) < at.record.offset()) {
        keys.put(at.record);
      }
      at.given.topicId().ifPresent(topicIds::add);
      Found found = transactions.computeIfAbsent(transaction, none -> new Found());
      byProducer
          .computeIfAbsent(transaction.producerId(), none -> new TreeMap<>())
          .put(transaction.firstOffset(), found);
      found.lastOffset = at.record.offset();
      lastOffset = Math.max(lastOffset, found.lastOffset);
      longestSpan = Math.max(longestSpan, found.lastOffset - transaction.firstOffset());
    }
  }

  /** Returns the offsets that could not be read on any replica. */
  List<OffsetRange> search(List<GivenReplica> replicas) throws IOException {
    List<ChosenRecords> logs = new ArrayList<>();
    for (GivenReplica given : replicas) {
      // A broker that was down can still have an earlier topic of the same name.
      if (topicIds.isEmpty() || given.topicId().map(topicIds::contains).orElse(true)) {
        committed.put(given, new LatestRecords(pool));
        logs.add(
            new ChosenRecords(
                given, offset -> offset > lastOffset ? ChosenRecords.NONE : offset, batch -> true));
      }
    }
    ChosenRecords.merge(logs, this::visit);
    return ChosenRecords.unreadableOnAll(logs);
  }

  private void visit(ChosenRecords at, boolean isRepeated) throws IOException {
    if (!at.record.hasKey() || keys.offsetOf(at.record) == LatestRecords.NONE) {
      return;
    }
    long offset = at.record.offset();
    NavigableMap<Long, Found> own = isRepeated ? null : byProducer.get(at.batch().producerId());
    if (own != null) {
      own.subMap(offset - longestSpan, offset + 1).values().stream()
          .filter(found -> offset <= found.lastOffset)
          .forEach(found -> noteEarlier(at.record, found));
    }
    if (offset < at.given.segments().stored().logStartOffset()) {
      return;
    }
    LogOutcome outcome = outcomeOf(at);
    if (outcome == LogOutcome.COMMITTED) {
      committed.get(at.given).put(at.record);
    } else if (outcome != LogOutcome.ABORTED && offset < keys.offsetOf(at.record) && !isSaved(at)) {
      noteUndecided(at);
    }
  }

  /** A replica that lags can have an earlier transaction of the same producer open. */
  private void noteUndecided(ChosenRecords at) {
    long producerId = at.batch().producerId();
    long offset = at.record.offset();
    Map<Long, Long> noted = undecidedUpTo.computeIfAbsent(at.given, none -> new HashMap<>());
    if (offset > noted.getOrDefault(producerId, -1L)) {
      long last =
          outcomes.get(at.given).unended().stream()
              .filter(each -> each.producerId() == producerId && each.firstOffset() <= offset)
              .mapToLong(UnendedTransaction::lastOffset)
              .reduce(offset, Math::max);
      noted.put(producerId, last);
      undecided.add(new SavedTransaction(partition, producerId, offset, last, false));
    }
  }

  private boolean isSaved(ChosenRecords at) {
    long offset = at.record.offset();
    NavigableMap<Long, Found> own = byProducer.get(at.batch().producerId());
    return own != null
        && own.subMap(offset - longestSpan, offset + 1).values().stream()
            .anyMatch(found -> offset <= found.lastOffset);
  }

  /**
   * After {@link #search}, the other transactions that some replica has open or with an unknown
   * outcome, each from its first record that would be replaced. They may turn out to be committed.
   */
  List<SavedTransaction> undecided() {
    return SavedTransaction.byPartition(undecided).getOrDefault(partition, List.of());
  }

  private void noteEarlier(RecordCursor record, Found found) {
    committed.forEach((given, latest) -> {
      long earlier = latest.offsetOf(record);
      if (earlier != LatestRecords.NONE) {
        found.offsets.computeIfAbsent(given, none -> LongStream.builder()).accept(earlier);
      }
    });
  }

  private LogOutcome outcomeOf(ChosenRecords at) throws IOException {
    if (!at.batch().isTransactional()) {
      return LogOutcome.COMMITTED;
    }
    if (!outcomes.containsKey(at.given)) {
      outcomes.put(at.given, LogOutcomes.of(at.given));
    }
    return outcomes.get(at.given).of(at.batch());
  }

  /** After {@link #search}, once for each transaction. Its own records are never among them. */
  List<ChosenRecords> of(SavedTransaction transaction) {
    List<ChosenRecords> replaced = new ArrayList<>();
    transactions
        .getOrDefault(transaction, new Found())
        .offsets
        .forEach((given, found) -> {
          long[] offsets = found.add(ChosenRecords.NONE).build().sorted().toArray();
          replaced.add(
              new ChosenRecords(
                  given,
                  offset -> ceiling(offsets, offset),
                  batch ->
                      batch.header.producerId() != transaction.producerId()
                          || batch.lastOffset() < transaction.firstOffset()));
        });
    return replaced;
  }

  private static long ceiling(long[] sorted, long offset) {
    int at = Arrays.binarySearch(sorted, offset);
    return sorted[at < 0 ? -at - 1 : at];
  }

  @Override
  public void close() {
    keys.close();
    committed.values().forEach(LatestRecords::close);
  }
}
