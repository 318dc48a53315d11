package org.logdiff.cli.text;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Overview;
import org.logdiff.analysis.report.PartitionReport;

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
        + partitions.stream()
            .collect(
                Collectors.groupingBy(
                    PartitionReport::verdict, TreeMap::new, Collectors.counting()))
            .entrySet()
            .stream()
            .map(count -> count.getValue() + " " + Phrases.name(count.getKey()))
            .collect(Collectors.joining(", "))
        + "; "
        + (tally.isEmpty() ? "no findings" : tally)
        + ".";
  }

  /** How many of what, and since when. */
  public static String of(Overview.Broker broker) {
    return broker.name()
        + ": "
        + Phrases.tally(broker.findings())
        + " in "
        + Phrases.count(broker.byPartition().size(), "partition", "partitions")
        + broker.findings().stream()
            .collect(Collectors.groupingBy(Finding::kind, TreeMap::new, Collectors.counting()))
            .entrySet()
            .stream()
            .map(count -> count.getValue() + " " + count.getKey().id())
            .collect(Collectors.joining(", ", " (", ")"))
        + (broker.sinceMs().isPresent() ? ", since " + Times.of(broker.sinceMs().getAsLong()) : "");
  }
}
