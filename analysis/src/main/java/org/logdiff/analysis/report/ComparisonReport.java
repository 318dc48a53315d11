package org.logdiff.analysis.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The result of the main job.
 *
 * @param failures what was asked for and could not be done; each says what, where and what to do
 * @param notExamined beyond what the partitions list themselves, as partitions that only one
 *     directory has
 * @param otherReplicasNotCompared beyond those that the partitions count themselves
 * @param ofStarts always empty in the reports that logdiff returns
 * @param otherMissingNodeIds the brokers that are missing for those other replicas
 */
public record ComparisonReport(
    Verdict verdict,
    List<PartitionReport> partitions,
    List<String> failures,
    List<NotExamined> notExamined,
    long otherReplicasNotCompared,
    List<PartitionReport> ofStarts,
    List<Integer> otherMissingNodeIds) {

  public ComparisonReport {
    ofStarts = List.copyOf(ofStarts);
    otherMissingNodeIds = List.copyOf(otherMissingNodeIds);
    partitions = List.copyOf(partitions);
    failures = List.copyOf(failures);
    notExamined = List.copyOf(notExamined);
  }

  /** How many replicas of the partitions asked for are known to exist and were not compared. */
  public long replicasNotCompared() {
    return otherReplicasNotCompared
        + partitions.stream()
            .mapToLong(partition -> partition.background().coverage().replicasNotCompared())
            .sum();
  }

  /** The same, but undetermined wherever it is not certain that all replicas were compared. */
  public ComparisonReport requiringAllReplicas() {
    List<PartitionReport> others =
        partitions.stream().map(PartitionReport::requiringAllReplicas).toList();
    List<NotExamined> notes = new ArrayList<>(notExamined);
    if (otherReplicasNotCompared > 0) {
      notes.add(
          new NotExamined(
              null,
              otherReplicasNotCompared + " replicas of partitions that only one given broker holds",
              "all replicas are required",
              true));
    }
    return new ComparisonReport(
        verdict(others, failures, notes),
        others,
        failures,
        notes,
        otherReplicasNotCompared,
        ofStarts,
        otherMissingNodeIds);
  }

  /** The same without findings that are known and dealt with, and the verdict that remains. */
  public ComparisonReport without(Set<String> knownFingerprints) {
    List<PartitionReport> others =
        partitions.stream().map(partition -> partition.without(knownFingerprints)).toList();
    return new ComparisonReport(
        verdict(others, failures, notExamined),
        others,
        failures,
        notExamined,
        otherReplicasNotCompared,
        ofStarts.stream().map(each -> each.without(knownFingerprints)).toList(),
        otherMissingNodeIds);
  }

  /** What partitions, failures, and what was given and not used come to. */
  public static Verdict verdict(
      List<PartitionReport> partitions, List<String> failures, List<NotExamined> notExamined) {
    Verdict verdict = verdict(partitions, failures);
    boolean isOpen = notExamined.stream().anyMatch(NotExamined::leavesVerdictOpen);
    return verdict == Verdict.CONSISTENT && isOpen ? Verdict.UNDETERMINED : verdict;
  }

  /** What partitions and failures come to. */
  public static Verdict verdict(List<PartitionReport> partitions, List<String> failures) {
    if (partitions.stream().anyMatch(p -> p.verdict() == Verdict.INCONSISTENT)) {
      return Verdict.INCONSISTENT;
    }
    boolean isOpen =
        !failures.isEmpty()
            || partitions.stream().anyMatch(p -> p.verdict() == Verdict.UNDETERMINED);
    return isOpen ? Verdict.UNDETERMINED : Verdict.CONSISTENT;
  }
}
