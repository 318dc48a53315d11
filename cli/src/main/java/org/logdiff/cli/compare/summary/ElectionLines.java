package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Room;

/** What the first screen says of partitions without a leader, and of the next election. */
record ElectionLines(ComparisonReport report) {
  private static final int PARTITIONS_NAMED = 6;
  private static final int MOST_POINTS = 3;

  static boolean tells(NotExamined note) {
    return note.has(NotExamined.Cause.NO_LEADER);
  }

  private Stream<NotExamined> offline() {
    return report.notExamined().stream().filter(ElectionLines::tells).distinct();
  }

  /** A sentence for the first line, with a space before it; empty if all have a leader. */
  String headline() {
    long count = offline().count();
    return count == 0
        ? ""
        : " " + Figures.count(count, "partition has", "partitions have") + " no leader.";
  }

  /** The offline partitions, the brokers that they need, and the price of doing without those. */
  Optional<String> offlinePartitions(Room room) {
    int most = room.isTight() ? 1 : MOST_POINTS;
    Map<String, List<String>> byReason =
        offline()
            .sorted(Comparator.comparing(note -> !note.leavesVerdictOpen()))
            .collect(
                Collectors.groupingBy(
                    NotExamined::why,
                    LinkedHashMap::new,
                    Collectors.mapping(NotExamined::what, Collectors.toList())));
    List<String> sentences = new ArrayList<>();
    byReason.entrySet().stream()
        .limit(most)
        .forEach(each ->
            sentences.add(
                "In "
                    + Words.some(
                        each.getValue(),
                        room.isTight()
                            ? 1
                            : PARTITIONS_NAMED / Math.min(MOST_POINTS, byReason.size()))
                    + ", "
                    + each.getKey()
                    + "."));
    if (sentences.isEmpty()) {
      return Optional.empty();
    }
    if (byReason.size() > most) {
      sentences.add("--verbose has the others.");
    }
    uncleanElection().ifPresent(sentences::add);
    sentences.add("Run logdiff start on a broker before you start it.");
    return Optional.of(String.join(" ", sentences));
  }

  private Optional<String> uncleanElection() {
    List<String> losses =
        report.partitions().stream()
            .flatMap(each ->
                each
                    .background()
                    .placement()
                    .lostByUncleanElection()
                    .map(offsets -> Phrases.offsets(offsets) + " of " + each.partition())
                    .stream())
            .toList();
    if (losses.isEmpty()) {
      return offline()
          .filter(NotExamined::leavesVerdictOpen)
          .findFirst()
          .map(any ->
              "An unclean election would lose the records that only an eligible replica has.");
    }
    return Optional.of(
        "An unclean election would lose "
            + losses.get(0)
            + (losses.size() == 1
                ? "."
                : ", and records of "
                    + Figures.count(losses.size() - 1, "more partition.", "more partitions.")));
  }

  /** Copies of running brokers look the same as these, so only {@code start} calls it a fault. */
  Optional<String> shortLogsInIsr() {
    List<String> names =
        report.partitions().stream()
            .filter(ElectionLines::hasShortLogInIsr)
            .map(PartitionReport::partition)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "In-sync logs differ in length in "
                + (names.size() == 1 ? names.get(0) : names.size() + " partitions")
                + ". If the brokers are down, run logdiff start first.");
  }

  private static boolean hasShortLogInIsr(PartitionReport partition) {
    Placement placement = partition.background().placement();
    return !placement.areAllStopped()
        && partition.replicas().stream()
                .filter(each -> each.nodeId() != null && placement.isr().contains(each.nodeId()))
                .map(ReplicaSummary::logEndOffset)
                .distinct()
                .count()
            > 1;
  }
}
