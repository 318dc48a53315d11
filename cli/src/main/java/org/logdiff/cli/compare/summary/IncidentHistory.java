package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.GroupJoin;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.output.text.OutageTimes;
import org.logdiff.cli.output.text.PlacedFinding;

/** How the lost tombstones and markers of a comparison came about, for the incident report. */
public final class IncidentHistory {
  private static final int MOST_NAMES = 3;

  private final Map<String, List<PlacedFinding>> byBroker;

  private final List<GroupJoin> joins;

  /**
   * One line of the time line.
   *
   * @param join present if the event is a change of a group's members
   */
  public record Event(long atMs, String sentence, Optional<GroupJoin> join) {
    Event(long atMs, String sentence) {
      this(atMs, sentence, Optional.empty());
    }
  }

  /**
   * Why one broker lacks records.
   *
   * @param outageMs empty unless one outage is the only possible one, and both its ends are known
   */
  public record Cause(String broker, Optional<Long> outageMs, String sentences) {}

  IncidentHistory(List<PlacedFinding> losses, List<PartitionReport> partitions) {
    joins =
        partitions.stream()
            .flatMap(each -> Stream.ofNullable(each.background().readers()))
            .flatMap(List::stream)
            .flatMap(reader -> reader.joins().stream())
            .distinct()
            .sorted(Comparator.comparingLong(GroupJoin::atMs))
            .toList();
    byBroker =
        losses.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.finding().replica(), TreeMap::new, Collectors.toList()));
  }

  /** One for each broker that the evidence shows to have been out of the ISR. */
  public List<Cause> causes() {
    List<Cause> causes = new ArrayList<>();
    byBroker.forEach((broker, losses) -> {
      Optional<Long> outageMs =
          OutageTimes.only(findings(losses)).map(each -> each.untilMs() - each.fromMs());
      OutageTimes.of(findings(losses))
          .map(times ->
              Words.capital(broker)
                  + " "
                  + times.verb()
                  + " out of the ISR "
                  + outageMs.map(ms -> "for " + Figures.duration(ms) + ", ").orElse("")
                  + times.words()
                  + ". Meanwhile the other replicas can remove a tombstone or a marker once"
                  + " delete.retention.ms has passed. "
                  + retention(losses))
          .ifPresent(sentences -> causes.add(new Cause(broker, outageMs, sentences)));
    });
    return causes;
  }

  /** The setting may have been lower during the outage, so this names it as it was last seen. */
  private static String retention(List<PlacedFinding> losses) {
    Map<String, Set<String>> topicsByValue = new LinkedHashMap<>();
    for (PlacedFinding loss : losses) {
      loss.assessment().facts().comparison().settings().stream()
          .filter(each -> each.name().equals(ConfigKey.DELETE_RETENTION_MS.kafkaName()))
          .findFirst()
          .ifPresent(setting ->
              topicsByValue
                  .computeIfAbsent(
                      setting.value() + " ms (" + setting.from() + ")", _ -> new TreeSet<>())
                  .add(loss.assessment().topic()));
    }
    return topicsByValue.isEmpty()
        ? "The files do not show that setting."
        : "Its last known value is "
            + Words.some(
                topicsByValue.entrySet().stream()
                    .map(each ->
                        each.getKey()
                            + " in "
                            + Words.some(List.copyOf(each.getValue()), MOST_NAMES))
                    .toList(),
                MOST_NAMES)
            + ".";
  }

  /**
   * The outages that are certain, when each broker first led a partition with a loss, and the joins
   * after which a group may have read from that broker.
   */
  public List<Event> timeline() {
    List<Event> events = new ArrayList<>();
    byBroker.forEach((broker, losses) -> {
      String name = Words.capital(broker);
      OutageTimes.only(findings(losses))
          .ifPresent(outage -> {
            events.add(new Event(outage.fromMs(), name + " leaves the ISR."));
            events.add(new Event(outage.untilMs(), name + " is back in the ISR."));
          });
      List<PlacedFinding> led = losses.stream().filter(each -> firstLedMs(each) != null).toList();
      led.stream()
          .min(Comparator.comparing(IncidentHistory::firstLedMs))
          .ifPresent(first -> {
            int others = PlacedFinding.partitions(led).size() - 1;
            events.add(
                new Event(
                    firstLedMs(first),
                    name
                        + " becomes the leader of "
                        + first.partition()
                        + (others == 0
                            ? "."
                            : ". It also comes to lead "
                                + Figures.count(others, "other broken partition")
                                + ".")));
          });
    });
    if (!events.isEmpty()) {
      byBroker.values().stream()
          .flatMap(List::stream)
          .map(each -> each.assessment().placement().asOfMs())
          .filter(Objects::nonNull)
          .max(Comparator.naturalOrder())
          .ifPresent(ms -> events.add(new Event(ms, "The evidence was taken.")));
    }
    joins.forEach(
        each -> events.add(new Event(each.atMs(), JoinLines.of(each), Optional.of(each))));
    events.sort(Comparator.comparingLong(Event::atMs));
    return events;
  }

  private static Long firstLedMs(PlacedFinding loss) {
    return loss.finding().detail().loss().firstLedMs();
  }

  private static List<Finding> findings(List<PlacedFinding> losses) {
    return losses.stream().map(PlacedFinding::finding).toList();
  }
}
