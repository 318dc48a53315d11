package org.logdiff.analysis.compare.diagnosis;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.compare.evidence.ClusterWord;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.OutcomeReading;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.scan.KeyRecord;
import org.logdiff.analysis.replica.key.CatchUp;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.replica.key.KeyState;
import org.logdiff.analysis.replica.key.ReplicaRange;
import org.logdiff.analysis.replica.walk.Candidates;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * The event "away", and "made anew" from one that was: the replica with the value never received
 * its tombstone.
 */
final class MissedTombstones {
  private final PartitionContext context;
  private final PartitionEvidence.Details details;
  private final TombstoneGaps gaps;
  private final OutcomeReading taken;
  private final OutcomeReading settled;

  MissedTombstones(
      PartitionContext context,
      PartitionEvidence.Details details,
      TombstoneGaps gaps,
      OutcomeDecisions decisions) {
    this.context = context;
    this.details = details;
    this.gaps = gaps;
    taken = decisions.reading();
    settled = decisions.settledReading();
  }

  /**
   * The latest above the value that certainly counts. A later value elsewhere does not make it less
   * lost.
   */
  Optional<Story.TombstoneSeen> inLogs(Difference difference) {
    KeyJudgement judgement = difference.judgement();
    if (judgement.row() == KeyCase.C
        && !isOfUnprovenOutcome(difference.key(), judgement.tombstoneOffset())) {
      return Optional.of(
          new Story.TombstoneSeen(judgement.tombstoneOffset(), judgement.witness(), null));
    }
    return difference
        .key()
        .missedTombstone(difference.holder(), difference.offset())
        .map(
            record ->
                new Story.TombstoneSeen(
                    record.offset(), Integer.numberOfTrailingZeros(record.mask()), null));
  }

  Optional<Story.TombstoneSeen> inDeletedSegments(Difference difference) throws IOException {
    return details
        .deletedSegments()
        .tombstone(difference.key().history.number, difference.offset())
        .filter(found -> context.ranges().get(difference.holder()).covers(found.offset()))
        .map(
            found ->
                new Story.TombstoneSeen(found.offset(), difference.judgement().witness(), found));
  }

  /** One that nobody has any more, or why it does no harm; empty if there is no place for one. */
  Optional<Story.Cause> gone(Difference difference) {
    KeyEvaluation key = difference.key();
    int holder = difference.holder();
    long offset = difference.offset();
    int witness = key.witnessOf(difference.judgement());
    ReplicaRange range = context.ranges().get(holder);
    List<Long> unproven = unprovenTombstones(key, difference.judgement());
    TombstonePlace place =
        TombstonePlace.find(
            context.replicas().get(holder),
            difference.value(),
            unproven.isEmpty() ? highest(difference) : offset,
            range.end(),
            context.ranges().get(witness).end(),
            unproven,
            gaps,
            !isLastStopOfOutage(holder, offset),
            details.outages().mayBeMissedUnseen(holder, offset + 1, Long.MAX_VALUE)
                    || (difference.holders().count() > 1
                        && details.outages().mayBeCopiedUnseen(holder, offset))
                ? List.of()
                : details.outages().above(offset).loggedAbsences(holder));
    if (place.candidates().isEmpty()) {
      return Optional.empty();
    }
    if (range.wasReadEarlier() && !place.beyond().isEmpty()) {
      return Optional.of(
          place.within().isEmpty() || context.receivedAllSince(holder, offset)
              ? Story.Harmless.CATCHES_UP
              : Story.Harmless.COPIED_EARLIER);
    }
    CatchUp catchUp = new CatchUp(context.ranges());
    boolean hasSource =
        !place.beyond().isEmpty()
            && catchUp.hasSource(holder, offset, place.beyond().ranges().get(0).first());
    if (place.within().isEmpty() && (!hasSource || range.partsAtEnd())) {
      return Optional.of(hasSource ? Story.Harmless.BEYOND_PARTING : Story.Harmless.CATCHES_UP);
    }
    if (!hasSource && !place.beyond().isEmpty()) {
      return Optional.of(Story.Harmless.MAY_BE_AHEAD);
    }
    if (hasSource && isHiddenSomewhere(place.beyond())) {
      return Optional.of(Story.Harmless.HIDDEN_BY_DAMAGE);
    }
    FindingKind latent =
        catchUp.mayBeHealed(holder, offset)
            ? FindingKind.TOMBSTONE_AT_RISK
            : FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP;
    return Optional.of(
        new Story.TombstoneGone(
            hasSource ? latent : FindingKind.LOST_TOMBSTONE,
            place,
            witness,
            KeyState.offset(key.states(taken)[witness])));
  }

  /**
   * A broker keeps only the snapshot of its last stop, which may be a restart long after the
   * outage. So the history of the ISR must show an absence, and a long one if that history begins
   * too late.
   */
  private boolean isLastStopOfOutage(int holder, long offset) {
    return !context.wasCutOffMoreThanOnce(holder)
        && context.replicas().get(holder).nodeId().stream()
            .flatMap(node -> context.cluster().absences(node).stream())
            .filter(ClusterWord.Absence::isOver)
            .anyMatch(
                absence ->
                    context.cluster().deleteRetention().isProbablyLong(absence)
                        || !details
                            .outages()
                            .mayBeMissedUnseen(holder, offset + 1, Long.MAX_VALUE));
  }

  /** The tombstone may be there still, on the broker of a copy that is not whole. */
  private boolean isHiddenSomewhere(Candidates places) {
    return context.ranges().stream()
        .anyMatch(
            range ->
                places.ranges().stream().anyMatch(gap -> range.mayHide(gap.first(), gap.last())));
  }

  private long highest(Difference difference) {
    return Math.max(difference.offset(), difference.key().highestOffset(settled));
  }

  /**
   * Tombstones that the replica lacks above its value, in transactions without a proven outcome.
   */
  static List<Long> unprovenTombstones(KeyEvaluation key, KeyJudgement judgement) {
    return key.history.records().stream()
        .filter(record -> record.isTombstone() && record.offset() > judgement.offset())
        .filter(record -> !record.isOn(judgement.replica()))
        .map(KeyRecord::offset)
        .distinct()
        .filter(tombstone -> isOfUnprovenOutcome(key, tombstone))
        .toList();
  }

  /** Whether a tombstone is there, but only keys speak for its having been committed. */
  private static boolean isOfUnprovenOutcome(KeyEvaluation key, long tombstone) {
    TransactionPart part = key.partOf(key.history.at(tombstone));
    return part != null && part.outcome() == Outcomes.Outcome.UNPROVEN;
  }
}
