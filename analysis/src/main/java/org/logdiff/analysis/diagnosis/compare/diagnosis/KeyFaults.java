package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.evidence.UnseenRecords;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;

/**
 * The faults that explain a key under some outcomes (docs/internals/semantics.md, "Unproven
 * outcomes").
 */
final class KeyFaults {
  private final Outages outages;
  private final PartitionTransactions transactions;
  private final UnseenRecords unseen;
  private final Set<Long> cutOff;

  /**
   * @param cutOff offsets of values whose loss a tail that was cut off explains
   */
  KeyFaults(PartitionEvidence evidence, Set<Long> cutOff) {
    outages = evidence.details().orElseThrow().outages();
    transactions = evidence.transactions();
    unseen = evidence.details().orElseThrow().unseen();
    this.cutOff = cutOff;
  }

  Faults of(List<KeyEvaluation> keys, AssumedOutcomes tried) {
    return keys.stream()
        .map(key -> of(key, tried, key.judge(tried)))
        .reduce(Faults.NONE, Faults::plus);
  }

  /**
   * The fewest faults that explain a key and those that it stands for: where several replicas would
   * have lost something, it may be that one missed an ABORT, which misled its cleaner.
   */
  Faults of(KeyEvaluation key, AssumedOutcomes tried, List<KeyJudgement> judgements) {
    Faults plain = soFar(judgements);
    if (!Faults.MISSED_MARKER.areFewerThan(plain)) {
      return plain.times(key.weight);
    }
    Set<List<MissedEnd>> missed = new HashSet<>();
    Faults misled = soFar(key.judgeIfMisled(tried, 1, missed));
    for (List<MissedEnd> candidates : missed) {
      misled =
          misled
              .plus(Faults.MISSED_MARKER)
              .plus(candidates.get(0).isRecordGone() ? Faults.VANISHED_RECORD : Faults.NONE);
    }
    return (misled.areFewerThan(plain) ? misled : plain).times(key.weight);
  }

  /** A fault for each difference, also for one that a replica may still make up by fetching. */
  Faults atWorst(KeyEvaluation key, List<KeyJudgement> judgements) {
    return judgements.stream()
        .map(each -> isUnexplained(each) ? Faults.LOST_VALUE : Faults.MISSED_TOMBSTONE)
        .reduce(Faults.NONE, Faults::plus)
        .times(key.weight);
  }

  private Faults soFar(List<KeyJudgement> judgements) {
    Faults faults = Faults.NONE;
    for (KeyJudgement judgement : judgements) {
      faults = faults.plus(soFar(judgement));
    }
    return faults;
  }

  private Faults soFar(KeyJudgement judgement) {
    if (judgement.row() == KeyCase.KEY_GONE_ELSEWHERE && cutOff.contains(judgement.offset())) {
      return Faults.NONE;
    }
    if (!hasGoneWrong(judgement)) {
      return isUnexplained(judgement) ? Faults.LOST_VALUE : Faults.NONE;
    }
    return judgement.row() == KeyCase.TOMBSTONE_ELSEWHERE
            && outages.isInSync(judgement.replica(), judgement.offset())
        ? Faults.RULED_OUT
        : Faults.MISSED_TOMBSTONE;
  }

  /**
   * A value that is gone, and no offset at which it can have been deleted, or an older value still
   * there, which the same tombstone would have deleted too: no cleaner does that.
   */
  boolean isUnexplained(KeyJudgement judgement) {
    return judgement.row() == KeyCase.OLDER_VALUE
        || (judgement.row() == KeyCase.KEY_GONE_ELSEWHERE
            && !unseen.hidesTombstone(judgement.offset())
            && !isExplainedByIndex(judgement));
  }

  /** The tombstone went with a transaction that the replica certainly took for aborted. */
  private boolean isExplainedByIndex(KeyJudgement judgement) {
    return transactions.commitMissedByIndex(judgement.replica(), judgement.offset()).isPresent();
  }

  /**
   * What is at risk, hidden by damage, or past the end of a replica that is behind, has not yet.
   */
  private boolean hasGoneWrong(KeyJudgement judgement) {
    return switch (judgement.row()) {
      case TOMBSTONE_ELSEWHERE -> true;
      case KEY_GONE_ELSEWHERE ->
          unseen.hasLostWithin(judgement.replica(), judgement.offset())
              && !isExplainedByIndex(judgement);
      case TOMBSTONE_NOT_FETCHED, OLDER_VALUE, HIDDEN_BY_DAMAGE -> false;
    };
  }
}
