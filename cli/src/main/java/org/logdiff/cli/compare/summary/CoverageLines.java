package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.Consequence;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.output.text.Phrases;

/** What a verdict rests on, for its first lines: in text, page and Markdown alike. */
public final class CoverageLines {
  private CoverageLines() {}

  /** A verdict that holds only because known findings were left out is not called consistent. */
  public static String verdict(Verdict verdict, List<PartitionReport> partitions) {
    if (verdict != Verdict.CONSISTENT) {
      return Phrases.name(verdict);
    }
    if (partitions.stream().allMatch(partition -> partition.findingsKnown() == 0)) {
      // The word must not contradict the warning that follows it.
      return partitions.stream()
              .flatMap(partition -> partition.findings().stream())
              .anyMatch(
                  each -> KindTable.of(each).consequence() == Consequence.RECORDS_DEPEND_ON_LEADER)
          ? "no errors"
          : Phrases.name(verdict);
    }
    return partitions.stream().allMatch(partition -> partition.findings().isEmpty())
        ? "no new findings"
        : "no new errors";
  }

  public static String verdict(PartitionReport partition) {
    return verdict(partition.verdict(), List.of(partition));
  }

  /**
   * As in {@code 2 of 3 replicas compared, missing node 2 (out of the ISR)}; empty if none is known
   * to be missing.
   */
  public static Optional<String> replicas(List<PartitionReport> partitions, long otherNotCompared) {
    List<Coverage> placed =
        partitions.stream()
            .map(partition -> partition.background().coverage())
            .filter(coverage -> coverage.replicasAssigned() != null)
            .toList();
    long notCompared =
        otherNotCompared + placed.stream().mapToLong(Coverage::replicasNotCompared).sum();
    if (notCompared == 0) {
      return Optional.empty();
    }
    if (placed.isEmpty()) {
      return Optional.of(Phrases.count(notCompared, "replica", "replicas") + " not compared");
    }
    long assigned = otherNotCompared + placed.stream().mapToLong(Coverage::replicasAssigned).sum();
    boolean isEachAlike =
        otherNotCompared == 0
            && placed.stream()
                    .map(
                        coverage ->
                            List.of(coverage.replicasAssigned(), coverage.replicasNotCompared()))
                    .distinct()
                    .count()
                == 1;
    int per = isEachAlike ? placed.size() : 1;
    List<String> nodes =
        placed.stream()
            .flatMap(coverage -> coverage.missing().stream())
            .collect(
                Collectors.groupingBy(
                    Coverage.MissingReplica::nodeId, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(CoverageLines::node)
            .toList();
    return Optional.of(
        (assigned - notCompared) / per
            + " of "
            + assigned / per
            + " replicas compared"
            + (nodes.isEmpty() ? "" : ", missing " + Words.some(nodes, FindingGroup.FEW)));
  }

  private static String node(List<Coverage.MissingReplica> replicas) {
    long out = replicas.stream().filter(replica -> !replica.isInIsr()).count();
    return "broker "
        + replicas.get(0).nodeId()
        + (out == 0
            ? replicas.stream().anyMatch(Coverage.MissingReplica::hasLeftIsr)
                ? " (was out of the ISR)"
                : " (in the ISR)"
            : out == replicas.size()
                ? " (out of the ISR)"
                : " (out of the ISR of " + Phrases.count(out, "partition", "partitions") + ")");
  }

  /** What a consistent verdict had to do without, in sentences; nothing for the other verdicts. */
  public static List<String> caveats(Verdict verdict, List<PartitionReport> partitions) {
    List<String> lines = new ArrayList<>();
    if (verdict != Verdict.CONSISTENT) {
      return lines;
    }
    Map<String, Set<String>> lacking = new LinkedHashMap<>();
    Set<String> all = new HashSet<>();
    for (PartitionReport partition : partitions) {
      partition.replicas().forEach(replica -> all.add(replica.name()));
      partition.background().coverage().unknown().stream()
          .filter(Coverage.UnknownEvidence::mayHideFault)
          .forEach(
              unknown ->
                  lacking
                      .computeIfAbsent(unknown.words(), words -> new TreeSet<>())
                      .addAll(unknown.replicas()));
    }
    if (!lacking.isEmpty()) {
      lines.add(
          lacking.entrySet().stream()
              .map(
                  kind ->
                      kind.getKey()
                          + (kind.getValue().equals(all)
                              ? ""
                              : " ("
                                  + Words.some(List.copyOf(kind.getValue()), FindingGroup.FEW)
                                  + ")"))
              .collect(Collectors.joining(", ", "Compared without: ", ".")));
    }
    if (!partitions.isEmpty()
        && partitions.stream()
            .map(partition -> partition.background().coverage())
            .allMatch(
                coverage ->
                    coverage.replicasAssigned() == null
                        && (coverage.isTiered() || !coverage.unknown().isEmpty()))) {
      lines.add("There may be more replicas: the files do not say.");
    }
    return lines;
  }
}
