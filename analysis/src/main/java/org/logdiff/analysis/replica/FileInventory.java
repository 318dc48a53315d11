package org.logdiff.analysis.replica;

import java.util.List;
import java.util.Optional;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Tells from a replica's files what its broker lacks and what was not copied. Source: {@code
 * UnifiedLog.roll} and {@code close}, which take a producer snapshot, and {@code LogSegment.open},
 * Kafka 4.2.1.
 */
final class FileInventory {
  private FileInventory() {}

  static Inventory of(
      ReplicaSource source,
      List<SegmentFiles> segments,
      boolean hasSnapshots,
      LeaderEpochs epochs) {
    LogDir logDir = source.logDir();
    // Only the active segment may lack its indexes, which are made when first used.
    boolean hasIndexes =
        segments.stream().anyMatch(files -> files.offsetIndex().isPresent())
            && segments.stream()
                .limit(Math.max(0, segments.size() - 1))
                .allMatch(files -> files.offsetIndex().isPresent());
    boolean isEmpty = segments.stream().allMatch(files -> files.log().sizeBytes() == 0);
    boolean mayHaveNoSnapshot =
        isEmpty || (hasIndexes && segments.size() == 1 && !logDir.stoppedCleanly().orElse(false));
    Inventory inventory =
        Inventory.NOTHING_KNOWN
            .with(EvidenceKind.SEGMENT_BORDERS, Availability.PRESENT)
            .with(EvidenceKind.OFFSET_INDEXES, hasIndexes, isEmpty)
            // A segment has one only if a transaction was aborted in it.
            .with(
                EvidenceKind.TRANSACTION_INDEXES,
                segments.stream().anyMatch(files -> files.transactionIndex().isPresent()),
                hasIndexes || isEmpty)
            .with(EvidenceKind.PRODUCER_SNAPSHOTS, hasSnapshots, mayHaveNoSnapshot)
            .with(EvidenceKind.LEADER_EPOCHS, !epochs.entries().isEmpty(), isEmpty)
            .with(
                EvidenceKind.CLEAN_SHUTDOWN_MARKER,
                logDir.stoppedCleanly().orElse(false),
                logDir.stoppedCleanly().isPresent());
    return inventory
        .with(EvidenceKind.CLEANER_CHECKPOINT, entry(logDir.cleanerOffsets(), source))
        .with(EvidenceKind.HIGH_WATERMARK, entry(logDir.highWatermarks(), source))
        .with(EvidenceKind.LOG_START_CHECKPOINT, entry(logDir.logStartOffsets(), source));
  }

  private static Availability entry(Optional<OffsetCheckpoint> checkpoint, ReplicaSource source) {
    return Availability.of(
        LogDir.entry(checkpoint, source.partition()).isPresent(), checkpoint.isPresent());
  }
}
