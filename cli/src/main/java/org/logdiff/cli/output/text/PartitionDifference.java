package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.analysis.assess.Disputes;
import org.logdiff.analysis.assess.FollowerReads;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.KindTable;

/**
 * How the replicas of one partition differ. The counts follow from the records, and so hold under
 * every cause.
 *
 * @param brokers the replicas that the findings blame, or else those that have the disputed values
 * @param doOthersAgree whether the other replicas have the same value for each key
 */
record PartitionDifference(
    Assessment partition,
    List<PlacedFinding> findings,
    List<String> brokers,
    Map<KeyDifference, Long> keyCounts,
    boolean doOthersAgree) {

  /** What some replicas have for a key, compared with the others. */
  enum Kind {
    EXTRA,
    ABSENT,
    OTHER_VALUE,
    /** The committed values agree, but a transaction that has ended elsewhere is open here. */
    IN_OPEN_TRANSACTION
  }

  record KeyDifference(List<String> brokers, Kind kind) {}

  /** Whether consumers are affected now, from the surest yes to no. */
  enum Present {
    STUCK,
    AFFECTED,
    PROBABLY_AFFECTED,
    PERHAPS_AFFECTED,
    NOT_AFFECTED;

    Present graver(Present other) {
      return compareTo(other) <= 0 ? this : other;
    }
  }

  /**
   * @param findings of one partition
   */
  static PartitionDifference of(List<PlacedFinding> findings) {
    Assessment partition = findings.get(0).assessment();
    List<String> names = partition.replicas().stream().map(AssessedReplica::name).toList();
    List<Disputes.Key> keys = partition.disputes().keys();
    List<String> blamed = PlacedFinding.replicas(findings);
    List<String> brokers =
        (blamed.isEmpty()
                ? DifferingValues.holders(partition.replicas(), keys).stream()
                    .map(AssessedReplica::name)
                : blamed.stream())
            .sorted()
            .toList();
    Map<KeyDifference, Long> counts = new LinkedHashMap<>();
    boolean doOthersAgree =
        !partition.hasGaps()
            && partition.lacking().stream().allMatch(each -> brokers.contains(each.name()));
    for (Disputes.Key key : keys) {
      Set<Long> others = new HashSet<>();
      for (int r = 0; r < names.size(); r++) {
        if (!brokers.contains(names.get(r))) {
          others.add(key.committed().get(r).valueOffset());
        }
      }
      doOthersAgree &= others.size() == 1;
      counts.merge(
          differenceIn(key, names, others.size() == 1 ? others.iterator().next() : -1),
          1L,
          Long::sum);
    }
    return new PartitionDifference(partition, findings, brokers, counts, doOthersAgree);
  }

  /**
   * @param usualOffset of the value with which each replica's is compared; -1 for no value
   */
  private static KeyDifference differenceIn(
      Disputes.Key key, List<String> names, long usualOffset) {
    List<String> differing = new ArrayList<>();
    List<String> open = new ArrayList<>();
    Set<Long> offsets = new HashSet<>();
    for (int r = 0; r < names.size(); r++) {
      long offset = key.committed().get(r).valueOffset();
      offsets.add(offset);
      if (offset != usualOffset) {
        differing.add(names.get(r));
      }
      if (key.open().get(r).offset() >= 0) {
        open.add(names.get(r));
      }
    }
    if (offsets.size() == 1) {
      return open.isEmpty()
          ? new KeyDifference(names, Kind.OTHER_VALUE)
          : new KeyDifference(open, Kind.IN_OPEN_TRANSACTION);
    }
    offsets.remove(-1L);
    return new KeyDifference(
        differing,
        offsets.size() > 1 ? Kind.OTHER_VALUE : usualOffset < 0 ? Kind.EXTRA : Kind.ABSENT);
  }

  private static boolean isStuck(PlacedFinding placed) {
    return KindMeaning.of(placed.finding()) == KindMeaning.MISSED
        && Symptom.stuckAt(placed.finding()).isPresent();
  }

  /** False if more keys differ than were counted. */
  boolean isCountExact() {
    return partition.facts().comparison().differingKeys().notListed() == 0;
  }

  List<String> otherBrokers() {
    return partition.replicas().stream()
        .map(AssessedReplica::name)
        .filter(name -> !brokers.contains(name))
        .sorted()
        .toList();
  }

  Present present() {
    return findings.stream().map(this::present).min(Comparator.naturalOrder()).orElseThrow();
  }

  private Present present(PlacedFinding placed) {
    if (partition.unseen().includeLeader() && !placed.isServedNow()) {
      return Present.PERHAPS_AFFECTED;
    }
    if (partition.placement().isOffline() || KindMeaning.of(placed.finding()).isOfReplicaBehind()) {
      return Present.NOT_AFFECTED;
    }
    if (!placed.isLoss()) {
      return Present.PERHAPS_AFFECTED;
    }
    if (Symptom.of(placed) == Symptom.NONE_SEEN) {
      return Present.NOT_AFFECTED;
    }
    if (placed.isServedNow()) {
      return isStuck(placed) ? Present.STUCK : whileServed(placed);
    }
    return isLeaderCompared() && placed.isReadAsFollower() == FollowerReads.Answer.NO
        ? Present.NOT_AFFECTED
        : Present.PERHAPS_AFFECTED;
  }

  /** A marker can be missing for certain, and the replica still have the right outcome. */
  private Present whileServed(PlacedFinding placed) {
    if (keyCounts.isEmpty() && Symptom.of(placed) == Symptom.WRONG_OUTCOME) {
      return Present.PERHAPS_AFFECTED;
    }
    boolean isOutcomeOpen =
        KindTable.of(placed.finding()).lack().isMarker() && partition.correct().isEmpty();
    return isOutcomeOpen || placed.isEffectOnlyProbable()
        ? Present.PROBABLY_AFFECTED
        : Present.AFFECTED;
  }

  /** The end of the sentence that calls consumers perhaps affected. */
  String whyPerhaps() {
    if (!partition.placement().isKnown()) {
      return ", whose leaders are unknown";
    }
    if (!isLeaderCompared()) {
      return ", whose leaders were not compared";
    }
    return findings.stream()
            .allMatch(each -> each.isReadAsFollower() == FollowerReads.Answer.UNKNOWN)
        ? " (on followers, with client.rack)"
        : "";
  }

  private boolean isLeaderCompared() {
    return partition.replicas().stream()
        .anyMatch(each -> partition.placement().isLeader(each.broker()));
  }
}
