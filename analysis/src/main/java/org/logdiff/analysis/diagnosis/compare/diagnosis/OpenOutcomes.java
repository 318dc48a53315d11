package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.evidence.Presence;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;

/**
 * Replicas that are at fault by only one outcome of a transaction that nothing proves. That is no
 * finding, but none of them is a source to rebuild from.
 *
 * <p>A question about a replica is open in four cases:
 *
 * <ul>
 *   <li>Under the other outcome it would wrongly lack a value, and its own history can explain
 *       that.
 *   <li>It would lack a tombstone under one outcome, and the COMMIT under the other.
 *   <li>It had an outage, and a value of it is excused only by an aborted record that the other
 *       replica's cleaner has not reached.
 *   <li>A value of it is excused only by a gap in an aborted transaction, and all replicas with
 *       that value had an outage in which they can have missed a tombstone.
 * </ul>
 *
 * <p>If an unseen outage of another replica could explain a differing key, a lost marker names the
 * assumption that there was none.
 */
final class OpenOutcomes {
  private final PartitionContext context;
  private final PartitionEvidence.Details details;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final ElectionTraces elections;
  private final AbortTraces aborts;
  private final Set<Integer> assumedPresent = new HashSet<>();

  OpenOutcomes(CauseEvidence evidence) {
    context = evidence.context();
    details = evidence.details();
    transactions = evidence.transactions();
    decisions = evidence.decisions();
    elections = evidence.elections();
    aborts = evidence.aborts();
  }

  /**
   * @param assumedPresent the replicas that escape a doubt only because nothing shows an outage
   */
  record Result(List<PossibleCauses> doubts, Set<Integer> assumedPresent) {}

  /**
   * One doubt for each such replica, by the first key that shows it.
   *
   * @param certain the replicas that a key speaks against whatever the outcomes
   */
  Result weigh(Set<Integer> certain) throws IOException {
    Set<Integer> named = new HashSet<>(LostEnds.lackingAny(transactions, decisions));
    named.addAll(certain);
    List<PossibleCauses> doubts = new ArrayList<>();
    for (Tried tried : tried()) {
      if (named.size() == context.replicas().size()) {
        return new Result(doubts, Set.of());
      }
      for (KeyEvaluation key : details.keysOfParts().touchedBy(tried.part)) {
        for (KeyJudgement judgement : key.judge(tried.assumed)) {
          Difference difference = Difference.of(key, judgement, tried.assumed);
          atFault(difference, tried)
              .forEach((replica, why) -> {
                if (named.add(replica)) {
                  doubts.add(PossibleCauses.ofDoubt(difference, replica, why));
                }
              });
        }
      }
    }
    details.keys().forEach(key -> doubts.addAll(beyondCleaners(key, named)));
    details.keys().forEach(key -> doubts.addAll(onlyOnThoseAway(key, named)));
    assumedPresent.removeAll(named);
    return new Result(doubts, Set.copyOf(assumedPresent));
  }

  /**
   * An aborted record that a replica took for committed explains why the replica lacks a value.
   * Where the cleaner's checkpoint has not passed that record, a tombstone is as likely. A
   * checkpoint proves nothing, since a cleaning can be inherited.
   */
  private List<PossibleCauses> beyondCleaners(KeyEvaluation key, Set<Integer> named) {
    List<PossibleCauses> doubts = new ArrayList<>();
    AssumedOutcomes assumed = decisions.assumed();
    for (KeyJudgement judgement : key.judgeIfCleanedTo(assumed, this::cleanedTo)) {
      int holder = judgement.replica();
      if (judgement.row() == KeyCase.KEY_GONE_ELSEWHERE
          && !named.contains(holder)
          && key.witnesses(judgement.offset(), assumed).isEmpty()
          && details.unseen().hidesTombstone(judgement.offset())) {
        if (wasAway(holder, judgement.offset())) {
          named.add(holder);
          doubts.add(
              PossibleCauses.ofDoubt(
                  Difference.of(key, judgement, assumed), holder, Doubt.MAY_BE_DELETED_EARLIER));
        } else {
          assumePresent(List.of(holder), judgement.offset());
        }
      }
    }
    return doubts;
  }

