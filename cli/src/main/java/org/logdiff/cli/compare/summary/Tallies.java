package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.TopicSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.output.text.Phrases;

/** Counts the verdicts and findings of a run or a topic, in words. */
public final class Tallies {
  private Tallies() {}

  /** As in {@code 3 partitions: 2 consistent, 1 inconsistent; 1 error.} */
  public static String of(List<PartitionReport> partitions) {
    if (partitions.isEmpty()) {
      return "No partition was compared.";
    }
    String tally =
        Phrases.tally(
            partitions.stream().flatMap(partition -> partition.findings().stream()).toList());
    return Figures.count(partitions.size(), "partition")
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

  /** As in {@code 3 partitions, 2 consistent, 1 inconsistent, 1 error}. */
  public static String of(TopicSummary topic) {
    List<String> parts = new ArrayList<>();
    parts.add(Figures.count(topic.partitions(), "partition"));
    if (topic.findingsKnown() > 0 && topic.consistent() > 0) {
      parts.add(Figures.number(topic.consistent()) + " without new errors");
    } else {
      add(parts, topic.consistent(), Verdict.CONSISTENT);
    }
    add(parts, topic.inconsistent(), Verdict.INCONSISTENT);
    add(parts, topic.undetermined(), Verdict.UNDETERMINED);
    String tally = Phrases.tally(topic.findings());
    if (!tally.isEmpty()) {
      parts.add(tally);
    }
    if (topic.findingsKnown() > 0) {
      parts.add(Figures.number(topic.findingsKnown()) + " known");
    }
    return String.join(", ", parts);
  }

  private static void add(List<String> parts, int number, Verdict verdict) {
    if (number > 0) {
      parts.add(Figures.number(number) + " " + Phrases.name(verdict));
    }
  }

  /** As in {@code 2 consistent, 1 with known findings}. */
  private static String verdicts(List<PartitionReport> partitions) {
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
        .map(count -> Figures.number(count.getValue()) + " " + count.getKey())
        .collect(Collectors.joining(", "));
  }
}
