package org.logdiff.analysis.compare.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.OutcomeReading;
import org.logdiff.analysis.compare.scan.KeyRecord;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.replica.key.KeyState;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * What the table says of a key whatever the outcome of transactions whose kind of end stays open
 * (docs/internals/semantics.md, 5.1 f).
 */
public final class CertainJudgements {
  private CertainJudgements() {}

  /** Where the tombstone itself is part of one, the weaker row is taken, which infers it. */
  static List<KeyJudgement> of(KeyEvaluation key, OutcomeDecisions decisions) {
    List<KeyJudgement> judgements = key.judge(decisions.reading());
    List<OutcomeReading> others = new ArrayList<>();
    for (TransactionPart part : decisions.undecidedFor(key)) {
      boolean other = !decisions.reading().isCommitted(part);
      OutcomeReading reading = decisions.reading().with(part, other);
      others.add(reading);
      List<KeyJudgement> otherwise = key.judge(reading);
      List<KeyJudgement> both = new ArrayList<>();
      for (KeyJudgement judgement : judgements) {
        otherwise.stream()
            .filter(o -> isSameLoss(judgement, o))
            .findFirst()
            .ifPresent(o -> both.add(judgement.row() == KeyCase.D ? judgement : o));
      }
      judgements = both;
    }
    if (decisions.undecided().isEmpty()) {
      return judgements;
    }
    List<KeyJudgement> all = new ArrayList<>(judgements);
    alive(key, decisions.reading(), others).stream()
        .filter(alive -> all.stream().noneMatch(j -> j.replica() == alive.replica()))
        .toList()
        .forEach(all::add);
    return all;
  }

  /**
   * Row c where later records make other rows of it under some outcome: a replica serves a value
   * under all, and lacks a proven tombstone of it.
   */
  private static List<KeyJudgement> alive(
      KeyEvaluation key, OutcomeReading reading, List<OutcomeReading> others) {
    List<KeyJudgement> alive = new ArrayList<>();
    long[] states = key.states(reading);
    for (int r = 0; r < states.length; r++) {
      int replica = r;
      long state = states[r];
      if (KeyState.isValue(state)
          && others.stream().allMatch(other -> key.states(other)[replica] == state)) {
        long value = KeyState.offset(state);
        Optional<KeyRecord> tombstone = key.missedTombstone(replica, value);
        tombstone.ifPresent(
            record ->
                alive.add(
                    new KeyJudgement(
                        KeyCase.C,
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
        (one.row() == KeyCase.C || one.row() == KeyCase.D)
            && (other.row() == KeyCase.C || other.row() == KeyCase.D);
    return one.replica() == other.replica()
        && one.offset() == other.offset()
        && (one.row() == other.row() || isOfTombstone);
  }
}
