package org.logdiff.analysis.compare.diagnosis;

import static org.logdiff.analysis.compare.diagnosis.Story.Support.ORDINARY;
import static org.logdiff.analysis.compare.diagnosis.Story.Support.POSSIBLE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.Outages;
import org.logdiff.analysis.compare.evidence.OutcomeReading;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.compare.evidence.Presence;
import org.logdiff.analysis.compare.evidence.RollingRestart;
import org.logdiff.analysis.compare.evidence.TransactionUse;
import org.logdiff.analysis.compare.evidence.UnseenRecords;
import org.logdiff.analysis.compare.scan.KeyRecord;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.MissedEnd;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * The event "misled cleaner", by a missed ABORT: a replica took an aborted record for committed,
 * and its cleaner let that supersede the value.
 *
 * <p>Between a missed tombstone and a missed ABORT, the one that takes fewer outages of which
 * nothing shows is told first; a tie is disputed-value. Compaction can erase every trace of a
 * transaction. So a missed ABORT is considered wherever the partition, its snapshots or the
 * coordinator's log show transactions in it. If the coordinator's log shows only others, it is
 * considered where it takes fewer such outages. A {@link RollingRestart} is no sign of an outage.
 */
final class MissedAborts {

  private static final Story.AbortMissed UNSEEN = new Story.AbortMissed(List.of());
  private static final Predicate<TransactionPart> IS_PROVEN_ABORTED =
      part -> part.outcome() == Outcomes.Outcome.ABORTED;

  private final PartitionTransactions transactions;
  private final UnseenRecords unseen;
  private final OutcomeReading reading;
  private final Function<KeyEvaluation, List<TransactionPart>> undecided;
  private final Outages outages;
  private final RollingRestart restart;
  private final TransactionUse use;

  /**
   * @param undecided see {@link OutcomeDecisions#undecidedFor}
   */
  MissedAborts(
      PartitionEvidence evidence,
      OutcomeReading reading,
      Function<KeyEvaluation, List<TransactionPart>> undecided) {
    transactions = evidence.transactions();
    unseen = evidence.details().orElseThrow().unseen();
    this.reading = reading;
    this.undecided = undecided;
    outages = evidence.details().orElseThrow().outages();
    restart = new RollingRestart(evidence.context());
    use = evidence.details().orElseThrow().transactionUse();
  }

  /** Empty if the replica has received everything, or there is no room for it. */
  Optional<Story.AbortMissed> on(Difference difference, int loser) {
    return on(difference, loser, IS_PROVEN_ABORTED);
  }

  private Optional<Story.AbortMissed> on(
      Difference difference, int loser, Predicate<TransactionPart> isAborted) {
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
                        record.offset() > difference.offset()
                            && canHaveMisled(key, record, loser, isAborted));
    return isPossible
            && use != TransactionUse.NO_TOMBSTONES
            && key.mayHaveBeenMisled(loser, difference.offset(), outages.above(difference.offset()))
        ? Optional.of(new Story.AbortMissed(aborts))
        : Optional.empty();
  }

  /**
   * Where a missed tombstone explains it too.
   *
   * @param isTraced whether the files show how it was missed; then no transaction is supposed of
   *     which they show nothing
   */
  List<Story> inPlaceOfDeletion(Difference difference, boolean isTraced) {
    Optional<Outages.Miss> unseenAbort = isTraced ? Optional.empty() : unseenAbort(difference);
    if (isAsLikely(difference)
        || unseenAbort
            .filter(
                abort -> surplus(difference, abort) < (use == TransactionUse.IN_PARTITION ? 1 : 0))
            .isPresent()) {
      Outages.Miss miss = outages.above(difference.offset());
      boolean isLessLikely =
          (miss.needsRaisedRetention(difference.losers(), difference.holders().boxed().toList())
                  && difference.holders().allMatch(miss::isShownAway))
              || restart.explainsMajority(difference.losers(), difference.offset());
      return difference.losers().stream()
          .map(
              loser ->
                  new Story(
                      loser,
                      isLessLikely ? POSSIBLE : ORDINARY,
                      on(difference, loser).orElse(UNSEEN)))
          .toList();
    }
    KeyEvaluation key = difference.key();
    KeyJudgement judgement = difference.judgement();
    List<Story> stories = new ArrayList<>();
    Set<List<MissedEnd>> missed = new LinkedHashSet<>(misleading(key, judgement, reading));
    Stream.concat(undecided.apply(key).stream(), key.unprovenParts().stream())
        .distinct()
        .forEach(
            part ->
                missed.addAll(
                    misleading(key, judgement, reading.with(part, !reading.isCommitted(part)))));
    missed.forEach(
        aborts ->
            stories.add(
                new Story(aborts.get(0).replica(), POSSIBLE, new Story.AbortMissed(aborts))));
    return stories.isEmpty() && unseenAbort.isPresent() && use == TransactionUse.IN_PARTITION
        ? difference.losers().stream().map(loser -> new Story(loser, POSSIBLE, UNSEEN)).toList()
        : stories;
  }

  /**
   * Whether a producer that the logs show can have had such a transaction, and that takes no more
   * unseen outages than a missed tombstone does.
   */
  boolean isAsLikely(Difference difference) {
    return isAsLikely(difference, IS_PROVEN_ABORTED);
  }

  private boolean isAsLikely(Difference difference, Predicate<TransactionPart> isAborted) {
    return !difference.key().witnesses(difference.offset(), reading).isEmpty()
        && surplus(difference, outages.above(difference.offset())) <= 0
        && difference.losers().stream()
            .anyMatch(loser -> on(difference, loser, isAborted).isPresent());
  }

  /** The same under a reading in which a transaction without a proven outcome was aborted. */
  boolean isAsLikelyUnder(Difference difference, TransactionPart open, OutcomeReading tried) {
    return isAsLikely(
        difference, IS_PROVEN_ABORTED.or(part -> part.equals(open) && !tried.isCommitted(part)));
  }

  /**
   * How many more outages that nothing shows a missed ABORT takes than a missed tombstone. An
   * outage counts as shown for the ABORT unless the retention is known to rule it out.
   */
  private long surplus(Difference difference, Outages.Miss abort) {
    Outages.Miss tombstone = outages.above(difference.offset());
    return difference.losers().stream()
            .filter(r -> !abort.wasAwayInTransaction(r) && !abort.dependsOnRetention(r))
            .count()
        - difference.holders().filter(r -> tombstone.presence(r) != Presence.AWAY).count();
  }

  /** Whether the losers can have missed an ABORT of which nothing is left. */
  boolean mayBeUnseen(Difference difference) {
    return use == TransactionUse.IN_PARTITION && unseenAbort(difference).isPresent();
  }

  /** That of a transaction of which nobody has anything left; empty if the losers missed none. */
  private Optional<Outages.Miss> unseenAbort(Difference difference) {
    long offset = difference.offset();
    List<Integer> witnesses = difference.key().witnesses(offset, reading);
    if (witnesses.isEmpty() || use.compareTo(TransactionUse.IN_CLUSTER) < 0) {
      return Optional.empty();
    }
    return unseen.placeOfUnseenAbort(offset, witnesses.get(0)).stream()
        .mapToObj(place -> outages.above(offset, place, -1))
        .filter(abort -> difference.key().mayHaveBeenMisled(witnesses.get(0), offset, abort))
        .findFirst();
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
        ? misled.stream().map(loser -> new Story(loser, POSSIBLE, UNSEEN)).toList()
        : List.of();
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
