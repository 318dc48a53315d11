package org.logdiff.analysis.diagnosis.assess;

import java.util.BitSet;
import java.util.List;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * Which replicas have a value for the disputed keys. That follows from the records alone, and so
 * holds under every cause.
 */
public final class DifferingValues {
  private DifferingValues() {}

  /** The replicas that have a value for at least one of some keys. */
  public static List<AssessedReplica> holders(
      List<AssessedReplica> replicas, List<Disputes.Key> keys) {
    BitSet holders = new BitSet();
    for (Disputes.Key key : keys) {
      for (int r = 0; r < replicas.size(); r++) {
        if (key.hasValueOn(r)) {
          holders.set(r);
        }
      }
    }
    return holders.stream().mapToObj(replicas::get).toList();
  }

  /** The number of keys on which the logs of a partition differ. */
  public static int count(Assessment partition) {
    return partition.disputes().keys().size();
  }

  /** Whether an offset lies within a replica's log. */
  public static boolean covers(ReplicaSummary replica, long offset) {
    return replica.logStartOffset() != null
        && replica.logEndOffset() != null
        && replica.logStartOffset() <= offset
        && offset < replica.logEndOffset();
  }
}