  /**
   * A gap in such an aborted transaction also explains a missing value. If only replicas that were
   * away have the value, a tombstone that they missed explains it as well.
   */
  private List<PossibleCauses> onlyOnThoseAway(KeyEvaluation key, Set<Integer> named) {
    List<PossibleCauses> doubts = new ArrayList<>();
    AssumedOutcomes assumed = decisions.assumed();
    for (KeyJudgement judgement : key.judgeIfGapsHideNoAbortedRecord(assumed)) {
      Difference difference = Difference.of(key, judgement, assumed);
      if (judgement.row() == KeyCase.KEY_GONE_ELSEWHERE
          && key.witnesses(judgement.offset(), assumed).isEmpty()
          && details.unseen().hidesTombstone(judgement.offset())) {
        if (!difference.holders().allMatch(r -> wasAway(r, judgement.offset()))) {
          assumePresent(difference.holders().boxed().toList(), judgement.offset());
        } else if (named.add(judgement.replica())) {
          doubts.add(
              PossibleCauses.ofDoubt(difference, judgement.replica(), Doubt.MAY_BE_DELETED_LATER));
        }
      }
    }
    return doubts;
  }

  private boolean wasAway(int replica, long valueOffset) {
    Outages.Miss miss = details.outages().above(valueOffset);
    return miss.isShownAway(replica) || miss.dependsOnRetention(replica);
  }

  /** For a cause that needs an outage of all the suspects, and so is ruled out by one in sync. */
  private void assumePresent(List<Integer> suspects, long valueOffset) {
    if (assumedPresent.containsAll(suspects)) {
      return;
    }
    Outages.Miss miss = details.outages().above(valueOffset);
    if (suspects.stream().noneMatch(r -> miss.presence(r) == Presence.IN_SYNC)) {
      suspects.stream().filter(miss::mayHaveUnseenOutage).forEach(assumedPresent::add);
    }
  }

  private long cleanedTo(int r) {
    Replica replica = context.replicas().get(r);
    return replica.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
        ? replica.cleanedTo().orElse(0)
        : Long.MAX_VALUE;
  }

  /**
   * @param isAsLikely whether it needs no more faults than the outcomes that are assumed
   */
  private record Tried(TransactionPart part, AssumedOutcomes assumed, boolean isAsLikely) {}

  private List<Tried> tried() {
    AssumedOutcomes taken = decisions.assumed();
    Set<TransactionPart> undecided = Set.copyOf(decisions.undecided());
    List<Tried> tried = new ArrayList<>();
    for (OutcomeDecisions.Decision decision : decisions.all()) {
      TransactionPart part = decision.part();
      boolean isLost =
          IntStream.range(0, Integer.SIZE)
              .anyMatch(r ->
                  transactions.loss(part, r).isPresent()
                      || transactions.endsOtherwise(r, part, decision.isCommit()));
      if (isLost && !decision.isByCoordinator()) {
        tried.add(
            new Tried(part, taken.with(part, !decision.isCommit()), undecided.contains(part)));
      }
    }
    decisions.undecided().forEach(part -> tried.add(new Tried(part, taken, true)));
    return tried;
  }

  /**
   * An outcome that needs more faults counts only against those whose own lives can have cost them
   * the value.
   */
  private Map<Integer, Doubt> atFault(Difference difference, Tried tried) throws IOException {
    Map<Integer, Doubt> replicas = new LinkedHashMap<>();
    elections.likelyAmong(difference).forEach(r -> replicas.put(r, Doubt.OUTCOME_OPEN));
    if (difference.isKeyGone()) {
      if (aborts.isAsLikelyUnder(difference, tried.part, tried.assumed)) {
        difference.losers().forEach(r -> replicas.put(r, Doubt.OUTCOME_OPEN));
      } else if (isEndTold(tried.part) && elections.sign(difference) != ElectionTraces.Sign.NONE) {
        difference.losers().forEach(r -> replicas.putIfAbsent(r, Doubt.MAY_BE_CUT_OFF));
      } else if (decisions
          .of(tried.part)
          .filter(OutcomeDecisions.Decision::isInDoubt)
          .isPresent()) {
        assumePresent(difference.losers(), difference.offset());
      }
    }
    int holder = difference.judgement().replica();
    if (tried.isAsLikely || lacksTakenCommit(tried.part, holder)) {
      replicas.put(holder, Doubt.OUTCOME_OPEN);
    }
    return replicas;
  }

  /** Such a replica is at fault under both outcomes, even if neither fault gets a finding. */
  private boolean lacksTakenCommit(TransactionPart part, int replica) {
    return decisions.assumed().isCommitted(part) && transactions.loss(part, replica).isPresent();
  }

  /** Whether the outcome that was taken blames a replica for the end of a part. */
  private boolean isEndTold(TransactionPart part) {
    boolean isCommit = decisions.assumed().isCommitted(part);
    return IntStream.range(0, Integer.SIZE)
        .anyMatch(r ->
            transactions
                .loss(part, r)
                .map(loss -> LostEnds.counts(loss, decisions))
                .orElseGet(() -> transactions.endsOtherwise(r, part, isCommit)));
  }
}
