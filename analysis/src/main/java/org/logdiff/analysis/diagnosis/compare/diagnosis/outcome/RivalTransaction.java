package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * Two transactions wrote the same key, and each is left only on replicas that lack the other. One
 * side missed an ABORT, and the keys do not show which.
 *
 * <p><b>In the files:</b> it takes no more faults if this transaction was committed and the other
 * one aborted.
 *
 * <p><b>Ruled out</b> if this transaction's marker is certainly lost, or if the coordinator's log
 * or an older record shows its ABORT.
 *
 * <pre>
 * history: p1: protocol 1 | p2: protocol 1 | p1: begin k=1 | p2: begin k=2 | cut 2 3 | p2: abort
 * history: p2: begin a=1 | p1: commit | p2: commit | clean | back 2 3 | roll | leader 2
 * history: p1: begin k=3 | clean
 *
 * offset   0      1      2      3      4      5      6
 * kafka1   k=1    .      .      a=1    COMMIT COMMIT k=3
 * kafka2   .      k=2    .      a=1    .      COMMIT k=3
 * kafka3   .      k=2    .      a=1    .      COMMIT k=3
 *
 * finding: disputed-value
 *   cause: unexplained-loss on kafka1 (lost-segment)
 *   cause: lost-abort-marker on kafka2 (away)
 *   cause: lost-abort-marker on kafka3 (away)
 *   cause: lost-abort-marker on kafka1 (away)
 *   cause: lost-tombstone on kafka2 (away)
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out
 * </pre>
 */
record RivalTransaction(OutcomeEvidence evidence) implements OutcomeRule.Objection {

  @Override
  public List<TransactionPart> against(List<Decision> decisions) {
    return decisions.stream()
        .filter(each -> !each.isCommit() && each.isInDoubt())
        .map(Decision::part)
        .filter(part ->
            evidence.transactions().contradicting(part, false) > 0
                && !evidence.isCertainlyLost(part))
        .filter(this::hasRival)
        .toList();
  }

  private boolean hasRival(TransactionPart part) {
    AssumedOutcomes assumed = evidence.assumed();
    return evidence.details().keysOfParts().writtenIn(part).stream()
        .flatMap(key -> key.unprovenParts().stream())
        .distinct()
        .filter(other -> (other.holders() & part.holders()) == 0 && assumed.isCommitted(other))
        .anyMatch(other ->
            !evidence
                .faults(assumed, List.of(part, other))
                .areFewerThan(
                    evidence.faults(
                        assumed.with(part, true).with(other, false), List.of(part, other))));
  }
}
