package org.logdiff.cli.option;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckedLogDir;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;

/** Takes known findings out of the report of {@code check} or {@code start}. */
public final class KnownInReport {
  private final Set<String> known;
  private long leftOut;

  public KnownInReport(Set<String> known) {
    this.known = known;
  }

  /** The report without them; it says how many they were. */
  public CheckReport without(CheckReport report) {
    if (known.isEmpty()) {
      return report;
    }
    List<CheckedLogDir> logDirs =
        report.logDirs().stream()
            .map(dir ->
                new CheckedLogDir(dir.name(), dir.path(), unknown(dir.findings()), dir.nodeId()))
            .toList();
    List<CheckedPartition> partitions = report.partitions().stream().map(this::without).toList();
    return new CheckReport(
        report.level(),
        logDirs,
        partitions,
        report.failures(),
        withCount(report.notExamined()),
        List.of());
  }

  /** The findings of the starts that a plan has, without the known ones. */
  public List<PartitionFacts> without(List<PartitionFacts> ofStarts) {
    return known.isEmpty() ? ofStarts : ofStarts.stream().map(each -> each.without(known)).toList();
  }

  /** Likewise. They get no step of the plan, but still keep a replica from being called correct. */
  public StartReport without(StartReport report) {
    if (known.isEmpty()) {
      return report;
    }
    Set<Finding> kept = new HashSet<>();
    // The summary makes its groups of the findings of all brokers, and of each partition's errors.
    Map<String, List<Finding>> grouped = new HashMap<>();
    for (StartReport.StartedBroker broker : report.brokers()) {
      grouped.computeIfAbsent(null, any -> new ArrayList<>()).addAll(broker.findings());
    }
    Stream.concat(
            report.brokers().stream().flatMap(broker -> broker.replicaErrors().stream()),
            report.otherErrors().stream())
        .forEach(error ->
            grouped
                .computeIfAbsent(error.partition(), any -> new ArrayList<>())
                .add(error.finding()));
    grouped.values().forEach(findings -> kept.addAll(unknown(findings)));
    Set<String> hidden =
        grouped.values().stream()
            .flatMap(List::stream)
            .filter(finding -> !kept.contains(finding))
            .map(Finding::fingerprint)
            .collect(Collectors.toSet());
    return new StartReport(
        report.atMs(),
        report.brokers().stream()
            .map(broker ->
                broker.accepting(
                    broker.findings().stream().filter(kept::contains).toList(),
                    broker.replicaErrors().stream()
                        .filter(error -> kept.contains(error.finding()))
                        .toList()))
            .toList(),
        report.quorum(),
        report.otherErrors().stream().filter(error -> kept.contains(error.finding())).toList(),
        report.failures(),
        withCount(report.notExamined()),
        report.partitions().stream().map(each -> each.without(hidden)).toList(),
        report.areRecordsRead(),
        report.areReplicasCompared());
  }

  private List<NotExamined> withCount(List<NotExamined> notes) {
    List<NotExamined> all = new ArrayList<>(notes);
    if (leftOut > 0) {
      all.add(
          new NotExamined(
              null,
              Figures.count(leftOut, "finding"),
              "left out by --known",
              false,
              true,
              NotExamined.Cause.KNOWN_FINDINGS));
    }
    return all;
  }

  private CheckedPartition without(CheckedPartition partition) {
    List<Finding> unknown = unknown(partition.findings());
    List<NotExamined> notes = new ArrayList<>(partition.notExamined());
    if (partition.findingsNotListed() > 0 && unknown.size() < partition.findings().size()) {
      notes.add(
          new NotExamined(
              partition.replica() == null ? null : partition.replica().name(),
              partition.findingsNotListed() + " more findings in " + partition.partition(),
              "they are not listed, so they cannot be matched against --known",
              true));
    }
    return new CheckedPartition(
        partition.partition(),
        partition.topicId(),
        partition.replica(),
        unknown,
        partition.findingsNotListed(),
        notes,
        partition.placement());
  }

  private List<Finding> unknown(List<Finding> findings) {
    Set<String> muted = FindingGroup.knownAmong(findings, known);
    List<Finding> unknown =
        findings.stream().filter(finding -> !muted.contains(finding.fingerprint())).toList();
    leftOut += FurtherKeys.count(findings) - FurtherKeys.count(unknown);
    return unknown;
  }
}
