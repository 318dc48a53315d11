package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.command.compare.ComparisonInParts;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.compare.risk.PartitionRiskAssessment;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.evidence.witness.CommittedOffsets;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** Compares the replicas of partitions, and finds what is about to be lost. */
public final class RiskAssessment {
  private final EvidenceView view;
  private final RiskRequest request;
  private final Progress progress;

  /** By partition. One is compared again if another refutes the statement that it rested on. */
  private final Map<String, PartitionRisk> risks = new HashMap<>();

  private final LongSupplier clock;
  private final List<NotExamined> notesOfGroups = new ArrayList<>();

  /** Null until a compacted partition needs them. */
  private CommittedOffsets groups;

  private RiskAssessment(
      EvidenceView view, RiskRequest request, LongSupplier clock, Progress progress) {
    this.view = view;
    this.clock = clock;
    this.request = request;
    this.progress = progress;
  }

  /** Assesses what the request names. Bad input is in the report's failures. */
  public static RiskReport run(RiskRequest request, Progress progress) {
    try (EvidenceView view = EvidenceView.shared().newRun()) {
      return run(view, request, progress, ParallelWalk.CHUNK_BYTES);
    }
  }

  /** The report of {@link #run}, with the assessments and the plan. */
  public static Result<RiskReport> result(
      EvidenceView view, RiskRequest request, Progress progress) {
    return result(view, request, progress, ParallelWalk.CHUNK_BYTES);
  }

  private static Result<RiskReport> result(
      EvidenceView view, RiskRequest request, Progress progress, long chunkBytes) {
    return new RiskAssessment(view, request, request::atMs, progress).run(chunkBytes);
  }

  /** The result of a report that was changed, for example by redaction. */
  public static Result<RiskReport> resultOf(EvidenceView view, RiskReport report) {
    return Results.of(
        report,
        report.partitions().stream().map(risk -> resultOf(view, risk, risk.compared())).toList());
  }

  private static PartitionResult resultOf(
      EvidenceView view, PartitionRisk risk, PartitionReport compared) {
    return Planner.resultOf(
        PartitionFacts.of(SlimCopies.of(view), compared)
            .withFindings(risk.findings())
            .withNeeded(Stream.concat(risk.atRisk().stream(), risk.kept().stream()).toList()));
  }

  /** As {@link #run(RiskRequest, Progress)}, cut into chunks of another size. */
  static RiskReport run(
      EvidenceView view, RiskRequest request, Progress progress, long chunkBytes) {
    RiskReport report = result(view, request, progress, chunkBytes).report();
    return new RiskReport(
        report.atMs(),
        report.answer(),
        report.partitions().stream()
            .map(each -> ListedFindings.in(each, request.comparison().listedFindings()))
            .toList(),
        report.failures(),
        report.notExamined(),
        List.of());
  }

  /**
   * Assesses replicas that are never all on the disk at once.
   *
   * @param clock gives the time to speak about, in place of the request's: for each partition, and
   *     at last for the report
   */
  public static ComparisonInParts<RiskReport> inParts(
      EvidenceView view, RiskRequest request, LongSupplier clock, Progress progress) {
    RiskAssessment assessment = new RiskAssessment(view, request, clock, progress);
    return new PartwiseComparison<>(
        view,
        request.comparison().withItemized(false),
        progress,
        assessment::assess,
        compared -> assessment.resultOfParts(compared.report()));
  }

  /** A partition may have been assessed in a read that did not count in the end. */
  private Result<RiskReport> resultOfParts(ComparisonReport compared) {
    Map<String, PartitionRisk> all = Map.copyOf(risks);
    risks.clear();
    compared.partitions().stream()
        .filter(each -> !each.replicas().isEmpty() && all.containsKey(each.partition()))
        .forEach(each -> risks.put(each.partition(), all.get(each.partition())));
    return resultOf(compared);
  }

  private Result<RiskReport> run(long chunkBytes) {
    return resultOf(
        Comparison.result(view, request.comparison(), progress, chunkBytes, this::assess).report());
  }

  private Result<RiskReport> resultOf(ComparisonReport report) {

    List<PartitionRisk> partitions = new ArrayList<>();
    List<PartitionResult> results = new ArrayList<>();
    for (PartitionReport compared : report.partitions()) {
      PartitionRisk risk = risks.get(compared.partition());
      if (risk == null) {
        continue;
      }
      PartitionReport unknown = compared.without(request.known());
      results.add(resultOf(view, risk, unknown));
      partitions.add(risk.withCompared(unknown));
    }
    return Results.of(
        new RiskReport(
            clock.getAsLong(),
            answer(report),
            partitions,
            report.failures(),
            Stream.concat(report.notExamined().stream(), notesOfGroups.stream()).toList(),
            List.of()),
        results);
  }

  private void assess(
      PartitionDraft draft, ExaminedPartition partition, PagePool memory, Witnesses witnesses)
      throws java.io.IOException {
    TopicPartition name = TopicPartition.parse(partition.partition()).orElseThrow();
    TopicConfiguration configuration =
        witnesses.configurationOf(name, partition.topicId(), request.config());
    Placement placement = witnesses.clusterOf(name, partition.topicId()).placement(name);
    risks.put(
        partition.partition(),
        new PartitionRiskAssessment(
                draft,
                partition,
                configuration,
                new PartitionRiskAssessment.Options(
                    clock.getAsLong(),
                    request.comparison().listedFindings(),
                    memory,
                    !placement.isr().isEmpty()
                        ? Optional.of(placement.outOfIsr())
                        : Optional.empty(),
                    request.known(),
                    () -> groups(witnesses)),
                progress::advanced)
            .run());
  }

  /** A running cluster's copy of __consumer_offsets is fetched first, and kept for all parts. */
  private CommittedOffsets groups(Witnesses witnesses) {
    if (groups == null) {
      PartitionSelection selection =
          new PartitionSelection(
              request.comparison().partitions(), request.comparison().topicGlobs());
      groups = new CommittedOffsets(witnesses.groupLogs(notesOfGroups), selection::takes);
    }
    return groups;
  }

  private PartitionRisk.Answer answer(ComparisonReport report) {
    boolean isOpen =
        !report.failures().isEmpty()
            || report.partitions().size() > risks.size()
            || report.otherReplicasNotCompared() > 0
            || report.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen);
    return risks.values().stream()
        .map(PartitionRisk::answer)
        .reduce(
            isOpen ? PartitionRisk.Answer.UNDETERMINED : PartitionRisk.Answer.NOT_AT_RISK,
            (a, b) -> a.compareTo(b) <= 0 ? a : b);
  }
}
