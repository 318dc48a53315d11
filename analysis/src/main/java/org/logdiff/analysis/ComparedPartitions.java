package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FaultyPart;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * The comparison of some partitions on behalf of {@code txns} and {@code key}. One replica cannot
 * show that it has missed a record, so these commands would else repeat what a wrong replica
 * serves.
 */
final class ComparedPartitions {
  private final Map<String, Assessment> assessments = new LinkedHashMap<>();
  private final List<NotExamined> notes = new ArrayList<>();

  /**
   * @param partitions as in {@code foo-0}; one replica shows only the markers that all replicas
   *     lack
   */
  ComparedPartitions(
      EvidenceView view,
      List<List<Path>> directories,
      Collection<String> partitions,
      BrokerNames names,
      int threads,
      Progress progress) {
    if (partitions.isEmpty()) {
      return;
    }
    ComparisonRequest.Builder request = ComparisonRequest.builder().threads(threads);
    partitions.forEach(request::partition);
    ClusterComparison cluster =
        new ClusterComparison(
            view,
            request
                .build()
                .withDirectories(directories)
                .withItemized(false)
                .withLosses(LossOptions.DEFAULT.storingFindings(false))
                .withBrokerNames(names));
    for (ClusterComparison.Outcome outcome :
        cluster.compare(cluster.partitions(), progress).partitions()) {
      outcome
          .result()
          .map(PartitionResult::assessment)
          .ifPresent(each -> assessments.put(each.partition(), each));
    }
    assessments.values().forEach(this::noteFaultyIndexes);
    for (String partition : partitions) {
      Optional<Assessment> assessment = Optional.ofNullable(assessments.get(partition));
      if (assessment.filter(each -> each.facts().verdict() != Verdict.UNDETERMINED).isEmpty()) {
        notes.add(
            new NotExamined(
                    null,
                    Shown.partition(partition),
                    "whether a replica has missed a marker is not decided; "
                        + wayToDecide(assessment),
                    false)
                .withCause(
                    assessment.filter(Assessment::isCompared).isPresent()
                        ? NotExamined.Cause.COMPARISON_UNDETERMINED
                        : NotExamined.Cause.OTHER));
      }
    }
  }

  private static String wayToDecide(Optional<Assessment> partition) {
    boolean mayBeRunningCopy =
        partition.stream()
            .flatMap(each -> each.allFindings().stream())
            .anyMatch(each -> each.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN));
    return mayBeRunningCopy
        ? "if the brokers were running during the copy, add --brokers-were running, and otherwise run logdiff start on all log dirs"
        : "run logdiff on the log dirs of all brokers";
  }

  /** The outcomes of transactions are those of the markers, and consumers go by the index. */
  private void noteFaultyIndexes(Assessment partition) {
    partition.findings().stream()
        .filter(each -> KindTable.faultyPartOf(each) == FaultyPart.INDEX)
        .filter(each -> each.certainty() == FindingCertainty.PROVEN)
        .map(Finding::replica)
        .distinct()
        .forEach(replica ->
            notes.add(
                new NotExamined(
                    replica,
                    "what consumers of " + Shown.partition(partition.partition()) + " get",
                    "the replica's transaction index contradicts its markers, so it may serve aborted records; run logdiff on the log dirs of all brokers for the repair",
                    true)));
  }

  /** By the names of the partitions that were compared. */
  Map<String, Assessment> assessments() {
    return Map.copyOf(assessments);
  }

  List<LostMarker> lostMarkers() {
    return assessments.values().stream()
        .flatMap(each ->
            EachMarker.in(each.findings()).stream()
                .flatMap(finding -> LostMarker.of(finding, each)))
        .toList();
  }

  /** The partitions of which {@link #lostMarkers} may lack some. */
  List<NotExamined> notes() {
    return List.copyOf(notes);
  }
}
