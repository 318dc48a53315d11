package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Faults;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Basis;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeInquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * A cleaner that had the marker has removed the records, so the keys that are left show the
 * outcome: an ABORT keeps the older values, and a COMMIT replaces them.
 *
 * <p><b>In the files:</b> a marker is certainly lost, or some replica has none of the data. One
 * outcome explains the keys with fewer {@link Faults} than the other. That makes it likelier, and
 * only an {@code OlderRecord} proves it.
 *
 * <p><b>Ruled out</b> if a cleaner has kept the data against Kafka's rules, if the keys that a
 * replica has yet to fetch speak for the other outcome, or if the lead is one fault and the
 * coordinator's log has the other outcome.
 *
 * <pre>
 * history: k=1 | p1: begin k=2 | kill 2 | p1: abort | p1: begin a=1 commit | f=1 | clean
 * history: back 2
 *
 * offset   0      1      2      3      4      5
 * kafka1   k=1    .      .      a=1    COMMIT f=1
 * kafka2   k=1    k=2    .      a=1    COMMIT f=1
 * kafka3   k=1    .      .      a=1    COMMIT f=1
 *
 * finding: lost-abort-marker on kafka2
 * verdict: kafka1 correct, kafka2 wrong, kafka3 correct
 * </pre>
 */
record FewerFaults(OutcomeEvidence evidence) implements OutcomeRule {

  @Override
  public Optional<Decision> decide(OutcomeInquiry inquiry) {
    TransactionPart part = inquiry.part();
    if (!evidence.isDisputable(part) || evidence.transactions().isKept(part)) {
      return Optional.empty();
    }
    boolean isCommit = inquiry.ifCommitted().faults().areFewerThan(inquiry.ifAborted().faults());
    OutcomeInquiry.Trial taken = inquiry.trialOf(isCommit);
    OutcomeInquiry.Trial other = inquiry.trialOf(!isCommit);
    boolean doKeysAgree =
        taken.faults().areFewerThan(other.faults())
            && !other.atWorst().areFewerThan(taken.atWorst());
    boolean yieldsToCoordinator =
        taken.faults().differByOneFrom(other.faults())
            && part.decision().filter(logged -> logged.isCommit() != isCommit).isPresent();
    return doKeysAgree && !yieldsToCoordinator
        ? Optional.of(inquiry.decided(isCommit, Basis.KEYS))
        : Optional.empty();
  }
}
