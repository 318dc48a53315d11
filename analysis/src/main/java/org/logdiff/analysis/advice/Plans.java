package org.logdiff.analysis.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.assess.Placement;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.start.StartReport;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.Planner;
import org.logdiff.analysis.plan.WholeBrokerPlanner;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.transaction.survey.SurveyReport;

/** The one plan of a run, for every command that advises. */
public final class Plans {
  private Plans() {}

  public static Plan of(ComparisonReport report) {
    return WholeBrokerPlanner.of(
        report.partitions().stream()
            .map(Assessment::of)
            .filter(partition -> !partition.findings().isEmpty() || partition.isPausedByPlan())
            .toList(),
        report.ofStarts());
  }

  public static Plan of(RiskReport report) {
    return WholeBrokerPlanner.of(
        report.partitions().stream()
            .filter(partition -> partition.compared() != null)
            .map(
                partition ->
                    Assessment.of(partition.compared())
                        .withNeeded(
                            Stream.concat(partition.atRisk().stream(), partition.kept().stream())
                                .toList()))
            .toList(),
        report.ofStarts());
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
    return WholeBrokerPlanner.of(assessments, report.ofStarts());
  }

  public static Plan of(StartReport report) {
    return Planner.of(report.assessments());
  }

  public static Plan of(TransactionsReport report) {
    return OpenTransactionPlans.of(report);
  }

  public static Plan of(SurveyReport report) {
    return OpenTransactionPlans.of(report.blocked());
  }
}
