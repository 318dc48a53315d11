package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Finds segments that are in a copy twice. A cleaner makes several segments one, under the name of
 * the first. A program that copies the directory meanwhile may take the new one, and the old ones
 * behind it too; on a broker's own disk they never are there together ({@code
 * UnifiedLog.replaceSegments}, Kafka 4.4.0).
 */
final class RepeatedSegments {
  private RepeatedSegments() {}

  /**
   * Those of which all that is left is in a segment before them.
   *
   * @param segments by base offset
   * @throws IOException if a log cannot be read
   */
  static List<SegmentFiles> among(EvidenceView view, List<SegmentFiles> segments)
      throws IOException {
    List<SegmentFiles> repeated = new ArrayList<>();
    SegmentFiles before = null;
    for (SegmentFiles segment : segments) {
      if (before != null
          && isIndexedTo(view, before, segment.baseOffset())
          && holds(view, before, segment)) {
        repeated.add(segment);
      } else {
        before = segment;
      }
    }
    return repeated;
  }

  /** Whether an index of a segment speaks of an offset or a later one: the quick way out. */
  private static boolean isIndexedTo(EvidenceView view, SegmentFiles files, long offset) {
    try {
      return files.timeIndex().isPresent()
          && TimeIndex.lastEntry(view, files.timeIndex().get().path())
              .filter(entry -> entry.offset(files.baseOffset()) >= offset)
              .isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean holds(EvidenceView view, SegmentFiles merged, SegmentFiles old)
      throws IOException {
    return firstOffset(view, merged) < old.baseOffset()
        && endOffset(view, old) <= endOffset(view, merged);
  }

  /** Of the first batch; the largest of all if there is none. */
  private static long firstOffset(EvidenceView view, SegmentFiles files) throws IOException {
    Optional<ReadOnlyFile> opened = files.log().open(view);
    if (opened.isEmpty()) {
      return Long.MAX_VALUE;
    }
    try (ReadOnlyFile log = opened.get()) {
      SegmentCursor cursor = new SegmentCursor();
      cursor.open(log, files.baseOffset());
      return cursor.next() == SpanKind.BATCH ? cursor.baseOffset() : Long.MAX_VALUE;
    }
  }

  private static long endOffset(EvidenceView view, SegmentFiles files) throws IOException {
    Optional<ReadOnlyFile> opened = files.log().open(view);
    if (opened.isEmpty()) {
      return files.baseOffset();
    }
    try (ReadOnlyFile log = opened.get()) {
      Optional<LogFile> index = files.offsetIndex().filter(file -> file.sizeBytes() > 0);
      if (index.isEmpty()) {
        return LogEnd.of(log, files.baseOffset(), Optional.empty());
      }
      try (OffsetIndexLookup lookup = OffsetIndexLookup.open(view, index.get().path())) {
        return LogEnd.of(log, files.baseOffset(), Optional.of(lookup));
      }
    }
  }
}
