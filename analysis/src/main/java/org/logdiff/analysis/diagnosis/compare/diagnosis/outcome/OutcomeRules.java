package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;

/**
 * The reasons to take a transaction for committed or aborted, if neither a marker nor the
 * coordinator's log proves its outcome.
 *
 * <p>As in {@code KnownCauses}, each class says what happened in Kafka, what that leaves in the
 * files, and what rules it out. Its example is a test ({@code CauseExamplesTest}).
 */
public final class OutcomeRules {
  private OutcomeRules() {}

  public static OutcomeRule.Table all(OutcomeEvidence evidence) {
    return new OutcomeRule.Table(
        List.of(
            new RemovedAsAborted(evidence),
            new FewerFaults(evidence),
            new LoggedOutcome(evidence),
            new OwnMarker(evidence)),
        List.of(
            List.of(
                new TombstonesInstead(evidence),
                new AbortMissedByOthers(evidence),
                new RangeLostByOthers(evidence)),
            // A COMMIT that those have restored can be the rival.
            List.of(new RivalTransaction(evidence))));
  }
}
