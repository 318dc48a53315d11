package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.Presence;
import org.logdiff.analysis.diagnosis.compare.evidence.RollingRestart;
import org.logdiff.analysis.evidence.replica.Replica;

/**
 * The traces that an unrecorded unclean election leaves in the replicas' files. They only rank
 * causes, and rule none out.
 *
 * <p>The elected replica has a producer snapshot where its epoch begins, because its log ended
 * there when it was stopped. The other replicas write one there when they truncate ({@code
 * UnifiedLog.truncateTo}, Kafka 4.4.0). But a controlled shutdown leaves the same file: the
 * controller moves the leadership, and the broker then writes a snapshot at its log end ({@code
 * UnifiedLog.close}). So a snapshot counts only if nothing shows that it is of an ordinary restart.
 */
final class TruncationTraces {
  private final PartitionContext context;
  private final Outages outages;
  private final RollingRestart restart;

  TruncationTraces(PartitionContext context, Outages outages) {
    this.context = context;
    this.outages = outages;
    restart = new RollingRestart(context);
  }

  /**
   * Whether one of the replicas that lack a value shows a truncation above it, and each other one
   * can have restarted or copied that log since.
   */
  boolean showOn(List<Integer> losers, long valueOffset) {
    boolean doSnapshotsCount = !areOfRollingRestart(losers, valueOffset);
    List<Integer> without =
        losers.stream()
            .filter(r -> !hasCheckpointSetBack(r, valueOffset))
            .filter(r -> !(doSnapshotsCount && hasSnapshotOfTruncation(r, valueOffset)))
            .toList();
    return without.size() < losers.size()
        && without.stream()
            .allMatch(r -> outages.above(valueOffset).presence(r).compareTo(Presence.UNKNOWN) >= 0);
  }

  /** Whether a replica with the value seems to have been down until it led from an offset on. */
  boolean seemsElectedAt(int holder, long offset, List<Integer> losers, long valueOffset) {
    return outages.lastStopOffset(holder).equals(OptionalLong.of(offset))
        && isUnrecordedElection(context.replicas().get(holder), offset)
        && !areOfRollingRestart(losers, valueOffset);
  }

  /**
   * In an idle partition, a rolling restart leaves all snapshots at one offset too. That is still
   * far more common than an election for which most replicas have compacted and truncated a tail.
   */
  private boolean areOfRollingRestart(List<Integer> losers, long valueOffset) {
    return restart.isShownUnderLoadAbove(valueOffset)
        || restart.explainsMajority(losers, valueOffset);
  }

  /** A truncation sets the cleaner's checkpoint back ({@code LogManager.truncateTo}). */
  private boolean hasCheckpointSetBack(int r, long valueOffset) {
    return context.replicas().get(r).cleanedTo().orElse(Long.MAX_VALUE) <= valueOffset;
  }

  private boolean hasSnapshotOfTruncation(int r, long valueOffset) {
    Replica replica = context.replicas().get(r);
    return replica.snapshots().stream()
        .map(Replica.SnapshotAt::offset)
        .filter(at -> at > valueOffset && at < replica.logEndOffset())
        .anyMatch(at -> !replica.isSegmentBase(at) && isUnrecordedElection(replica, at));
  }

  /** An election that is recorded needs no traces, whether it was clean or not. */
  private boolean isUnrecordedElection(Replica replica, long offset) {
    return replica.leaderEpochs().nextStartAbove(offset - 1) == offset
        && !context.knowsElectionsAfter(context.epochAt(offset - 1));
  }
}
