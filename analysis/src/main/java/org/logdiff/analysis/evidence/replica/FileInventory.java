package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Tells from a replica's files what its broker lacks and what was not copied. Source: {@code
 * UnifiedLog.roll} and {@code close}, which take a producer snapshot, and {@code LogSegment.open},
 * Kafka 4.2.1.
 */
final class FileInventory {
  private static final long SAME_TIME_MS = 10_000;

  private FileInventory() {}

  /**
   * @param isLegacy whether the log ends in a message format that has no producers and no epochs
   */
  static Inventory of(
      ReplicaSource source,
      List<SegmentFiles> segments,
      boolean hasSnapshots,
      LeaderEpochs epochs,
      boolean isLegacy) {
    LogDir logDir = source.logDir();
    // Only the active segment may lack its indexes, which are made when first used.
    boolean hasIndexes =
        segments.stream().anyMatch(files -> files.offsetIndex().isPresent())
            && segments.stream()
                .limit(Math.max(0, segments.size() - 1))
                .allMatch(files -> files.offsetIndex().isPresent());
    boolean isEmpty = segments.stream().allMatch(files -> files.log().sizeBytes() == 0);
    boolean mayHaveNoSnapshot =
        isEmpty
            || isLegacy
            || (hasIndexes && segments.size() == 1 && !logDir.stoppedCleanly().orElse(false));
    Inventory inventory =
        Inventory.NOTHING_KNOWN
            .with(EvidenceKind.SEGMENT_BORDERS, Availability.PRESENT)
            .with(EvidenceKind.OFFSET_INDEXES, hasIndexes, isEmpty)
            // A segment has one only if a transaction was aborted in it.
            .with(
                EvidenceKind.TRANSACTION_INDEXES,
                segments.stream().anyMatch(files -> files.transactionIndex().isPresent()),
                hasIndexes || isEmpty || isLegacy)
            .with(EvidenceKind.PRODUCER_SNAPSHOTS, hasSnapshots, mayHaveNoSnapshot)
            .with(EvidenceKind.LEADER_EPOCHS, !epochs.entries().isEmpty(), isEmpty || isLegacy)
            .with(
                EvidenceKind.CLEAN_SHUTDOWN_MARKER,
                logDir.stoppedCleanly().orElse(false),
                logDir.stoppedCleanly().isPresent());
    return inventory
        .with(EvidenceKind.CLEANER_CHECKPOINT, entry(logDir.cleanerOffsets(), source))
        .with(EvidenceKind.HIGH_WATERMARK, entry(logDir.highWatermarks(), source))
        .with(EvidenceKind.LOG_START_CHECKPOINT, entry(logDir.logStartOffsets(), source));
  }

  /**
   * Copying has kept them if the file with the last batch is as old as that batch. An earlier
   * segment is asked only if its index leads to its end.
   *
   * @param last of the active segment
   */
  static boolean hasFileTimes(EvidenceView view, List<Segment> segments, LogEnd.Last last)
      throws IOException {
    Segment written = segments.get(segments.size() - 1);
    long writtenMs = last.timestampMs();
    if (writtenMs < 0 && segments.size() > 1) {
      written = segments.get(segments.size() - 2);
      writtenMs = written.index().isPresent() ? LogEnd.lastOf(written).timestampMs() : -1;
    }
    DirectoryEntry file = writtenMs < 0 ? null : view.describe(written.log().path());
    return file != null && Math.abs(file.lastModifiedMs() - writtenMs) < SAME_TIME_MS;
  }

  /**
   * Whether the last batch has a message format from before Kafka 0.11. An earlier segment is read
   * to its end only if it begins with one.
   *
   * @param last of the active segment
   */
  static boolean endsInLegacyFormat(List<Segment> segments, LogEnd.Last last) throws IOException {
    int written = segments.size() - 1;
    if (segments.get(written).sizeBytes() > 0) {
      return last.isLegacy();
    }
    while (written > 0 && segments.get(written).sizeBytes() == 0) {
      written--;
    }
    Segment segment = segments.get(written);
    SegmentCursor first = SegmentCursor.ofHeaders();
    first.open(segment.log(), segment.baseOffset());
    return first.next() == SpanKind.BATCH && first.isLegacy() && LogEnd.lastOf(segment).isLegacy();
  }

  private static Availability entry(Optional<OffsetCheckpoint> checkpoint, ReplicaSource source) {
    return Availability.of(
        LogDir.entry(checkpoint, source.partition()).isPresent(), checkpoint.isPresent());
  }
}
