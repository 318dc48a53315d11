package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.evidence.Presence;
import org.logdiff.analysis.diagnosis.compare.evidence.TransactionUse;
import org.logdiff.analysis.diagnosis.compare.evidence.UnseenRecords;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * Whether the gaps and the outages allow that a replica lacks a value because it missed an ABORT
 * marker. The cause {@code MissedAbort} and the decisions on outcomes both ask this.
 */
public final class AbortTraces {

  private static final Predicate<TransactionPart> IS_PROVEN_ABORTED =
      part -> part.outcome() == Outcomes.Outcome.ABORTED;

  private final PartitionTransactions transactions;
  private final UnseenRecords unseen;
  private final AssumedOutcomes assumed;

  private final Outages outages;

  private final TransactionUse use;

  public AbortTraces(PartitionEvidence evidence, AssumedOutcomes assumed) {
    transactions = evidence.transactions();
    unseen = evidence.details().orElseThrow().unseen();
    this.assumed = assumed;

    outages = evidence.details().orElseThrow().outages();

    use = evidence.details().orElseThrow().transactionUse();
  }

  /**
   * The markers of which a loser can have missed one, or an empty list if only the aborted record
   * is left. Absent if the loser has received everything, or if the gaps have no room.
   */
  public Optional<List<MissedEnd>> on(Difference difference, int loser) {
    return on(difference, loser, IS_PROVEN_ABORTED);
  }

  private Optional<List<MissedEnd>> on(
      Difference difference, int loser, Predicate<TransactionPart> isAborted) {
    KeyEvaluation key = difference.key();
    List<MissedEnd> aborts =
        key.missedAborts(loser, difference.offset(), KeyEvaluation.MISSED_ENDS).stream()
            .sorted(Comparator.comparingInt(MissedEnd::faults))
            .toList();
    boolean isPossible =
        !aborts.isEmpty()
            || key.history.records().stream()
                .anyMatch(record ->
                    record.offset() > difference.offset()
                        && canHaveMisled(key, record, loser, isAborted));
    return isPossible
            && use != TransactionUse.NO_TOMBSTONES
            && key.mayHaveBeenMisled(loser, difference.offset(), outages.above(difference.offset()))
        ? Optional.of(aborts)
        : Optional.empty();
  }

  /**
   * Whether a producer that the logs show can have had such a transaction, and that takes no more
   * unseen outages than a missed tombstone does.
   */
  public boolean isAsLikely(Difference difference) {
    return isAsLikely(difference, IS_PROVEN_ABORTED);
  }

  private boolean isAsLikely(Difference difference, Predicate<TransactionPart> isAborted) {
    return !difference.key().witnesses(difference.offset(), assumed).isEmpty()
        && furtherOutages(difference, outages.above(difference.offset())) <= 0
        && difference.losers().stream()
            .anyMatch(loser -> on(difference, loser, isAborted).isPresent());
  }

  /** The same on the assumption that a transaction without a proven outcome was aborted. */
  boolean isAsLikelyUnder(Difference difference, TransactionPart open, AssumedOutcomes tried) {
    return isAsLikely(
        difference, IS_PROVEN_ABORTED.or(part -> part.equals(open) && !tried.isCommitted(part)));
  }

  /**
   * How many more outages that nothing shows a missed ABORT takes than a missed tombstone. An
   * outage counts as shown for the ABORT unless the retention or the producer snapshots speak
   * against it.
   */
  public long furtherOutages(Difference difference, Outages.Miss abort) {
    Outages.Miss tombstone = outages.above(difference.offset());
    return difference.losers().stream()
            .filter(r -> !abort.wasAwayInTransaction(r) && !abort.mayHaveRestartedInTransaction(r))
            .count()
        - difference.holders().filter(r -> tombstone.presence(r) != Presence.AWAY).count();
  }

  /** Whether the losers can have missed an ABORT of which nothing is left. */
  public boolean mayBeUnseen(Difference difference) {
    return use == TransactionUse.IN_PARTITION && unseenAbort(difference).isPresent();
  }

  /**
   * Who can have missed the ABORT of a transaction that has left no trace; empty if the losers
   * cannot.
   */
  public Optional<Outages.Miss> unseenAbort(Difference difference) {
    long offset = difference.offset();
    List<Integer> witnesses = difference.key().witnesses(offset, assumed);
    if (witnesses.isEmpty() || use.compareTo(TransactionUse.IN_CLUSTER) < 0) {
      return Optional.empty();
    }
    return unseen.placeOfUnseenAbort(offset, witnesses.get(0)).stream()
        .mapToObj(place -> outages.above(offset, place, -1))
        .filter(abort -> difference.key().mayHaveBeenMisled(witnesses.get(0), offset, abort))
        .findFirst();
  }

  /** Whether a replica may have taken an aborted record of which it has nothing for committed. */
  private boolean canHaveMisled(
      KeyEvaluation key, KeyRecord record, int replica, Predicate<TransactionPart> isAborted) {
    TransactionPart part = key.partOf(record);
    if (part == null || !isAborted.test(part) || (part.holders() & 1 << replica) != 0) {
      return false;
    }
    boolean hasAbort =
        transactions.endOf(part).map(end -> (end.fullMask() & 1 << replica) != 0).orElse(false);
    return !hasAbort
        && transactions
            .ownOutcome(replica, part)
            .filter(kind -> kind == ProducerEvent.Kind.COMMIT)
            .isPresent();
  }
}
