package org.logdiff.cli.output.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckedLogDir;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.output.text.NotExaminedLines;

/**
 * What {@code risk}, {@code check}, {@code start} and {@code fleet} have to tell other tools.
 *
 * @param command its name
 * @param verdict of the whole run, in a few words
 * @param undone what could not be done, or leaves the verdict open
 */
public record RunSummary(
    String command, String verdict, List<Subject> subjects, List<String> undone) {
  /** The command of a comparison, which has a summary of this kind only if it has failed. */
  public static final String COMPARISON = "compare";

  /** How one subject came out. */
  public enum Result {
    OK,
    FAILED,
    UNDETERMINED
  }

  /**
   * What is judged by itself: a partition, a log dir or a broker.
   *
   * @param group that it belongs to: a topic, a broker or a cluster
   * @param findings how many there are of each id
   * @param lines for people
   */
  public record Subject(
      String group, String name, Result result, Map<String, Long> findings, List<String> lines) {}

  /** A run that has ended without a result. */
  public static RunSummary ofFailure(String command, List<String> reasons) {
    return new RunSummary(
        command,
        "the run has failed, and has no verdict",
        List.of(),
        reasons.isEmpty() ? List.of("The run gave no reason.") : reasons);
  }

  public static RunSummary of(CheckReport report) {
    List<Subject> subjects = new ArrayList<>();
    for (CheckedLogDir logDir : report.logDirs()) {
      subjects.add(subject(logDir.name(), logDir.path().toString(), logDir.findings(), List.of()));
    }
    for (CheckedPartition partition : report.partitions()) {
      subjects.add(
          subject(
              partition.replica() == null ? "" : partition.replica().name(),
              partition.partition(),
              partition.findings(),
              partition.notExamined()));
    }
    List<String> undone = undone(report.failures(), report.notExamined());
    boolean isOpen = !undone.isEmpty() || has(subjects, Result.UNDETERMINED);
    return new RunSummary(
        "check",
        has(subjects, Result.FAILED) ? "errors found" : isOpen ? "undetermined" : "no errors",
        subjects,
        undone);
  }

  public static RunSummary of(StartReport report) {
    List<Subject> subjects = new ArrayList<>();
    for (StartReport.StartedBroker broker : report.brokers()) {
      subjects.add(subject(broker.name(), "start", broker.findings(), report.notExamined()));
      broker.replicaErrors().forEach(error -> subjects.add(subject(error)));
    }
    report.otherErrors().forEach(error -> subjects.add(subject(error)));
    return new RunSummary(
        "start",
        switch (report.answer()) {
          case SAFE ->
              NotExaminedLines.countKnown(report.notExamined()) ? "no new errors" : "safe to start";
          case NOT_SAFE -> "not safe to start";
          case UNDETERMINED -> "undetermined";
        },
        subjects,
        undone(report.failures(), report.notExamined()));
  }

  public static RunSummary of(RiskReport report) {
    return new RunSummary(
        "risk",
        switch (report.answer()) {
          case AT_RISK -> "at risk";
          case NOT_AT_RISK -> "nothing at risk";
          case UNDETERMINED -> "undetermined";
        },
        report.partitions().stream().map(RunSummary::subject).toList(),
        undone(report.failures(), report.notExamined()));
  }

  private static Subject subject(PartitionRisk partition) {
    String name = partition.partition();
    Subject found =
        subject(
            name.substring(0, name.lastIndexOf('-')),
            name,
            Stream.concat(partition.errors().stream(), partition.findings().stream())
                .distinct()
                .toList(),
            partition.notExamined());
    Map<String, Long> findings = new TreeMap<>(found.findings());
    List<String> lines = new ArrayList<>();
    for (RecordAtRisk record : partition.atRisk()) {
      findings.merge(record.findingKind().id(), 1L, Long::sum);
      lines.add(line(record));
    }
    lines.addAll(found.lines());
    Result result =
        switch (partition.answer()) {
          case AT_RISK -> Result.FAILED;
          case UNDETERMINED -> Result.UNDETERMINED;
          case NOT_AT_RISK -> Result.OK;
        };
    return new Subject(
        found.group(),
        name,
        partition.errorsElsewhere() > 0 ? Result.FAILED : result,
        findings,
        lines);
  }

  private static String line(RecordAtRisk record) {
    long removalMs = record.earliestRemovalMs();
    return "%s: offset %d is needed by %s%s"
        .formatted(
            record.findingKind().id(),
            record.offset(),
            record.needs().stream()
                .map(RecordAtRisk.Need::replica)
                .collect(Collectors.joining(", ")),
            removalMs == Long.MAX_VALUE
                ? ""
                : ", and compaction may remove it from " + Times.of(removalMs));
  }

  private static Subject subject(StartReport.ReplicaError error) {
    return subject(
        Objects.requireNonNullElse(error.finding().replica(), ""),
        error.partition(),
        List.of(error.finding()),
        List.of());
  }

  private static Subject subject(
      String group, String name, List<Finding> findings, List<NotExamined> gaps) {
    List<String> open = undone(List.of(), gaps);
    boolean hasError = findings.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
    return new Subject(
        group,
        name,
        hasError ? Result.FAILED : open.isEmpty() ? Result.OK : Result.UNDETERMINED,
        findings.stream()
            .collect(
                Collectors.groupingBy(
                    finding -> finding.kind().id(), Collectors.summingLong(FurtherKeys::count))),
        Stream.concat(FindingGroup.of(findings).stream().map(JUnitReport::line), open.stream())
            .toList());
  }

  private static List<String> undone(List<String> failures, List<NotExamined> gaps) {
    return Stream.concat(failures.stream(), JUnitReport.open(gaps)).toList();
  }

  private static boolean has(List<Subject> subjects, Result result) {
    return subjects.stream().anyMatch(subject -> subject.result() == result);
  }
}
