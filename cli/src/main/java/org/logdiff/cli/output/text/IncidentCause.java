package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.TooFewOffsets;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Words;

/** Why the replicas of an {@link IncidentAccount} differ, and how far the files prove that. */
record IncidentCause(List<PartitionDifference> partitions) {
  private static final int MOST_BROKERS = 3;

  boolean isProven() {
    return PlacedFinding.areProven(findings());
  }

  /** Sentences. */
  String inWords() {
    if (isProven()) {
      List<MissedRecords> brokers = MissedRecords.byBroker(losses());
      return (brokers.size() > MOST_BROKERS
              ? missed(losses()) + "."
              : brokers.stream().map(MissedRecords::inShort).collect(Collectors.joining(" ")))
          + " "
          + new MissedRecords(losses()).whoIsCorrect();
    }
    List<String> sentences = new ArrayList<>();
    List<PlacedFinding> probable =
        losses().stream().filter(each -> !PlacedFinding.areProven(List.of(each))).toList();
    if (!probable.isEmpty()) {
      sentences.add("Most likely, " + missed(partitions.size() == 1 ? probable : losses()) + ".");
    } else if (!losses().isEmpty()) {
      sentences.add(missed(losses()) + ".");
    }
    List<PlacedFinding> undecided = findings().stream().filter(each -> !each.isLoss()).toList();
    if (!undecided.isEmpty()) {
      Map<Boolean, List<PlacedFinding>> byCount =
          undecided.stream()
              .collect(
                  Collectors.partitioningBy(
                      each -> TooFewOffsets.proof(List.of(each.finding())).isPresent()));
      if (!byCount.get(true).isEmpty()) {
        sentences.add(notAllDeleted(byCount.get(true)));
      }
      if (!byCount.get(false).isEmpty()) {
        sentences.add(undecided(byCount.get(false), sentences.isEmpty()));
      }
    } else if (partitions.size() == 1) {
      sentences.add("Less likely, another replica lost values " + rivals(probable) + ".");
    } else {
      long proven =
          partitions.stream().filter(each -> PlacedFinding.areProven(each.findings())).count();
      sentences.add(
          (proven == 0
                  ? "The files do not prove that"
                  : "The files prove that for only "
                      + Phrases.count(proven, "partition", "partitions"))
              + (partitions.stream()
                      .map(PartitionDifference::partition)
                      .anyMatch(each -> each.keyRepair().isPresent() && !each.isInternal())
                  ? ", so the owners decide the keys."
                  : "."));
    }
    return String.join(" ", sentences);
  }

  private String notAllDeleted(List<PlacedFinding> findings) {
    List<String> names = PlacedFinding.partitions(findings);
    String proof = TooFewOffsets.proof(List.of(findings.get(0).finding())).orElseThrow();
    return (partitions.size() == 1 ? Phrases.capital(proof) : "In " + names.get(0) + ", " + proof)
        + (names.size() == 1
            ? ""
            : " (likewise in " + Phrases.partitions(names.subList(1, names.size())) + ")")
        + ". The other replicas may have lost live values "
        + rivals(findings)
        + ".";
  }

  private String undecided(List<PlacedFinding> findings, boolean isAll) {
    List<String> names = PlacedFinding.partitions(findings);

    return (isAll
            ? "Either"
            : partitions.size() == 1
                ? "For other keys, either"
                : "In " + Phrases.partitions(names) + ", either")
        + " a replica missed a deletion, or the other replicas lost values "
        + rivals(findings)
        + ".";
  }

  private static String missed(List<PlacedFinding> losses) {
    List<String> brokers = PlacedFinding.replicas(losses);
    long markers =
        PlacedFinding.count(
            losses.stream()
                .filter(each -> KindTable.of(each.finding()).lack().isMarker())
                .toList());
    long tombstones = PlacedFinding.count(losses) - markers;
    List<String> records = new ArrayList<>();
    if (tombstones > 0) {
      records.add(tombstones == 1 ? "a tombstone" : "tombstones");
    }
    if (markers > 0) {
      records.add(markers == 1 ? "a transaction marker" : "transaction markers");
    }
    return Phrases.brokers(brokers)
        + " missed "
        + Words.and(records)
        + OutageTimes.of(losses.stream().map(PlacedFinding::finding).toList())
            .filter(any -> brokers.size() == 1)
            .map(" while it was out of the ISR "::concat)
            .orElse("");
  }

  private static String rivals(List<PlacedFinding> findings) {
    List<String> ways =
        findings.stream()
            .map(PlacedFinding::finding)
            .flatMap(
                each ->
                    each.readings().stream()
                        .filter(
                            cause ->
                                cause.replica() != null && !cause.replica().equals(each.replica())))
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
    if (cause.faults().stream().anyMatch(fault -> fault.event() == LifeEvent.NO_LEADER)) {
      return Optional.of("through a transaction marker that all replicas had lost");
    }
    return Optional.of("by missing a transaction marker")
        .filter(any -> KindTable.of(cause.kind()).lack().isMarker());
  }

  /**
   * What the files show of each broker's outage, for the forms that have more room than a screen.
   */
  Optional<String> times() {
    if (losses().isEmpty()) {
      return Optional.empty();
    }
    Collection<List<PlacedFinding>> byBroker =
        losses().stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.finding().replica(), TreeMap::new, Collectors.toList()))
            .values();
    boolean areOutagesNamed = byBroker.size() <= (isProven() ? MOST_BROKERS : 1);
    return Stream.concat(
            byBroker.stream()
                .map(MissedRecords::new)
                .filter(each -> !areOutagesNamed || each.outages().isEmpty())
                .map(MissedRecords::outageInShort),
            new MissedRecords(losses())
                    .leadersAsOfMs()
                    .map(ms -> "The evidence is from " + Times.readable(ms) + ".")
                    .stream())
        .reduce((one, other) -> one + " " + other);
  }

  private List<PlacedFinding> findings() {
    return partitions.stream().flatMap(each -> each.findings().stream()).toList();
  }

  private List<PlacedFinding> losses() {
    return findings().stream().filter(PlacedFinding::isLoss).toList();
  }
}
