package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.OffsetRange;

/**
 * How far the copy of a replica goes.
 *
 * @param nodeId -1 if unknown
 * @param inSyncMs when the replica was last known to be in the ISR; -1 if that is unknown
 * @param newFromOffset the batches from here on were committed after logdiff had turned to fetching
 *     the coordinators' logs; {@code Long.MAX_VALUE} if that is unknown
 * @param epochsAfterData by the last offset of interrupted data that a gap follows, the leader
 *     epoch of the next offset
 * @param keptData the last offsets of that data, if this replica still has any of its batches
 */
public record ReplicaEnd(
    int nodeId,
    long logStartOffset,
    long logEndOffset,
    long inSyncMs,
    boolean isFetched,
    long newFromOffset,
    boolean isStoppedCleanly,
    Map<Long, Integer> epochsAfterData,
    Set<Long> keptData,
    LeaderEpochs leaderEpochs) {

  public static ReplicaEnd of(Replica replica, long inSyncMs, List<InterruptedData> interrupted) {
    Map<Long, Integer> epochs = new HashMap<>();
    Set<Long> kept = new HashSet<>();
    for (InterruptedData data : interrupted) {
      for (InterruptedData.Stretch stretch : data.stretches()) {
        long last = stretch.offsets().last();
        if (stretch.hasGapAfter() && data.remains() != InterruptedData.Remains.NOTHING) {
          epochs.put(last, replica.leaderEpochs().epochAt(last + 1).orElse(-1));
          if (hasBatchOf(data.producerId(), stretch.offsets(), replica)) {
            kept.add(last);
          }
        }
      }
    }
    return new ReplicaEnd(
        replica.nodeId().orElse(-1),
        replica.logStartOffset(),
        replica.logEndOffset(),
        inSyncMs,
        replica.fetched().isPresent(),
        replica
            .fetched()
            .map(FetchedReplica::earlier)
            .map(FetchedReplica.EarlierHighWatermark::offset)
            .filter(offset -> offset >= 0)
            .orElse(Long.MAX_VALUE),
        replica.lastStop().isKnownClean(),
        Map.copyOf(epochs),
        Set.copyOf(kept),
        replica.leaderEpochs());
  }

  /** Whether the log has a batch from one leader epoch on, and before another. */
  boolean hasBatchBetween(int fromEpoch, int untilEpoch) {
    return leaderEpochs.entries().stream()
        .filter(each -> each.startOffset() < logEndOffset)
        .flatMapToInt(each -> leaderEpochs.epochAt(each.startOffset()).stream())
        .anyMatch(epoch -> fromEpoch <= epoch && epoch < untilEpoch);
  }

  private static boolean hasBatchOf(long producerId, OffsetRange offsets, Replica replica) {
    BatchLocator locator = new BatchLocator();
    try {
      Optional<BatchLocator.Located> next = locator.firstEndingAtOrAbove(replica, offsets.first());
      while (next.isPresent() && next.get().header().baseOffset() <= offsets.last()) {
        if (next.get().header().producerId() == producerId) {
          return true;
        }
        next = locator.after(replica, next.get());
      }
      return false;
    } catch (IOException e) {
      return false; // the report lists the files that could not be read
    }
  }
}
