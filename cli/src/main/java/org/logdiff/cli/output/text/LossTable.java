package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.assess.MissedKinds;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Words;
import org.logdiff.format.TopicPartition;

/**
 * The tombstones and markers that brokers lack, in one row for each broker. With many partitions,
 * the paragraphs of {@link MissedRecords} would push the plan off the screen.
 */
public final class LossTable {
  private static final int FEWEST_PARTITIONS = 4;

  /** Of topics, and of brokers with their outages. */
  private static final int MOST_NAMED = 3;

  private final List<PlacedFinding> findings;

  private LossTable(List<PlacedFinding> findings) {
    this.findings = findings;
  }

  /** Empty if the findings are few enough for paragraphs. */
  static Optional<LossTable> of(List<Cause> causes) {
    List<PlacedFinding> findings =
        causes.stream()
            .filter(LossTable::takes)
            .flatMap(cause -> cause.findings().stream())
            .toList();
    return PlacedFinding.partitions(findings).size() < FEWEST_PARTITIONS
        ? Optional.empty()
        : Optional.of(new LossTable(findings));
  }

  static boolean takes(Cause cause) {
    return cause instanceof MissedRecords && cause.urgency() != Cause.Urgency.WARNING;
  }

  void render(Page page) throws IOException {
    Map<List<?>, List<PlacedFinding>> rows = new LinkedHashMap<>();
    for (PlacedFinding placed : findings) {
      rows.computeIfAbsent(
              List.of(broker(placed), KindMeaning.of(placed.finding())), any -> new ArrayList<>())
          .add(placed);
    }
    Columns table =
        new Columns(
            "llrl", "wrong replica", "missing records", "partitions", "effect on consumers");
    for (List<PlacedFinding> row : rows.values()) {
      table.add(
          broker(row.get(0)),
          lacks(row),
          Integer.toString(PlacedFinding.partitions(row).size()),
          effect(row));
    }
    table.render(page, 2);
    page.blank();
    MissedRecords all = new MissedRecords(findings);
    page.paragraph(
        2,
        (outages()
                + " "
                + topics()
                + " "
                + all.whoIsCorrect()
                + all.leadersAsOfMs()
                    .map(ms -> " The evidence is from " + Times.readable(ms) + ".")
                    .orElse(""))
            .strip());
  }

  /** A sentence for each broker, as far as a screen goes. */
  private String outages() {
    Map<String, List<PlacedFinding>> byBroker = grouped(placed -> placed.finding().replica());
    int others = byBroker.size() - MOST_NAMED;
    return byBroker.values().stream()
            .limit(MOST_NAMED)
            .map(own -> new MissedRecords(own).outageInShort())
            .collect(Collectors.joining(" "))
        + (others > 0
            ? " --verbose has the outages of "
                + Phrases.count(others, "more broker.", "more brokers.")
            : "");
  }

  /** The topics with the most findings. */
  private String topics() {
    List<Map.Entry<String, List<PlacedFinding>>> topics =
        new ArrayList<>(grouped(LossTable::topic).entrySet());
    topics.sort(Comparator.comparingLong(topic -> -PlacedFinding.count(topic.getValue())));
    List<String> named = new ArrayList<>();
    for (var topic : topics.subList(0, Math.min(topics.size(), MOST_NAMED))) {
      long count = PlacedFinding.count(topic.getValue());
      named.add(
          "%s (%s%s)"
              .formatted(
                  topic.getKey(),
                  MissedRecords.areUnlistedAmong(topic.getValue()) ? "at least " : "",
                  named.isEmpty() ? count + " missing" : count));
    }
    String lead =
        topics.size() > MOST_NAMED
            ? topics.size() + " topics are affected, most of all "
            : topics.size() == 1 ? "The affected topic is " : "The affected topics are ";
    return lead + Words.and(named) + ".";
  }

  private static String topic(PlacedFinding placed) {
    return TopicPartition.parse(placed.partition())
        .map(TopicPartition::topic)
        .orElse(placed.partition());
  }

  private Map<String, List<PlacedFinding>> grouped(Function<PlacedFinding, String> by) {
    return findings.stream()
        .collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()));
  }

  private static String broker(PlacedFinding placed) {
    return (placed.isOnlyProbable() ? "probably " : "") + placed.finding().replica();
  }

  private static String lacks(List<PlacedFinding> row) {
    List<Finding> own = row.stream().map(PlacedFinding::finding).toList();
    Function<Finding, Optional<String>> choices = MissedKinds.choiceAmong(own);
    String atLeast = MissedRecords.areUnlistedAmong(row) ? "at least " : "";
    if (own.stream()
        .flatMap(finding -> choices.apply(finding).stream())
        .anyMatch(choice -> choice.startsWith("tombstone"))) {
      return atLeast
          + Phrases.count(FurtherKeys.count(own), "tombstone or marker", "tombstones or markers");
    }
    long tombstones =
        own.stream()
            .filter(finding -> KindTable.of(finding.kind()).lack() == Lack.TOMBSTONE)
            .mapToLong(FurtherKeys::count)
            .sum();
    List<String> counts = new ArrayList<>();
    if (tombstones > 0) {
      counts.add(Phrases.count(tombstones, "tombstone", "tombstones"));
    }
    if (tombstones < FurtherKeys.count(own)) {
      counts.add(Phrases.count(FurtherKeys.count(own) - tombstones, "marker", "markers"));
    }
    return atLeast + String.join(", ", counts);
  }

  private static String effect(List<PlacedFinding> row) {
    if (KindMeaning.of(row.get(0).finding()) != KindMeaning.MISSED) {
      return "once it rejoins";
    }
    int now =
        PlacedFinding.partitions(
                row.stream()
                    .filter(
                        placed -> placed.isOnLeader() && Symptom.of(placed) != Symptom.NONE_SEEN)
                    .toList())
            .size();
    if (now > 0) {
      return now == PlacedFinding.partitions(row).size()
          ? "happening now"
          : "happening now in " + now;
    }
    return row.stream().allMatch(MissedRecords::isLeaderKnown) ? "none yet" : "possibly now";
  }
}
