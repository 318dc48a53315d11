package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.DifferingValues;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;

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
    return Present.of(findings);
  }

  /** The end of the sentence that calls consumers perhaps affected. */
  String whyPerhaps() {
    if (!partition.placement().isKnown()) {
      return ", whose leaders are unknown";
    }
    if (!Present.isLeaderCompared(partition)) {
      return ", whose leaders were not compared";
    }
    return findings.stream()
            .allMatch(each -> each.isReadAsFollower() == FollowerReads.Answer.UNKNOWN)
        ? " (on followers, with client.rack)"
        : "";
  }
}
