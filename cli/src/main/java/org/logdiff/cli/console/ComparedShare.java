package org.logdiff.cli.console;

import java.util.HashMap;
import java.util.Map;

/**
 * How much of a comparison is done, in bytes of the logs. Only a partition's first pass shows
 * whether a second is needed, so each of the two counts for a little less than half, and the rest
 * counts when the partition is compared. The share never falls, and is whole only at the end.
 */
final class ComparedShare {
  private static final int FORESEEN_PASSES = 2;
  private static final double SHARE_OF_PASS = 0.45;

  private final String firstPassEnding;
  private final Map<String, Partition> unfinished = new HashMap<>();
  private long finishedBytes;

  private record Partition(long sizeBytes, Map<String, Long> bytesByPass) {
    long readBytes() {
      return bytesByPass.values().stream().mapToLong(Long::longValue).sum();
    }

    long doneBytes() {
      return (long) (SHARE_OF_PASS * Math.min(readBytes(), FORESEEN_PASSES * sizeBytes));
    }
  }

  ComparedShare(String firstPassEnding) {
    this.firstPassEnding = firstPassEnding;
  }

  synchronized void advanced(String step, long bytesDone, long bytesTotal) {
    String name = partitionOf(step);
    if (step.equals(name + firstPassEnding)) {
      unfinished.computeIfAbsent(name, any -> new Partition(bytesTotal, new HashMap<>()));
    }
    if (unfinished.containsKey(name)) {
      unfinished.get(name).bytesByPass.merge(step, bytesDone, Math::max);
    }
  }

  synchronized void compared(String name) {
    Partition partition = unfinished.remove(name);
    finishedBytes += partition == null ? 0 : partition.sizeBytes;
  }

  synchronized long doneBytes() {
    return finishedBytes + unfinished.values().stream().mapToLong(Partition::doneBytes).sum();
  }

  /** Whether a step still adds to the share. */
  synchronized boolean isMovedBy(String step) {
    Partition partition = unfinished.get(partitionOf(step));
    return partition != null
        && partition.bytesByPass.containsKey(step)
        && partition.readBytes() <= FORESEEN_PASSES * partition.sizeBytes;
  }

  private static String partitionOf(String step) {
    return step.substring(0, Math.max(0, step.indexOf(':')));
  }
}
