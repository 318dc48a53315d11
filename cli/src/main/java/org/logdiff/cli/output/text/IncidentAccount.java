package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Detail.Fact;
import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.PartitionDifference.Present;
import org.logdiff.cli.output.text.Summary.Paragraph;

/**
 * The one account of a comparison's missed records and disputed keys, if they are in many
 * partitions or their cause is not proven. It begins with the difference, which needs no history.
 */
public final class IncidentAccount {
  /** So many partitions fit a screen one by one only if each has a single loss. */
  private static final int SEVERAL_PARTITIONS = 3;

  private final List<PartitionDifference> partitions;
  private final List<Assessment> withOtherFaults;
  private final IncidentCause cause;

  private IncidentAccount(Map<Assessment, List<PlacedFinding>> taken, List<Cause> causes) {
    partitions = taken.values().stream().map(PartitionDifference::of).toList();
    withOtherFaults =
        causes.stream()
            .flatMap(each -> each.findings().stream())
            .filter(each -> each.finding().severity() == Severity.ERROR)
            .map(PlacedFinding::assessment)
            .distinct()
            .filter(each -> !taken.containsKey(each))
            .toList();
    cause = new IncidentCause(partitions);
  }

  static Optional<IncidentAccount> of(List<Cause> causes) {
    Map<Assessment, List<PlacedFinding>> taken =
        causes.stream()
            .filter(IncidentAccount::takes)
            .flatMap(each -> each.findings().stream())
            .collect(
                Collectors.groupingBy(
                    PlacedFinding::assessment, LinkedHashMap::new, Collectors.toList()));
    boolean isInDoubt =
        taken.entrySet().stream()
            .anyMatch(
                each ->
                    !PlacedFinding.areProven(each.getValue())
                        && DifferingValues.count(each.getKey()) > 0
                        && each.getValue().stream()
                            .noneMatch(
                                placed -> placed.finding().detail().has(Fact.NO_CAUSE_FITS)));
    boolean isLarge =
        taken.size() >= SEVERAL_PARTITIONS
            && taken.values().stream().mapToLong(PlacedFinding::count).sum() > SEVERAL_PARTITIONS;
    return isInDoubt || isLarge
        ? Optional.of(new IncidentAccount(taken, causes))
        : Optional.empty();
  }

  static boolean takes(Cause cause) {
    return cause instanceof MissedRecords
        ? cause.urgency() != Cause.Urgency.WARNING
        : cause.findings().get(0).finding().kind() == FindingKind.DISPUTED_VALUE;
  }

  /** Whether a table stands in place of the rows that identify each loss. */
  public boolean hasTable() {
    return partitions.size() > 1;
  }

  boolean isProven() {
    return cause.isProven();
  }

  public Optional<String> times() {
    return cause.times();
  }

  /** A sentence that counts each partition once; empty if consumers are affected in none. */
  Optional<String> present() {
    Map<Present, Integer> counts = new EnumMap<>(Present.class);
    partitions.forEach(each -> counts.merge(each.present(), 1, Integer::sum));
    counts.remove(Present.NOT_AFFECTED);
    List<String> clauses = new ArrayList<>();
    counts.forEach(
        (present, count) ->
            clauses.add(
                Phrases.name(present).replace('_', ' ')
                    + (clauses.isEmpty() ? " now in " + count : " in " + count + " more")));
    if (clauses.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of("Consumers are " + Words.and(clauses) + whyPerhaps() + ".");
  }

  private String whyPerhaps() {
    List<String> reasons =
        partitions.stream()
            .filter(each -> each.present() == Present.PERHAPS_AFFECTED)
            .map(PartitionDifference::whyPerhaps)
            .distinct()
            .toList();
    return reasons.size() == 1 ? reasons.get(0) : "";
  }

  List<Paragraph> paragraphs(boolean namesPartitions) {
    if (!hasTable()) {
      return List.of(
          new Paragraph(difference(partitions.get(0), namesPartitions) + " " + cause.inWords()));
    }
    return List.of(
        new Paragraph(
            Style.PLAIN,
            whoDiffers(),
            List.of(),
            Optional.of(DifferenceTable.of(partitions, withOtherFaults))),
        new Paragraph(cause.inWords()));
  }

  private static String difference(PartitionDifference only, boolean namesPartition) {
    String keys =
        (only.isCountExact() ? "" : "At least ")
            + Phrases.count(only.keys(), "key", "keys")
            + (namesPartition ? " in " + only.partition().partition() : "");
    boolean isOne = only.keys() == 1;
    return only.kind() == PartitionDifference.Kind.EXTRA_KEYS && !only.otherBrokers().isEmpty()
        ? keys
            + (isOne ? " has" : " have")
            + " a value only on "
            + Words.or(only.brokers())
            + (only.mayHaveOtherReplicas() ? ", among the compared replicas." : ".")
        : keys + (isOne ? " differs" : " differ") + " between the replicas.";
  }

  private String whoDiffers() {
    List<String> brokers = DifferenceTable.brokers(partitions);
    List<String> others = partitions.get(0).otherBrokers();
    String differ =
        Phrases.brokers(brokers) + (brokers.size() == 1 ? " differs from " : " differ from ");
    if (partitions.stream().allMatch(each -> each.otherBrokers().isEmpty())) {
      return differ + "each other.";
    }
    if (!partitions.stream().allMatch(each -> each.otherBrokers().equals(others))) {
      return partitions.stream().allMatch(each -> brokers.containsAll(each.otherBrokers()))
          ? "Which broker differs depends on the partition."
          : differ + "the other compared replicas.";
    }
    return differ
        + Phrases.brokers(others)
        + (others.size() > 1 && partitions.stream().allMatch(PartitionDifference::doOthersAgree)
            ? ", which agree with each other."
            : ".");
  }
}
