package org.logdiff.analysis.diagnosis.cleaner.outliving;

import java.io.IOException;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.words.Times;

/**
 * The tombstones of one replica that will remove no value any more. A pass builds its offset map
 * from the cleaner checkpoint on ({@code Cleaner.buildOffsetMap}, Kafka 4.4.0), so these are the
 * tombstones below the checkpoint.
 *
 * <p>In the copy of a running broker, the checkpoint can be of a later pass than the segments. A
 * tombstone then counts only if it has a delete horizon, which the first pass over it sets from
 * Kafka 3.1 on ({@code MemoryRecords.filterTo}).
 */
public final class PassedTombstones {
  /** Up to this size, a search of all batches costs too little to be worth avoiding. */
  private static final long SMALL_LOG_BYTES = 1 << 20;

  private final Replica replica;
  private final ReplicaConfig config;
  private final long pausedMs;
  private final boolean isCheckpointOfSegments;
  private final long checkpoint;
  private final OffsetRanges skipped;

  public PassedTombstones(Replica replica, TopicConfiguration configuration) {
    this(replica, configuration, OffsetRanges.firstOf(0));
  }

  /**
   * @param skipped the tombstones above the checkpoint that simulated passes have not mapped
   */
  public PassedTombstones(Replica replica, TopicConfiguration configuration, OffsetRanges skipped) {
    this.replica = replica;
    this.skipped = skipped;
    config = configuration.last(replica.nodeId());
    long stored = replica.cleanedTo().orElse(0);
    pausedMs = stored == 0 ? Long.MAX_VALUE : pausedSince(replica, configuration);
    isCheckpointOfSegments = stored > 0 && Copying.areSegmentsAfterLastPass(replica, pausedMs);
    // The cleaner resets a checkpoint beyond the log end (LogCleanerManager.cleanableOffsets).
    boolean isReset = isCheckpointOfSegments && stored > replica.logEndOffset();
    checkpoint =
        stored == 0 || isReset || configuration.isShownUncompacted(replica.nodeId()) ? 0 : stored;
  }

  private static long pausedSince(Replica replica, TopicConfiguration configuration) {
    long sinceMs = Long.MAX_VALUE;
    for (TopicConfiguration.InForce lag :
        configuration.history(ConfigKey.MIN_COMPACTION_LAG_MS, replica.nodeId())) {
      sinceMs =
          CompactionPause.isPause(CompactionPause.MIN_LAG, lag.value().text())
              ? Math.min(sinceMs, lag.fromMs())
              : Long.MAX_VALUE;
    }
    // A setting that was only stated has no time.
    return sinceMs > 0 ? sinceMs : Long.MAX_VALUE;
  }

  /** Whether a committed tombstone will leave the earlier values of its key in the log. */
  public boolean includes(long offset, boolean hasDeleteHorizon) {
    return (offset < checkpoint && (hasDeleteHorizon || isCheckpointOfSegments))
        || skipped.intersects(offset, offset);
  }

  /** As {@link #includes}, but also if the checkpoint may be of a later pass than the segments. */
  public boolean mayInclude(long offset) {
    return includes(offset, true);
  }

  /**
   * Whether the value of such a tombstone may only be in a segment that was copied before the
   * cleaner replaced it. That needs a sign of a pass at the time of the copy: the tombstone got its
   * delete horizon then, or its segment was still being written shortly before. Without a delete
   * horizon, the checkpoint itself is that sign.
   */
  public boolean mayBeOfTornCopy(long offset, long writtenMs, OptionalLong deleteHorizonMs)
      throws IOException {
    if (isCheckpointOfSegments || deleteHorizonMs.isEmpty()) {
      return !isCheckpointOfSegments;
    }
    long horizonMs = deleteHorizonMs.getAsLong();
    long passMs = horizonMs - config.longValue(ConfigKey.DELETE_RETENTION_MS);
    // No pass precedes the tombstone, so delete.retention.ms was shorter than it seems.
    long latestMs =
        Math.max(passMs < writtenMs ? horizonMs : passMs, Copying.lastAppendMs(replica, offset));
    return latestMs > copiedMs() - BrokerCopy.ONE_COPYING_MS;
  }

  private long copiedMs() throws IOException {
    return replica.copy().hasFileTimes()
        ? replica.copy().fromMs()
        : new BatchLocator()
            .holding(replica, replica.logEndOffset() - 1)
            .map(last -> last.header().maxTimestamp())
            .orElse(0L);
  }

  /** Retention can delete a value before its tombstone expires. */
  public boolean mayRetentionComeFirst() {
    return config.isDeleted() && config.isCompacted();
  }

  /** When such a tombstone is removed, as the end of a sentence. */
  public String expiry(OptionalLong deleteHorizonMs) {
    return deleteHorizonMs.isPresent()
        ? "after " + Times.of(deleteHorizonMs.getAsLong())
        : "once %s has passed after the next compaction"
            .formatted(config.value(ConfigKey.DELETE_RETENTION_MS).readable());
  }

  /** Whether the log can have any such tombstone. */
  boolean mayExist() {
    return endOffset() > replica.logStartOffset();
  }

  /** All such tombstones are below this offset. */
  long endOffset() {
    return skipped.isEmpty()
        ? checkpoint
        : Math.max(checkpoint, skipped.last(skipped.count() - 1) + 1);
  }

  /**
   * Whether batches without a delete horizon are worth decoding. In a log that its own cleaner has
   * passed, they have no tombstones. So this needs a sign that the checkpoint is that of an earlier
   * directory, or a pause, during which plans replace directories. Without either, the tombstones
   * are found once the next pass has set their delete horizon.
   */
  public boolean mayLackDeleteHorizon() {
    if (!skipped.isEmpty()) {
      return true;
    }
    return isCheckpointOfSegments
        && (pausedMs != Long.MAX_VALUE
            || !replica.isSegmentBase(checkpoint)
            || Copying.lastAppendMs(replica, checkpoint - 1) > Copying.cleanerCheckpointMs(replica)
            || replica.segments().stream().mapToLong(Segment::originalBytes).sum()
                <= SMALL_LOG_BYTES);
  }

  long checkpoint() {
    return checkpoint;
  }

  Replica replica() {
    return replica;
  }
}
