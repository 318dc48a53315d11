package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedMarkerWords;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.KeysOfParts;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.report.Reading;

/**
 * Adds the possible cause that a replica missed the marker of a transaction of which it has nothing
 * left. Its cleaner then let aborted records supersede committed ones, or removed committed ones
 * (docs/internals/semantics.md, 5.1, row "superseded by aborted data", and section 6).
 */
final class MissedEndReadings {
  private final PartitionContext context;

  private final OutcomeDecisions decisions;

  MissedEndReadings(PartitionContext context, OutcomeDecisions decisions) {
    this.context = context;

    this.decisions = decisions;
  }

  /**
   * What explains the keys of a part without anything else lost, if it ended in the way that was
   * not taken: those that lack its data were misled by another transaction.
   */
  List<Reading> ofOtherOutcome(KeysOfParts keys, TransactionPart part, boolean isCommit) {
    AssumedOutcomes otherwise = decisions.assumed().with(part, isCommit);
    Set<List<MissedEnd>> missed = new LinkedHashSet<>();
    for (KeyEvaluation key : keys.writtenIn(part)) {
      if (key.unprovenParts().contains(part) && !key.judge(otherwise).isEmpty()) {
        Set<List<MissedEnd>> ofKey = new LinkedHashSet<>();
        if (key.judgeIfMisled(otherwise, KeyEvaluation.MISSED_ENDS, ofKey).isEmpty()) {
          missed.addAll(ofKey);
        }
      }
    }
    return missed.stream().map(aborts -> MissedMarkerWords.misled(context, aborts)).toList();
  }
}
