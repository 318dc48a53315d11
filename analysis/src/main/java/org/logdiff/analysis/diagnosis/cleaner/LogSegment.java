package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SegmentExtent;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.OffsetIndexEntry;
import org.logdiff.format.index.OffsetIndexLookup;

/**
 * What a pass asks of a segment.
 *
 * @param index where to begin to read; empty if there is none
 * @param offsetIndexBytes entries of the {@code .index} in use, in bytes
 * @param timeIndexBytes entries of the {@code .timeindex} in use, in bytes
 * @param largestTimestampMs by the {@code .timeindex}, and in the active segment by its last
 *     batches too; -1 for none
 * @param lastModifiedMs of the {@code .log}
 * @param abortedTransactions its {@code .txnindex}
 */
public record LogSegment(
    long baseOffset,
    ReadOnlyFile log,
    SegmentExtent extent,
    Optional<OffsetIndexLookup> index,
    long offsetIndexBytes,
    long timeIndexBytes,
    long largestTimestampMs,
    long lastModifiedMs,
    List<AbortedTxn> abortedTransactions) {
  public LogSegment {
    abortedTransactions = List.copyOf(abortedTransactions);
  }

  public long sizeBytes() {
    return log.sizeBytes();
  }

  /**
   * Opens a cursor where the {@code .index} leads to for an offset: at or before the batch that
   * covers it.
   *
   * @throws IOException if the medium fails
   */
  void openAt(SegmentCursor batches, long offset) throws IOException {
    long relative = Math.min(offset - baseOffset, Integer.MAX_VALUE);
    Optional<OffsetIndexEntry> entry =
        index.isEmpty() || relative < 0 ? Optional.empty() : index.get().floor((int) relative);
    int position = entry.map(OffsetIndexEntry::position).orElse(0);
    batches.open(log, baseOffset, position, sizeBytes(), baseOffset, extent);
  }

  /** As the broker takes it: without records' timestamps, the age of the file. */
  long ageTimestampMs() {
    return largestTimestampMs >= 0 ? largestTimestampMs : lastModifiedMs;
  }
}
