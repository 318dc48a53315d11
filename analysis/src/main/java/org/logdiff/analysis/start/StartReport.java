package org.logdiff.analysis.start;

import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;

/**
 * What brokers do when they start.
 *
 * @param failures what was asked for and could not be done
 */
public record StartReport(
    long atMs, List<StartedBroker> brokers, List<String> failures, List<NotExamined> notExamined) {
  public StartReport {
    brokers = List.copyOf(brokers);
    failures = List.copyOf(failures);
    notExamined = List.copyOf(notExamined);
  }

  /** Whether they can be started. */
  public enum Answer {
    NOT_SAFE,
    UNDETERMINED,
    SAFE
  }

  /**
   * One broker.
   *
   * @param logs as each would be loaded if the process lived that long
   * @param findings the gravest first
   */
  public record StartedBroker(
      String name,
      boolean processStarts,
      List<StartedLogDir> logDirs,
      List<LoadedLog> logs,
      List<Finding> findings) {
    public StartedBroker {
      logDirs = List.copyOf(logDirs);
      logs = List.copyOf(logs);
      findings = findings.stream().sorted(PartitionReport.ORDER).toList();
    }
  }

  /** One of its log dirs. */
  public record StartedLogDir(Path path, boolean wasCleanShutdown, boolean goesOffline) {}

  public Answer answer() {
    if (brokers.stream()
        .flatMap(broker -> broker.findings().stream())
        .anyMatch(finding -> finding.severity() == Severity.ERROR)) {
      return Answer.NOT_SAFE;
    }
    return failures.isEmpty() && notExamined.stream().noneMatch(NotExamined::leavesVerdictOpen)
        ? Answer.SAFE
        : Answer.UNDETERMINED;
  }
}
