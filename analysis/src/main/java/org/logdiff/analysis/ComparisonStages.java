package org.logdiff.analysis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.ClusterComparison.Examined;
import org.logdiff.analysis.ClusterComparison.Outcomes;
import org.logdiff.analysis.ClusterComparison.Unfinished;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.command.compare.StagedComparison;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.compare.job.Sequel;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Keeps what is known of each partition from one stage of a {@link StagedComparison} to the next.
 */
final class ComparisonStages {
  private final EvidenceView view;
  private final ClusterComparison cluster;
  private final List<ClusterComparison.Uncompared> uncompared;
  private final Map<TopicPartition, Unfinished> examined = new LinkedHashMap<>();
  private List<String> contradictions = List.of();
  private List<String> failures = List.of();

  private ComparisonStages(EvidenceView view, ClusterComparison cluster) {
    this.view = view;
    this.cluster = cluster;
    // First, so that the outcomes name the files that cannot be read here.
    uncompared = cluster.uncompared();
  }

  /** Runs the first stage. */
  static StagedComparison<Progress> begin(
      EvidenceView view, ComparisonRequest request, Progress progress) {
    ComparisonStages stages = new ComparisonStages(view, new ClusterComparison(view, request));
    LossOptions losses = request.losses();
    Result<ComparisonReport> first =
        stages.compare(
            stages.cluster.partitions(), losses.postponing(LossOptions.Work.FINDINGS), progress);
    List<TopicPartition> postponed = losses.storesFindings() ? stages.postponed() : List.of();
    return new StagedComparison<>(
        first,
        postponed.isEmpty()
            ? Optional.empty()
            : Optional.of(later -> stages.compare(postponed, losses.postponingNothing(), later)));
  }

  private Result<ComparisonReport> compare(
      List<TopicPartition> partitions, LossOptions losses, Progress progress) {
    Comparison.announce(view, cluster, partitions, progress);
    Examined some =
        cluster.examine(
            partitions,
            progress,
            ParallelWalk.CHUNK_BYTES,
            Sequel.NONE,
            new Examined(List.of(), contradictions),
            losses);
    contradictions = some.contradictions();
    some.partitions().forEach(each -> examined.put(each.partition(), each));
    Outcomes all = cluster.complete(examined.values(), Sequel.NONE);
    // The cluster reports an unreadable file only once.
    failures =
        Stream.concat(
                failures.stream(), all.failures().stream().filter(each -> !failures.contains(each)))
            .toList();
    Outcomes planned =
        ClusterComparison.planned(
            view, new Outcomes(all.partitions(), failures, all.notes()), Sequel.NONE, progress);
    return Comparison.resultOf(
        Comparison.reportOf(cluster.failures(), cluster.notes(), planned, uncompared), planned);
  }

  private List<TopicPartition> postponed() {
    return examined.values().stream()
        .filter(each ->
            each.draft()
                .filter(draft -> FurtherKeys.lackFindings(draft.findings()) || draft.lacksAnswers())
                .isPresent())
        .map(Unfinished::partition)
        .toList();
  }
}
