package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.DifferingValues;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.assess.ReplicaStates;
import org.logdiff.analysis.diagnosis.assess.TooFewOffsets;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;

/**
 * Why the replicas of an {@link IncidentAccount} differ, and how far the files prove that.
 *
 * @param isOnlyBroker whether the sentence before has named just these brokers
 */
record IncidentCause(List<PartitionDifference> partitions, Predicate<List<String>> isOnlyBroker) {
  private static final int MOST_BROKERS = 3;

  /** How the other replicas may have lost values instead. */
  private enum Way {
    LOST_SEGMENT("with a segment file"),
    MARKER_LOST_ON_ALL("through a transaction marker that all replicas had lost"),
    UNCLEAN_ELECTION("in an unclean leader election"),
    MISSED_MARKER("by missing a transaction marker");

    private final String words;

    Way(String words) {
      this.words = words;
    }
  }

  /** Names some brokers at the beginning of a sentence. */
  String subject(List<String> brokers) {
    return isOnlyBroker.test(brokers) ? "It" : Phrases.brokers(brokers);
  }

  boolean isProven() {
    return PlacedFinding.areProven(findings());
  }

  /** The markers that a replica lacks under every cause, and the values that markers have cost. */
  List<String> provenMarkers() {
    List<String> sentences = new ArrayList<>();
    List<PlacedFinding> lacked = new ArrayList<>();
    for (MissedRecords each :
        MissedRecords.byBroker(losses().stream().filter(IncidentCause::isProvenMarker).toList())) {
      if (each.mayBeReopened()) {
        sentences.add(each.inShort());
      } else {
        lacked.addAll(each.findings());
      }
    }
    if (!lacked.isEmpty()) {
      sentences.add(0, markers(lacked));
    }
    removedValues()
        .ifPresent(words ->
            sentences.add(
                sentences.isEmpty()
                    ? words
                    : sentences.remove(sentences.size() - 1) + " " + words));
    return sentences;
  }

  private Optional<String> removedValues() {
    return RemovedValues.of(losses())
        .map(values -> {
          List<String> brokers = PlacedFinding.replicas(values.findings());
          List<String> where = PlacedFinding.partitions(values.findings());
          return (isOnlyBroker.test(brokers)
                  ? "Its cleaner has "
                  : "Compaction on " + Phrases.brokers(brokers) + " has ")
              + values.inWords()
              + (partitions.size() == 1 ? "" : " in " + oneOrCount(where))
              + ".";
        });
  }

  private static boolean isProvenMarker(PlacedFinding placed) {
    return KindTable.of(placed.finding()).lack().isMarker()
        && PlacedFinding.areProven(List.of(placed))
        && !MissedKinds.mayBeTombstone(placed.finding());
  }

  private String markers(List<PlacedFinding> lacked) {
    List<String> brokers = PlacedFinding.replicas(lacked);
    PlacedFinding example =
        lacked.stream()
            .filter(each -> each.isServedNow() && Symptom.stuckAt(each.finding()).isPresent())
            .findFirst()
            .orElse(lacked.get(0));
    long count = PlacedFinding.count(lacked);
    String marker =
        new LossWords(Loss.ofOnly(example).orElseThrow(), null).missingIn(example.partition());
    boolean areAll = !PlacedFinding.areUnlistedAmong(lacked);
    return "%s %s %s."
        .formatted(
            subject(brokers),
            brokers.size() == 1 ? "lacks" : "lack",
            count == 1 && areAll
                ? marker
                : "%s%s, such as %s"
                    .formatted(
                        areAll ? "" : "at least ",
                        Figures.count(count, "transaction marker"),
                        marker));
  }

  /** The rest of the cause, in sentences that state a doubt only once. */
  String inWords(Room room, boolean isBelowRows) {
    List<PlacedFinding> rest = losses().stream().filter(each -> !isProvenMarker(each)).toList();
    List<PlacedFinding> proven =
        rest.stream().filter(each -> PlacedFinding.areProven(List.of(each))).toList();
    List<String> sentences = new ArrayList<>();
    if (!proven.isEmpty() && !isBelowRows) {
      sentences.add(
          subject(PlacedFinding.replicas(proven))
              + (isProven()
                      && proven.stream()
                          .map(PlacedFinding::finding)
                          .anyMatch(FindingCertainty::isOnlyMostLikely)
                  ? " most likely"
                  : "")
              + " missed "
              + counted(proven)
              + ".");
    }
    sentences.add(
        isProven()
            ? new MissedRecords(losses()).whoIsCorrect()
            : doubt(!proven.isEmpty(), room, isBelowRows));
    if (!room.isTight() && byBroker().size() <= MOST_BROKERS) {
      byBroker().stream()
          .filter(each -> each.outages().isPresent())
          .map(MissedRecords::outageInShort)
          .forEach(sentences::add);
    }
    return String.join(" ", sentences);
  }

  /** Beside probable losses, the words show which of the keys that differ are meant. */
  private String counted(List<PlacedFinding> losses) {
    boolean areTombstones =
        losses.stream().allMatch(each -> MissedKinds.choice(each.finding()).isEmpty());
    long count = PlacedFinding.count(losses);
    List<String> where = PlacedFinding.partitions(losses);
    boolean isInSome = !isProven() && where.size() < partitions.size();
    return (PlacedFinding.areUnlistedAmong(losses) ? "at least " : "")
        + (!isProven() && !isInSome
            ? count + " of their tombstones" + (areTombstones ? "" : " or markers")
            : areTombstones
                ? Figures.count(count, "tombstone")
                : Figures.count(count, "tombstone or marker", "tombstones or markers"))
        + (isInSome ? " in " + oneOrCount(where) : "");
  }

