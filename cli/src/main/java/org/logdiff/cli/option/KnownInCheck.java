package org.logdiff.cli.option;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckedLogDir;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.NotExamined;

/** Takes known findings out of the report of a check. */
public final class KnownInCheck {
  private final Set<String> known;
  private long leftOut;

  public KnownInCheck(Set<String> known) {
    this.known = known;
  }

  /** The report without them; it says how many they were. */
  public CheckReport without(CheckReport report) {
    List<CheckedLogDir> logDirs =
        report.logDirs().stream()
            .map(dir -> new CheckedLogDir(dir.name(), dir.path(), unknown(dir.findings())))
            .toList();
    List<CheckedPartition> partitions = report.partitions().stream().map(this::without).toList();
    List<NotExamined> notes = new ArrayList<>(report.notExamined());
    if (leftOut > 0) {
      notes.add(
          new NotExamined(
              null,
              leftOut + (leftOut == 1 ? " finding" : " findings"),
              "left out by --known",
              false,
              true));
    }
    return new CheckReport(report.level(), logDirs, partitions, report.failures(), notes);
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
        notes);
  }

  private List<Finding> unknown(List<Finding> findings) {
    List<Finding> unknown = new ArrayList<>(findings);
    for (FindingGroup group : FindingGroup.of(findings)) {
      if (known.contains(group.fingerprint())) {
        unknown.removeAll(group.findings());
      }
    }
    unknown.removeIf(finding -> known.contains(finding.fingerprint()));
    leftOut += findings.size() - unknown.size();
    return unknown;
  }
}
