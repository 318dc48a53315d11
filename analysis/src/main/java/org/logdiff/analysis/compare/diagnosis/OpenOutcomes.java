package org.logdiff.analysis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.Outages;
import org.logdiff.analysis.compare.evidence.OutcomeReading;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.compare.evidence.Presence;
import org.logdiff.analysis.replica.EvidenceKind;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * Replicas that are at fault by only one outcome of a transaction that nothing proves. That is no
 * finding, but none of them is a source to rebuild from.
 */
final class OpenOutcomes {
  private final PartitionContext context;
  private final PartitionEvidence.Details details;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final CutOffTails tails;
  private final MissedAborts aborts;

  OpenOutcomes(
      PartitionEvidence evidence,
      OutcomeDecisions decisions,
      CutOffTails tails,
      MissedAborts aborts) {
    context = evidence.context();
    details = evidence.details().orElseThrow();
    transactions = evidence.transactions();
    this.decisions = decisions;
    this.tails = tails;
    this.aborts = aborts;
  }

  /**
   * One for each such replica, by the first key that shows it.
   *
   * @param certain the replicas that a key speaks against whatever the outcomes
   */
  List<Explanation> doubts(Set<Integer> certain) throws IOException {
    Set<Integer> named = new HashSet<>(LostEnds.lackingAny(transactions, decisions));
    named.addAll(certain);
    List<Explanation> doubts = new ArrayList<>();
    for (Tried tried : tried()) {
      if (named.size() == context.replicas().size()) {
        return doubts;
      }
      for (KeyEvaluation key : details.keysOfParts().touchedBy(tried.part)) {
        for (KeyJudgement judgement : key.judge(tried.reading)) {
          Difference difference = Difference.of(key, judgement, tried.reading);
          atFault(difference, tried)
              .forEach(
                  (replica, why) -> {
                    if (named.add(replica)) {
                      doubts.add(
                          new Explanation(
                              difference,
                              List.of(new Story(replica, Story.Support.ORDINARY, why)),
                              -1));
                    }
                  });
        }
      }
    }
    details.keys().forEach(key -> doubts.addAll(beyondCleaners(key, named)));
    details.keys().forEach(key -> doubts.addAll(onlyOnThoseAway(key, named)));
    return doubts;
  }

  /**
   * Row c' excuses a missing value by an aborted record. Where the cleaner's checkpoint has not
   * passed that record, a tombstone is as likely. A checkpoint proves nothing, since a cleaning can
   * be inherited.
   */
  private List<Explanation> beyondCleaners(KeyEvaluation key, Set<Integer> named) {
    List<Explanation> doubts = new ArrayList<>();
    OutcomeReading reading = decisions.reading();
    for (KeyJudgement judgement : key.judgeIfCleanedTo(reading, this::cleanedTo)) {
      int holder = judgement.replica();
      if (judgement.row() == KeyCase.D
          && !named.contains(holder)
          && key.witnesses(judgement.offset(), reading).isEmpty()
          && mayHaveMissedTombstone(holder, judgement.offset())) {
        Difference difference = Difference.of(key, judgement, reading);
        named.add(holder);
        doubts.add(
            new Explanation(
                difference, Story.only(difference, Story.Harmless.MAY_BE_DELETED_EARLIER), -1));
      }
    }
    return doubts;
  }

  /**
   * Row c' also excuses a missing value by a gap in an aborted transaction. If only replicas that
   * were away have the value, a tombstone that they missed explains it as well.
   */
  private List<Explanation> onlyOnThoseAway(KeyEvaluation key, Set<Integer> named) {
    List<Explanation> doubts = new ArrayList<>();
    OutcomeReading reading = decisions.reading();
    for (KeyJudgement judgement : key.judgeIfGapsHideNoAbortedRecord(reading)) {
      Difference difference = Difference.of(key, judgement, reading);
      if (judgement.row() == KeyCase.D
          && key.witnesses(judgement.offset(), reading).isEmpty()
          && difference.holders().allMatch(r -> mayHaveMissedTombstone(r, judgement.offset()))
          && named.add(judgement.replica())) {
        doubts.add(
            new Explanation(
                difference, Story.only(difference, Story.Harmless.MAY_BE_DELETED_LATER), -1));
      }
    }
    return doubts;
  }

  private boolean mayHaveMissedTombstone(int replica, long valueOffset) {
    Outages.Miss miss = details.outages().above(valueOffset);
    return details.unseen().hidesTombstone(valueOffset)
        && (miss.presence(replica) == Presence.AWAY || miss.dependsOnRetention(replica));
  }

  private long cleanedTo(int r) {
    Replica replica = context.replicas().get(r);
    return replica.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
        ? replica.cleanedTo().orElse(0)
        : Long.MAX_VALUE;
  }

  /**
   * @param isAsLikely whether it needs no more faults than the reading that was taken
   */
  private record Tried(TransactionPart part, OutcomeReading reading, boolean isAsLikely) {}

  private List<Tried> tried() {
    OutcomeReading taken = decisions.reading();
    Set<TransactionPart> undecided = Set.copyOf(decisions.undecided());
    List<Tried> tried = new ArrayList<>();
    for (OutcomeDecisions.Decision decision : decisions.all()) {
      TransactionPart part = decision.part();
      boolean isLost =
          IntStream.range(0, Integer.SIZE)
              .anyMatch(
                  r ->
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
  private Map<Integer, Story.Harmless> atFault(Difference difference, Tried tried)
      throws IOException {
    Map<Integer, Story.Harmless> replicas = new LinkedHashMap<>();
    tails.likelyAmong(difference).forEach(r -> replicas.put(r, Story.Harmless.OUTCOME_OPEN));
    if (difference.judgement().row() == KeyCase.D) {
      if (aborts.isAsLikelyUnder(difference, tried.part, tried.reading)) {
        difference.losers().forEach(r -> replicas.put(r, Story.Harmless.OUTCOME_OPEN));
      } else if (isEndTold(tried.part) && tails.sign(difference) != CutOffTails.Sign.NONE) {
        difference.losers().forEach(r -> replicas.putIfAbsent(r, Story.Harmless.MAY_BE_CUT_OFF));
      }
    }
    int holder = difference.judgement().replica();
    if (tried.isAsLikely || lacksTakenCommit(tried.part, holder)) {
      replicas.put(holder, Story.Harmless.OUTCOME_OPEN);
    }
    return replicas;
  }

  /** Such a replica is at fault under both outcomes, even if neither fault gets a finding. */
  private boolean lacksTakenCommit(TransactionPart part, int replica) {
    return decisions.reading().isCommitted(part) && transactions.loss(part, replica).isPresent();
  }

  /** Whether the outcome that was taken blames a replica for the end of a part. */
  private boolean isEndTold(TransactionPart part) {
    boolean isCommit = decisions.reading().isCommitted(part);
    return IntStream.range(0, Integer.SIZE)
        .anyMatch(
            r ->
                transactions
                    .loss(part, r)
                    .map(loss -> LostEnds.counts(loss, decisions))
                    .orElseGet(() -> transactions.endsOtherwise(r, part, isCommit)));
  }
}
