package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;

/**
 * The leader epochs that can have begun with an unclean election of one replica. An old topic has
 * thousands of epochs and each differing key asks for them, so they are indexed once.
 *
 * <p>A new leader notes its epoch at its log end offset, so the epoch begins no earlier on any
 * other replica. That leader was also down with its log ending there. Its files show that stop,
 * unless a later restart has erased the trace.
 */
final class PossibleElections {
  private final long lastStopOffset;

  /** For each such epoch, the lowest offset at which that epoch or a later one begins. */
  private final NavigableMap<Integer, Long> lowestStartOffsets = new TreeMap<>();

  private long highestEpochAtLastStop = Long.MIN_VALUE;
  private long lastSkipOffset = -1;

  /**
   * @param lastStopOffset MAX_VALUE if the replica's files show no stop
   * @param startOfEpoch the lowest offset at which an epoch begins on any replica
   */
  PossibleElections(
      List<LeaderEpochs.Entry> entries, long lastStopOffset, IntToLongFunction startOfEpoch) {
    this.lastStopOffset = lastStopOffset;
    for (LeaderEpochs.Entry entry : entries) {
      long start = entry.startOffset();
      if (start <= lastStopOffset && start == startOfEpoch.applyAsLong(entry.epoch())) {
        lowestStartOffsets.put(entry.epoch(), start);
        if (start == lastStopOffset) {
          highestEpochAtLastStop = Math.max(highestEpochAtLastStop, entry.epoch());
        }
      }
    }
    for (int i = 1; i < entries.size(); i++) {
      if (entries.get(i).epoch() > entries.get(i - 1).epoch() + 1
          && lowestStartOffsets.containsKey(entries.get(i).epoch())) {
        lastSkipOffset = entries.get(i).startOffset();
      }
    }
    long lowest = Long.MAX_VALUE;
    for (Map.Entry<Integer, Long> each : lowestStartOffsets.descendingMap().entrySet()) {
      lowest = Math.min(lowest, each.getValue());
      each.setValue(lowest);
    }
  }

  /** Whether one of them begins above an offset, and follows a leader epoch without a batch. */
  boolean skipsEpochAbove(long offset) {
    return lastSkipOffset > offset;
  }

  /**
   * Where the first of them after an epoch begins, or MAX_VALUE if there is none.
   *
   * @param othersRunSinceOffset a replica that would have had to truncate has neither restarted nor
   *     truncated since this offset. Above it, only an election at the last stop remains possible.
   */
  long firstStartOffsetAfter(int epoch, long othersRunSinceOffset) {
    Map.Entry<Integer, Long> first = lowestStartOffsets.higherEntry(epoch);
    if (first != null && first.getValue() <= othersRunSinceOffset) {
      return first.getValue();
    }
    return highestEpochAtLastStop > epoch ? lastStopOffset : Long.MAX_VALUE;
  }
}
