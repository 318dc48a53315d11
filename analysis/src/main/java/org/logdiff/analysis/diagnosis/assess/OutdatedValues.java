package org.logdiff.analysis.diagnosis.assess;

import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * Finds the disputed values that a later record has replaced, although no replica has that record
 * any more. A cleaner removes a committed value only for a later record of its key. So if such a
 * key exists, only its application knows the current value. A replica that may have lost the value
 * with a range of its log shows no such removal.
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

  /** The findings that the loss of a range on a replica would explain. */
  public static List<Finding> ofLostRange(Assessment partition, AssessedReplica replica) {
    return partition.allFindings().stream()
        .filter(finding ->
            faultsOf(finding, replica.name())
                .anyMatch(fault -> fault.event() == LifeEvent.LOST_SEGMENT))
        .toList();
  }

  /** By any possible cause of the finding. */
  private static Stream<Fault> faultsOf(Finding finding, String replica) {
    boolean isOwn = replica.equals(finding.replica());
    return Stream.concat(
        Stream.ofNullable(isOwn ? finding.fault() : null),
        finding.readings().stream()
            .filter(cause -> cause.replica() == null ? isOwn : replica.equals(cause.replica()))
            .flatMap(cause -> cause.faults().stream()));
  }

  /** Whether the replica's value of the key is outdated, unless another replica has lost it. */
  boolean mayHave(Disputes.Key key, int replica) {
    return has(key, replica, any -> false);
  }

  /**
   * Whether the replica has a committed value of the key that another one has compacted away.
   *
   * @param mayHaveLost for a replica, whether its lack of the value proves no compaction
   */
  public boolean has(Disputes.Key key, int replica, IntPredicate mayHaveLost) {
    long offset = key.committed().get(replica).valueOffset();
    boolean isLatest = key.committed().stream().allMatch(each -> each.offset() <= offset);
    boolean isReplaced = false;
    for (int r = 0; offset >= 0 && r < replicas.size(); r++) {
      Disputes.Last other = key.committed().get(r);
      if (proven.get(r) && other.offset() == offset) {
        return false;
      }
      isReplaced |=
          witnesses.get(r)
              && !(isLatest && mayHaveLost.test(r))
              && other.offset() < 0
              && key.open().get(r).offset() != offset
              && DifferingValues.covers(replicas.get(r), offset);
    }
    return isReplaced;
  }
}
