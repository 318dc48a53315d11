package org.logdiff.analysis.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.Detail.Fact;
import org.logdiff.analysis.assess.Placement;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.Planner;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.analysis.start.StartReport;
import org.logdiff.analysis.transaction.listing.CoordinatorStatement;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.Remark;
import org.logdiff.analysis.transaction.listing.SiblingStatement;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.witness.CoordinatorOutcome;
import org.logdiff.format.internal.TransactionStatus;

/** The one plan of a run, for every command that advises. */
public final class Plans {
  private Plans() {}

  public static Plan of(ComparisonReport report) {
    return Planner.of(
        report.partitions().stream()
            .map(Assessment::of)
            .filter(partition -> !partition.findings().isEmpty() || partition.isPausedByPlan())
            .toList());
  }

  public static Plan of(RiskReport report) {
    return Planner.of(
        report.partitions().stream()
            .filter(partition -> partition.compared() != null)
            .map(
                partition ->
                    Assessment.of(partition.compared())
                        .withNeeded(
                            Stream.concat(partition.atRisk().stream(), partition.kept().stream())
                                .toList()))
            .toList());
  }

  public static Plan of(CheckReport report) {
    List<Assessment> assessments = new ArrayList<>();
    report
        .logDirs()
        .forEach(
            logDir ->
                assessments.add(
                    Assessment.ofOne(
                        Assessment.LOG_DIR,
                        new Broker(logDir.name(), logDir.nodeId()),
                        logDir.path(),
                        logDir.findings(),
                        Placement.UNKNOWN)));
    report.partitions().stream()
        .filter(partition -> !partition.findings().isEmpty())
        .forEach(
            partition ->
                assessments.add(
                    Assessment.ofOne(
                        partition.partition(),
                        partition.topicId(),
                        partition.replica(),
                        partition.findings(),
                        partition.placement())));
    return Planner.of(assessments);
  }

  public static Plan of(StartReport report) {
    return Planner.of(report.assessments());
  }

  /** For the transaction that holds the last stable offset, as for the same finding of check. */
  public static Plan of(TransactionsReport report) {
    if (report.standstill().isEmpty()) {
      return Plan.NONE;
    }
    ListedReplica replica = report.replica().orElseThrow();
    ListedTransaction open = report.standstill().get().transaction();
    Finding finding =
        new FindingBuilder(FindingKind.HANGING_TRANSACTION, "", replica.name(), "")
            .at(open.data().orElseThrow().firstOffset())
            .producerId(open.producerId())
            .detail(detailOf(open, report))
            .build();
    return Planner.of(
        Assessment.ofOne(
            report.partition().orElseThrow(),
            new Broker(replica.name(), replica.nodeId().orElse(null)),
            replica.directory(),
            List.of(finding),
            report.placement()));
  }

  /** What is known of how an open transaction ended. */
  public static Detail detailOf(ListedTransaction open, TransactionsReport report) {
    Optional<CoordinatorStatement> statement =
        report.coordinator().stream()
            .filter(each -> each.producerId() == open.producerId())
            .findFirst();
    Optional<CoordinatorOutcome> outcome = statement.flatMap(CoordinatorStatement::outcome);
    Detail detail =
        Detail.ofOpenTransaction(
            outcome.isPresent()
                || statement.filter(each -> each.isEpochOver(open)).isPresent()
                || report.sibling().filter(sibling -> sibling.assumptions().isEmpty()).isPresent()
                || has(open, Remark.Kind.EMPTY_CONTROL_BATCH)
                || has(open, Remark.Kind.EPOCH_RAISED),
            outcome
                .map(CoordinatorOutcome::isCommit)
                .or(() -> report.sibling().map(SiblingStatement::isCommit))
                .orElse(false),
            has(open, Remark.Kind.LATE_DATA)
                || statement.flatMap(CoordinatorStatement::markerBeforeData).isPresent());
    boolean mayRun = !detail.has(Fact.MARKER_WAS_WRITTEN) && !detail.has(Fact.DATA_CAME_LATE);
    return detail
        .with(Fact.MAY_BE_RUNNING, mayRun)
        .with(
            Fact.IS_RUNNING,
            mayRun
                && statement
                    .filter(each -> each.lastEntry().status() == TransactionStatus.ONGOING)
                    .isPresent());
  }

  private static boolean has(ListedTransaction transaction, Remark.Kind kind) {
    return transaction.remarks().stream().anyMatch(remark -> remark.kind() == kind);
  }
}
