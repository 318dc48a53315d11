package org.logdiff.analysis.assess;

import java.util.BitSet;
import java.util.List;
import org.logdiff.analysis.report.DifferingKeys;

/**
 * Which replicas have a value for the keys on which consumers disagree. That follows from the
 * records alone, and so holds under every cause.
 */
public final class DifferingValues {
  private DifferingValues() {}

  /** The names of the replicas that have a value for at least one of some keys. */
  static List<String> holders(List<AssessedReplica> replicas, List<DifferingKeys.Key> keys) {
    BitSet holders = new BitSet();
    for (DifferingKeys.Key key : keys) {
      for (int r = 0; r < replicas.size(); r++) {
        if (key.valueOffsets().get(r) >= 0) {
          holders.set(r);
        }
      }
    }
    return holders.stream().mapToObj(r -> replicas.get(r).name()).toList();
  }

  /** The number of keys on which consumers of a partition's replicas disagree. */
  public static int count(Assessment partition) {
    return partition.facts().comparison().differingKeys().listed().size();
  }

  /** The number of those keys that have a value on no replica but the {@link Assessment#wrong}. */
  public static long countOnlyOnWrong(Assessment partition) {
    List<String> wrong = partition.wrong().stream().map(AssessedReplica::name).toList();
    return partition.facts().comparison().differingKeys().listed().stream()
        .filter(key -> wrong.containsAll(holders(partition.replicas(), List.of(key))))
        .count();
  }
}