  private static String oneOrCount(List<String> partitions) {
    return partitions.size() == 1 ? partitions.get(0) : partitions.size() + " partitions";
  }

  private String doubt(boolean isAnyProven, Room room, boolean isBelowRows) {
    List<PlacedFinding> open =
        findings().stream().filter(each -> !PlacedFinding.areProven(List.of(each))).toList();
    List<PlacedFinding> tooMany =
        open.stream()
            .filter(
                each -> !each.isLoss() && TooFewOffsets.proof(List.of(each.finding())).isPresent())
            .toList();
    if (!tooMany.isEmpty()) {
      return notAllDeleted(tooMany);
    }
    if (open.stream().map(PlacedFinding::finding).allMatch(ReplicaStates::isProbableOnlyByCopy)) {
      return "A copy that was made while the log cleaner worked can look the same, so a new copy would settle it.";
    }
    List<PlacedFinding> probable = open.stream().filter(PlacedFinding::isLoss).toList();
    String how =
        room == Room.AMPLE
            ? " " + rivals(open)
            : ways(open).contains(Way.LOST_SEGMENT) ? " " + Way.LOST_SEGMENT.words : "";
    if (probable.isEmpty()) {
      long keys =
          partitions.stream().mapToLong(each -> DifferingValues.count(each.partition())).sum();
      return (losses().isEmpty() || keys == 1 ? "Either" : "For some keys, either")
          + " a replica missed a deletion"
          + (open.stream().anyMatch(each -> MissedKinds.mayBeSkippedTombstone(each.finding()))
              ? ", which its cleaner can do without an outage (KAFKA-21410)"
              : "")
          + ", or the other replicas lost values"
          + how
          + ".";
    }
    if (isBelowRows) {
      return "The files do not rule out that another replica lost values" + how + ".";
    }
    List<String> undecided =
        PlacedFinding.partitions(open.stream().filter(each -> !each.isLoss()).toList());
    return (isAnyProven
            ? "More are probably missing"
            : subject(PlacedFinding.replicas(probable)) + " probably missed " + kinds(probable))
        + (undecided.isEmpty()
            ? (isAnyProven ? "." : ", but the files do not prove that.")
            : ", but in " + oneOrCount(undecided) + " either side may be wrong.");
  }

  private static String kinds(List<PlacedFinding> losses) {
    return Words.and(
        losses.stream()
            .map(each ->
                KindTable.of(each.finding()).lack().isMarker()
                    ? "transaction markers"
                    : "tombstones")
            .distinct()
            .sorted()
            .toList());
  }

  private List<MissedRecords> byBroker() {
    return losses().stream()
        .collect(
            Collectors.groupingBy(
                each -> each.finding().replica(), TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(MissedRecords::new)
        .toList();
  }

  private String notAllDeleted(List<PlacedFinding> findings) {
    List<String> names = PlacedFinding.partitions(findings);
    String proof = TooFewOffsets.proof(List.of(findings.get(0).finding())).orElseThrow();
    return (partitions.size() == 1 ? Words.capital(proof) : "In " + names.get(0) + ", " + proof)
        + (names.size() == 1
            ? ""
            : " (likewise in " + Phrases.partitions(names.subList(1, names.size())) + ")")
        + ". The other replicas may have lost live values "
        + rivals(findings)
        + ".";
  }

  private static String rivals(List<PlacedFinding> findings) {
    return ways(findings).stream()
        .map(way -> way.words)
        .reduce((one, other) -> one + ", or " + other)
        .orElse("in a way that the files do not show");
  }

  private static List<Way> ways(List<PlacedFinding> findings) {
    return findings.stream()
        .map(PlacedFinding::finding)
        .flatMap(each ->
            each.readings().stream()
                .filter(
                    cause -> cause.replica() != null && !cause.replica().equals(each.replica())))
        .flatMap(cause -> way(cause).stream())
        .distinct()
        .sorted()
        .toList();
  }

  private static Optional<Way> way(Reading cause) {
    if (cause.faults().stream().anyMatch(fault -> fault.event() == LifeEvent.LOST_SEGMENT)) {
      return Optional.of(Way.LOST_SEGMENT);
    }
    if (cause.faults().stream().anyMatch(fault -> fault.event() == LifeEvent.TAIL_CUT_OFF)) {
      return Optional.of(Way.UNCLEAN_ELECTION);
    }
    if (cause.faults().stream().anyMatch(fault -> fault.event() == LifeEvent.NO_LEADER)) {
      return Optional.of(Way.MARKER_LOST_ON_ALL);
    }
    return Optional.of(Way.MISSED_MARKER)
        .filter(any -> KindTable.of(cause.kind()).lack().isMarker());
  }

  /**
   * What the files show of each broker's outage, for the forms that have more room than a screen.
   */
  Optional<String> times() {
    if (losses().isEmpty()) {
      return Optional.empty();
    }
    List<MissedRecords> byBroker = byBroker();
    boolean areOutagesNamed = byBroker.size() <= MOST_BROKERS;
    return Stream.concat(
            byBroker.stream()
                .filter(each -> !areOutagesNamed || each.outages().isEmpty())
                .map(MissedRecords::outageInShort),
            LeaderFact.asOfMs(losses())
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
