package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.DifferingValues;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.Summary.Paragraph;

/**
 * The one account of a comparison's missed records and disputed keys, if they are in many
 * partitions or their cause is not proven. It begins with the difference, which needs no history.
 */
public final class IncidentAccount {
  /** So many partitions fit a screen one by one only if each has a single loss. */
  private static final int SEVERAL_PARTITIONS = 3;

  private static final int PARTITIONS_NAMED = 2;
  private static final int MOST_KEY_LINES = 3;

  private final List<PartitionDifference> partitions;

  private final IncidentCause cause;

  private IncidentAccount(Map<Assessment, List<PlacedFinding>> taken) {
    partitions = taken.values().stream().map(PartitionDifference::of).toList();

    cause = new IncidentCause(partitions, this::isOnlyBroker);
  }

  static Optional<IncidentAccount> of(List<CauseParagraph> causes, Room room) {
    Map<Assessment, List<PlacedFinding>> taken =
        causes.stream()
            .filter(IncidentAccount::takes)
            .flatMap(each -> each.findings().stream())
            .collect(
                Collectors.groupingBy(
                    PlacedFinding::assessment, LinkedHashMap::new, Collectors.toList()));
    boolean isInDoubt =
        taken.entrySet().stream()
            .anyMatch(each ->
                !PlacedFinding.areProven(each.getValue())
                    && DifferingValues.count(each.getKey()) > 0
                    && each.getValue().stream()
                        .noneMatch(
                            placed -> placed.finding().detail().blame() == Blame.NO_CAUSE_FITS));
    boolean isLarge =
        taken.size() >= SEVERAL_PARTITIONS
            && taken.values().stream().mapToLong(PlacedFinding::count).sum() > SEVERAL_PARTITIONS;
    return isInDoubt || isLarge || (taken.size() > (room.isTight() ? 1 : 2) && room != Room.AMPLE)
        ? Optional.of(new IncidentAccount(taken))
        : Optional.empty();
  }

  static boolean takes(CauseParagraph cause) {
    return cause instanceof MissedRecords
        ? cause.urgency() != CauseParagraph.Urgency.WARNING
        : cause.findings().get(0).finding().kind() == FindingKind.DISPUTED_VALUE;
  }

  /** Whether it stands in place of the rows that identify each loss. */
  public boolean sumsUpPartitions() {
    return partitions.size() > 1;
  }

  boolean isProven() {
    return cause.isProven();
  }

  public Optional<String> times() {
    return cause.times();
  }

  /**
   * A sentence for the first line; empty if that of the gravest cause says it better.
   *
   * @param others by partition, the effect of the faults that have a paragraph of their own
   */
  Optional<String> present(Map<String, Present> others) {
    if (!sumsUpPartitions()) {
      return presentInDoubt();
    }
    Map<Present, List<String>> names = new EnumMap<>(Present.class);
    Map<String, Present> byPartition = new LinkedHashMap<>();
    partitions.forEach(each -> byPartition.put(each.partition().partition(), each.present()));
    others.forEach((name, present) -> byPartition.merge(name, present, Present::graver));
    byPartition.forEach(
        (name, present) -> names.computeIfAbsent(present, any -> new ArrayList<>()).add(name));
    names.remove(Present.NOT_AFFECTED);
    String why = names.size() == 1 && others.isEmpty() ? whyPerhaps() : "";
    if (names.containsKey(Present.PROBABLY_AFFECTED)
        && names.containsKey(Present.PERHAPS_AFFECTED)) {
      names.get(Present.PERHAPS_AFFECTED).addAll(names.remove(Present.PROBABLY_AFFECTED));
    }
    List<String> clauses = new ArrayList<>();
    names.forEach((present, own) ->
        clauses.add(
            Phrases.name(present).replace('_', ' ')
                + (clauses.isEmpty()
                    ? " now in " + named(present, own)
                    : " in " + own.size() + " more")));
    if (clauses.isEmpty()) {
      return presentInDoubt();
    }
    String last = clauses.remove(clauses.size() - 1);
    return Optional.of(
        "Consumers are "
            + (clauses.isEmpty() ? "" : String.join(", ", clauses) + ", and ")
            + last
            + why
            + ".");
  }

