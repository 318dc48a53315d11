package org.logdiff.analysis.start;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.TopicPartition;

/** Sorts what the comparison has found by whose start it concerns. No error is left out. */
record ComparedReplicas(List<PartitionReport> partitions, ClusterMetadataLog metadata) {
  private static final int PARTITIONS_NAMED = 3;

  /** What a broker loses, or never gets, when it returns. */
  private static final Set<FindingKind> OF_FOLLOWING =
      EnumSet.of(
          FindingKind.CONFLICTING_RECORD,
          FindingKind.DIVERGED_TAIL,
          FindingKind.POSSIBLY_COMMITTED_TAIL,
          FindingKind.ONLY_COPY,
          FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP,
          FindingKind.MARKER_GONE_BEFORE_CATCH_UP);

  List<Finding> asFollower(Optional<Integer> nodeId) {
    return select(
            (partition, finding) ->
                OF_FOLLOWING.contains(finding.kind()) && concerns(partition, finding, nodeId))
        .stream()
        .map(StartReport.ReplicaError::finding)
        .toList();
  }

  /** Without those of the start itself, which the replay tells. */
  List<StartReport.ReplicaError> errorsOf(Optional<Integer> nodeId) {
    return select(
        (partition, finding) ->
            finding.severity() == Severity.ERROR
                && !OF_FOLLOWING.contains(finding.kind())
                && !finding.kind().isOfStart()
                && concerns(partition, finding, nodeId));
  }

  List<StartReport.ReplicaError> errorsBeside(List<Optional<Integer>> started) {
    return select(
        (partition, finding) ->
            finding.severity() == Severity.ERROR
                && started.stream().noneMatch(nodeId -> concerns(partition, finding, nodeId)));
  }

  /** The partitions in which an error could hide. */
  Optional<NotExamined> undetermined() {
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
                "the comparison is undetermined; logdiff with the same directories says why",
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
      Optional<Integer> preferred =
          metadata.replicas(new TopicPartition(partition.topic(), partition.number())).stream()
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
