package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Basis;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeInquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.Presence;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * The coordinator's log, or another partition of the transaction, has an outcome that only
 * timestamps tie to this data.
 *
 * <p><b>In the files:</b> a marker is certainly lost, or a COMMIT leaves a fault to explain, or the
 * ABORT fell into an outage of a replica that serves the data ({@code AbortsInOutages}).
 *
 * <p><b>Ruled out</b> if a replica would have missed the marker while it was in the ISR. A
 * producer's timestamps can be of any time, so without a certain loss they overrule neither an
 * ABORT that explains all keys, nor the markers of several replicas of which one may have had no
 * outage.
 *
 * <pre>
 * history: brokers 4 | p1: protocol 1 | p1: begin a=1 abort | p1: begin b=1 commit | b=2
 * history: f=1 | clean | g=1 | clean
 * history: k3=v1 | p1: begin | p1: k0=v4 | away 2 | away 3
 * history: p1: commit-skipped | back 3 | kill 1 | k3=- | p1: begin | p1: k5=v13 | p1: abort
 * history: clean | back 1
 *
 * offset   0      1      2      3      4      5      6      7      8      9      10     11
 * kafka1   .      .      .      COMMIT b=2    f=1    g=1    k3=v1  k0=v4  .      .      ABORT
 * kafka2   .      .      .      COMMIT b=2    f=1    g=1    k3=v1  k0=v4
 * kafka3   .      .      .      .      b=2    f=1    g=1    .      .      .      .      ABORT
 *
 * finding: lost-commit-marker on kafka1
 *   cause: lost-commit-marker (away)
 *   cause: lost-tombstone (away)
 *   cause: lost-commit-marker on kafka3 (no-leader)
 * finding: marker-gone-before-catch-up on kafka2
 *   cause: marker-gone-before-catch-up (away)
 *   cause: lost-tombstone (away)
 *   cause: lost-commit-marker on kafka1 (no-leader)
 *   cause: lost-commit-marker on kafka3 (no-leader)
 * finding: disputed-value
 *   cause: unexplained-loss on kafka3 (tail-cut-off)
 *   cause: lost-abort-marker on kafka3 (no-leader)
 *   cause: lost-tombstone on kafka1 (away)
 *   cause: tombstone-gone-before-catch-up on kafka2 (away)
 * finding: disputed-value
 *   cause: unexplained-loss on kafka3 (tail-cut-off)
 *   cause: unexplained-loss on kafka3 (misled-cleaner)
 *   cause: lost-commit-marker on kafka3 (no-leader)
 *   cause: lost-tombstone on kafka1 (away)
 *   cause: tombstone-gone-before-catch-up on kafka2 (away)
 * verdict: kafka1 probably-wrong, kafka2 probably-wrong, kafka3 not-ruled-out
 * </pre>
 */
record LoggedOutcome(OutcomeEvidence evidence) implements OutcomeRule {

  @Override
  public Optional<Decision> decide(OutcomeInquiry inquiry) {
    TransactionPart part = inquiry.part();
    return part.decision()
        .map(CoordinatorWord.Decision::isCommit)
        .filter(isCommit -> !evidence.isAgainstIsr(part, isCommit))
        .filter(isCommit ->
            evidence.isCertainlyLost(part)
                || evidence.details().abortsInOutages().contains(part)
                || (!inquiry.ifCommitted().faults().areNone()
                    && !(isCommit && doesOwnAbortExplainAll(inquiry))
                    && !blamesSeveralWithoutOutage(part, isCommit)))
        .map(isCommit -> inquiry.decided(isCommit, Basis.COORDINATOR));
  }

  private boolean doesOwnAbortExplainAll(OutcomeInquiry inquiry) {
    return inquiry.ifAborted().faults().areNone()
        && evidence.markerOf(inquiry.part()).equals(Optional.of(ProducerEvent.Kind.ABORT));
  }

  private boolean blamesSeveralWithoutOutage(TransactionPart part, boolean isCommit) {
    List<Integer> blamed =
        IntStream.range(0, evidence.partition().context().replicas().size())
            .filter(r -> evidence.transactions().endsOtherwise(r, part, isCommit))
            .boxed()
            .toList();
    Outages.Miss marker =
        evidence.details().outages().above(part.firstOffset(), part.lastOffset(), -1);
    return blamed.size() > 1 && blamed.stream().anyMatch(r -> marker.presence(r) != Presence.AWAY);
  }
}
