package org.logdiff.analysis.assess;

import java.util.BitSet;
import java.util.List;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * Finds the disputed values that a later record has replaced, although no replica has that record
 * any more. A cleaner removes a committed value only for a later record of its key. So if such a
 * key exists, only its application knows the current value.
 */
public final class OutdatedValues {
  private final List<ReplicaSummary> replicas;

  /** The replicas whose cleaners knew which records were aborted. */
  private final BitSet witnesses = new BitSet();

  private final BitSet proven = new BitSet();

  public OutdatedValues(Assessment partition) {
    replicas = partition.facts().replicas();
    boolean mayBeTruncated = partition.wasTruncatedByElection();
    for (int r = 0; r < replicas.size(); r++) {
      AssessedReplica replica = partition.replicas().get(r);
      witnesses.set(r, mayBeTruncated || !partition.lacksMarker(replica));
      proven.set(r, !mayBeTruncated && replica.is(ReplicaState.CORRECT));
    }
  }

  /** Whether the replica has a committed value of the key that another one has compacted away. */
  public boolean has(Disputes.Key key, int replica) {
    long offset = key.committed().get(replica).valueOffset();
    boolean isReplaced = false;
    for (int r = 0; offset >= 0 && r < replicas.size(); r++) {
      Disputes.Last other = key.committed().get(r);
      if (proven.get(r) && other.offset() == offset) {
        return false;
      }
      isReplaced |=
          witnesses.get(r)
              && other.offset() < 0
              && key.open().get(r).offset() != offset
              && DifferingValues.covers(replicas.get(r), offset);
    }
    return isReplaced;
  }
}
