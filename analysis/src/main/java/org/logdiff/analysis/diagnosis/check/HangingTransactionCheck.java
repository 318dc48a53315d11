package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.survey.Outlooks;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.FindingKind;

/**
 * No transaction is open at the log's end that its coordinator has ended, or has never had. Silent
 * without the coordinator's log, and where the log may merely be behind. {@code OutlookJudge}
 * decides, as for {@code txns}.
 */
final class HangingTransactionCheck implements ReplicaCheck {
  private final ReplicaFindings findings;
  private final Judge judge;
  private final Predicate<ProducerState> isTold;

  /** Judges some of the transactions that are open at the log's end. */
  interface Judge {
    List<Outlooks.Judged> of(List<ProducerState> open, WalkedLog replay) throws IOException;
  }

  /**
   * @param isTold whether the end of a producer's open transaction is known to be lost
   */
  HangingTransactionCheck(ReplicaFindings findings, Judge judge, Predicate<ProducerState> isTold) {
    this.findings = findings;
    this.judge = judge;
    this.isTold = isTold;
  }

  @Override
  public void end(WalkedLog state) throws IOException {
    List<ProducerState> open =
        state.openAtEnd(findings.context().replica().untilNextStart()).stream()
            .filter(isTold.negate())
            .toList();
    for (Outlooks.Judged judged :
        open.isEmpty() ? List.<Outlooks.Judged>of() : judge.of(open, state)) {
      why(judged).ifPresent(why -> hanging(judged, why));
    }
  }

  /** Completes "although its coordinator"; empty if the transaction may still end. */
  private static Optional<String> why(Outlooks.Judged judged) {
    Outlook outlook = judged.outlook();
    return Optional.ofNullable(
        switch (outlook.reason()) {
          case LATE_DATA, NOT_RUNNING -> "runs no transaction to which the data belongs";
          case NO_COORDINATOR ->
              "no longer finds it, because __transaction_state has got more partitions";
          case EPOCH_EXHAUSTED -> "cannot end it at producer epoch 32767 (KAFKA-20090)";
          case FORGOTTEN -> "has forgotten the producer";
          case FINISHED, MAY_BE_COMMITTED -> "has ended it";
          // Other checks report what the log shows by itself.
          case MARKER_MISSED, CLEANER_PASSED ->
              outlook.isAbandoned() || judged.outcome().isPresent() || judged.sibling().isPresent()
                  ? "has ended it"
                  : null;
          default -> null;
        });
  }

  private void hanging(Outlooks.Judged judged, String why) {
    Outlook outlook = judged.outlook();
    OpenData data = outlook.data();
    FindingDraft draft =
        findings
            .draft(
                FindingKind.HANGING_TRANSACTION,
                "a transaction of producer %d has been open since offset %d, although its coordinator %s%s"
                    .formatted(
                        data.producerId(),
                        data.firstOffset(),
                        why,
                        Proviso.unless(outlook.caveats().provisos())))
            .at(data.firstOffset())
            .of(data.producerId())
            .detail(outlook.detail(false, false))
            .sure(Confidence.INFERRED)
            .observed(
                "the producer has data from %d to %d at epoch %d, and no transaction marker after it"
                    .formatted(data.firstOffset(), data.lastOffset(), data.epoch()))
            .observed(statement(judged))
            .inferred(
                (outlook.eventMs() == null
                            || outlook.reason() == Outlook.Reason.NO_COORDINATOR
                            || outlook.reason() == Outlook.Reason.EPOCH_EXHAUSTED
                        ? ""
                        : "all its markers were written by "
                            + Instant.ofEpochMilli(outlook.eventMs())
                            + ", and ")
                    + "no marker for this data will come",
                "section 6")
            .assuming("the brokers' clocks differ by less than 45 s")
            .effectOnCommitted(
                "the last stable offset is stuck at "
                    + Math.max(data.firstOffset(), findings.context().replica().logStartOffset()));
    judged.exhibits().forEach(draft::exhibit);
    findings.add(draft);
  }

  private static String statement(Outlooks.Judged judged) {
    return judged
        .sibling()
        .map(sibling -> sibling.decision().text())
        .or(() ->
            judged.entries().stream()
                .reduce((earlier, later) -> later)
                .map(CoordinatorEntry::statement))
        .orElse("no given partition of __transaction_state has an entry for the producer");
  }
}
