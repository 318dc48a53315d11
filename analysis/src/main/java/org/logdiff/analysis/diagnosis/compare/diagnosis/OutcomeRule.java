package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/** One reason to take a transaction for committed or aborted. {@code OutcomeRules} lists them. */
public interface OutcomeRule {
  /** Empty if the rule does not apply. */
  Optional<Decision> decide(OutcomeInquiry inquiry);

  /** Another cause of the same keys, because of which a replica's own COMMIT stands after all. */
  interface Objection {
    /**
     * @param decisions of all transactions, by offset
     */
    List<TransactionPart> against(List<Decision> decisions);
  }

  /**
   * @param rules the first that applies decides; the last always applies
   * @param objections in rounds. Those of one round see the same decisions
   */
  record Table(List<OutcomeRule> rules, List<List<Objection>> objections) {}
}
