package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Consequence;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.output.text.Phrases;

/** What a verdict rests on, for its first lines: in text, page and Markdown alike. */
public final class CoverageLines {
  private CoverageLines() {}

  /**
   * The word agrees with the exit status. So damage is an ERROR, although it leaves open whether
   * the replicas agree. A verdict that holds only because known findings were left out is not
   * called consistent.
   */
  public static String verdict(Verdict verdict, List<PartitionReport> partitions) {
    if (verdict == Verdict.UNDETERMINED && partitions.stream().anyMatch(CoverageLines::hasError)) {
      return "ERROR";
    }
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

  static boolean hasError(PartitionReport partition) {
    return partition.findings().stream().anyMatch(each -> each.severity() == Severity.ERROR);
  }

  public static String verdict(PartitionReport partition) {
    return verdict(partition.verdict(), List.of(partition));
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
          .forEach(unknown ->
              lacking
                  .computeIfAbsent(unknown.words(), words -> new TreeSet<>())
                  .addAll(unknown.replicas()));
    }
    if (!lacking.isEmpty()) {
      lines.add(
          lacking.entrySet().stream()
              .map(kind ->
                  kind.getKey()
                      + (kind.getValue().equals(all)
                          ? ""
                          : " ("
                              + Words.some(List.copyOf(kind.getValue()), FindingGroup.FEW)
                              + ")"))
              .collect(Collectors.joining(", ", "Compared without: ", ".")));
    }
    // Where further replicas are likely, the first line has said so.
    if (!partitions.isEmpty()
        && !NotCompared.areMoreLikely(partitions)
        && partitions.stream()
            .map(partition -> partition.background().coverage())
            .allMatch(coverage ->
                coverage.replicasAssigned() == null
                    && (coverage.isTiered() || !coverage.unknown().isEmpty()))) {
      lines.add("There may be more replicas: the files do not say.");
    }
    return lines;
  }
}
