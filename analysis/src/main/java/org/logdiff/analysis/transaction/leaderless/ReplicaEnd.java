package org.logdiff.analysis.transaction.leaderless;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.walk.BatchLocator;

/**
 * How far the copy of a replica goes.
 *
 * @param nodeId -1 if unknown
 * @param inSyncMs when the replica was last known to be in the ISR; -1 if that is unknown
 * @param epochsAfterData by the last offset of interrupted data that a gap follows, the leader
 *     epoch of the next offset
 * @param keptData those last offsets at which this replica still has the batch
 */
public record ReplicaEnd(
    int nodeId,
    long logEndOffset,
    long inSyncMs,
    boolean isFetched,
    boolean isStoppedCleanly,
    Map<Long, Integer> epochsAfterData,
    Set<Long> keptData) {

  public static ReplicaEnd of(Replica replica, long inSyncMs, List<InterruptedData> interrupted) {
    Map<Long, Integer> epochs = new HashMap<>();
    interrupted.stream()
        .flatMap(data -> data.stretches().stream())
        .filter(InterruptedData.Stretch::hasGapAfter)
        .map(each -> each.offsets().last())
        .forEach(last -> epochs.put(last, replica.leaderEpochs().epochAt(last + 1).orElse(-1)));
    return new ReplicaEnd(
        replica.nodeId().orElse(-1),
        replica.logEndOffset(),
        inSyncMs,
        replica.fetched().isPresent(),
        replica.lastStop().isKnownClean(),
        Map.copyOf(epochs),
        epochs.keySet().stream()
            .filter(offset -> hasBatchAt(replica, offset))
            .collect(Collectors.toSet()));
  }

  private static boolean hasBatchAt(Replica replica, long offset) {
    try {
      return new BatchLocator().holding(replica, offset).isPresent();
    } catch (IOException e) {
      return false; // the report lists the files that could not be read
    }
  }
}
