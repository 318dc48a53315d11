package org.logdiff.analysis.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.ReleasedRecords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;

/**
 * A run for somebody who reads one screen.
 *
 * @param gravestFirst the partitions with a finding or an open verdict
 * @param brokers those with findings, the one with most errors first
 */
public record Overview(List<PartitionReport> gravestFirst, List<Broker> brokers) {
  /** The first that any error has is told. */
  private static final List<Map.Entry<FindingKind, String>> CONSEQUENCES =
      List.of(
          Map.entry(
              FindingKind.CONFLICTING_RECORD,
              "The replicas hold different records, and a start or a change of leader can destroy some."),
          Map.entry(
              FindingKind.ONLY_COPY, "Records that no other replica has are lost when %s starts."),
          Map.entry(FindingKind.START_LOSES_RECORDS, "Records are lost when %s starts."),
          Map.entry(
              FindingKind.LOST_ABORT_MARKER,
              "If %s leads, consumers get aborted records, or get stuck."),
          Map.entry(
              FindingKind.LOST_COMMIT_MARKER,
              "If %s leads, consumers miss committed records, or get stuck."),
          Map.entry(
              FindingKind.LOST_END_MARKER,
              "If %s leads, consumers can get a transaction with the wrong outcome, or get stuck."),
          Map.entry(FindingKind.LOST_TOMBSTONE, "If %s leads, consumers see deleted keys again."),
          Map.entry(
              FindingKind.MISSING_BEGINNING,
              "If %s leads, all replicas delete the records that it lacks."),
          Map.entry(FindingKind.UNEXPLAINED_LOSS, "If %s leads, consumers miss records."),
          Map.entry(
              FindingKind.MARKER_GONE_BEFORE_CATCH_UP,
              "If %s returns as it is, a transaction never gets its true end there."),
          Map.entry(
              FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP,
              "If %s returns as it is, it keeps deleted keys for good."),
          Map.entry(
              FindingKind.DAMAGED_BATCH,
              "The files of %s are damaged, and reads that reach the damage can fail."));

  /** The findings that name one broker, by partition. */
  public record Broker(String name, Map<String, List<Finding>> byPartition) {
    public List<Finding> findings() {
      return byPartition.values().stream().flatMap(List::stream).toList();
    }

    /** When the first of it happened. */
    public OptionalLong sinceMs() {
      return findings().stream()
          .flatMap(finding -> finding.timeline().stream().limit(1))
          .mapToLong(TimelineEntry::fromMs)
          .min();
    }
  }

  public static Overview of(List<PartitionReport> partitions) {
    List<PartitionReport> unwell =
        partitions.stream()
            .filter(
                partition ->
                    partition.verdict() != Verdict.CONSISTENT || !partition.findings().isEmpty())
            .sorted(
                Comparator.comparingInt(Overview::rank)
                    .thenComparing(partition -> partition.verdict() == Verdict.CONSISTENT)
                    .thenComparingLong(partition -> -errors(partition.findings())))
            .toList();
    Map<String, Broker> brokers = new TreeMap<>();
    for (PartitionReport partition : unwell) {
      for (Finding finding : partition.findings()) {
        if (finding.replica() != null) {
          brokers
              .computeIfAbsent(finding.replica(), name -> new Broker(name, new LinkedHashMap<>()))
              .byPartition
              .computeIfAbsent(partition.partition(), name -> new ArrayList<>())
              .add(finding);
        }
      }
    }
    return new Overview(
        unwell,
        brokers.values().stream()
            .sorted(Comparator.comparingLong(broker -> -errors(broker.findings())))
            .toList());
  }

  /** How grave its findings are; 0 is the gravest. */
  public static int rank(PartitionReport partition) {
    return IntStream.range(0, CONSEQUENCES.size())
        .filter(
            i ->
                partition.findings().stream()
                    .anyMatch(finding -> finding.kind() == CONSEQUENCES.get(i).getKey()))
        .findFirst()
        .orElse(CONSEQUENCES.size());
  }

  public static long errors(List<Finding> findings) {
    return FurtherKeys.count(findings, Severity.ERROR);
  }

  /** What the gravest errors do, in one sentence. */
  public Optional<String> consequence() {
    return gravestFirst.stream()
        .findFirst()
        .map(PartitionFacts::of)
        .map(Assessment::of)
        .flatMap(this::consequence);
  }

  /** The same sentence, from the assessment of the gravest partition. */
  @SuppressWarnings("exports")
  public Optional<String> consequence(Assessment ofGravest) {
    return gravestFirst.stream()
        .findFirst()
        .map(Overview::rank)
        .filter(rank -> rank < CONSEQUENCES.size())
        .map(CONSEQUENCES::get)
        .map(
            gravest -> {
              List<String> names =
                  brokers.stream()
                      .filter(
                          broker ->
                              broker.findings().stream()
                                  .anyMatch(finding -> finding.kind() == gravest.getKey()))
                      .map(Broker::name)
                      .toList();

              return gravest
                      .getValue()
                      .replace("%s", names.isEmpty() ? "a replica" : Words.or(names))
                  + (ofGravest.isOnlyProbable()
                      ? " That is the most likely cause, but not the only possible one."
                      : "");
            });
  }

  /** What to do at once; what partitions share is said once. */
  public List<String> now() {
    return ReleasedRecords.urgent(
        Planner.of(gravestFirst.stream().map(PartitionFacts::of).map(Planner::resultOf).toList()));
  }
}
