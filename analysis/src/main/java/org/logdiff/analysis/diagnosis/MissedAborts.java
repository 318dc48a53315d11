package org.logdiff.analysis.diagnosis;

import static org.logdiff.analysis.diagnosis.Story.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.Story.Support.POSSIBLE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.KeyEvaluation;
import org.logdiff.analysis.evidence.OutcomeReading;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.evidence.PartitionEvidence;
import org.logdiff.analysis.evidence.PartitionTransactions;
import org.logdiff.analysis.evidence.UnseenRecords;
import org.logdiff.analysis.key.KeyJudgement;
import org.logdiff.analysis.scan.KeyRecord;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.MissedEnd;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * The event "misled cleaner", by a missed ABORT: a replica took an aborted record for committed,
 * and its cleaner let that supersede the value.
 */
final class MissedAborts {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final UnseenRecords unseen;
  private final OutcomeReading reading;
  private final List<TransactionPart> undecided;
  private final LongAbsences longAbsences;

  MissedAborts(PartitionEvidence evidence, OutcomeDecisions decisions, LongAbsences longAbsences) {
    context = evidence.context();
    transactions = evidence.transactions();
    unseen = evidence.details().orElseThrow().unseen();
    reading = decisions.reading();
    undecided = decisions.undecided();
    this.longAbsences = longAbsences;
  }

  /** Empty if the replica has received everything, or there is no room for it. */
  Optional<Story.AbortMissed> on(Difference difference, int loser) {
    KeyEvaluation key = difference.key();
    List<MissedEnd> aborts =
        key.missedAborts(loser, difference.offset(), KeyEvaluation.MISSED_ENDS).stream()
            .sorted(Comparator.comparingInt(MissedEnd::faults))
            .toList();
    boolean isPossible =
        !aborts.isEmpty()
            || key.history.records().stream()
                .anyMatch(
                    record ->
                        record.offset() > difference.offset() && canHaveMisled(key, record, loser));
    return isPossible && !context.receivedAllSince(loser, difference.offset())
        ? Optional.of(new Story.AbortMissed(aborts))
        : Optional.empty();
  }

  /**
   * Where a missed tombstone explains it too. One loser that has received everything rules them all
   * out.
   */
  List<Story> inPlaceOfDeletion(Difference difference) {
    KeyEvaluation key = difference.key();
    KeyJudgement judgement = difference.judgement();
    if (key.witnesses(difference.offset(), reading).stream()
        .anyMatch(loser -> context.receivedAllSince(loser, difference.offset()))) {
      return List.of();
    }
    List<Story> stories = new ArrayList<>();
    if (!key.witnesses(difference.offset(), reading).isEmpty()
        && (haveHoldersSeemedNear(difference) || longAbsences.wasLoserAwayForAnEnd(difference))) {
      difference
          .losers()
          .forEach(
              loser ->
                  on(difference, loser)
                      .ifPresent(missed -> stories.add(new Story(loser, ORDINARY, missed))));
    }
    if (!stories.isEmpty()) {
      return stories;
    }
    Set<List<MissedEnd>> missed = new LinkedHashSet<>(misleading(key, judgement, reading));
    Stream.concat(undecided.stream(), key.unprovenParts().stream())
        .distinct()
        .forEach(
            part ->
                missed.addAll(
                    misleading(key, judgement, reading.with(part, !reading.isCommitted(part)))));
    missed.forEach(
        aborts ->
            stories.add(
                new Story(aborts.get(0).replica(), POSSIBLE, new Story.AbortMissed(aborts))));
    return stories.isEmpty() && mayHaveBeenMisledUnseen(key, judgement)
        ? List.of(new Story(judgement.witness(), POSSIBLE, new Story.AbortMissed(List.of())))
        : stories;
  }

  /**
   * The tombstone may lie within a transaction whose end all losers lack. Then it may have been
   * aborted, and their cleaners went by it all the same, as with KAFKA-13727.
   */
  List<Story> ofOpenTransaction(Difference difference, TombstonePlace place) {
    List<Integer> misled =
        transactions.losses().stream()
            .filter(
                loss ->
                    difference.losers().contains(loss.replica())
                        && loss.part().outcome() != Outcomes.Outcome.COMMITTED)
            .filter(
                loss ->
                    place.candidates().stream()
                        .anyMatch(
                            gap ->
                                gap.first() <= loss.part().lastOffset()
                                    && loss.part().firstOffset() <= gap.last()))
            .map(MarkerLoss::replica)
            .distinct()
            .toList();
    return misled.containsAll(difference.losers())
        ? misled.stream()
            .map(loser -> new Story(loser, POSSIBLE, new Story.AbortMissed(List.of())))
            .toList()
        : List.of();
  }

  /** By clocks, which prove nothing: who was away shortly may have been made anew from another. */
  private boolean haveHoldersSeemedNear(Difference difference) {
    long writtenMs = difference.value().timestamp();
    boolean areAllNear =
        context.areAllGiven()
            && difference.holders().allMatch(r -> context.seemsNeverAwayForLongSince(r, writtenMs));
    return difference
        .holders()
        .anyMatch(
            r ->
                (areAllNear || context.seemsInSyncSince(r, writtenMs))
                    && unseen.hasLostWithin(r, difference.offset()));
  }

  /**
   * Whether a single replica shows deleted what several others have, and there is room above for an
   * aborted record, its ABORT and the COMMIT that ended it there instead, of which nobody has
   * anything left.
   */
  private boolean mayHaveBeenMisledUnseen(KeyEvaluation key, KeyJudgement judgement) {
    return Integer.bitCount(key.history.at(judgement.offset()).mask()) > 1
        && key.witnesses(judgement.offset(), reading).size() == 1
        && !transactions.ledger().transactions().isEmpty()
        && unseen.missingAbove(judgement.offset(), judgement.witness()) >= 3;
  }

  /** The missed ABORTs with which a reading says nothing of the replica; empty if it still does. */
  private static Set<List<MissedEnd>> misleading(
      KeyEvaluation key, KeyJudgement judgement, OutcomeReading reading) {
    Set<List<MissedEnd>> missed = new LinkedHashSet<>();
    List<KeyJudgement> left = key.judgeIfMisled(reading, KeyEvaluation.MISSED_ENDS, missed);
    boolean isBlamed = left.stream().anyMatch(other -> other.replica() == judgement.replica());
    // Several that missed the same one may be copies of each other.
    long distinct = missed.stream().map(each -> each.get(0).before()).distinct().count();
    boolean isFewer = distinct <= key.judge(reading).size() - left.size();
    return isBlamed || !isFewer ? Set.of() : missed;
  }

  /** Whether a replica may have taken an aborted record of which it has nothing for committed. */
  private boolean canHaveMisled(KeyEvaluation key, KeyRecord record, int replica) {
    TransactionPart part = key.partOf(record);
    if (part == null
        || part.outcome() != Outcomes.Outcome.ABORTED
        || (part.holders() & 1 << replica) != 0) {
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
