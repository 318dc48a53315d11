package org.logdiff.analysis.check;

import java.util.List;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;

/**
 * The result of a check.
 *
 * @param logDirs the log dirs given, each with what is wrong with its own files
 * @param partitions every replica that was checked
 * @param failures what was asked for and could not be done
 * @param notExamined beyond what the partitions list themselves
 * @param ofStarts always empty in the reports that logdiff returns
 */
public record CheckReport(
    CheckLevel level,
    List<CheckedLogDir> logDirs,
    List<CheckedPartition> partitions,
    List<String> failures,
    List<NotExamined> notExamined,
    List<PartitionReport> ofStarts) {
  public CheckReport {
    ofStarts = List.copyOf(ofStarts);
    logDirs = List.copyOf(logDirs);
    partitions = List.copyOf(partitions);
    failures = List.copyOf(failures);
    notExamined = List.copyOf(notExamined);
  }
}
