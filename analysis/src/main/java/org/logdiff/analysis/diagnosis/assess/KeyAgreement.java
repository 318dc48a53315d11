package org.logdiff.analysis.diagnosis.assess;

import java.util.Comparator;
import java.util.List;

/** Which replicas agree on all disputed keys, from one pass over those keys. */
final class KeyAgreement {
  private final List<AssessedReplica> replicas;

  /** By a source and another replica, whether the two differ even after the other has caught up. */
  private final boolean[][] differs;

  private final boolean[] hasOutdatedValue;

  KeyAgreement(Assessment partition) {
    replicas = partition.replicas();
    differs = new boolean[replicas.size()][replicas.size()];
    hasOutdatedValue = new boolean[replicas.size()];
    OutdatedValues outdated = new OutdatedValues(partition);
    for (Disputes.Key key : partition.disputes().keys()) {
      for (int source = 0; source < replicas.size(); source++) {
        hasOutdatedValue[source] |= outdated.mayHave(key, source);
        Disputes.Last own = key.committed().get(source);
        for (int other = 0; other < replicas.size(); other++) {
          Long end = replicas.get(other).logEndOffset();
          differs[source][other] |=
              own.valueOffset() != key.committed().get(other).valueOffset()
                  && (end == null || own.offset() < end);
        }
      }
    }
  }

  boolean hasOutdatedValue(AssessedReplica replica) {
    return hasOutdatedValue[replicas.indexOf(replica)];
  }

  boolean differ(AssessedReplica source, AssessedReplica other) {
    return differs[replicas.indexOf(source)][replicas.indexOf(other)];
  }

  /** The most replicas that agree with each other. In a tie, those with the leader win. */
  List<AssessedReplica> majorityOf(List<AssessedReplica> some, Placement placement) {
    return some.stream()
        .map(source -> some.stream().filter(other -> !differ(source, other)).toList())
        .max(
            Comparator.<List<AssessedReplica>>comparingInt(List::size)
                .thenComparing(alike ->
                    alike.stream().map(AssessedReplica::broker).anyMatch(placement::isLeader)))
        .orElseThrow();
  }
}
