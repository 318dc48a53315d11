package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.MarkerCase;
import org.logdiff.analysis.diagnosis.transaction.MarkerCatchUp;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Step;

/** Why an end marker past a replica's log end is at risk or gone (table 5.2). */
final class BehindSteps {
  private final PartitionContext context;
  private final MarkerCatchUp catchUp;

  BehindSteps(PartitionContext context, PartitionTransactions transactions) {
    this.context = context;
    this.catchUp = new MarkerCatchUp(transactions.ledger(), context.ranges());
  }

  List<Step> of(MarkerLoss loss) {
    List<Step> steps = new ArrayList<>();
    steps.add(loss.row() == MarkerCase.GONE_BEFORE_CATCH_UP ? gone(loss) : atRisk(loss));
    long end = loss.candidates().ranges().get(0).first();
    int leavingOpen = catchUp.leavingOpenBelowLogStart(loss.replica(), loss.part(), end);
    if (leavingOpen != 0) {
      steps.add(
          new Step(
              Confidence.DERIVED,
              "the log start offset of "
                  + context.names(leavingOpen)
                  + " removes the data but ends no transaction: the last stable offset would be stuck there",
              "section 4"));
    }
    return steps;
  }

  private Step gone(MarkerLoss loss) {
    return new Step(
        Confidence.DERIVED,
        "its marker was beyond "
            + context.name(loss.replica())
            + "'s log end offset ("
            + context.replicas().get(loss.replica()).logEndOffset()
            + "), and no replica has it any more, so it can never be fetched",
        "5.2 l");
  }

  private Step atRisk(MarkerLoss loss) {
    String replica = context.name(loss.replica());
    Optional<TransactionEnd> end = loss.transaction().end().filter(e -> e.fullMask() != 0);
    return end.isPresent()
        ? new Step(
            Confidence.OBSERVED,
            context.names(end.get().fullMask())
                + (Integer.bitCount(end.get().fullMask()) == 1 ? " has" : " have")
                + " its marker at "
                + end.get().offset()
                + ", past "
                + replica
                + "'s log end; another replica past it has removed it already",
            "5.2 l")
        : new Step(
            Confidence.DERIVED,
            "no replica has its marker any more; "
                + replica
                + " is only repaired by a leader whose log start offset is beyond the data, and that"
                + " empties "
                + replica
                + " or has a later marker of the producer",
            "5.2 l");
  }
}
