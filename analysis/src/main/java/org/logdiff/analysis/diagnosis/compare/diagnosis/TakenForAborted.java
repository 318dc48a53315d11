package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Data that a replica's cleaner may have removed as aborted, although it is committed or its
 * outcome is unproven. The replica has neither the data nor the COMMIT, and some replica has an
 * ABORT of the producer that can have ended the data instead (docs/internals/semantics.md, section
 * 6).
 *
 * @param abortOffset of that ABORT, which may be emptied by now
 * @param firstInIndex the replica's transaction index lets that ABORT end data from this offset on,
 *     which begins within this data: then the lost COMMIT is certain; -1 if it does not
 * @param showsOpen the replica's snapshot that shows the transaction open with this data received;
 *     null for none
 */
public record TakenForAborted(
    TransactionPart part,
    Optional<TransactionEnd> end,
    long abortOffset,
    long firstInIndex,
    Replica.SnapshotAt showsOpen) {

  public boolean isInIndex() {
    return firstInIndex >= 0;
  }

  /** Whether a batch of the data was received for certain: the transaction began no later there. */
  public boolean hasReceived(long batchBaseOffset) {
    return isInIndex() && firstInIndex >= batchBaseOffset;
  }

  /** Empty if the replica cannot have taken the data for aborted. */
  static Optional<TakenForAborted> of(
      PartitionContext context,
      PartitionTransactions transactions,
      int replica,
      TransactionPart part) {
    Optional<TransactionEnd> end = transactions.endOf(part);
    boolean hasCommit =
        end.filter(e -> e.kind().equals(Optional.of(ProducerEvent.Kind.COMMIT)))
            .map(e -> (e.fullMask() & 1 << replica) != 0)
            .orElse(false);
    boolean canBeCommitted =
        part.outcome() == Outcomes.Outcome.COMMITTED || part.outcome() == Outcomes.Outcome.UNPROVEN;
    if (!canBeCommitted || (part.holders() & 1 << replica) != 0 || hasCommit) {
      return Optional.empty();
    }
    Optional<AbortedTxn> entry = inIndex(transactions.abortedOn(replica, part.producerId()), part);
    if (entry.isPresent()) {
      return Optional.of(
          new TakenForAborted(
              part, end, entry.get().lastOffset(), entry.get().firstOffset(), null));
    }
    long ownEnd =
        end.filter(e -> !e.kind().equals(Optional.of(ProducerEvent.Kind.ABORT)))
            .map(TransactionEnd::offset)
            .orElse(part.lastOffset());
    return transactions
        .ledger()
        .possibleAbortOn(replica, part, ownEnd)
        .map(event ->
            new TakenForAborted(
                part,
                end,
                event.firstOffset(),
                -1,
                showingOpen(context.replicas().get(replica), part)));
  }

  private static Optional<AbortedTxn> inIndex(List<AbortedTxn> ofProducer, TransactionPart part) {
    return ofProducer.stream()
        .filter(entry ->
            entry.firstOffset() >= part.firstOffset()
                && entry.firstOffset() <= part.lastOffset()
                && entry.lastOffset() > part.lastOffset())
        .findFirst();
  }

  /** The first that shows a part received and not ended; null for none. */
  static Replica.SnapshotAt showingOpen(Replica replica, TransactionPart part) {
    for (Replica.SnapshotAt snapshot : replica.snapshots()) {
      for (ProducerEntry entry : snapshot.entries().of(part.producerId())) {
        if (entry.epoch() == part.producerEpoch()
            && entry.hasOpenTransaction()
            && entry.currentTxnFirstOffset() <= part.lastOffset()
            && entry.lastOffset() >= part.lastOffset()) {
          return snapshot;
        }
      }
    }
    return null;
  }
}
