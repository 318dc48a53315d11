package org.logdiff.analysis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.advice.plan.StartOrder;
import org.logdiff.analysis.command.compare.ComparisonInParts;
import org.logdiff.analysis.command.compare.StagedComparison;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.compare.job.Sequel;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/** The main job: compares the replicas of partitions. */
public final class Comparison {

  private Comparison() {}

  /** Compares what the request names. Bad input is in the report's failures, never an exception. */
  public static ComparisonReport run(ComparisonRequest request, Progress progress) {
    try (EvidenceView view = EvidenceView.shared().newRun()) {
      return run(view, request, progress);
    }
  }

  /**
   * As {@link #run(ComparisonRequest, Progress)}, in a view of the caller's. The paths in the
   * report can be read through that view until it is closed.
   */
  public static ComparisonReport run(
      EvidenceView view, ComparisonRequest request, Progress progress) {
    return run(view, request, progress, ParallelWalk.CHUNK_BYTES);
  }

  /**
   * The report of {@link #run}, with only the examples of each loss, and with the assessments and
   * the plan.
   */
  public static Result<ComparisonReport> result(
      EvidenceView view, ComparisonRequest request, Progress progress) {
    return result(view, request, progress, ParallelWalk.CHUNK_BYTES, Sequel.NONE);
  }

  /** Compares some partitions for another command, and returns their assessments by name. */
  public static Map<String, Assessment> assessments(
      EvidenceView view,
      List<List<Path>> directories,
      List<String> partitions,
      BrokerNames names,
      Progress progress) {
    return new ComparedPartitions(
            view,
            directories,
            partitions,
            names,
            Runtime.getRuntime().availableProcessors(),
            progress)
        .assessments();
  }

  /** The same for replicas that are never all on the disk at once. */
  public static ComparisonInParts<ComparisonReport> inParts(
      EvidenceView view, ComparisonRequest request, Progress progress) {
    return new PartwiseComparison<>(view, request, progress, Sequel.NONE, result -> result);
  }

  /** The result of a report that was changed, for example by redaction. */
  public static Result<ComparisonReport> resultOf(EvidenceView view, ComparisonReport report) {
    return resultOf(
        report,
        report.partitions().stream()
            .map(each -> PartitionFacts.of(SlimCopies.of(view), each))
            .map(Planner::resultOf)
            .toList());
  }

  /** The result of a report that was put together from these outcomes. */
  static Result<ComparisonReport> resultOf(
      ComparisonReport report, ClusterComparison.Outcomes outcomes) {
    return resultOf(
        report,
        outcomes.partitions().stream().flatMap(outcome -> outcome.result().stream()).toList());
  }

  /**
   * A healthy partition has no say in the plan, unless the order in which brokers start can cost it
   * records.
   */
  private static Result<ComparisonReport> resultOf(
      ComparisonReport report, List<PartitionResult> partitions) {
    return Results.of(
        report,
        partitions,
        partitions.stream()
            .filter(each ->
                !each.assessment().findings().isEmpty()
                    || each.assessment().isPausedByPlan()
                    || each.assessment().replicas().stream()
                        .anyMatch(each.assessment()::mustBeCopiedFirst)
                    || !StartOrder.behind(each.assessment()).isEmpty())
            .toList());
  }

  /** As {@link #run(ComparisonRequest, Progress)}, cut into chunks of another size. */
  static ComparisonReport run(
      EvidenceView view, ComparisonRequest request, Progress progress, long chunkBytes) {
    ComparisonReport report = result(view, request, progress, chunkBytes, Sequel.NONE).report();
    return new ComparisonReport(
        report.verdict(),
        report.partitions().stream()
            .map(each -> ListedFindings.in(each, request.listedFindings()))
            .toList(),
        report.failures(),
        report.notExamined(),
        report.otherReplicasNotCompared(),
        List.of(),
        report.otherMissingNodeIds());
  }

  /** As above, with something to follow for each partition. */
  static Result<ComparisonReport> result(
      EvidenceView view,
      ComparisonRequest request,
      Progress progress,
      long chunkBytes,
      Sequel sequel) {
    ClusterComparison cluster = new ClusterComparison(view, request);
    announce(view, cluster, cluster.partitions(), progress);
    // First, so that the outcomes name the files that cannot be read here.
    List<ClusterComparison.Uncompared> uncompared = cluster.uncompared();
    ClusterComparison.Outcomes outcomes =
        cluster.compare(cluster.partitions(), progress, chunkBytes, sequel);
    return resultOf(reportOf(cluster.failures(), cluster.notes(), outcomes, uncompared), outcomes);
  }

  /**
   * Runs the first stage of a comparison whose verdict does not wait for each lost key's finding.
   */
  public static StagedComparison<Progress> inStages(
      EvidenceView view, ComparisonRequest request, Progress progress) {
    return ComparisonStages.begin(view, request, progress);
  }

  /** Tells the progress how much there is to read in some partitions. */
  static void announce(
      EvidenceView view,
      ClusterComparison cluster,
      List<TopicPartition> partitions,
      Progress progress) {
    progress.plannedInPasses(
        ": comparing",
        () ->
            partitions.stream()
                .map(cluster::directories)
                .flatMap(List::stream)
                .mapToLong(replica -> sizeBytes(view, replica))
                .sum());
  }

  /** Puts a report together. The first two arguments are about the directories that were given. */
  static ComparisonReport reportOf(
      List<String> ofInput,
      List<NotExamined> leftAside,
      ClusterComparison.Outcomes outcomes,
      Collection<ClusterComparison.Uncompared> uncompared) {
    List<PartitionReport> reports = new ArrayList<>();
    List<String> failures = new ArrayList<>(ofInput);
    List<NotExamined> notes = new ArrayList<>(leftAside);
    for (ClusterComparison.Outcome outcome : outcomes.partitions()) {
      outcome.report().ifPresent(reports::add);
      failures.addAll(outcome.failures());
      notes.addAll(outcome.notes());
    }

    uncompared.forEach(partition -> notes.addAll(partition.notes()));
    failures.addAll(outcomes.failures());
    notes.addAll(outcomes.notes());
    return new ComparisonReport(
        ComparisonReport.verdict(reports, failures, notes),
        reports,
        failures,
        notes,
        uncompared.stream().mapToLong(ClusterComparison.Uncompared::replicas).sum(),
        List.of(),
        uncompared.stream()
            .flatMap(each -> each.missingNodeIds().stream())
            .distinct()
            .sorted()
            .toList());
  }

  private static long sizeBytes(EvidenceView view, Path replica) {
    try {
      return PartitionDirectory.list(view, replica).stream()
          .flatMap(directory -> directory.segments().stream())
          .mapToLong(segment -> segment.log().sizeBytes())
          .sum();
    } catch (IOException e) {
      return 0; // its job tells why
    }
  }
}
