package org.logdiff.cli.compare.html;

import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.cli.compare.summary.PartitionSummary;

/**
 * The findings of a partition that the page shows, with their numbers on the page. Of a large group
 * of findings, only the first few are shown.
 */
record NumberedFindings(List<Finding> findings, List<Integer> numbers) {
  static NumberedFindings of(PartitionSummary partition, int firstNumber) {
    List<Finding> shown =
        partition.groups().stream()
            .flatMap(group -> group.findings().stream().limit(FindingGroup.FEW))
            .toList();
    return new NumberedFindings(
        shown, IntStream.range(firstNumber, firstNumber + shown.size()).boxed().toList());
  }

  int count() {
    return findings.size();
  }
}
