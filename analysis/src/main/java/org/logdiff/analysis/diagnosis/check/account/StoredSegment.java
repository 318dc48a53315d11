package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.SegmentOpener;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.layout.SegmentFiles;

/**
 * A segment that is not open, such as a deleted one or one in a stray directory.
 *
 * @param endOffset after its last batch
 */
record StoredSegment(SegmentFiles files, long endOffset) {

  /** Empty if a running broker has erased it meanwhile. */
  static Optional<StoredSegment> of(EvidenceView view, SegmentFiles files) throws IOException {
    try (ReadOnlyFile log = view.open(files.log().path());
        OffsetIndexLookup index =
            files
                .offsetIndex()
                .flatMap(file -> SegmentOpener.index(view, file.path()))
                .orElse(null)) {
      return Optional.of(
          new StoredSegment(files, LogEnd.of(log, files.baseOffset(), Optional.ofNullable(index))));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  long baseOffset() {
    return files.baseOffset();
  }

  static long sizeBytes(EvidenceView view, SegmentFiles files) {
    return SlimCopies.of(view).originalBytes(files.log().path(), files.log().sizeBytes());
  }

  /** By its time index, else by its batches, else the time of its file. */
  static long largestTimestampMs(EvidenceView view, SegmentFiles files) throws IOException {
    long largest = -1;
    try {
      if (files.timeIndex().isPresent()) {
        largest =
            TimeIndex.lastEntry(view, files.timeIndex().get().path())
                .map(TimeIndexEntry::timestamp)
                .orElse(-1L);
      }
      if (largest <= 0) {
        try (ReadOnlyFile log = view.open(files.log().path())) {
          SegmentCursor headers = SegmentCursor.ofHeaders();
          headers.open(log, files.baseOffset());
          for (SpanKind kind = headers.next(); kind != null; kind = headers.next()) {
            largest = kind == SpanKind.BATCH ? Math.max(largest, headers.maxTimestamp()) : largest;
          }
        }
      }
    } catch (NoSuchFileException e) {
      largest = -1; // a running broker has erased it meanwhile
    }
    return largest > 0 ? largest : files.log().entry().lastModifiedMs();
  }
}
