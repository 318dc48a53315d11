package org.logdiff.analysis.evidence.witness;

import java.util.List;
import java.util.Optional;
import org.logdiff.format.KafkaUuid;

/**
 * A partition after a change, as the controller noted it.
 *
 * @param leader node id, -1 for none
 * @param replicas node ids, the preferred leader first
 * @param isr node ids of the in-sync replicas
 * @param isUnclean whether the leader was elected from outside the ISR and has not recovered yet
 * @param eligibleLeaderReplicas node ids outside the ISR that may be elected cleanly (KIP-966)
 * @param directories the log dir of each replica, by id; empty before Kafka 3.7
 * @param partitionEpoch rises by one with each change; -1 if unknown
 * @param lastKnownElr while the partition has no leader, Kafka keeps its last leader here
 */
public record PartitionEvent(
    Kind kind,
    RecordPoint at,
    int leader,
    int leaderEpoch,
    List<Integer> replicas,
    List<Integer> isr,
    boolean isUnclean,
    List<Integer> eligibleLeaderReplicas,
    List<KafkaUuid> directories,
    int partitionEpoch,
    List<Integer> lastKnownElr) {
  public PartitionEvent {
    replicas = List.copyOf(replicas);
    isr = List.copyOf(isr);
    eligibleLeaderReplicas = List.copyOf(eligibleLeaderReplicas);
    directories = List.copyOf(directories);
    lastKnownElr = List.copyOf(lastKnownElr);
  }

  /** What the record is. */
  public enum Kind {
    CREATED,
    CHANGED,
    /** The state in a snapshot: it came about some time before. */
    SNAPSHOT
  }

  /** Milliseconds by the controller's clock. */
  public long timestampMs() {
    return at.timestampMs();
  }

  /** Whether a node should hold a replica but is not in the ISR. */
  public boolean isOutOfSync(int nodeId) {
    return replicas.contains(nodeId) && !isr.contains(nodeId);
  }

  /**
   * The log dir that a node's replica is assigned to. Empty if unknown, as with the ids that {@code
   * DirectoryId} reserves.
   */
  public Optional<KafkaUuid> directoryOf(int nodeId) {
    int at = replicas.indexOf(nodeId);
    return at < 0 || directories.size() != replicas.size()
        ? Optional.empty()
        : Optional.of(directories.get(at)).filter(id -> id.mostSignificantBits() != 0);
  }
}
