package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Decides whether a replica's log is shorter than another only because the replica lags, or was
 * copied first.
 *
 * @param history of the partition's leaders and ISRs; empty if that is unknown
 */
public record FollowerLag(List<PartitionEvent> history) {
  /** What becomes of the offsets that another log has beyond a replica's end. */
  public enum Tail {
    /** The other log is not longer. */
    NONE,
    /** The other log begins with the replica's, which will fetch the rest or has done so since. */
    FETCHED,
    /** The same, unless the logs have diverged, which their leader epochs do not rule out. */
    PERHAPS_FETCHED,
    /**
     * The replica knows a later leader, or has stopped as the leader, so the other may truncate.
     */
    PERHAPS_TRUNCATED
  }

  /** The end of a log as it was read, since a running broker goes on writing. */
  public record End(
      Optional<Integer> nodeId, long logEndOffset, LeaderEpochs leaderEpochs, BrokerCopy copy) {
    public static End of(Replica replica) {
      return new End(
          replica.nodeId(), replica.logEndOffset(), replica.leaderEpochs(), replica.copy());
    }
  }

  Tail tailOf(Replica other, Replica own) {
    return tailOf(End.of(other), End.of(own));
  }

  public Tail tailOf(End other, End own) {
    if (other.logEndOffset() <= own.logEndOffset()) {
      return Tail.NONE;
    }
    int ownEpoch = own.leaderEpochs().latest().orElse(-1);
    int otherEpoch = other.leaderEpochs().latest().orElse(Integer.MAX_VALUE);
    if (ownEpoch > otherEpoch || (ownEpoch == otherEpoch && hasStoppedAsLeader(own, ownEpoch))) {
      return Tail.PERHAPS_TRUNCATED;
    }
    OptionalInt lastEpoch = own.leaderEpochs().epochAt(own.logEndOffset() - 1);
    return lastEpoch.isPresent()
            && lastEpoch.equals(other.leaderEpochs().epochAt(own.logEndOffset() - 1))
        ? Tail.FETCHED
        : Tail.PERHAPS_FETCHED;
  }

  /** Whether all longer logs continue a replica's, and no cleaner has been beyond its end. */
  public boolean canFetchAllOf(Replica replica, List<Replica> all) {
    return all.stream()
        .filter(other -> tailOf(other, replica) != Tail.NONE)
        .allMatch(other ->
            tailOf(other, replica) == Tail.FETCHED
                && other.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
                && other.cleanedTo().orElse(0) <= replica.logEndOffset());
  }

  private boolean hasStoppedAsLeader(End replica, int epoch) {
    return !replica.copy().mayHaveRun()
        && history.stream()
            .anyMatch(event ->
                event.leaderEpoch() == epoch
                    && replica.nodeId().equals(Optional.of(event.leader())));
  }

  /**
   * Whether a replica ends before others only because it was read or copied before them: it has
   * been in the ISR ever since, so nothing was committed, let alone cleaned, without it.
   *
   * @param isr the latest one; empty if that is unknown
   * @param metadataEnds where a broker's own copy of the metadata log ends; empty without one
   */
  public boolean wasReadEarlier(
      Replica replica,
      List<Replica> all,
      Optional<List<Integer>> isr,
      Function<Replica, OptionalLong> metadataEnds) {
    List<Replica> longer =
        all.stream().filter(other -> tailOf(other, replica) != Tail.NONE).toList();
    if (longer.isEmpty()) {
      return false;
    }
    if (replica.fetched().isPresent()) {
      return replica.fetched().get().wasInIsr();
    }
    Optional<Boolean> isInSync = isr.flatMap(nodes -> replica.nodeId().map(nodes::contains));
    if (history.isEmpty()) {
      return replica.copy().mayHaveRun()
          && isInSync.orElse(true)
          && longer.stream().allMatch(other -> mayHaveKeptUp(replica, other, isInSync.isPresent()));
    }
    // A dead broker's own copy of the metadata has it in the ISR for ever.
    if (!isInSync.orElse(false)
        || longer.stream().allMatch(other -> metadataEnds.apply(other).isEmpty())) {
      return false;
    }
    long copiedAt = metadataEnds.apply(replica).orElse(0);
    int node = replica.nodeId().orElseThrow();
    return IntStream.range(1, history.size())
        .filter(i -> history.get(i).at().offset() >= copiedAt)
        .allMatch(i -> history.get(i - 1).isr().contains(node));
  }

  /**
   * A description can be older than the copies. But on ZooKeeper the leader epoch rises when the
   * controller takes a dead broker out of the ISR ({@code ZkReplicaStateMachine}, Kafka 3.9.1).
   */
  private static boolean mayHaveKeptUp(Replica replica, Replica longer, boolean isDescribedInIsr) {
    return longer.highWatermark().orElse(Long.MAX_VALUE) <= replica.logEndOffset()
        || (isDescribedInIsr
            && replica.inventory().has(EvidenceKind.LEADER_EPOCHS)
            && replica.leaderEpochs().latest().equals(longer.leaderEpochs().latest())
            && longer.cleanedTo().orElse(0) <= replica.logEndOffset());
  }
}
