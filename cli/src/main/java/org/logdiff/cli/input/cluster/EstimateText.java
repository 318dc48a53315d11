package org.logdiff.cli.input.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.live.FetchEstimate;
import org.logdiff.live.ListedPartition;
import org.logdiff.live.ScratchSpace;

/**
 * The cost of a fetch in words.
 *
 * @param folder in which the replicas are stored
 */
record EstimateText(Path folder, ScratchSpace scratch) {
  private static final int MOST_NAMES = 5;

  /** The line with which a run begins. */
  String total(FetchEstimate estimate) {
    return "Fetching "
        + partitions(estimate)
        + (estimate.hasAllSizes()
            ? ": %s, of which up to %s at a time are in %s."
                .formatted(
                    Figures.bytes(estimate.bytes()),
                    Figures.bytes(Math.min(estimate.bytes(), estimate.scratchBytes())),
                    folder)
            : " into " + folder + ". " + unknownSize(estimate))
        + onDemand(estimate).map(sentence -> " " + sentence).orElse("");
  }

  private static Optional<String> onDemand(FetchEstimate estimate) {
    return Optional.of(estimate.onDemandBytes())
        .filter(bytes -> bytes > 0)
        .map(bytes ->
            "Of the coordinators' topics, %s are fetched only if the answer needs them."
                .formatted(Figures.bytes(bytes)));
  }

  private static String partitions(FetchEstimate estimate) {
    return Figures.count(estimate.replicas(), "replica")
        + " of "
        + Figures.count(estimate.partitions().size(), "partition");
  }

  private static String unknownSize(FetchEstimate estimate) {
    return (estimate.bytes() > 0
            ? "The size is at least " + Figures.bytes(estimate.bytes()) + ", and is not fully known"
            : "The size is not known")
        + ", because "
        + estimate.listing().whyNoSizes().orElseThrow()
        + ".";
  }

  /** What is going to be left out, or fetched without need. */
  List<String> warnings(FetchEstimate estimate) {
    List<String> warnings = new ArrayList<>();
    List<String> assumed = estimate.listing().assumedCompacted();
    if (!assumed.isEmpty()) {
      warnings.add(
          "This client may not read the settings of %s (%s). Such topics are fetched even if they are not compacted. To avoid that, name the topics with --topic, or add the ACL: --operation DescribeConfigs --topic '*'"
              .formatted(Figures.count(assumed.size(), "topic"), Words.some(assumed, MOST_NAMES)));
    }
    if (!estimate.refused().isEmpty()) {
      warnings.add(
          "Too large to be fetched: %s. %s"
              .formatted(
                  Words.some(
                      estimate.refused().stream().map(EstimateText::withSize).toList(), MOST_NAMES),
                  limit(estimate)));
    }
    if (!estimate.omittedTopics().isEmpty()) {
      warnings.add(
          "Too large to be kept as evidence: %s. %s"
              .formatted(Words.and(estimate.omittedTopics()), limit(estimate)));
    }
    if (estimate.scratchBytes() > estimate.roomBytes()) {
      warnings.add("The replicas do not fit. " + limit(estimate));
    }
    return warnings;
  }

  private String limit(FetchEstimate estimate) {
    boolean isShared = estimate.keptBytes() > estimate.roomBytes() / 100;
    return scratch.limit()
        + (isShared
            ? ", of which the coordinators' topics take " + Figures.bytes(estimate.keptBytes())
            : "")
        + "; "
        + scratch.wayOut()
        + ".";
  }

  private static String withSize(ListedPartition partition) {
    return partition.name() + " (" + Figures.bytes(partition.fetchBytes().orElse(0)) + ")";
  }

  /** The answer of {@code --estimate}. */
  List<String> page(FetchEstimate estimate) {
    List<String> lines = new ArrayList<>();
    Map<String, Long> topics =
        estimate.partitions().stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.name().topic(),
                    TreeMap::new,
                    Collectors.summingLong(each -> each.fetchBytes().orElse(0))));
    lines.add(
        row("To fetch", partitions(estimate) + " in " + Figures.count(topics.size(), "topic")));
    if (estimate.hasAllSizes() || estimate.isSampled()) {
      lines.add(
          row(
              "Traffic",
              (estimate.isSampled() ? "about " : "")
                  + Figures.bytes(estimate.bytes())
                  + (estimate.evidenceBytes() > 0
                      ? ", including "
                          + Figures.bytes(estimate.evidenceBytes())
                          + " of the coordinators' topics"
                      : "")));
      lines.add(
          row(
              "Scratch space",
              "about " + Figures.bytes(estimate.scratchBytes()) + " in " + folder));
      estimate.largest().ifPresent(each -> lines.add(row("Largest partition", withSize(each))));
      if (topics.size() > 1) {
        lines.add(row("Largest topics", largest(topics)));
      }
    } else {
      lines.add(row("Traffic", unknownSize(estimate)));
      lines.add(row("Scratch space", "in " + folder));
    }
    lines.add(row("Limit", scratch.limit()));
    onDemand(estimate).ifPresent(sentence -> lines.addAll(List.of("", sentence)));
    if (estimate.isSampled()) {
      lines.add("");
      lines.add(
          "The sizes are estimated from small samples of each leader's log, because "
              + estimate.listing().whyNoSizes().orElseThrow());
    }
    for (String warning : warnings(estimate)) {
      lines.addAll(List.of("", warning));
    }
    return lines;
  }

  private static String largest(Map<String, Long> topics) {
    return topics.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(MOST_NAMES)
        .map(each -> each.getKey() + " (" + Figures.bytes(each.getValue()) + ")")
        .collect(Collectors.joining(", "));
  }

  private static String row(String label, String value) {
    return String.format(Locale.ROOT, "%-19s%s", label + ":", value);
  }
}
