package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.LostEnds;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Support;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.KeysOfParts;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;

/**
 * Outcomes that were not taken, by which a blamed replica lacks nothing at all and others are at
 * fault instead. Counting faults does not decide that: several replicas with one fault may be
 * copies of each other.
 */
final class RivalOutcomes {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final List<KeyEvaluation> keys;
  private final KeysOfParts keysOfParts;
  private final Set<Integer> lackingAnEnd;
  private final Map<Integer, Long> judgedAsTaken = new HashMap<>();
  private final Map<TransactionPart, Blamed> blamed = new HashMap<>();

  /**
   * @param byPart what replicas lack of the transaction and its keys
   * @param all that lack anything
   */
  private record Blamed(Map<Integer, FindingKind> byPart, Set<Integer> all) {}

  RivalOutcomes(PartitionEvidence evidence, OutcomeDecisions decisions) {
    context = evidence.context();
    transactions = evidence.transactions();
    keys = evidence.details().orElseThrow().keys();
    this.decisions = decisions;
    lackingAnEnd = LostEnds.lackingAny(transactions, decisions);
    keysOfParts = evidence.details().orElseThrow().keysOfParts();
  }

  /** Adds the outcomes under which a replica has no fault in the whole partition. */
  void addThoseThatClear(int accused, Inquiry inquiry) {
    for (TransactionPart part : inquiry.difference().key().unprovenParts()) {
      Blamed others = blamed.computeIfAbsent(part, this::blamedOtherwise);
      if (!others.all.contains(accused)) {
        others.byPart.forEach(
            (replica, kind) -> inquiry.add(replica, Support.ORDINARY, event(part, replica, kind)));
      }
    }
  }

  private OtherOutcome.Event event(TransactionPart part, int replica, FindingKind kind) {
    boolean isCommit = decisions.assumed().isCommitted(part);
    return new OtherOutcome.Event(
        new Reading(kind, context.name(replica), List.of(OtherOutcome.outcome(part, !isCommit))),
        List.of(OtherOutcome.outcome(part, isCommit)));
  }

  /** Nobody, if something speaks against the other outcome. */
  private Blamed blamedOtherwise(TransactionPart part) {
    Blamed others = new Blamed(new TreeMap<>(), new HashSet<>());
    if (!decisions.mayHaveEndedOtherwise(part)) {
      return others;
    }
    boolean isCommit = !decisions.assumed().isCommitted(part);
    AssumedOutcomes otherwise = decisions.assumed().with(part, isCommit);
    List<KeyEvaluation> touched = keysOfParts.touchedBy(part);
    for (KeyEvaluation key : touched) {
      for (KeyJudgement judgement : key.judge(otherwise)) {
        if (judgement.row() != KeyCase.HIDDEN_BY_DAMAGE) {
          others.all.add(judgement.replica());
          if (key.unprovenParts().contains(part)) {
            others.byPart.put(judgement.replica(), OtherOutcome.kindOf(judgement.row()));
          }
        }
      }
    }
    for (int r = 0; r < context.replicas().size(); r++) {
      if (judgedAsTaken.computeIfAbsent(r, replica -> judged(keys, replica)) > judged(touched, r)) {
        others.all.add(r);
      }
      if (lacksEnd(r, part, isCommit)) {
        others.byPart.put(
            r, isCommit ? FindingKind.LOST_COMMIT_MARKER : FindingKind.LOST_ABORT_MARKER);
        others.all.add(r);
      }
    }
    others.all.addAll(lackingAnEnd);
    return others;
  }

  private boolean lacksEnd(int replica, TransactionPart part, boolean isCommit) {
    return transactions.loss(part, replica).filter(PartitionTransactions::isCertain).isPresent()
        || ((part.holders() & 1 << replica) != 0
            && transactions
                .outcomeAfterCatchUp(replica, part)
                .filter(end -> (end == ProducerEvent.Kind.COMMIT) != isCommit)
                .isPresent());
  }

  /** How many of some keys are amiss on a replica by the outcomes that were taken. */
  private long judged(List<KeyEvaluation> some, int replica) {
    return some.stream()
        .flatMap(key -> key.judge(decisions.assumed()).stream())
        .filter(each -> each.replica() == replica && each.row() != KeyCase.HIDDEN_BY_DAMAGE)
        .count();
  }
}
