package org.logdiff.analysis.command.examination;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.CheckedLogDir;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionImage;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Gives the check of several brokers the comparison's findings about records that a start would
 * truncate. Only the partitions whose state shows such a truncation are compared.
 */
public record CheckedTruncations(EvidenceView view, CheckRequest request, BrokerNames names) {
  public Result<CheckReport> addedTo(Result<CheckReport> checked, Progress progress) {
    CheckReport report = checked.report();
    List<TopicPartition> candidates = candidatesIn(report);
    if (candidates.isEmpty()) {
      return checked;
    }
    Result<ComparisonReport> comparison = compare(candidates, progress);
    Map<String, PartitionReport> compared =
        comparison.report().partitions().stream()
            .collect(Collectors.toMap(PartitionReport::partition, each -> each));
    List<CheckedPartition> partitions =
        report.partitions().stream()
            .map(each ->
                each.replica() != null && compared.containsKey(each.partition())
                    ? with(each, compared.get(each.partition()))
                    : each)
            .toList();
    return partitions.equals(report.partitions())
        ? checked
        : Checkup.resultOf(
                view,
                new CheckReport(
                    report.level(),
                    report.logDirs(),
                    partitions,
                    report.failures(),
                    report.notExamined(),
                    List.of()))
            .withFirstPlanned(
                Stream.concat(checked.firstPlanned().stream(), comparison.firstPlanned().stream())
                    .toList());
  }

  private List<TopicPartition> candidatesIn(CheckReport report) {
    Map<String, Set<List<Long>>> ends = new TreeMap<>();
    for (CheckedPartition each : report.partitions()) {
      if (each.replica() != null) {
        ends.computeIfAbsent(each.partition(), any -> new HashSet<>())
            .add(Arrays.asList(each.replica().logEndOffset(), each.replica().highWatermark()));
      }
    }
    List<TopicPartition> differing =
        ends.keySet().stream()
            .filter(name -> ends.get(name).size() > 1)
            .flatMap(name -> TopicPartition.parse(name).stream())
            .filter(each -> !each.equals(PartitionStart.METADATA))
            .toList();
    if (differing.isEmpty()) {
      return List.of();
    }
    List<Path> logDirs = report.logDirs().stream().map(CheckedLogDir::path).toList();
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(
            view,
            logDirs,
            differing.stream().map(TopicPartition::topic).collect(Collectors.toSet()),
            request.config().isMigrating());
    BrokerCopies copies = new BrokerCopies(view, logDirs, () -> metadata);
    return differing.stream().filter(each -> mayTruncate(each, copies, metadata)).toList();
  }

  private boolean mayTruncate(
      TopicPartition partition, BrokerCopies copies, ClusterMetadataLog metadata) {
    try (PartitionImage state =
        PartitionImage.open(partition, copies.sourcesOf(partition), metadata, request.config())) {
      return state.mayTruncate();
    } catch (IOException e) {
      return false; // the check has reported what it cannot read
    }
  }

  private Result<ComparisonReport> compare(List<TopicPartition> partitions, Progress progress) {
    ComparisonRequest.Builder comparison =
        ComparisonRequest.builder().threads(request.threads()).config(request.config());
    partitions.forEach(each -> comparison.partition(each.toString()));
    return Comparison.result(
        view,
        comparison
            .build()
            .withDirectories(request.paths())
            .withItemized(false)
            .withBrokerNames(names),
        progress);
  }

  private static CheckedPartition with(CheckedPartition checked, PartitionReport compared) {
    List<Finding> truncations =
        compared.findings().stream()
            .filter(each -> checked.replica().name().equals(each.replica()) && isOfTruncation(each))
            .toList();
    if (truncations.isEmpty()) {
      return checked;
    }
    List<NotExamined> notes = new ArrayList<>(checked.notExamined());
    if (truncations.stream().noneMatch(each -> each.kind().severity() == Severity.ERROR)) {
      notes.add(
          new NotExamined(
              checked.replica().name(),
              "whether a start truncates committed records",
              "run logdiff start on all log dirs before any broker starts",
              true));
    }
    return new CheckedPartition(
        checked.partition(),
        checked.topicId(),
        checked.replica(),
        Stream.concat(truncations.stream(), checked.findings().stream())
            .sorted(Comparator.comparing(Finding::severity))
            .toList(),
        checked.findingsNotListed(),
        notes,
        compared.background().placement());
  }

  private static boolean isOfTruncation(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    return hazard == null
        ? KindMeaning.of(finding) == KindMeaning.CONTRADICTION
            && !finding.detail().divergence().survivesTruncation()
        : hazard.cause() == Hazard.Cause.ELECTS_SHORT_LOG
            || hazard.cause() == Hazard.Cause.ELECTS_DOUBTFUL_LOG;
  }
}
