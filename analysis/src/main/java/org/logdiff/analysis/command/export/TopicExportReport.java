package org.logdiff.analysis.command.export;

import java.util.List;
import org.logdiff.analysis.report.NotExamined;

/**
 * What an export of several partitions has written, and what it has left out.
 *
 * @param notExamined apart from what the partitions' reports have
 * @param failures why partitions that are there could not be exported
 */
public record TopicExportReport(
    List<ExportReport> partitions,
    List<TopicExport.AbsentPartition> absentPartitions,
    List<NotExamined> notExamined,
    List<String> failures) {

  public long records() {
    return partitions.stream().mapToLong(ExportReport::records).sum();
  }

  /** Whether records may be missing although no damage shows it. */
  public boolean isOpen() {
    return !absentPartitions.isEmpty()
        || partitions.stream().anyMatch(ExportReport::isOpen)
        || notExamined.stream().anyMatch(NotExamined::leavesVerdictOpen);
  }

  /** Whether every record that was asked for is written. */
  public boolean isComplete() {
    return !isOpen() && failures.isEmpty() && partitions.stream().noneMatch(ExportReport::hasLoss);
  }
}
