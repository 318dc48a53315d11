package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.diagnosis.transaction.VanishedTransaction;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.key.CatchUp;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.evidence.replica.key.KeyState;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.batch.RecordBatchHeader;

/** Looks for the tombstone that would explain why the losers lack a value. */
public final class TombstoneSearch {
  private final PartitionContext context;
  private final PartitionEvidence.Details details;
  private final TombstoneGaps gaps;
  private final PartitionTransactions transactions;
  private final ElectionTraces elections;
  private final AssumedOutcomes taken;
  private final AssumedOutcomes settled;

  TombstoneSearch(
      PartitionEvidence evidence,
      TombstoneGaps gaps,
      OutcomeDecisions decisions,
      ElectionTraces elections) {
    context = evidence.context();
    details = evidence.details().orElseThrow();
    transactions = evidence.transactions();
    this.elections = elections;
    this.gaps = gaps;
    taken = decisions.assumed();
    settled = decisions.settledOutcomes();
  }

  Tombstone find(Inquiry inquiry, boolean isHolderInSync) throws IOException {
    Difference difference = inquiry.difference();
    // Beside an overlap, the value's own offset can be the damaged one.
    if (difference.holders().allMatch(r -> isHiddenOn(r, difference.offset()))) {
      return new Tombstone.Undetermined(Doubt.HIDDEN_BY_DAMAGE);
    }
    if (difference.judgement().row() == KeyCase.HIDDEN_BY_DAMAGE
        && difference.losers().stream().allMatch(r -> isHiddenOn(r, difference.offset()))) {
      return new Tombstone.Undetermined(Doubt.LOST_WITH_DAMAGE);
    }
    return switch (difference.judgement().row()) {
      case HIDDEN_BY_DAMAGE -> new Tombstone.Undetermined(Doubt.HIDDEN_BY_DAMAGE);
      case TOMBSTONE_NOT_FETCHED -> new Tombstone.Ahead();
      // A tombstone would have removed the loser's older value too.
      case OLDER_VALUE -> noneFits(difference, isHolderInSync);
      case TOMBSTONE_ELSEWHERE -> ofKeyWithoutValue(inquiry, false);
      case KEY_GONE_ELSEWHERE -> ofKeyWithoutValue(inquiry, isHolderInSync);
    };
  }

  private Tombstone ofKeyWithoutValue(Inquiry inquiry, boolean isRuledOutByIsr) throws IOException {
    Difference difference = inquiry.difference();
    Optional<Tombstone.Exists> inLog = inLogs(difference);
    if (inLog.isPresent()) {
      KeyRecord tombstone = difference.key().history.at(inLog.get().offset());
      return elections.mayBeOfTail(tombstone, List.of(difference.holder()))
          ? new Tombstone.Undetermined(Doubt.BEYOND_PARTING)
          : inLog.get();
    }
    if (isRuledOutByIsr || inquiry.uncleanElection() == ElectionTraces.Sign.ONLY_EXPLANATION) {
      return noneFits(difference, true);
    }
    // After an unclean election, a .log.deleted file may hold the very records that were truncated.
    if (!inquiry.uncleanElection().isLikely()) {
      Optional<Tombstone.Exists> inDeleted = inDeletedSegments(difference);
      if (inDeleted.isPresent()) {
        return inDeleted.get();
      }
    }
    Optional<Tombstone> inGap = inGaps(difference);
    if (inGap.filter(Tombstone.Fits.class::isInstance).isEmpty()
        && hasLostCommittedTransaction(difference)) {
      return new Tombstone.InLostTransaction();
    }
    return inGap.isPresent() ? inGap.get() : noneFits(difference, false);
  }

  private Tombstone noneFits(Difference difference, boolean isDeletionRuledOut) throws IOException {
    if (elections.mayBeOfTail(difference.value(), difference.losers())) {
      return new Tombstone.Undetermined(Doubt.IN_TAIL);
    }
    List<Integer> losers = new ArrayList<>();
    List<Integer> longerLogs = new ArrayList<>();
    for (int loser : difference.losers()) {
      if (!isHiddenOn(loser, difference.offset())
          && (isDeletionRuledOut || !mayHaveHadLaterTombstone(loser, difference))) {
        losers.add(loser);
      } else if (!isDeletionRuledOut && difference.isKeyGone()) {
        longerLogs.add(loser);
      }
    }
    return losers.isEmpty()
        ? new Tombstone.Undetermined(Doubt.HIDDEN_BY_DAMAGE)
        : new Tombstone.NoneFits(isDeletionRuledOut, losers, longerLogs);
  }

  /** The gaps were searched only up to one loser's log end offset, and other logs may be longer. */
  private boolean mayHaveHadLaterTombstone(int loser, Difference difference) {
    return difference.losers().size() > 1
        && loser != difference.key().witnessOf(difference.judgement())
        && details.unseen().hidesTombstone(difference.offset());
  }

  private boolean isHiddenOn(int replica, long offset) {
    return context.ranges().get(replica).mayHide(offset, offset);
  }

