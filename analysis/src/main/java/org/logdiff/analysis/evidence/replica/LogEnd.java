package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.format.DamageKind;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexEntry;
import org.logdiff.format.index.OffsetIndexLookup;

/**
 * The log end offset, from the files: the offset after the last batch, or the base offset of a last
 * segment that holds none. What lies in damage at the very end does not count; a broker cuts it
 * off.
 */
public final class LogEnd {
  private LogEnd() {}

  /**
   * @param offset after the last batch
   * @param timestampMs of the last batch; -1 without one
   * @param isLegacy whether that batch has a message format from before Kafka 0.11
   * @param cutPosition where the batch begins within which the file ends; -1 if it ends otherwise
   */
  record Last(long offset, long timestampMs, boolean isLegacy, long cutPosition) {}

  static Last lastOf(Segment segment) throws IOException {
    return last(segment.log(), segment.baseOffset(), segment.index());
  }

  /**
   * The offset after the last batch of a segment; its base offset if there is none.
   *
   * @throws IOException if the medium fails
   */
  public static long of(Segment segment) throws IOException {
    return of(segment.log(), segment.baseOffset(), segment.index());
  }

  /**
   * The offset after the last batch of a segment; its base offset if there is none.
   *
   * @param index where to begin to read; empty for the beginning
   * @throws IOException if the medium fails
   */
  public static long of(ReadOnlyFile log, long baseOffset, Optional<OffsetIndexLookup> index)
      throws IOException {
    return last(log, baseOffset, index).offset();
  }

  private static Last last(ReadOnlyFile log, long baseOffset, Optional<OffsetIndexLookup> index)
      throws IOException {
    SegmentCursor cursor = new SegmentCursor();
    long from = lastIndexedPosition(log, index);
    if (from > 0) {
      cursor.open(log, baseOffset, from, log.sizeBytes(), baseOffset);
      if (cursor.next() == SpanKind.BATCH) {
        return drain(
            cursor, new Last(cursor.nextOffset(), cursor.maxTimestamp(), cursor.isLegacy(), -1));
      }
    }
    cursor.open(log, baseOffset);
    return drain(cursor, new Last(baseOffset, -1, false, -1));
  }

  private static Last drain(SegmentCursor cursor, Last before) throws IOException {
    long last = before.offset();
    long lastMs = before.timestampMs();
    boolean isLegacy = before.isLegacy();
    long cutPosition = -1;
    for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
      last = Math.max(last, cursor.expectedOffset());
      boolean isCut = kind == SpanKind.DAMAGED && cursor.damage().kind() == DamageKind.TRUNCATED;
      cutPosition = isCut ? cursor.position() : -1;
      if (kind == SpanKind.BATCH) {
        lastMs = cursor.maxTimestamp();
        isLegacy = cursor.isLegacy();
      }
    }
    return new Last(last, lastMs, isLegacy, cutPosition);
  }

  static long lastIndexedPosition(ReadOnlyFile log, Optional<OffsetIndexLookup> index)
      throws IOException {
    if (index.isEmpty() || index.get().entryCount() == 0) {
      return 0;
    }
    Optional<OffsetIndexEntry> entry = index.get().entry(index.get().entryCount() - 1);
    return entry.isEmpty() || entry.get().position() >= log.sizeBytes()
        ? 0
        : Math.max(0, entry.get().position());
  }
}
