package org.logdiff.format.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Effort;

/** Long runs of zeros cost little, wherever they are met. */
class ZeroRunsTest {
  private static final long TAIL_BYTES = 64 << 20;
  private static final int FEW_BYTES = 1 << 20;

  @TempDir Path directory;
  private Path path;

  @BeforeEach
  void name() {
    path = directory.resolve("00000000000000000000.log");
  }

  private static byte[] batch() {
    return SealedBatch.of(Compression.NONE, 1, new byte[] {-1, -1, -1, -1, -1});
  }

  /** Neither its length nor its checksum tells where it ends: what follows must be looked for. */
  private static byte[] damagedBatch() {
    byte[] batch = batch();
    batch[RecordBatchHeader.BATCH_LENGTH_POSITION] = -1;
    batch[RecordBatchHeader.CRC_POSITION] ^= 1;
    return batch;
  }

  private void write(byte[] content, long position, long size) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(position);
      file.write(content);
      file.setLength(size);
    }
  }

  @Test
  void aTailIsReadOnceHoweverManyCursorsWalkTheFile() throws IOException {
    write(batch(), 0, TAIL_BYTES);
    try (ReadOnlyFile file = ReadOnlyFile.open(path)) {
      assertTrue(walk(file).bytesRead() >= TAIL_BYTES);
      assertTrue(walk(file).bytesRead() <= FEW_BYTES);
    }
  }

  /** As when a broker goes on in a preallocated segment: all passes must see the same log. */
  @Test
  void aTailThatWasReadStaysWhatItWas() throws IOException {
    write(batch(), 0, TAIL_BYTES);
    try (ReadOnlyFile file = ReadOnlyFile.open(path)) {
      walk(file);
      write(batch(), batch().length, TAIL_BYTES);
      walk(file);
    }
  }

  private static SegmentCursor walk(ReadOnlyFile file) throws IOException {
    SegmentCursor cursor = new SegmentCursor();
    cursor.open(file, 0);
    assertEquals(SpanKind.BATCH, cursor.next());
    assertEquals(SpanKind.PREALLOCATED, cursor.next());
    assertEquals(TAIL_BYTES - batch().length, cursor.length());
    assertEquals(null, cursor.next());
    return cursor;
  }

  @Test
  @Tag(Effort.SLOW)
  void aHoleOfTerabytesBehindDamageIsNotSearchedByteForByte() throws IOException {
    byte[] damaged = damagedBatch();
    long size = 1L << 40;
    write(damaged, 0, size);
    try (ReadOnlyFile file = ReadOnlyFile.open(path)) {
      SegmentCursor cursor = new SegmentCursor(1 << 20, false, 1 << 20, 16 << 20);
      cursor.open(file, 0);
      assertEquals(SpanKind.DAMAGED, cursor.next());
      assertEquals(size, cursor.length());
      assertTrue(cursor.bytesRead() < 1L << 30, () -> cursor.bytesRead() + " bytes read");
    }
  }

  @Test
  void aBatchBehindDamageAndZerosIsFound() throws IOException {
    byte[] damaged = damagedBatch();
    for (long at : new long[] {1000, (3 << 20) + 12345, TAIL_BYTES - batch().length}) {
      write(damaged, 0, damaged.length);
      write(batch(), at, TAIL_BYTES);
      try (ReadOnlyFile file = ReadOnlyFile.open(path)) {
        SegmentCursor cursor = new SegmentCursor();
        cursor.open(file, 0);
        assertEquals(SpanKind.DAMAGED, cursor.next());
        assertEquals(at, cursor.length());
        assertEquals(SpanKind.BATCH, cursor.next());
      }
    }
  }
}
