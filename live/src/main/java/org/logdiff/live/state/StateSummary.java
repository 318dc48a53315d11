package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;

/**
 * What all runs with one state file know together, of the partitions that this run selects.
 *
 * @param clusterId null if the brokers report none
 * @param atMs when this run ended
 * @param partitions by standing, with an entry for each; without those that have one replica
 * @param comparedNow how many of them this run has compared
 * @param oldestVerdictMs empty if no partition has a verdict
 * @param findings of earlier runs, which this run has neither reported again nor removed
 * @param resumedRunMs when the interrupted run began that this one has continued
 * @param overBudget the partitions that are larger than the whole budget
 * @param withOneReplica how many selected partitions have nothing to compare
 * @param vanished the partitions with findings that the cluster no longer shows to this client
 */
public record StateSummary(
    String clusterId,
    long atMs,
    long maxAgeMs,
    Map<Standing, List<TopicPartition>> partitions,
    int comparedNow,
    OptionalLong oldestVerdictMs,
    List<Remembered> findings,
    OptionalLong resumedRunMs,
    List<TopicPartition> overBudget,
    int withOneReplica,
    List<TopicPartition> vanished) {

  /**
   * @param count without those that {@code --known} mutes
   */
  public record Remembered(
      TopicPartition partition, StoredVerdict.StoredFindings stored, int count) {}

  private static final String ERROR_COUNTS =
      "the error counts until the partition is compared clean";
  private static final String NO_VERDICT = "the state file has no current verdict";

  /** Whether the verdict of a report is also about partitions that the report does not have. */
  public static boolean widens(ComparisonReport report) {
    return report.notExamined().stream()
        .map(NotExamined::why)
        .anyMatch(why -> why.equals(ERROR_COUNTS) || why.equals(NO_VERDICT));
  }

  /** Empty if no partition has a verdict. */
  public OptionalLong oldestVerdictAgeMs() {
    return oldestVerdictMs.stream().map(ms -> Math.max(0, atMs - ms)).findFirst();
  }

  public int total() {
    return partitions.values().stream().mapToInt(List::size).sum();
  }

  public int count(Standing standing) {
    return partitions.get(standing).size();
  }

  /** How many partitions have neither an error nor a verdict that counts. */
  public int withoutVerdict() {
    return total() - count(Standing.INCONSISTENT) - count(Standing.CONSISTENT);
  }

  /** The partitions in which an earlier run has found an error that this run does not report. */
  public List<TopicPartition> withEarlierErrors() {
    return findings.stream()
        .filter(each -> each.stored().severity() == Severity.ERROR)
        .map(Remembered::partition)
        .distinct()
        .toList();
  }

  /**
   * The report of this run, with a verdict for all selected partitions. The added notes have no
   * names, so that they need no redaction.
   */
  public ComparisonReport appliedTo(ComparisonReport report) {
    List<NotExamined> notes = new ArrayList<>(report.notExamined());
    int errors = withEarlierErrors().size();
    if (errors > 0) {
      notes.add(
          new NotExamined(
              null,
              counted(errors) + " in which an earlier run found an error",
              ERROR_COUNTS,
              true));
    }
    if (withoutVerdict() > 0 || total() == 0) {
      notes.add(
          new NotExamined(
              null,
              total() == 0 ? "the cluster" : withoutVerdict() + " of " + counted(total()),
              total() == 0 ? "no selected partition has two replicas" : NO_VERDICT,
              true));
    }
    return new ComparisonReport(
        errors > 0
            ? Verdict.INCONSISTENT
            : ComparisonReport.verdict(report.partitions(), report.failures(), notes),
        report.partitions(),
        report.failures(),
        notes,
        report.otherReplicasNotCompared(),
        report.ofStarts());
  }

  private static String counted(int partitions) {
    return partitions + (partitions == 1 ? " partition" : " partitions");
  }
}
