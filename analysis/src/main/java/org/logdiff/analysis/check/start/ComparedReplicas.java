package org.logdiff.analysis.check.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.UnknownEvidence;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.TopicPartition;

/** Sorts what the comparison has found by whose start it concerns. No error is left out. */
record ComparedReplicas(
    List<PartitionReport> partitions, ClusterMetadataLog metadata, GivenConfig given) {
  private static final int PARTITIONS_NAMED = 3;

  List<Finding> asFollower(Optional<Integer> nodeId) {
    return select(
            (partition, finding) ->
                KindTable.of(finding).isOfFollowing() && concerns(partition, finding, nodeId))
        .stream()
        .map(StartReport.ReplicaError::finding)
        .toList();
  }

  /** Without those of the start itself, which the replay tells. */
  List<StartReport.ReplicaError> errorsOf(Optional<Integer> nodeId) {
    return select(
        (partition, finding) ->
            finding.severity() == Severity.ERROR
                && !KindTable.of(finding).isOfFollowing()
                && !finding.kind().isOfStart()
                && concerns(partition, finding, nodeId));
  }

  List<StartReport.ReplicaError> errorsBeside(List<Optional<Integer>> started) {
    return select(
        (partition, finding) ->
            finding.severity() == Severity.ERROR
                && started.stream().noneMatch(nodeId -> concerns(partition, finding, nodeId)));
  }

  /** What the comparison has left open, or had to do without. */
  List<NotExamined> notes() {
    return Stream.of(undetermined(), notGiven(), UnknownEvidence.note(coverage()))
        .flatMap(Optional::stream)
        .toList();
  }

  private Stream<Coverage> coverage() {
    return partitions.stream()
        .filter(partition -> !partition.topic().equals(PartitionStart.METADATA_TOPIC))
        .map(partition -> partition.background().coverage());
  }

  private Optional<NotExamined> notGiven() {
    long count = coverage().mapToLong(Coverage::replicasNotCompared).sum();
    if (count == 0 && coverage().allMatch(Coverage::hasAllReplicas)) {
      return Optional.empty();
    }
    return Optional.of(
        new NotExamined(
            null,
            "the replicas on other brokers",
            count == 0
                ? "it is not known whether there are more replicas than these"
                : count + " not compared; give every broker with --beside",
            false));
  }

  /** The partitions in which an error could hide. */
  private Optional<NotExamined> undetermined() {
    List<String> open =
        partitions.stream()
            .filter(partition -> partition.verdict() == Verdict.UNDETERMINED)
            .filter(
                partition ->
                    partition.findings().stream().noneMatch(f -> f.severity() == Severity.ERROR))
            .map(PartitionReport::partition)
            .toList();
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                null,
                "whether the replicas of " + Words.some(open, PARTITIONS_NAMED) + " agree",
                "the comparison is undetermined; run logdiff compare on the same directories to see why",
                true));
  }

  private static boolean concerns(
      PartitionReport partition, Finding finding, Optional<Integer> nodeId) {
    return replicasOf(partition, finding).stream()
        .anyMatch(replica -> nodeId.equals(Optional.ofNullable(replica.nodeId())));
  }

  private static List<ReplicaSummary> replicasOf(PartitionReport partition, Finding finding) {
    return partition.replicas().stream()
        .filter(replica -> finding.replica() == null || replica.name().equals(finding.replica()))
        .toList();
  }

  private List<StartReport.ReplicaError> select(BiPredicate<PartitionReport, Finding> isWanted) {
    List<StartReport.ReplicaError> selected = new ArrayList<>();
    for (PartitionReport partition : partitions) {
      TopicPartition name = new TopicPartition(partition.topic(), partition.number());
      Optional<Integer> preferred =
          Stream.concat(
                  metadata.replicas(name).stream(),
                  given.described(name).stream().flatMap(now -> now.replicas().stream()))
              .findFirst();
      for (Finding finding : partition.findings()) {
        if (isWanted.test(partition, finding)) {
          selected.add(
              new StartReport.ReplicaError(
                  partition.partition(),
                  finding.withSummary(partition.partition() + ": " + finding.summary()),
                  preferred.isPresent()
                      && finding.replica() != null
                      && concerns(partition, finding, preferred)));
        }
      }
    }
    return selected;
  }
}
