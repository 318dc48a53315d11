package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.index.OffsetIndexEntry;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.index.TimeIndexLookup;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.SegmentFiles;

/**
 * The segments of a partition as its broker has them: by indexes, and by as few headers as will do.
 */
final class StoredLog implements RetentionRule.Segments {
  private static final long NONE = -1;
  private static final int NEWER_BATCHES_READ = 16;
  private static final long UNREAD = Long.MIN_VALUE;

  /** A running broker goes on writing while its files are read. */
  private static final long LONGEST_RUN_MS = Duration.ofMinutes(1).toMillis();

  private final EvidenceView view;
  private final List<SegmentFiles> segments;
  private final SegmentCursor headers;
  private final long[] largestMs;
  private final long logStartOffset;
  private long logEndOffset;
  private long activeBytes;
  private long preallocatedBytes;

  /**
   * @param segments at least one
   * @param headers a cursor of headers
   * @throws IOException if the medium fails, or a broker has deleted a file
   */
  StoredLog(
      EvidenceView view,
      List<SegmentFiles> segments,
      OptionalLong storedLogStart,
      SegmentCursor headers)
      throws IOException {
    this.view = view;
    this.segments = segments;
    this.headers = headers;
    largestMs = new long[segments.size()];
    Arrays.fill(largestMs, UNREAD);
    readActive();
    logStartOffset = Math.max(baseOffset(0), Math.min(storedLogStart.orElse(0), logEndOffset));
  }

  /** The time index of a running broker lags by what follows the last entry of the offset index. */
  private void readActive() throws IOException {
    SegmentFiles active = segments.get(active());
    long position = 0;
    long largest = NONE;
    if (isUsed(active.offsetIndex())) {
      try (OffsetIndexLookup index =
          OffsetIndexLookup.open(view, active.offsetIndex().get().path())) {
        preallocatedBytes += (long) index.preallocatedCount() * OffsetIndex.ENTRY_SIZE_BYTES;
        position =
            index.entryCount() == 0
                ? 0
                : index.entry(index.entryCount() - 1).map(OffsetIndexEntry::position).orElse(0);
      }
    }
    if (isUsed(active.timeIndex())) {
      try (TimeIndexLookup index = TimeIndexLookup.open(view, active.timeIndex().get().path())) {
        preallocatedBytes += (long) index.preallocatedCount() * TimeIndex.ENTRY_SIZE_BYTES;
        largest = index.last().map(TimeIndexEntry::timestamp).orElse(NONE);
      }
    }
    logEndOffset = active.baseOffset();
    activeBytes = active.log().sizeBytes();
    largestMs[active()] = NONE;
    if (activeBytes > 0) {
      largestMs[active()] = largest;
      walk(
          active(),
          largest > 0 ? position : 0,
          batch -> {
            logEndOffset = Math.max(logEndOffset, batch.nextOffset());
            largestMs[active()] = Math.max(largestMs[active()], batch.maxTimestamp());
            return true;
          });
    }
  }

  private static boolean isUsed(Optional<LogFile> index) {
    return index.isPresent() && index.get().sizeBytes() > 0;
  }

  /**
   * Goes over a segment's batches while they are wanted.
   *
   * @param hint where one should begin; if none does, all are read
   */
  void walk(int segment, long hint, Predicate<SegmentCursor> goesOn) throws IOException {
    long base = baseOffset(segment);
    try (ReadOnlyFile log = view.open(files(segment).log().path())) {
      // A running broker appends meanwhile; the sizes are those of the listing.
      long end = Math.min(log.sizeBytes(), files(segment).log().sizeBytes());
      headers.open(log, base, hint > 0 && hint < end ? hint : 0, end, base);
      SpanKind kind = headers.next();
      if (hint > 0 && kind != SpanKind.BATCH) {
        headers.open(log, base, 0, end, base);
        kind = headers.next();
      }
      for (; kind != null; kind = headers.next()) {
        if (kind == SpanKind.PREALLOCATED && segment == active()) {
          activeBytes = headers.position();
        } else if ((kind == SpanKind.BATCH || kind == SpanKind.OVERSIZED)
            && !goesOn.test(headers)) {
          return;
        }
      }
    }
  }

  @Override
  public int count() {
    return segments.size();
  }

  int active() {
    return segments.size() - 1;
  }

  SegmentFiles files(int segment) {
    return segments.get(segment);
  }

  long baseOffset(int segment) {
    return segment < count() ? files(segment).baseOffset() : logEndOffset;
  }

  @Override
  public long endOffset(int segment) {
    return baseOffset(segment + 1);
  }

  long logStartOffset() {
    return logStartOffset;
  }

  long logEndOffset() {
    return logEndOffset;
  }

