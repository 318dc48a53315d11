package org.logdiff.analysis.compare.diagnosis;

import java.util.List;
import java.util.OptionalLong;
import org.logdiff.analysis.compare.evidence.Outages;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.Presence;
import org.logdiff.analysis.compare.evidence.RollingRestart;
import org.logdiff.analysis.replica.Replica;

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
   * Whether one of some replicas shows a truncation above a value's offset, and each other one can
   * have restarted or copied that log since.
   */
  boolean showOn(List<Integer> losers, long valueOffset) {
    List<Integer> without = losers.stream().filter(r -> !seemsTruncated(r, valueOffset)).toList();
    return without.size() < losers.size()
        && without.stream()
            .allMatch(r -> outages.above(valueOffset).presence(r).compareTo(Presence.UNKNOWN) >= 0);
  }

  /** Whether a replica seems to have been down until it became the leader at an offset. */
  boolean seemsElectedAt(int r, long offset, long valueOffset) {
    return outages.lastStopOffset(r).equals(OptionalLong.of(offset))
        && isUnexplainedEpochStart(context.replicas().get(r), offset, valueOffset);
  }

  /** A truncation also sets the cleaner's checkpoint back ({@code LogManager.truncateTo}). */
  private boolean seemsTruncated(int r, long valueOffset) {
    Replica replica = context.replicas().get(r);
    return replica.cleanedTo().orElse(Long.MAX_VALUE) <= valueOffset
        || replica.snapshots().stream()
            .map(Replica.SnapshotAt::offset)
            .filter(at -> at > valueOffset && at < replica.logEndOffset())
            .filter(at -> !replica.isSegmentBase(at))
            .anyMatch(at -> isUnexplainedEpochStart(replica, at, valueOffset));
  }

  /** An election that is recorded needs no traces, whether it was clean or not. */
  private boolean isUnexplainedEpochStart(Replica replica, long offset, long valueOffset) {
    return replica.leaderEpochs().nextStartAbove(offset - 1) == offset
        && !context.knowsElectionsAfter(context.epochAt(offset - 1))
        && !restart.isShownUnderLoadAbove(valueOffset);
  }
}
