package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Where a replica's log ended at its broker's last start. The metadata log has no offsets, but a
 * producer snapshot of that stop shows that the replica kept its log, and fetched only what
 * follows. Each start deletes the snapshots of earlier stops ({@link RestartTraces}), so nothing
 * bounds earlier restarts.
 *
 * @param earlierStartMs when the broker registered the time before, by the controller's clock
 */
record LastRestart(long earlierStartMs, long startMs, long logEndOffset) {

  static Map<Integer, LastRestart> byNode(PartitionContext context, List<RestartTraces> traces) {
    Map<Integer, LastRestart> byNode = new HashMap<>();
    for (int r = 0; r < traces.size(); r++) {
      Optional<Integer> node = context.replicas().get(r).nodeId();
      of(context, r, traces.get(r)).ifPresent(restart -> byNode.put(node.orElseThrow(), restart));
    }
    return byNode;
  }

  /** Empty unless the metadata log and a snapshot show it. */
  private static Optional<LastRestart> of(PartitionContext context, int r, RestartTraces traces) {
    Replica replica = context.replicas().get(r);
    Leadership leadership = context.cluster().leadership();
    List<Long> startsMs = replica.nodeId().map(leadership::startsMs).orElse(List.of());
    if (startsMs.size() < 2 || leadership.logged().isPresent() || !leadership.isWhole()) {
      return Optional.empty();
    }
    long startMs = startsMs.get(startsMs.size() - 1);
    return traces.firstStopOffset().stream()
        .filter(offset -> !mayBeOfTruncation(context, replica, offset, startMs))
        .filter(offset -> !mayBeOfLostSegment(replica, offset))
        .mapToObj(offset -> new LastRestart(startsMs.get(startsMs.size() - 2), startMs, offset))
        .findFirst();
  }

  /** The snapshot of a segment roll stays if the segment's file is lost. */
  private static boolean mayBeOfLostSegment(Replica replica, long offset) {
    try {
      return replica
          .gapAfter(replica.segmentOf(offset))
          .filter(gap -> gap.contains(offset))
          .isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A follower that truncates its log for a later leader writes such a snapshot too. */
  private static boolean mayBeOfTruncation(
      PartitionContext context, Replica replica, long offset, long startMs) {
    int epoch =
        context.cluster().leadership().events().stream()
            .filter(event -> event.timestampMs() < startMs)
            .mapToInt(PartitionEvent::leaderEpoch)
            .max()
            .orElse(-1);
    return context.cluster().leadership().events().stream()
        .anyMatch(event ->
            event.leaderEpoch() > epoch
                && event.leader() != replica.nodeId().orElseThrow()
                && context.startOfEpoch(event.leaderEpoch()) == offset);
  }

  /** Whether this is the only start that can lie in an absence, or the absence came later. */
  boolean bounds(long fromMs, long untilMs) {
    return earlierStartMs < fromMs && startMs <= untilMs;
  }
}
