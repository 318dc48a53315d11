package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.AbortTraces;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * The transaction was committed. The other replicas missed the ABORT of a later one, and their
 * cleaners let its records replace these values.
 *
 * <p><b>In the files:</b> for each value that differs, the {@link AbortTraces} of the other
 * replicas make that as likely.
 *
 * <p><b>Ruled out</b> if one value has no such trace.
 *
 * <pre>
 * history: replicas 2 | p1: protocol 1 | p1: begin j=1 k=1 | x=1 | p1: a=1 commit
 * history: p2: begin j=- k=- | kill 2 | p2: abort | p2: begin x=2 commit | clean | back 2
 * history: clean
 *
 * offset   0      1      2      3      4      5      6      7      8      9
 * kafka1   j=1    k=1    .      a=1    COMMIT .      .      .      x=2    COMMIT
 * kafka2   .      .      .      a=1    COMMIT .      .      .      x=2    COMMIT
 *
 * finding: disputed-value
 *   cause: lost-abort-marker on kafka2 (misled-cleaner)
 *   cause: lost-tombstone on kafka1 (away)
 *   cause: lost-abort-marker on kafka1 (away)
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out
 * </pre>
 */
record AbortMissedByOthers(OutcomeEvidence evidence) implements OutcomeRule.Objection {

  @Override
  public List<TransactionPart> against(List<Decision> decisions) {
    return decisions.stream()
        .filter(evidence::isAbortedByCountAlone)
        .map(Decision::part)
        .filter(this::isAsLikely)
        .toList();
  }

  private boolean isAsLikely(TransactionPart part) {
    AbortTraces ofOthers =
        new AbortTraces(evidence.partition(), evidence.assumed().with(part, true));
    List<Difference> differences = evidence.differencesIfCommitted(part).toList();
    return !differences.isEmpty() && differences.stream().allMatch(ofOthers::isAsLikely);
  }
}
