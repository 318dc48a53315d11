package org.logdiff.cli.compare.html;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.compare.summary.PartitionSummary;

/** The findings that a partition's picture and timeline show, with their numbers on the page. */
record NumberedFindings(List<Finding> findings, List<Integer> numbers) {
  /** Of a large group of findings, only the first few are drawn. */
  static List<Finding> drawn(PartitionSummary partition) {
    return partition.groups().stream()
        .flatMap(group -> group.findings().stream().limit(FindingGroup.FEW))
        .toList();
  }
}
