package org.logdiff.analysis.evidence.witness.alignment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Kind;

/**
 * What Kafka allows when a producer's batches are matched with its coordinator's transactions. A
 * coordinator begins a transaction only when it has completed the one before, so both sequences
 * have the same order ({@code TransactionCoordinator.handleAddPartitionsToTransaction} answers
 * CONCURRENT_TRANSACTIONS until then, Kafka 3.9.1).
 *
 * <p>An index counts the batches, and a position counts the transactions.
 */
final class AlignmentRules {
  final List<LoggedTransaction> sequence;
  final List<ProducerBatch> batches;
  private final long copiedUpToOffset;
  private final boolean[] mayLoseMarkers;
  private final long[] leaderlessMs;
  private final long[] outageEndMs;
  private final boolean[] mayBeByHand;
  private final BitSet[] writersByTime;

  /**
   * @param copiedUpToOffset the batches up to here are older than the copy of the coordinator's log
   */
  AlignmentRules(
      List<LoggedTransaction> sequence,
      List<ProducerBatch> batches,
      LeaderChanges changes,
      long copiedUpToOffset,
      boolean usesTimes) {
    this.sequence = sequence;
    this.batches = batches;
    this.copiedUpToOffset = copiedUpToOffset;
    mayLoseMarkers = new boolean[batches.size()];
    leaderlessMs = new long[batches.size()];
    outageEndMs = new long[batches.size()];
    mayBeByHand = new boolean[batches.size()];
    writersByTime = new BitSet[batches.size()];
    boolean isInterrupted = false;
    for (int index = 0; index < batches.size(); index++) {
      ProducerBatch batch = batches.get(index);
      int fromEpoch = index == 0 ? 0 : batches.get(index - 1).leaderEpoch();
      if (fromEpoch != batch.leaderEpoch()) {
        mayLoseMarkers[index] = changes.mayLoseMarkers(fromEpoch, batch.leaderEpoch());
        outageEndMs[index] = changes.outageEndMs(fromEpoch, batch.leaderEpoch());
        leaderlessMs[index] = changes.leaderlessMs(fromEpoch, batch.leaderEpoch());
      } else if (isLastDataOfLeader(index - 1, true) && changes.hasOutlivedFencing(fromEpoch)) {
        mayLoseMarkers[index] = true;
        outageEndMs[index] = Long.MAX_VALUE;
      }
      boolean hasSameLeader = fromEpoch == batch.leaderEpoch();
      isInterrupted =
          followsData(index) && (isInterrupted || (mayLoseMarkers[index] && !hasSameLeader));
      // An operator replaces a marker that an earlier leader has lost, or aborts late data.
      mayBeByHand[index] =
          !batch.isData()
              && followsData(index)
              && (isInterrupted
                  || (batch.type() != ProducerBatch.Type.COMMIT && !mayLoseMarkers[index]));
    }
    if (usesTimes) {
      narrowByTimes();
    }
  }

  /** Whether a batch is data that its leader has left open, or has ended with its last markers. */
  boolean isLastDataOfLeader(int index, boolean mayBeEnded) {
    return index >= 0
        && batches.get(index).isData()
        && batches.subList(index, batches.size()).stream()
            .takeWhile(each -> each.leaderEpoch() == batches.get(index).leaderEpoch())
            .dropWhile(ProducerBatch::isData)
            .dropWhile(each -> mayBeEnded && !each.isData())
            .allMatch(ProducerBatch::isData);
  }

  private void narrowByTimes() {
    Map<List<Integer>, List<Integer>> byClocks = new HashMap<>();
    for (int index = 0; index < batches.size(); index++) {
      ProducerBatch batch = batches.get(index);
      if (!batch.isData() && batch.coordinatorEpoch() >= 0 && !mayBeByHand[index]) {
        byClocks
            .computeIfAbsent(
                List.of(batch.leaderEpoch(), batch.coordinatorEpoch()), any -> new ArrayList<>())
            .add(index);
      }
    }
    for (List<Integer> markers : byClocks.values()) {
      new MarkerSeries(sequence, batches, markers)
          .writers()
          .forEach((index, positions) -> writersByTime[index] = positions);
    }
  }

