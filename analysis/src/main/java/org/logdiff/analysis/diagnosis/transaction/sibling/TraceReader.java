package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Reads segments of one replica, and hands each transactional batch to the walks of its producer.
 */
final class TraceReader {
  private final EvidenceView view;
  private final SegmentCursor cursor;
  private long nextOffset;
  private long gaps;
  private boolean isWhole = true;

  TraceReader(EvidenceView view, SegmentCursor cursor) {
    this.view = view;
    this.cursor = cursor;
  }

  /** Whether all that it was given could be read. */
  boolean isWhole() {
    return isWhole;
  }

  void read(SegmentFiles segment, Map<Long, List<TraceWalk>> byProducer) throws IOException {
    Optional<ReadOnlyFile> log = segment.log().open(view);
    if (log.isEmpty()) {
      isWhole = false;
      return;
    }
    try (ReadOnlyFile file = log.get()) {
      cursor.open(file, segment.baseOffset());
      for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
        if (kind == SpanKind.BATCH) {
          take(byProducer);
        } else {
          isWhole &= kind == SpanKind.PREALLOCATED;
        }
      }
    }
  }

  private void take(Map<Long, List<TraceWalk>> byProducer) {
    gaps += cursor.baseOffset() == nextOffset ? 0 : 1;
    nextOffset = cursor.nextOffset();
    List<TraceWalk> walks = cursor.isTransactional() ? byProducer.get(cursor.producerId()) : null;
    if (walks != null) {
      walks.forEach(walk -> walk.take(cursor, gaps));
    }
  }
}
