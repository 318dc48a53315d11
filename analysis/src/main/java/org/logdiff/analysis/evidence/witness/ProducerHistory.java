package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionStatus;

/**
 * What the coordinator noted of one producer id, put together to transactions.
 *
 * @param entries in order; all of one partition of {@code __transaction_state}
 * @param transactions in order
 * @param byDataEpoch numbers of the transactions whose data can have an epoch, ascending
 * @param readable offsets of that partition at which some broker has a record that was read
 * @param isEndKnown whether that partition is known not to go on after the entries
 * @param isRetired whether the transactional id has expired, or has another producer id, after the
 *     last entry
 * @param outdatedEntries how many of the first entries compaction has removed from the longest
 *     copies; other entries may have followed them
 * @param currentAsOfMs up to when all records of that partition are known; -1 if unknown
 * @param isConsistent whether the entries follow each other as a coordinator writes them
 * @param latestSequence the questions about one partition come together
 */
record ProducerHistory(
    long producerId,
    List<CoordinatorEntry> entries,
    List<CoordinatorTransaction> transactions,
    Map<Short, List<Integer>> byDataEpoch,
    EpochEnds epochEnds,
    ReadableOffsets readable,
    boolean isEndKnown,
    boolean isRetired,
    int outdatedEntries,
    long currentAsOfMs,
    boolean isConsistent,
    AtomicReference<Map.Entry<TopicPartition, List<LoggedTransaction>>> latestSequence) {
  ProducerHistory {
    entries = LazyList.copyOf(entries);
    transactions = LazyList.copyOf(transactions);
  }

  static ProducerHistory of(long producerId, List<CoordinatorEntry> logged, StateLog log) {
    List<CoordinatorEntry> entries = FailedAppends.removedFrom(logged, log.readable());
    Builder builder = new Builder(producerId);
    EpochEnds epochEnds = new EpochEnds(producerId, entries);
    for (int row = 0; row < entries.size(); row++) {
      builder.add(entries.get(row), row);
      epochEnds.add(row);
    }
    builder.close();
    return new ProducerHistory(
        producerId,
        entries,
        builder.transactionsAmong(entries),
        builder.byDataEpoch,
        epochEnds,
        log.readable(),
        !entries.isEmpty() && log.endsWith(entries.get(entries.size() - 1)),
        !entries.isEmpty() && log.isSuperseded(entries.get(entries.size() - 1)),
        (int) entries.stream().takeWhile(log::hasReplaced).count(),
        log.coverage().asOfMs(),
        builder.isConsistent,
        new AtomicReference<>());
  }

  /** The same history, for questions about another partition. */
  ProducerHistory withOwnSequence() {
    return new ProducerHistory(
        producerId,
        entries,
        transactions,
        byDataEpoch,
        epochEnds,
        readable,
        isEndKnown,
        isRetired,
        outdatedEntries,
        currentAsOfMs,
        isConsistent,
        new AtomicReference<>());
  }

  List<LoggedTransaction> sequenceIn(TopicPartition partition) {
    return latestSequence
        .updateAndGet(latest ->
            latest != null && latest.getKey().equals(partition)
                ? latest
                : Map.entry(partition, TransactionSequence.of(this, partition)))
        .getValue();
  }

  /** Numbers of the transactions whose data can have an epoch, ascending. */
  List<Integer> transactionsAt(short dataEpoch) {
    return byDataEpoch.getOrDefault(dataEpoch, List.of());
  }

  /** Entries in two partitions of the topic: no coordinator does that, so nothing is concluded. */
  ProducerHistory inconsistent(ProducerHistory other) {
    List<CoordinatorEntry> all = LazyList.concat(List.of(entries, other.entries));
    return new ProducerHistory(
        producerId,
        all,
        List.of(),
        Map.of(),
        epochEnds,
        readable,
        false,
        false,
        0,
        -1,
        false,
        new AtomicReference<>());
  }

  /** Gathers entries that belong to one transaction. */
  private static final class Builder {
    private final long producerId;

    /** The first and the last row of each transaction. */
    private final IntStream.Builder bounds = IntStream.builder();

    private final Map<Short, List<Integer>> byDataEpoch = new HashMap<>();
    private final List<CoordinatorEntry> current = new ArrayList<>();
    private boolean isConsistent = true;
    private String lastTransactionalId;
    private int lastRow;
    private int count;

    Builder(long producerId) {
      this.producerId = producerId;
    }

    void add(CoordinatorEntry entry, int row) {
      if (!entry.transactionalId().equals(transactionalId(entry))) {
        isConsistent = false;
      }
      switch (entry.status()) {
        case EMPTY -> close();
        case ONGOING, PREPARE_COMMIT, PREPARE_ABORT, COMPLETE_COMMIT, COMPLETE_ABORT -> {
          if (!continues(entry)) {
            close();
            bounds.add(row);
          }
          current.add(entry);
          lastRow = row;
        }
        case DEAD, PREPARE_EPOCH_FENCE, UNKNOWN -> isConsistent = false;
      }
    }

    private String transactionalId(CoordinatorEntry orElse) {
      if (!current.isEmpty()) {
        return current.get(0).transactionalId();
      }
      return count == 0 ? orElse.transactionalId() : lastTransactionalId;
    }

    /** Whether an entry belongs to the transaction that is being gathered. */
    private boolean continues(CoordinatorEntry entry) {
      if (current.isEmpty() || entry.startMs() != current.get(0).startMs()) {
        return false;
      }
      TransactionStatus before = current.get(current.size() - 1).status();
      TransactionStatus status = entry.status();
      if (before == TransactionStatus.ONGOING) {
        return true;
      }
      if (before.isComplete() && status == before) {
        // TransactionMarkerChannelManager.tryAppendToLog repeats an append that has timed out.
        return entry.producerEpoch() == current.get(current.size() - 1).producerEpoch();
      }
      if (before.isPrepare() && status.isComplete()) {
        isConsistent &= before.isCommit().equals(status.isCommit());
        return true;
      }
      return false;
    }

    void close() {
      if (!current.isEmpty()) {
        CoordinatorTransaction transaction = new CoordinatorTransaction(producerId, current);
        for (Short epoch : transaction.dataEpochs()) {
          byDataEpoch.computeIfAbsent(epoch, e -> new ArrayList<>(1)).add(count);
        }
        lastTransactionalId = transaction.transactionalId();
        bounds.add(lastRow);
        count++;
        current.clear();
      }
    }

    List<CoordinatorTransaction> transactionsAmong(List<CoordinatorEntry> entries) {
      int[] rows = bounds.build().toArray();
      long id = producerId;
      return LazyList.of(
          count,
          i -> new CoordinatorTransaction(id, entries.subList(rows[2 * i], rows[2 * i + 1] + 1)));
    }
  }
}
