package org.logdiff.analysis.evidence.witness;

import java.util.List;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.OffsetCheckpoint;

/**
 * How much the given copies of one partition of {@code __transaction_state} are known to cover.
 *
 * @param isIntact whether one of the longest copies was read completely
 * @param asOfMs up to when all records are known, by the last record or by the time of a fetch; -1
 *     if that is unknown
 * @param fetchedFromMs when the latest fetch of an in-sync replica began; -1 without one
 * @param lacksTail whether every copy is a fetch that ended at a high watermark below the log end
 * @param checkpoints those of the brokers' high watermark checkpoints that the copies reach
 */
public record StateCoverage(
    boolean isIntact,
    long asOfMs,
    long fetchedFromMs,
    boolean lacksTail,
    List<Checkpoint> checkpoints) {
  public StateCoverage {
    checkpoints = List.copyOf(checkpoints);
  }

  /**
   * Whether the copy of a replica is newer than an entry of this partition: its broker has
   * checkpointed both the entry and some data of the replica, and no such checkpoint goes beyond
   * the copy.
   */
  public boolean showsNewerThan(
      TopicPartition entryLog,
      long entryOffset,
      TopicPartition partition,
      int nodeId,
      long dataOffset,
      long logEndOffset) {
    List<Checkpoint> later =
        checkpoints.stream().filter(each -> each.highWatermarkOf(entryLog) > entryOffset).toList();
    return later.stream()
            .anyMatch(
                each -> each.nodeId() == nodeId && each.highWatermarkOf(partition) > dataOffset)
        && later.stream().allMatch(each -> each.highWatermarkOf(partition) <= logEndOffset);
  }

  /**
   * The high watermarks of all partitions of one log dir, at one moment.
   *
   * @param leaderEpoch the latest that the log dir's copy of this partition knows
   */
  public record Checkpoint(int nodeId, int leaderEpoch, OffsetCheckpoint highWatermarks) {
    private long highWatermarkOf(TopicPartition partition) {
      return highWatermarks.offset(partition).orElse(-1);
    }
  }
}
