package org.logdiff.analysis.compare.diagnosis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.Outages;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.compare.scan.KeyRecord;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.TransactionPart;
import org.logdiff.format.index.AbortedTxn;

/**
 * The event "misled cleaner", where the fault that would have misled it is seen anyway: on the
 * replica that lacks the value, or on one that it can have been copied from. Such a story takes no
 * further absence, as a tombstone lost on a third replica would.
 */
final class SharedFaults {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final Outages outages;
  private final Set<Integer> lackingAnEnd;
  private final Map<Integer, Set<Long>> abortedFrom = new HashMap<>();

  SharedFaults(
      PartitionContext context,
      PartitionTransactions transactions,
      OutcomeDecisions decisions,
      Outages outages) {
    this.outages = outages;
    this.context = context;
    this.transactions = transactions;
    this.decisions = decisions;
    lackingAnEnd = LostEnds.lackingAny(transactions, decisions);
  }

  /**
   * Empty unless each replica that lacks the value has such a story, or can be a copy of one that
   * has.
   */
  List<Story> of(Difference difference) {
    List<Story> stories = new ArrayList<>();
    for (int loser : difference.losers()) {
      Optional<Story> story =
          keptRecord(difference)
              .or(() -> missedAbort(difference, loser))
              .map(cause -> new Story(loser, Story.Support.ORDINARY, cause))
              .or(() -> missedCommit(difference, loser));
      if (story.isEmpty() && outages.isInSync(loser, difference.offset())) {
        return List.of();
      }
      story.ifPresent(stories::add);
    }
    return stories;
  }

  private Optional<Story.Cause> keptRecord(Difference difference) {
    return later(difference)
        .filter(record -> transactions.isKept(difference.key().partOf(record)))
        .findFirst()
        .map(record -> new Story.SupersededByKept(record.offset()));
  }

  private Optional<Story.Cause> missedAbort(Difference difference, int loser) {
    if (outages.isInSync(loser, difference.offset())) {
      return Optional.empty();
    }
    return later(difference)
        .map(difference.key()::partOf)
        .filter(
            part ->
                part.outcome() != Outcomes.Outcome.COMMITTED
                    && isEndLostOnAnother(difference, part))
        .flatMap(
            part ->
                difference
                    .key()
                    .missedAborts(loser, difference.offset(), KeyEvaluation.MISSED_ENDS)
                    .stream()
                    .filter(missed -> missed.producerId() == part.producerId()))
        .findFirst()
        .map(missed -> new Story.AbortMissed(List.of(missed)));
  }

  private Optional<Story> missedCommit(Difference difference, int loser) {
    TransactionPart part = difference.key().partOf(difference.value());
    if (part == null
        || transactions.endsOtherwise(loser, part, false)
        || outages.isInSync(loser, difference.offset())) {
      return Optional.empty();
    }
    boolean isTakenForAborted =
        transactions.endsOtherwise(loser, part, true)
            || abortedFrom.computeIfAbsent(loser, this::abortedFrom).contains(part.firstOffset());
    boolean isOrdinary =
        transactions.isKept(part)
            || isEndLostOnAnother(difference, part)
            || (isTakenForAborted && !lacksEnd(difference.holder(), part));
    return isOrdinary || isTakenForAborted
        ? Optional.of(
            new Story(
                loser,
                isOrdinary ? Story.Support.ORDINARY : Story.Support.POSSIBLE,
                new Story.CommitOfValueMissed(part)))
        : Optional.empty();
  }

  /** Where the transactions begin that a replica's index has as aborted. */
  private Set<Long> abortedFrom(int replica) {
    return context.replicas().get(replica).abortedEntries().stream()
        .map(AbortedTxn::firstOffset)
        .collect(Collectors.toSet());
  }

  /** The key's records of transactions above the value. */
  private static Stream<KeyRecord> later(Difference difference) {
    return difference.key().history.records().stream()
        .filter(
            record ->
                record.offset() > difference.offset() && difference.key().partOf(record) != null);
  }

  /** If the holder lacks an end itself, the same absence explains a lost tombstone too. */
  private boolean isEndLostOnAnother(Difference difference, TransactionPart part) {
    return !lackingAnEnd.contains(difference.holder())
        && !lacksEnd(difference.holder(), part)
        && IntStream.range(0, context.replicas().size()).anyMatch(r -> lacksEnd(r, part));
  }

  private boolean lacksEnd(int replica, TransactionPart part) {
    return transactions.loss(part, replica).filter(PartitionTransactions::isCertain).isPresent()
        || decisions
            .settled(part)
            .filter(isCommit -> transactions.endsOtherwise(replica, part, isCommit))
            .isPresent();
  }
}
