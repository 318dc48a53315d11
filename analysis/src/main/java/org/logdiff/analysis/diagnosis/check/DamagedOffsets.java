package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.check.core.WalkedSpan;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.HeaderFields;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.index.OffsetIndexEntry;
import org.logdiff.format.index.OffsetIndexLookup;

/**
 * Which offsets damage in a log hides, and where a consumer can go on.
 *
 * @param nextOffset of the first intact batch behind it; empty if none follows
 * @param seekOffset the first that a broker finds behind it; empty if it finds none
 */
record DamagedOffsets(long firstOffset, OptionalLong nextOffset, OptionalLong seekOffset) {

  static DamagedOffsets of(Replica replica, WalkedSpan first, long lengthBytes) throws IOException {
    Segment segment = replica.segments().get(first.segment());
    long end = first.position() + lengthBytes;
    OptionalLong nextBase =
        first.segment() + 1 < replica.segments().size()
            ? OptionalLong.of(replica.segments().get(first.segment() + 1).baseOffset())
            : OptionalLong.empty();
    SegmentCursor spans = new SegmentCursor();
    spans.open(
        segment.log(), segment.baseOffset(), end, segment.sizeBytes(), first.expectedOffset());
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      if (kind == SpanKind.BATCH) {
        OptionalLong next = OptionalLong.of(spans.baseOffset());
        return new DamagedOffsets(
            first.expectedOffset(),
            next,
            isPassed(segment, first.position(), spans)
                ? next
                : indexedFrom(segment, spans.position(), nextBase));
      }
    }
    return new DamagedOffsets(first.expectedOffset(), nextBase, nextBase);
  }

  /** A broker looks for an offset from header to header ({@code FileRecords.searchForOffset}). */
  private static boolean isPassed(Segment segment, long position, SegmentCursor next)
      throws IOException {
    byte[] header = new byte[RecordBatchHeader.SIZE_BYTES];
    long at = position;
    while (at + header.length <= next.position()) {
      segment.log().readFully(header, 0, header.length, at);
      if (header[RecordBatchHeader.MAGIC_POSITION] != RecordBatchHeader.MAGIC
          || HeaderFields.sizeBytes(header, 0) < header.length
          || HeaderFields.lastOffset(header, 0) >= next.baseOffset()) {
        return false;
      }
      at += HeaderFields.sizeBytes(header, 0);
    }
    return at == next.position();
  }

  private static OptionalLong indexedFrom(Segment segment, long position, OptionalLong otherwise)
      throws IOException {
    int entries = segment.index().map(OffsetIndexLookup::entryCount).orElse(0);
    int low = 0;
    OptionalLong found = otherwise;
    while (low < entries) {
      int middle = (low + entries) >>> 1;
      Optional<OffsetIndexEntry> entry = segment.index().orElseThrow().entry(middle);
      if (entry.isPresent() && entry.get().position() >= position) {
        found = OptionalLong.of(entry.get().offset(segment.baseOffset()));
        entries = middle;
      } else {
        low = middle + 1;
      }
    }
    return found;
  }

  /** The end of a summary. */
  String place() {
    if (nextOffset.isEmpty()) {
      return ", from offset " + firstOffset + " on";
    }
    long last = nextOffset.getAsLong() - 1;
    return last < firstOffset
        ? ", before offset " + firstOffset
        : last == firstOffset ? ", at offset " + last : ", at offsets " + firstOffset + "-" + last;
  }

  /** The end of an effect. */
  String wayOn() {
    if (seekOffset.isEmpty()) {
      return "";
    }
    long seek = seekOffset.getAsLong();
    long intact = nextOffset.orElse(seek);
    return "; consumers can go on at offset "
        + seek
        + (intact < seek
            ? ", and logdiff export reads the intact records that they skip, from offset " + intact
            : "");
  }
}