  boolean isNarrowedByTimes() {
    return Stream.of(writersByTime).anyMatch(Objects::nonNull);
  }

  /** The highest position that the times leave to a batch. */
  int highestPosition(int index) {
    return IntStream.range(index, batches.size())
        .filter(later -> writersByTime[later] != null)
        .map(later -> writersByTime[later].length())
        .findFirst()
        .orElse(sequence.size());
  }

  /** Whether data of the same producer epoch is open before a batch. */
  boolean followsData(int index) {
    return index > 0
        && batches.get(index - 1).isData()
        && batches.get(index - 1).epoch() == batches.get(index).epoch();
  }

  /**
   * Whether transactions can have ended before a batch, without a marker that the log still has.
   */
  boolean mayLackMarkersBefore(int index) {
    return mayLoseMarkers[index] || batches.get(index).followsGap();
  }

  /**
   * Whether a transaction can have left neither data nor a marker before a batch. A client adds a
   * partition only for a record, and commits only when all records are written. But a power failure
   * can cut those records off, so that is assumed only of a transaction that seems to have begun
   * after the outage.
   */
  boolean mayLeaveNothingBefore(int index, int position) {
    LoggedTransaction transaction = sequence.get(position);
    return transaction.isOptional()
        || batches.get(index).followsGap()
        || (mayLoseMarkers[index]
            && !(Boolean.TRUE.equals(transaction.isCommit())
                && transaction.times().startMs() > outageEndMs[index]));
  }

  /** Whether the place of a batch can rest on that assumption. */
  boolean assumesRecordsBefore(int index) {
    return IntStream.rangeClosed(0, index)
        .anyMatch(each -> mayLoseMarkers[each] && outageEndMs[each] != Long.MAX_VALUE);
  }

  /** Whether a transaction that was open at the batch before can still be open at this one. */
  boolean mayStayOpen(int index, int position) {
    return ClockSkew.mayOutlast(sequence.get(position), leaderlessMs[index]);
  }

  boolean mayBelongTo(int index, int position) {
    if (position < 0 || position >= sequence.size()) {
      return false;
    }
    ProducerBatch batch = batches.get(index);
    LoggedTransaction transaction = sequence.get(position);
    return transaction.mayHaveWritten(batch)
        && (writersByTime[index] == null || writersByTime[index].get(position))
        && !(isCopied(index)
            && (transaction.kind() == Kind.AFTER_COPY
                || (isRunning(position) && (!batch.isData() || transaction.isOptional()))));
  }

  private boolean isCopied(int index) {
    return batches.get(index).lastOffset() <= copiedUpToOffset;
  }

  /** Whether the coordinator's log ends before the transaction is decided. */
  private boolean isRunning(int position) {
    return position >= 0
        && position == sequence.size() - 2
        && sequence.get(position).hasEntries()
        && sequence.get(position).isCommit() == null
        && sequence.get(position + 1).kind() == Kind.AFTER_COPY;
  }

  /**
   * Whether a batch can lie before a transaction, and belong to none: data that came late, a marker
   * that an operator wrote, or one that a coordinator repeated. Late data that the next transaction
   * takes along cannot be distinguished from that transaction's own data.
   */
  boolean mayLieBefore(int index, int position) {
    ProducerBatch batch = batches.get(index);
    if (!batch.isData()) {
      return mayBeByHand[index]
          || (index > 0 && !batches.get(index - 1).isData() && mayBelongTo(index, position - 1));
    }
    if (isCopied(index) && (isRunning(position - 1) || isRunning(position - 2))) {
      return false;
    }
    if (position == sequence.size()) {
      return true;
    }
    LoggedTransaction next = sequence.get(position);
    return next.isOptional()
        ? next.highestEpoch() >= batch.epoch()
        : next.lowestEpoch() > batch.epoch();
  }
}
