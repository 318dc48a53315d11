package org.logdiff.cli.output.text;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.analysis.assess.Disputes;
import org.logdiff.analysis.assess.FollowerReads;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.KindTable;

/**
 * How the replicas of one partition differ. The kind and the count follow from the records, and so
 * hold under every cause.
 *
 * @param brokers the replicas that the findings blame, or else those that have the disputed values
 * @param doOthersAgree whether the other replicas have the same value for each key
 */
record PartitionDifference(
    Assessment partition,
    List<PlacedFinding> findings,
    List<String> brokers,
    Kind kind,
    boolean doOthersAgree) {
  /** A partition has the first kind that fits. */
  enum Kind {
    STUCK,
    OTHER_VALUES,
    ABSENT_KEYS,
    EXTRA_KEYS,
    BEHIND,
    NO_KEY_YET
  }

  /** Whether consumers are affected now, from the surest yes to no. */
  enum Present {
    STUCK,
    AFFECTED,
    PROBABLY_AFFECTED,
    PERHAPS_AFFECTED,
    NOT_AFFECTED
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
    Set<Kind> kinds = EnumSet.of(Kind.NO_KEY_YET);
    if (findings.stream().anyMatch(PartitionDifference::isStuck)) {
      kinds.add(Kind.STUCK);
    }
    if (findings.stream().anyMatch(each -> KindMeaning.of(each.finding()).isOfReplicaBehind())) {
      kinds.add(Kind.BEHIND);
    }
    boolean doOthersAgree =
        !partition.hasGaps()
            && partition.lacking().stream().allMatch(each -> brokers.contains(each.name()));
    for (Disputes.Key key : keys) {
      Set<Long> own = new HashSet<>();
      Set<Long> others = new HashSet<>();
      for (int r = 0; r < names.size(); r++) {
        (brokers.contains(names.get(r)) ? own : others).add(key.committed().get(r).valueOffset());
      }
      doOthersAgree &= others.size() == 1;
      kinds.add(kindOf(own, others));
    }
    return new PartitionDifference(
        partition, findings, brokers, Collections.min(kinds), doOthersAgree);
  }

  /** By the offsets of a key's values, with -1 for none. */
  private static Kind kindOf(Set<Long> own, Set<Long> others) {
    if (Stream.concat(own.stream(), others.stream())
            .filter(offset -> offset >= 0)
            .distinct()
            .count()
        > 1) {
      return Kind.OTHER_VALUES;
    }
    return others.stream().anyMatch(offset -> offset >= 0) ? Kind.ABSENT_KEYS : Kind.EXTRA_KEYS;
  }

  private static boolean isStuck(PlacedFinding placed) {
    return KindMeaning.of(placed.finding()) == KindMeaning.MISSED
        && Symptom.stuckAt(placed.finding()).isPresent();
  }

  long keys() {
    return DifferingValues.count(partition);
  }

  /** False if more keys differ than were counted. */
  boolean isCountExact() {
    return partition.facts().comparison().differingKeys().notListed() == 0;
  }

  boolean mayHaveOtherReplicas() {
    return partition.unseen().exist() || partition.unseen().areLikely();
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
    if (kind == Kind.NO_KEY_YET && Symptom.of(placed) == Symptom.WRONG_OUTCOME) {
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
      return ", whose leaders the files do not show";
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
