package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.index.TimeIndexLookup;

/**
 * The largest timestamp in an active segment. A running broker's time index is preallocated, and
 * lacks the batches that follow the last entry of the offset index. Source: {@code
 * LogSegment.append}, Kafka 4.4.0.
 */
public final class ActiveSegmentTime {
  private ActiveSegmentTime() {}

  /**
   * Returns -1 if no batch has a timestamp.
   *
   * @throws IOException if the medium fails
   */
  public static long largestMs(EvidenceView view, Segment active, Optional<Path> timeIndex)
      throws IOException {
    long largestMs = -1;
    if (timeIndex.isPresent()) {
      try (TimeIndexLookup index = TimeIndexLookup.open(view, timeIndex.get())) {
        largestMs = index.last().map(TimeIndexEntry::timestamp).filter(ms -> ms > 0).orElse(-1L);
      }
    }
    long from = largestMs < 0 ? 0 : LogEnd.lastIndexedPosition(active.log(), active.index());
    SegmentCursor headers = SegmentCursor.ofHeaders();
    headers.open(active.log(), active.baseOffset(), from, active.sizeBytes(), active.baseOffset());
    for (SpanKind kind = headers.next(); kind != null; kind = headers.next()) {
      if (kind == SpanKind.BATCH) {
        largestMs = Math.max(largestMs, headers.maxTimestamp());
      }
    }
    return largestMs;
  }
}
