package org.logdiff.cli.compare.text;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.output.text.Phrases;

/** The sentences of an overview, for text, page and Markdown alike. */
public final class OverviewLines {
  private OverviewLines() {}

  /** As in {@code 3 partitions: 2 consistent, 1 inconsistent; 1 error.} */
  public static String counts(List<PartitionReport> partitions) {
    if (partitions.isEmpty()) {
      return "No partition was compared.";
    }
    String tally =
        Phrases.tally(
            partitions.stream().flatMap(partition -> partition.findings().stream()).toList());
    return Phrases.count(partitions.size(), "partition", "partitions")
        + ": "
        + verdicts(partitions)
        + "; "
        + (!tally.isEmpty()
            ? tally
            : partitions.stream().allMatch(partition -> partition.findingsKnown() == 0)
                ? "no findings"
                : "no new findings")
        + ".";
  }

  /** As in {@code 2 consistent, 1 with known findings}. */
  public static String verdicts(List<PartitionReport> partitions) {
    return partitions.stream()
        .sorted(Comparator.comparing(PartitionReport::verdict))
        .collect(
            Collectors.groupingBy(
                partition ->
                    partition.verdict() == Verdict.CONSISTENT && partition.findingsKnown() > 0
                        ? "with known findings"
                        : Phrases.name(partition.verdict()),
                LinkedHashMap::new,
                Collectors.counting()))
        .entrySet()
        .stream()
        .map(count -> count.getValue() + " " + count.getKey())
        .collect(Collectors.joining(", "));
  }
}
