package org.logdiff.analysis.command.salvage;

import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * Finds single batches whose leader epoch is damaged. No checksum covers that field, and a follower
 * skips a batch of an epoch above the current one ({@code
 * UnifiedLog.hasHigherPartitionLeaderEpoch}, Kafka 4.2.1). An epoch is damaged if the checkpoint
 * contradicts this batch and not its neighbours, or, without a checkpoint, if it is out of order
 * between them.
 */
final class EpochRepairs {
  private final LeaderEpochs checkpoint;
  private final Map<Long, Integer> repaired = new TreeMap<>();
  private RecordBatchHeader before;
  private RecordBatchHeader current;

  EpochRepairs(LeaderEpochs checkpoint) {
    this.checkpoint = checkpoint;
  }

  void take(RecordBatchHeader next) {
    if (!next.isLegacy()) {
      judge(next);
      before = current;
      current = next;
    }
  }

  void end() {
    judge(null);
  }

  /** The right epochs, by the base offsets of their batches. */
  Map<Long, Integer> repaired() {
    return repaired;
  }

  private void judge(RecordBatchHeader after) {
    if (current == null || current.partitionLeaderEpoch() == -1 || isAllowed(current)) {
      return;
    }
    int epoch = current.partitionLeaderEpoch();
    int lowest = before == null ? 0 : before.partitionLeaderEpoch();
    OptionalInt stored = checkpoint.epochAt(current.baseOffset());
    boolean isWrong =
        stored.isPresent()
            ? isAllowed(before)
                && isAllowed(after)
                && (epoch < lowest
                    || epoch
                        > (after == null
                            ? checkpoint.latest().orElseThrow()
                            : after.partitionLeaderEpoch()))
            : after != null
                && lowest <= after.partitionLeaderEpoch()
                && before != null
                && (epoch < lowest || epoch > after.partitionLeaderEpoch());
    if (isWrong || epoch < -1) {
      repaired.put(current.baseOffset(), stored.orElse(lowest));
    }
  }

  private boolean isAllowed(RecordBatchHeader batch) {
    return batch == null || checkpoint.allows(batch.partitionLeaderEpoch(), batch.baseOffset());
  }
}
