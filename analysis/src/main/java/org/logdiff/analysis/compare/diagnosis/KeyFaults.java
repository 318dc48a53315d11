package org.logdiff.analysis.compare.diagnosis;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.Outages;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.compare.evidence.UnseenRecords;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.transaction.MissedEnd;

/** What the judgements of a key weigh against an outcome (docs/internals/semantics.md, 5.1 f). */
final class KeyFaults {
  /** A replica that never left the ISR has lost nothing; nothing outweighs that. */
  private static final int IMPOSSIBLE = 1000;

  /** What no cleaner does weighs more than one thing lost. */
  private static final int UNEXPLAINED = 2;

  /** {@link #IMPOSSIBLE}, or more where the faults of all keys can add up to that. */
  final long impossible;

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
    impossible =
        Math.max(
            IMPOSSIBLE,
            (UNEXPLAINED + 1L) * evidence.context().replicas().size() * evidence.suspects().size());
  }

  long faults(List<KeyEvaluation> keys, AssumedOutcomes tried) {
    return keys.stream().mapToLong(key -> faults(key, tried, key.judge(tried))).sum();
  }

  /**
   * The fewest faults that explain a key and those that it stands for: where several replicas would
   * have lost something, it may be that one missed an ABORT, which misled its cleaner.
   */
  long faults(KeyEvaluation key, AssumedOutcomes tried, List<KeyJudgement> judgements) {
    long faults = faults(judgements);
    if (faults < 2) {
      return key.weight * faults;
    }
    Set<List<MissedEnd>> missed = new HashSet<>();
    long others = faults(key.judgeIfMisled(tried, 1, missed));
    return key.weight
        * Math.min(faults, others + missed.stream().mapToInt(m -> m.get(0).faults()).sum());
  }

  /** What there is to be said, whether it has gone wrong already or not. */
  int weight(List<KeyJudgement> judgements) {
    return judgements.stream().mapToInt(each -> isUnexplained(each) ? UNEXPLAINED : 1).sum();
  }

  private long faults(List<KeyJudgement> judgements) {
    long faults = 0;
    for (KeyJudgement judgement : judgements) {
      if (judgement.row() == KeyCase.KEY_GONE_ELSEWHERE && cutOff.contains(judgement.offset())) {
        continue;
      }
      if (hasGoneWrong(judgement)) {
        faults +=
            judgement.row() == KeyCase.TOMBSTONE_ELSEWHERE
                    && outages.isInSync(judgement.replica(), judgement.offset())
                ? impossible
                : 1;
      } else if (isUnexplained(judgement)) {
        faults += UNEXPLAINED;
      }
    }
    return faults;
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
