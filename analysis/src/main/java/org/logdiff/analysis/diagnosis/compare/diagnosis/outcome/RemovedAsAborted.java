package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.util.Comparator;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Basis;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeInquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.Presence;
import org.logdiff.analysis.diagnosis.compare.evidence.UnsupersededRecords;
import org.logdiff.analysis.diagnosis.compare.evidence.UnsupersededRecords.Removal;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * The transaction was aborted, and a replica that missed the ABORT serves its records. The keys
 * were written again, so all replicas end with the same values.
 *
 * <p><b>In the files:</b> another replica's cleaner has removed the whole transaction, and with it
 * one of the {@link UnsupersededRecords}.
 *
 * <p><b>Ruled out</b> if the latest records of some key differ, because the causes of that key then
 * decide. Also if the replica cannot have missed the marker, if the coordinator's log has a COMMIT,
 * or if the other replica may have the work of a pass that no checkpoint shows.
 *
 * <p>The ABORT takes an older value on the other replica, or the coordinator's word. A missed
 * tombstone leaves the same files once its key is written again, as a repair does.
 *
 * <pre>
 * history: p1: protocol 1 | k=1 | p1: begin k=2 | kill 2 | p1: abort | p1: begin a=1 commit
 * history: f=1 | clean | back 2 | clean | k=3
 *
 * offset   0      1      2      3      4      5      6
 * kafka1   k=1    .      .      a=1    COMMIT f=1    k=3
 * kafka2   .      k=2    .      a=1    COMMIT f=1    k=3
 * kafka3   k=1    .      .      a=1    COMMIT f=1    k=3
 *
 * finding: lost-abort-marker on kafka2
 *   cause: lost-abort-marker (away)
 *   cause: lost-tombstone (away)
 * verdict: kafka1 correct, kafka2 wrong, kafka3 correct
 * </pre>
 */
record RemovedAsAborted(OutcomeEvidence evidence) implements OutcomeRule {
  @Override
  public Optional<Decision> decide(OutcomeInquiry inquiry) {
    TransactionPart part = inquiry.part();
    if (evidence.details().unsuperseded().of(part).isEmpty()
        || !inquiry.ifCommitted().faults().areNone()
        || !inquiry.ifCommitted().atWorst().areNone()
        || !inquiry.ifAborted().ofKeys().areNone()
        || evidence.isCertainlyLost(part)
        || evidence.isAgainstIsr(part, false)
        || part.decision().filter(CoordinatorWord.Decision::isCommit).isPresent()) {
      return Optional.empty();
    }
    return evidence.details().unsuperseded().of(part).stream()
        .filter(removal -> speaksForAbort(part, removal))
        .max(Comparator.comparing(Removal::keepsOlderValue))
        .map(removal ->
            removal.keepsOlderValue() || part.decision().isPresent()
                ? inquiry.abortedBy(removal.keepsOlderValue())
                : inquiry.decided(true, Basis.WRITTEN_AGAIN));
  }

  private boolean speaksForAbort(TransactionPart part, Removal removal) {
    PartitionContext context = evidence.partition().context();
    if (context.ranges().stream()
        .anyMatch(range -> range.partsAtEnd() || range.mayHideAtOrAbove(removal.offset()))) {
      return false;
    }
    Outages.Miss since = evidence.details().outages().above(removal.offset());
    boolean isHolderAway = evidence.wasAwayForMarker(removal.holder(), part);
    boolean isWitnessAway = since.isShownAway(removal.witness());
    // Without an ABORT, the witness would have missed this tombstone.
    boolean isLikelier =
        removal.isTombstone() ? isHolderAway && !isWitnessAway : isHolderAway || !isWitnessAway;
    boolean areCleanersKnown =
        since.presence(removal.witness()) == Presence.IN_SYNC
            || context.knowsSources()
            || (context.cluster().assignedNodes().isEmpty() && removal.keepsOlderValue());
    return isLikelier
        && areCleanersKnown
        && (removal.keepsOlderValue() || isHolderAway || !mayBeInPass(context));
  }

  /** A pass replaces the segments in order, and writes its checkpoint last. */
  private boolean mayBeInPass(PartitionContext context) {
    long mappedEnd = evidence.details().unsuperseded().mappedEnd();
    return context.replicas().stream()
        .anyMatch(each -> each.segments().get(each.segments().size() - 1).baseOffset() > mappedEnd);
  }
}
