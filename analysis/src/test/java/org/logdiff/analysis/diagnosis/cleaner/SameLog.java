package org.logdiff.analysis.diagnosis.cleaner;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.logdiff.format.batch.Compression;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;

/**
 * Whether two logs are the same byte by byte, but for what compressed batches look like: another
 * version of the lz4 library chooses other matches. Such batches are the same in every field but
 * length and checksum, and record by record.
 */
final class SameLog {
  private SameLog() {}

  /** A batch and what is in it. */
  private record ReadBatch(byte[] bytes, RecordBatchHeader header, List<Record> records) {
    /** Without the fields that compression decides. */
    RecordBatchHeader plainHeader() {
      return new RecordBatchHeader(
          header.baseOffset(),
          0,
          header.partitionLeaderEpoch(),
          header.magic(),
          0,
          header.attributes(),
          header.lastOffsetDelta(),
          header.baseTimestamp(),
          header.maxTimestamp(),
          header.producerId(),
          header.producerEpoch(),
          header.baseSequence(),
          header.recordsCount());
    }
  }

  /**
   * Asserts it.
   *
   * @return whether the batches lie at the same positions too, so that indexes are the same
   */
  static boolean check(String where, Path expected, Path actual) throws IOException {
    if (Arrays.equals(Files.readAllBytes(expected), Files.readAllBytes(actual))) {
      return true;
    }
    List<ReadBatch> theirs = read(expected);
    List<ReadBatch> ours = read(actual);
    assertEquals(theirs.size(), ours.size(), where + ": batches");
    boolean sameSizes = true;
    for (int i = 0; i < theirs.size(); i++) {
      check(where + ": batch " + i, theirs.get(i), ours.get(i));
      sameSizes &= theirs.get(i).bytes.length == ours.get(i).bytes.length;
    }
    return sameSizes;
  }

  private static void check(String where, ReadBatch theirs, ReadBatch ours) {
    if (theirs.header.compressionId() != Compression.LZ4.id()) {
      assertArrayEquals(theirs.bytes, ours.bytes, where);
    }
    assertEquals(theirs.plainHeader(), ours.plainHeader(), where);
    assertEquals(theirs.records, ours.records, where);
  }

  private static List<ReadBatch> read(Path log) throws IOException {
    List<ReadBatch> batches = new ArrayList<>();
    SegmentCursor cursor = new SegmentCursor();
    RecordCursor records = new RecordCursor();
    try (ReadOnlyFile file = ReadOnlyFile.open(log)) {
      cursor.openUnnamed(file);
      for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
        assertEquals(SpanKind.BATCH, kind);
        List<Record> inside = new ArrayList<>();
        records.open(cursor.array(), cursor.at());
        while (records.next()) {
          inside.add(records.record());
        }
        assertTrue(records.trouble() == null, records.trouble());
        batches.add(
            new ReadBatch(
                Arrays.copyOfRange(
                    cursor.array(), cursor.at(), cursor.at() + (int) cursor.length()),
                cursor.header(),
                inside));
      }
    }
    return batches;
  }
}