  /**
   * Whether the key is gone elsewhere, and the holder has provably removed a committed transaction
   * above the value as aborted.
   */
  public boolean hasLostCommittedTransaction(Difference difference) {
    return difference.isKeyGone()
        && (transactions.commitMissedByIndex(difference.holder(), difference.offset()).isPresent()
            || vanishedAbove(difference).anyMatch(VanishedTransaction::isCommitLost));
  }

  /** The transactions above the value of which only the holder's producer snapshots know. */
  public Stream<VanishedTransaction> vanishedAbove(Difference difference) {
    return details.vanished().stream()
        .filter(transaction ->
            transaction.replica() == difference.holder()
                && difference.offset() < transaction.lastOffset());
  }

  /** A holder that would have received any tombstone; -1 if there is none. */
  int holderInSync(Difference difference) {
    return difference
        .holders()
        .filter(r -> wouldHaveTombstone(r, difference))
        .findFirst()
        .orElse(-1);
  }

  /**
   * Whether there is a place for a tombstone, and a replica would have received and would show it.
   */
  private boolean wouldHaveTombstone(int replica, Difference difference) {
    long offset = difference.offset();
    return details.outages().isInSync(replica, offset)
        && !difference.key().mayBeHiddenAbove(replica, offset)
        && (details.unseen().hasLostWithin(replica, offset)
            || (!context.isBehind(replica)
                && !unprovenTombstones(difference.key(), difference.judgement()).isEmpty()));
  }

  /** The latest committed tombstone above the value, even if a later value follows it elsewhere. */
  private Optional<Tombstone.Exists> inLogs(Difference difference) {
    KeyJudgement judgement = difference.judgement();
    if (judgement.row() == KeyCase.TOMBSTONE_ELSEWHERE
        && !isOfUnprovenOutcome(difference.key(), judgement.tombstoneOffset())) {
      return Optional.of(
          new Tombstone.Exists(judgement.tombstoneOffset(), judgement.witness(), null));
    }
    return difference
        .key()
        .missedTombstone(difference.holder(), difference.offset())
        .map(record ->
            new Tombstone.Exists(
                record.offset(), Integer.numberOfTrailingZeros(record.mask()), null));
  }

  private Optional<Tombstone.Exists> inDeletedSegments(Difference difference) throws IOException {
    return details
        .deletedSegments()
        .tombstone(difference.key().history.number, difference.offset())
        .filter(found -> context.ranges().get(difference.holder()).covers(found.offset()))
        .map(
            found -> new Tombstone.Exists(found.offset(), difference.judgement().witness(), found));
  }

  /**
   * The tombstone that the gaps allow the holder to have missed, whatever the history of the ISR
   * says.
   */
  public Optional<Tombstone.Fits> fittingGaps(Difference difference) throws IOException {
    return inGaps(difference)
        .filter(Tombstone.Fits.class::isInstance)
        .map(Tombstone.Fits.class::cast);
  }

  /** Empty if the logs have no offset at which the tombstone can have been. */
  private Optional<Tombstone> inGaps(Difference difference) throws IOException {
    int loser = difference.key().witnessOf(difference.judgement());
    TombstonePlace place = place(difference, loser);
    if (place.candidates().isEmpty()) {
      return Optional.empty();
    }
    FindingKind kind = FindingKind.LOST_TOMBSTONE;
    if (!place.beyond().isEmpty()) {
      CatchUp catchUp = new CatchUp(context.ranges());
      Optional<Doubt> doubt = doubtBeyondLogEnd(difference, loser, place, catchUp);
      if (doubt.isPresent()) {
        return doubt.map(Tombstone.Undetermined::new);
      }
      kind =
          context.ranges().get(difference.holder()).wasReadEarlier()
              ? kind
              : catchUp.mayBeHealed(difference.holder(), difference.offset())
                  ? FindingKind.TOMBSTONE_AT_RISK
                  : FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP;
    }
    return Optional.of(
        new Tombstone.Fits(
            kind, place, loser, KeyState.offset(difference.key().states(taken)[loser])));
  }

  /** Why a tombstone that can have been beyond the holder's log end offset may do no harm. */
  private Optional<Doubt> doubtBeyondLogEnd(
      Difference difference, int loser, TombstonePlace place, CatchUp catchUp) {
    int holder = difference.holder();
    long offset = difference.offset();
    ReplicaRange range = context.ranges().get(holder);
    boolean isOnlyBeyond = place.within().isEmpty();
    if (range.wasReadEarlier()) {
      return Optional.of(
              isProbablyKeptBetween(holder, loser) ? Doubt.NEEDS_SHORT_RETENTION : Doubt.CATCHES_UP)
          .filter(any -> isOnlyBeyond || context.receivedAllSince(holder, offset));
    }
    if (!catchUp.hasSource(holder, offset, place.beyond().ranges().get(0).first())) {
      return Optional.of(isOnlyBeyond ? Doubt.CATCHES_UP : Doubt.MAY_BE_AHEAD);
    }
    if (isOnlyBeyond && range.partsAtEnd()) {
      return Optional.of(Doubt.BEYOND_PARTING);
    }
    return isHiddenSomewhere(place.beyond())
        ? Optional.of(Doubt.HIDDEN_BY_DAMAGE)
        : Optional.empty();
  }

