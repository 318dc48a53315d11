package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.analysis.assess.ExtraValues;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Summary.Paragraph;

/**
 * Values that only some brokers have, where the plan asks whether their keys should exist. The
 * paragraph begins with the difference, which needs no history, and gives the causes afterwards.
 */
final class ValuesOnlyOnSome implements Cause {
  private static final int TOPICS_NAMED = 3;

  private final List<PlacedFinding> findings;
  private final List<String> holders;
  private final List<Assessment> partitions;

  /** The findings that have a most likely cause; empty if all values are disputed. */
  private final Optional<MissedRecords> missed;

  private ValuesOnlyOnSome(List<String> holders, List<PlacedFinding> findings) {
    this.holders = holders;
    this.findings = findings.stream().sorted(Comparator.comparing(each -> !each.isLoss())).toList();
    partitions = findings.stream().map(PlacedFinding::assessment).distinct().toList();
    missed = MissedRecords.byBroker(findings).stream().min(Comparator.comparingInt(Cause::gravity));
  }

  /**
   * One for each set of brokers with such values. Decided partitions that look the same join it.
   */
  static List<ValuesOnlyOnSome> among(List<PlacedFinding> findings) {
    List<Assessment> all =
        findings.stream()
            .map(PlacedFinding::assessment)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    Set<List<String>> asked =
        all.stream()
            .filter(each -> each.extraValues().isPresent())
            .map(ValuesOnlyOnSome::holdersIn)
            .collect(Collectors.toSet());
    Set<Assessment> taken =
        all.stream()
            .filter(each -> asked.contains(holdersIn(each)))
            .filter(each -> each.extraValues().isPresent() || lacksOnlyTombstones(each))
            .collect(Collectors.toSet());
    Map<List<String>, List<PlacedFinding>> byHolders = new LinkedHashMap<>();
    for (PlacedFinding placed : findings) {
      if (taken.contains(placed.assessment())
          && (isOfTombstone(placed.finding()) || ExtraValues.isInDoubt(placed.finding()))) {
        byHolders
            .computeIfAbsent(holdersIn(placed.assessment()), any -> new ArrayList<>())
            .add(placed);
      }
    }
    return byHolders.entrySet().stream()
        .map(each -> new ValuesOnlyOnSome(each.getKey(), each.getValue()))
        .toList();
  }

  private static List<String> holdersIn(Assessment partition) {
    return partition.extraValues().map(ExtraValues::holders).orElseGet(partition::wrong).stream()
        .map(AssessedReplica::name)
        .sorted()
        .toList();
  }

  private static boolean lacksOnlyTombstones(Assessment partition) {
    return !partition.correct().isEmpty()
        && partition.findings().stream()
            .filter(KindMeaning::asksWhoIsCorrect)
            .allMatch(each -> each.kind() == FindingKind.LOST_TOMBSTONE)
        && DifferingValues.countOnlyOnWrong(partition) > 0;
  }

  private static boolean isOfTombstone(Finding finding) {
    return KindTable.of(finding).isLoss() && KindTable.of(finding).lack() == Lack.TOMBSTONE;
  }

  @Override
  public List<PlacedFinding> findings() {
    return findings;
  }

  @Override
  public Optional<MissedRecords> missed() {
    return missed;
  }

  @Override
  public Urgency urgency() {
    return missed.map(MissedRecords::urgency).orElse(Urgency.LEAVES_VERDICT_OPEN);
  }

  @Override
  public int gravity() {
    return missed.map(MissedRecords::gravity).orElseGet(Cause.super::gravity);
  }

  @Override
  public Optional<String> consequence() {
    return missed.isPresent()
        ? missed.get().consequence()
        : Optional.of("The replicas disagree about some keys.");
  }

  @Override
  public Paragraph paragraph(boolean namesPartitions, boolean isFirst) {
    Map<String, Long> byTopic = new LinkedHashMap<>();
    partitions.forEach(
        each -> byTopic.merge(each.topic(), DifferingValues.countOnlyOnWrong(each), Long::sum));
    long keys = byTopic.values().stream().mapToLong(Long::longValue).sum();
    long others = partitions.stream().mapToLong(DifferingValues::count).sum() - keys;
    return new Paragraph(
        Style.PLAIN,
        Phrases.count(keys, "key", "keys")
            + where(namesPartitions, byTopic.size())
            + (keys == 1 ? " has" : " have")
            + " a value only on "
            + Words.or(holders)
            + (byTopic.size() > 1 ? ": " + topics(byTopic) : "")
            + ". "
            + (others == 0
                ? "No other replica has a key that "
                    + (holders.size() == 1 ? holders.get(0) + " lacks." : "these brokers lack.")
                : Phrases.count(others, "more key differs", "more keys differ")
                    + " for a cause that is proven."),
        causes(keys == 1));
  }

  private String where(boolean namesPartitions, int topics) {
    List<String> names = PlacedFinding.partitions(findings);
    return !namesPartitions
        ? ""
        : " in " + (topics > 1 ? names.size() + " partitions" : Phrases.partitions(names));
  }

  private static String topics(Map<String, Long> keysByTopic) {
    List<String> named =
        keysByTopic.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(TOPICS_NAMED)
            .map(each -> each.getKey() + " (" + each.getValue() + ")")
            .collect(Collectors.toCollection(ArrayList::new));
    if (keysByTopic.size() > TOPICS_NAMED) {
      named.add(Phrases.count(keysByTopic.size() - TOPICS_NAMED, "more topic", "more topics"));
    }
    return Words.and(named);
  }

  private List<String> causes(boolean isOneKey) {
    String loss = "the other replicas lost " + (isOneKey ? "the value " : "values ") + rivals();
    return missed.isEmpty()
        ? List.of("Either " + deletion(isOneKey) + ".", "Or " + loss + ".")
        : List.of("Most likely, " + deletion(isOneKey) + ".", "Less likely, " + loss + ".");
  }

  private String deletion(boolean isOneKey) {
    boolean mayBeMarker =
        findings.stream().anyMatch(each -> KindTable.of(each.finding()).lack().isMarker());
    return (isOneKey ? "the key was" : "these keys were")
        + (mayBeMarker ? " deleted or never committed, and " : " deleted, and ")
        + Words.and(holders)
        + " missed "
        + (mayBeMarker ? "a transaction marker" : isOneKey ? "the tombstone" : "the tombstones")
        + missed
            .filter(any -> holders.size() == 1)
            .flatMap(MissedRecords::outages)
            .map(" while it was out of the ISR "::concat)
            .orElse("");
  }

  private String rivals() {
    List<String> ways =
        findings.stream()
            .flatMap(each -> each.finding().readings().stream())
            .filter(cause -> cause.replica() != null && !holders.contains(cause.replica()))
            .flatMap(cause -> way(cause).stream())
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList();
    return ways.isEmpty() ? "in a way that the files do not show" : String.join(", or ", ways);
  }

  private static Optional<String> way(Reading cause) {
    if (cause.faults().stream().anyMatch(fault -> fault.event() == LifeEvent.TAIL_CUT_OFF)) {
      return Optional.of("in an unclean leader election");
    }
    return Optional.of("by missing a transaction marker")
        .filter(any -> KindTable.of(cause.kind()).lack().isMarker());
  }
}
