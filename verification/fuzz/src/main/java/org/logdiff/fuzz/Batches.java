package org.logdiff.fuzz;

import static org.logdiff.fuzz.Laws.require;

import java.io.IOException;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.Span;
import org.logdiff.format.disk.ReadOnlyFile;

/** The input is a segment. Whatever it holds, its spans partition it. */
public final class Batches {
  private static final SegmentCursor WHOLE = new SegmentCursor();
  private static final SegmentCursor HEADERS = SegmentCursor.ofHeaders();

  private Batches() {}

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    scan(input);
    scan(Checksums.ofBatches(input));
  }

  private static void scan(byte[] segment) throws IOException {
    try (ReadOnlyFile file = ReadOnlyFile.open(Scratch.write("segment.log", segment))) {
      WHOLE.open(file, 0);
      walk(WHOLE, segment.length);
      WHOLE.openUnnamed(file);
      walk(WHOLE, segment.length);
      HEADERS.open(file, 0);
      walk(HEADERS, segment.length);
    }
  }

  private static void walk(SegmentCursor cursor, int sizeBytes) throws IOException {
    long position = 0;
    while (cursor.next() != null) {
      Span span = cursor.span();
      require(span.position() == position && span.length() > 0, "spans are adjacent");
      position += span.length();
    }
    require(position == sizeBytes, "spans add up to the file");
  }
}