  private static String named(Present present, List<String> names) {
    return names.size() <= PARTITIONS_NAMED && present != Present.PERHAPS_AFFECTED
        ? Words.and(names)
        : present == Present.STUCK
            ? Words.some(names, 1)
            : Figures.count(names.size(), "partition");
  }

  /** That a replica differs, and whether it is read, is known even if its fault is not proven. */
  private Optional<String> presentInDoubt() {
    List<PlacedFinding> findings =
        partitions.stream().flatMap(each -> each.findings().stream()).toList();
    List<PlacedFinding> missed =
        findings.stream()
            .filter(each -> KindMeaning.of(each.finding()) == KindMeaning.MISSED)
            .toList();
    if (missed.isEmpty() || !missed.stream().allMatch(PlacedFinding::isEffectOnlyProbable)) {
      return Optional.empty();
    }
    List<String> served =
        PlacedFinding.replicas(missed.stream().filter(PlacedFinding::isServedNow).toList());
    if (!served.isEmpty()) {
      return Optional.of(
          "Happening now: consumers read " + Phrases.brokers(served) + ", whose keys differ.");
    }
    String who = Words.or(PlacedFinding.replicas(missed));
    return Optional.of(
        partitions.stream().allMatch(each -> each.present() == Present.NOT_AFFECTED)
            ? "Consumers will see different keys if " + who + " becomes the leader."
            : "Consumers see different keys whenever they read " + who + ".");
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

  /**
   * @param isBelowRows whether rows above it have identified each loss
   */
  Paragraph paragraph(boolean namesPartitions, Room room, boolean isBelowRows) {
    List<String> keys =
        sumsUpPartitions() && isProven()
            ? List.of() // the count of the losses is the only one
            : room == Room.LEAST && sumsUpPartitions()
                ? keysInShort()
                : new DifferingKeyLines(partitions, cause::subject)
                    .sentences(
                        room.isTight() ? 1 : MOST_KEY_LINES, sumsUpPartitions() || namesPartitions);
    List<String> points = new ArrayList<>(isBelowRows ? List.of() : cause.provenMarkers());
    if (!isBelowRows
        || (!doRowsCountAllKeys()
            && (!room.isTight()
                || !partitions.get(0).findings().stream().allMatch(PlacedFinding::isLoss)))) {
      points.addAll(keys);
    }
    String why = cause.inWords(room, isBelowRows);
    if (!sumsUpPartitions()) {
      points.add(why);
      return new Paragraph(String.join(" ", points));
    }
    if (keys.size() == 1) {
      points.set(points.size() - 1, (keys.get(0) + " " + why).strip());
    } else if (!why.isEmpty()) {
      points.add(why);
    }
    return new Paragraph(
        Style.PLAIN, room == Room.AMPLE || brokers().size() == 1 ? whoDiffers() : "", points);
  }

  private List<String> keysInShort() {
    long count =
        partitions.stream()
            .flatMap(each -> each.keyCounts().values().stream())
            .reduce(0L, Long::sum);
    return count == 0
        ? List.of()
        : List.of(
            (partitions.stream().allMatch(PartitionDifference::isCountExact) ? "" : "At least ")
                + Figures.count(count, "key differs.", "keys differ."));
  }

  private boolean doRowsCountAllKeys() {
    PartitionDifference only = partitions.get(0);
    return PlacedFinding.count(
            only.findings().stream()
                .filter(each -> KindTable.of(each.finding()).lack() == Lack.TOMBSTONE)
                .toList())
        == DifferingValues.count(only.partition());
  }

  private List<String> brokers() {
    return partitions.stream().flatMap(each -> each.brokers().stream()).distinct().toList();
  }

  /** The list below {@link #whoDiffers} does not repeat the name of the only such broker. */
  private boolean isOnlyBroker(List<String> names) {
    return sumsUpPartitions() && names.size() == 1 && names.equals(brokers());
  }

  private String whoDiffers() {
    List<String> brokers = brokers();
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