  /**
   * Without the gaps in the value's own batch, unless the holder's log has no others. The place of
   * a record in its batch is not in a key's signature, so it must not decide which causes fit.
   */
  private TombstonePlace place(Difference difference, int loser) throws IOException {
    long batchEnd = endOfOwnBatch(difference);
    TombstonePlace narrow = place(difference, loser, batchEnd);
    return narrow.within().isEmpty() && batchEnd > difference.offset()
        ? place(difference, loser, difference.offset())
        : narrow;
  }

  private TombstonePlace place(Difference difference, int loser, long above) {
    int holder = difference.holder();
    long offset = difference.offset();
    List<Long> unproven = unprovenTombstones(difference.key(), difference.judgement());
    boolean mayOutageBeUnlogged =
        details.outages().mayBeMissedUnseen(holder, offset + 1, Long.MAX_VALUE)
            || (difference.holders().count() > 1
                && details.outages().mayBeCopiedUnseen(holder, offset));
    return TombstonePlace.find(
        context.replicas().get(holder),
        difference.value(),
        Math.max(above, unproven.isEmpty() ? highest(difference) : offset),
        context.ranges().get(holder).end(),
        endOfRemovable(holder, loser),
        unproven,
        gaps,
        !isLastStopOfOutage(holder, offset),
        mayOutageBeUnlogged ? List.of() : details.outages().above(offset).loggedAbsences(holder));
  }

  /**
   * A tombstone beyond the end of a log that was copied first was written after that copy. The
   * cleaner keeps it for delete.retention.ms, so a copy from minutes later would still have it.
   */
  private long endOfRemovable(int holder, int loser) {
    long end = context.ranges().get(loser).end();
    if (!context.ranges().get(holder).wasReadEarlier()) {
      return end;
    }
    long fromMs = Copying.lastAppendMs(context.replicas().get(holder));
    long untilMs = Copying.lastAppendMs(context.replicas().get(loser));
    return fromMs >= 0
            && untilMs >= 0
            && context
                .cluster()
                .deleteRetention()
                .keepsAllBetween(fromMs, untilMs + BrokerCopy.ONE_COPYING_MS)
        ? Math.min(end, context.ranges().get(holder).end())
        : end;
  }

  /**
   * Whether a tombstone that was written after the holder's copy would probably still be in the
   * loser's copy. This can rest on Kafka's default, so it may only leave the verdict open. Copies
   * without the files' times are assumed to be minutes apart.
   */
  private boolean isProbablyKeptBetween(int holder, int loser) {
    long fromMs = Copying.lastAppendMs(context.replicas().get(holder));
    long untilMs = Copying.lastAppendMs(context.replicas().get(loser));
    boolean hasTimes = fromMs >= 0 && untilMs >= 0;
    ClusterWord cluster = context.cluster();
    long presentMs =
        cluster
            .configuration()
            .last(context.replicas().get(loser).nodeId())
            .longValue(ConfigKey.DELETE_RETENTION_MS);
    return hasTimes
        ? untilMs - fromMs + BrokerCopy.ONE_COPYING_MS
            < cluster.deleteRetention().likelyMs(fromMs, untilMs).orElse(presentMs)
        : BrokerCopy.ONE_COPYING_MS < presentMs;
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
            .anyMatch(absence ->
                context.cluster().deleteRetention().isProbablyLong(absence)
                    || !details.outages().mayBeMissedUnseen(holder, offset + 1, Long.MAX_VALUE));
  }

  /** The tombstone may be there still, on the broker of a copy that is not whole. */
  private boolean isHiddenSomewhere(CandidateOffsets places) {
    return context.ranges().stream()
        .anyMatch(range ->
            places.ranges().stream().anyMatch(gap -> range.mayHide(gap.first(), gap.last())));
  }

  /**
   * A batch is replicated whole, and no cleaner removes a key's later record from it and keeps an
   * earlier one. So the missed tombstone was not in the value's own batch.
   */
  private long endOfOwnBatch(Difference difference) throws IOException {
    return new BatchLocator()
        .holding(context.replicas().get(difference.holder()), difference.offset())
        .map(BatchLocator.Located::header)
        .filter(batch -> batch.baseOffset() == difference.value().batchBaseOffset())
        .map(RecordBatchHeader::lastOffset)
        .orElse(difference.offset());
  }

  private long highest(Difference difference) {
    return Math.max(difference.offset(), difference.key().highestOffset(settled));
  }

  /**
   * Tombstones that the replica lacks above its value, in transactions without a proven outcome.
   */
  public static List<Long> unprovenTombstones(KeyEvaluation key, KeyJudgement judgement) {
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
