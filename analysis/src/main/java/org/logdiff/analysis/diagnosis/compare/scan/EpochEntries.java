package org.logdiff.analysis.diagnosis.compare.scan;

import java.io.IOException;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;

/**
 * Holds a replica's {@code leader-epoch-checkpoint} against its own batches. No checksum covers
 * either, and where they contradict each other, neither is evidence against another replica.
 */
public final class EpochEntries {
  private EpochEntries() {}

  /** Whether the first batch at or after the start of an epoch has an earlier epoch. */
  public static boolean isRefuted(Replica replica, LeaderEpochs.Entry entry) throws IOException {
    return new BatchLocator()
        .firstEndingAtOrAbove(replica, entry.startOffset())
        .map(batch -> batch.header().partitionLeaderEpoch())
        .filter(epoch -> epoch >= 0 && epoch < entry.epoch())
        .isPresent();
  }

  /** The same for the entry that covers an offset. */
  static boolean isRefutedAt(Replica replica, long offset) throws IOException {
    LeaderEpochs epochs = replica.leaderEpochs();
    LeaderEpochs.Entry entry =
        epochs.entries().stream()
            .filter(each -> each.startOffset() <= offset)
            .reduce((earlier, later) -> later)
            .orElse(null);
    return entry != null && isRefuted(replica, entry);
  }

  /**
   * Whether a batch lies before the start of its own epoch. A checkpoint that lacks the epoch says
   * nothing: in a copy of a running broker it may be older than the log.
   */
  static boolean isBeforeItsEpoch(Replica replica, long offset, int epoch) {
    return replica.leaderEpochs().entries().stream()
        .skip(1)
        .anyMatch(entry -> entry.epoch() == epoch && offset < entry.startOffset());
  }
}
