package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * What a log has at an offset, before any pass.
 *
 * @param batch that covers it; empty if none does
 * @param missingFrom the first of the offsets around it that no batch covers; the offset itself if
 *     one covers it
 * @param missingTo the last of them
 */
public record OffsetPlace(
    Content content, Optional<RecordBatchHeader> batch, long missingFrom, long missingTo) {
  /** What is at the offset itself. */
  public enum Content {
    NOTHING,
    VALUE,
    TOMBSTONE,
    CONTROL_RECORD,
    /** Damage may hide what is there. */
    UNREADABLE
  }

  /**
   * Looks it up, led by the offset indexes.
   *
   * @param offset within the log
   * @throws IOException if the medium fails
   */
  static OffsetPlace of(LogState log, long offset) throws IOException {
    SegmentCursor batches = new SegmentCursor();
    int s = log.segmentOf(offset);
    while (s > 0 && !hasBatchBelow(log.segments().get(s), offset)) {
      s--;
    }
    long missingFrom = log.logStartOffset();
    boolean isHidden = false;
    for (; s < log.segments().size(); s++) {
      log.segments().get(s).openAt(batches, offset);
      for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
        if (kind != SpanKind.BATCH) {
          isHidden |= kind != SpanKind.PREALLOCATED;
        } else if (batches.baseOffset() > offset) {
          return missing(missingFrom, batches.baseOffset() - 1, isHidden);
        } else if (batches.lastOffset() >= offset) {
          return held(batches, offset);
        } else {
          missingFrom = Math.max(missingFrom, batches.lastOffset() + 1);
          isHidden = false;
        }
      }
    }
    return missing(missingFrom, log.logEndOffset() - 1, isHidden);
  }

  private static boolean hasBatchBelow(LogSegment segment, long offset) throws IOException {
    SegmentCursor batches = new SegmentCursor();
    segment.openAt(batches, offset);
    return batches.next() == SpanKind.BATCH && batches.lastOffset() < offset;
  }

  private static OffsetPlace missing(long from, long to, boolean isHidden) {
    return new OffsetPlace(
        isHidden ? Content.UNREADABLE : Content.NOTHING, Optional.empty(), from, to);
  }

  private static OffsetPlace held(SegmentCursor batch, long offset) {
    RecordCursor records = new RecordCursor();
    records.open(batch.array(), batch.at());
    Content content = Content.NOTHING;
    while (records.next()) {
      if (records.offset() == offset) {
        content = contentOf(batch, records);
      }
    }
    return new OffsetPlace(
        records.trouble() == null ? content : Content.UNREADABLE,
        Optional.of(batch.header()),
        offset,
        offset);
  }

  private static Content contentOf(SegmentCursor batch, RecordCursor record) {
    if (batch.isControl()) {
      return Content.CONTROL_RECORD;
    }
    return record.hasValue() ? Content.VALUE : Content.TOMBSTONE;
  }
}
