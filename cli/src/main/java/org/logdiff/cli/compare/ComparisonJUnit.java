package org.logdiff.cli.compare;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.compare.summary.NotCompared;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.output.monitoring.JUnitReport;
import org.logdiff.cli.output.monitoring.JUnitReport.Case;
import org.logdiff.cli.output.text.BrokerMentions;

/** Writes the summary of a comparison as JUnit XML, with a test case for each partition. */
final class ComparisonJUnit {
  private ComparisonJUnit() {}

  static void write(Result<ComparisonReport> result, BrokerNames names, Writer out)
      throws IOException {
    ComparisonReport report = result.report();
    ComparisonSummary summary = new ComparisonSummary(result);
    List<Case> cases =
        new ArrayList<>(summary.partitions().stream().map(each -> of(each, names)).toList());
    List<String> undone =
        Stream.concat(report.failures().stream(), JUnitReport.open(report.notExamined())).toList();
    Stream<String> remarks =
        report.notExamined().stream()
            .filter(NotExamined::isRemark)
            .map(note -> note.what() + ": " + note.why());
    cases.add(
        new Case(
            "logdiff",
            JUnitReport.ALL_EXAMINED,
            undone.isEmpty() ? "" : "error",
            Stream.concat(undone.stream(), remarks).toList()));
    NotCompared.in(report)
        .sentence(report.verdict())
        .ifPresent(words ->
            cases.add(
                new Case("logdiff", "all replicas were compared", "skipped", List.of(words))));
    JUnitReport.write(
        "logdiff", cases, Map.of("replicasNotCompared", report.replicasNotCompared()), out);
  }

  private static Case of(PartitionSummary summary, BrokerNames names) {
    PartitionReport partition = summary.report();
    BrokerMentions brokers = new BrokerMentions(names);
    List<String> lines = new ArrayList<>();
    summary.groups().forEach(group -> lines.add(JUnitReport.line(group)));
    summary.consequence().map(brokers::inProse).ifPresent(lines::add);
    summary.facts().forEach(fact -> lines.add(brokers.inProse(fact.label() + ": " + fact.text())));
    List<String> steps = summary.steps();
    for (int i = 0; i < steps.size(); i++) {
      lines.add("Step " + (i + 1) + ": " + steps.get(i));
    }
    JUnitReport.open(partition.notExamined()).forEach(lines::add);
    return new Case(
        partition.topic(),
        summary.name(),
        summary.hasErrors() ? "failure" : partition.verdict() == Verdict.CONSISTENT ? "" : "error",
        lines);
  }
}
