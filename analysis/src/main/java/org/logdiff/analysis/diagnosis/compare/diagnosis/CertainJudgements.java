package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.evidence.replica.key.KeyState;

/**
 * The differences of a key that hold whatever the outcomes are of the transactions whose lost
 * marker can be of either type.
 */
public final class CertainJudgements {
  private CertainJudgements() {}

  /**
   * If the tombstone is in such a transaction, the result only says that the key is gone elsewhere.
   */
  static List<KeyJudgement> of(KeyEvaluation key, OutcomeDecisions decisions) {
    List<KeyJudgement> judgements = key.judge(decisions.assumed());
    List<AssumedOutcomes> others = new ArrayList<>();
    for (TransactionPart part : decisions.undecidedFor(key)) {
      boolean other = !decisions.assumed().isCommitted(part);
      AssumedOutcomes assumed = decisions.assumed().with(part, other);
      others.add(assumed);
      List<KeyJudgement> otherwise = key.judge(assumed);
      List<KeyJudgement> both = new ArrayList<>();
      for (KeyJudgement judgement : judgements) {
        otherwise.stream()
            .filter(o -> isSameLoss(judgement, o))
            .findFirst()
            .ifPresent(
                o -> both.add(judgement.row() == KeyCase.KEY_GONE_ELSEWHERE ? judgement : o));
      }
      judgements = both;
    }
    if (decisions.undecided().isEmpty()) {
      return judgements;
    }
    List<KeyJudgement> all = new ArrayList<>(judgements);
    alive(key, decisions.assumed(), others).stream()
        .filter(alive -> all.stream().noneMatch(j -> j.replica() == alive.replica()))
        .toList()
        .forEach(all::add);
    return all;
  }

  /**
   * The replicas that serve the same value under all outcomes, and lack a proven tombstone of that
   * value. Later records of the key can hide this under some outcome.
   */
  private static List<KeyJudgement> alive(
      KeyEvaluation key, AssumedOutcomes assumed, List<AssumedOutcomes> others) {
    List<KeyJudgement> alive = new ArrayList<>();
    long[] states = key.states(assumed);
    for (int r = 0; r < states.length; r++) {
      int replica = r;
      long state = states[r];
      if (KeyState.isValue(state)
          && others.stream().allMatch(other -> key.states(other)[replica] == state)) {
        long value = KeyState.offset(state);
        Optional<KeyRecord> tombstone = key.missedTombstone(replica, value);
        tombstone.ifPresent(record ->
            alive.add(
                new KeyJudgement(
                    KeyCase.TOMBSTONE_ELSEWHERE,
                    replica,
                    Integer.numberOfTrailingZeros(record.mask()),
                    value,
                    record.offset())));
      }
    }
    return alive;
  }

  private static boolean isSameLoss(KeyJudgement one, KeyJudgement other) {
    boolean isOfTombstone =
        (one.row() == KeyCase.TOMBSTONE_ELSEWHERE || one.row() == KeyCase.KEY_GONE_ELSEWHERE)
            && (other.row() == KeyCase.TOMBSTONE_ELSEWHERE
                || other.row() == KeyCase.KEY_GONE_ELSEWHERE);
    return one.replica() == other.replica()
        && one.offset() == other.offset()
        && (one.row() == other.row() || isOfTombstone);
  }
}
