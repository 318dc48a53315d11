package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Basis;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeInquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;

/**
 * Nothing shows the outcome. The keys are judged as the replica that has the data serves them, and
 * a lost marker gets no type.
 *
 * <p><b>In the files:</b> the producer's next marker. Without one, the outcome is assumed under
 * which fewer keys differ.
 *
 * <p><b>Ruled out</b> by any other rule.
 *
 * <pre>
 * history: p1: begin k=1 | kill 2 | p1: commit | k=2 | p1: begin a=1 commit | f=1 | clean
 * history: back 2
 *
 * offset   0      1      2      3      4      5
 * kafka1   .      .      k=2    a=1    COMMIT f=1
 * kafka2   k=1    .      k=2    a=1    COMMIT f=1
 * kafka3   .      .      k=2    a=1    COMMIT f=1
 *
 * finding: lost-end-marker on kafka2
 *   cause: lost-end-marker (away)
 *   cause: lost-abort-marker (away)
 *   cause: lost-commit-marker (away)
 * verdict: kafka1 correct, kafka2 wrong, kafka3 correct
 * </pre>
 */
record OwnMarker(OutcomeEvidence evidence) implements OutcomeRule {

  @Override
  public Optional<Decision> decide(OutcomeInquiry inquiry) {
    boolean isCommit =
        evidence
            .markerOf(inquiry.part())
            .map(marker -> marker == ProducerEvent.Kind.COMMIT)
            .orElseGet(
                () -> inquiry.ifCommitted().atWorst().areFewerThan(inquiry.ifAborted().atWorst()));
    return Optional.of(inquiry.decided(isCommit, Basis.OWN_LOG));
  }
}