  @Override
  public long sizeBytes(int segment) {
    return segment == active() ? activeBytes : files(segment).log().sizeBytes();
  }

  /** Of the segments from one up to, and without, another. */
  long bytes(int from, int to) {
    long bytes = 0;
    for (int segment = from; segment < to; segment++) {
      bytes += sizeBytes(segment);
    }
    return bytes;
  }

  long bytes() {
    return bytes(0, count());
  }

  /** The first segments, as the price of an action that lets them expire. */
  Relief expiredBelow(int segment) {
    long offset = Math.max(baseOffset(segment), logStartOffset);
    return Relief.of(bytes(0, segment)).deleting(offset, offset - logStartOffset, 0);
  }

  long preallocatedBytes() {
    return preallocatedBytes + files(active()).log().sizeBytes() - activeBytes;
  }

  /** The last segment whose base offset is not above an offset; the first if there is none. */
  int segmentOf(long offset) {
    int segment = active();
    while (segment > 0 && baseOffset(segment) > offset) {
      segment--;
    }
    return segment;
  }

  long lastModifiedMs(int segment) {
    return files(segment).log().entry().lastModifiedMs();
  }

  @Override
  public long largestTimestampMs(int segment) throws IOException {
    return stampedMs(segment) >= 0 ? stampedMs(segment) : lastModifiedMs(segment);
  }

  /** The largest timestamp of a segment's records; negative if the broker knows of none. */
  long stampedMs(int segment) throws IOException {
    if (largestMs[segment] == UNREAD) {
      largestMs[segment] = readLargestMs(segment);
    }
    return largestMs[segment];
  }

  /**
   * Whether a segment's age is taken from its file, as it has no timestamp or one in the future,
   * although that file is newer than the time in question.
   */
  boolean isAgedByLaterFile(long atMs) throws IOException {
    for (int s = 0; s < count(); s++) {
      if (lastModifiedMs(s) - atMs > LONGEST_RUN_MS
          && (s < active() || sizeBytes(s) > 0)
          && (stampedMs(s) < 0 || stampedMs(s) > atMs)) {
        return true;
      }
    }
    return false;
  }

  /**
   * A broker believes the time index of a closed segment, and builds it anew only if the offset
   * index is missing.
   */
  private long readLargestMs(int segment) throws IOException {
    SegmentFiles files = files(segment);
    if (files.offsetIndex().isPresent()) {
      if (!isUsed(files.timeIndex())) {
        return NONE;
      }
      Optional<TimeIndexEntry> last = TimeIndex.lastEntry(view, files.timeIndex().get().path());
      if (last.isPresent()) {
        return last.get().timestamp();
      }
    }
    long[] largest = {NONE};
    walk(
        segment,
        0,
        batch -> {
          largest[0] = Math.max(largest[0], batch.maxTimestamp());
          return true;
        });
    return largest[0];
  }

  /** Of a segment's first batch; negative for none. */
  long firstTimestampMs(int segment) throws IOException {
    long[] first = {NONE};
    walk(
        segment,
        0,
        batch -> {
          first[0] = batch.maxTimestamp();
          return false;
        });
    return first[0];
  }

  /**
   * The bytes of a segment's batches that are older than a time. It stops where only newer ones
   * have come for a while.
   */
  long bytesBefore(int segment, long timeMs) throws IOException {
    long[] bytes = {NONE};
    int[] newerInARow = {0};
    walk(
        segment,
        positionBefore(view, files(segment), timeMs),
        batch -> {
          boolean isBefore = batch.maxTimestamp() >= 0 && batch.maxTimestamp() < timeMs;
          bytes[0] =
              (bytes[0] == NONE ? batch.position() : bytes[0]) + (isBefore ? batch.length() : 0);
          newerInARow[0] = isBefore ? 0 : newerInARow[0] + 1;
          return newerInARow[0] < NEWER_BATCHES_READ;
        });
    return Math.max(0, bytes[0]);
  }

  private static long positionBefore(EvidenceView view, SegmentFiles files, long timeMs)
      throws IOException {
    if (!isUsed(files.offsetIndex()) || !isUsed(files.timeIndex())) {
      return 0;
    }
    Optional<TimeIndexEntry> earlier;
    try (TimeIndexLookup times = TimeIndexLookup.open(view, files.timeIndex().get().path())) {
      earlier = times.lastBelow(timeMs);
    }
    if (earlier.isEmpty()) {
      return 0;
    }
    try (OffsetIndexLookup offsets =
        OffsetIndexLookup.open(view, files.offsetIndex().get().path())) {
      return offsets
          .floor(earlier.get().relativeOffset())
          .map(OffsetIndexEntry::position)
          .orElse(0);
    }
  }
}
