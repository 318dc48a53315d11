package org.logdiff.format.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.format.DamageKind;
import org.logdiff.format.disk.ReadOnlyFile;

/** A cursor of headers comes to the same batches and reads hardly anything between them. */
class HeaderCursorTest {
  private static final long BASE_OFFSET = SmallLogs.BASE_OFFSET;
  private static final long TERABYTE = 1L << 40;

  @TempDir Path directory;

  /** A batch of one record, of which nothing but the header is looked at. */
  private static byte[] batch(int payloadBytes, int offset) {
    byte[] payload = new byte[payloadBytes];
    new Random(offset).nextBytes(payload);
    byte[] batch = SealedBatch.of(Compression.NONE, 1, payload);
    batch[RecordBatchHeader.BASE_OFFSET_POSITION + Long.BYTES - 1] = (byte) offset;
    return batch;
  }

  private record Place(long position, long length, long lastOffset) {}

  @Test
  void comesToTheSameBatches() throws IOException {
    try (ScratchLog log = new ScratchLog(directory)) {
      assertSame(log, BASE_OFFSET, SmallLogs.magic2());
      assertSame(log, BASE_OFFSET, SmallLogs.legacy());
      for (SampleLogs.Log captured : SampleLogs.small()) {
        assertSame(log, captured.baseOffset(), captured.batches());
      }
    }
  }

  private static void assertSame(ScratchLog log, long baseOffset, List<byte[]> batches)
      throws IOException {
    List<Span> whole = log.write(ScratchLog.concat(batches)).scan(baseOffset);
    List<Span> hopped = hop(log.path(), baseOffset);
    assertEquals(places(whole), places(hopped));
    for (int i = 0; i < whole.size(); i++) {
      RecordBatchHeader header = ((Span.Batch) whole.get(i)).header();
      RecordBatchHeader seen = ((Span.Batch) hopped.get(i)).header();
      if (header.magic() == RecordBatchHeader.MAGIC
          || header.compressionId() == Compression.NONE.id()) {
        assertEquals(header, seen);
      } else {
        assertTrue(seen.baseOffset() <= header.baseOffset(), () -> header + " " + seen);
      }
    }
  }

  private static List<Place> places(List<Span> spans) {
    return spans.stream()
        .map(s ->
            new Place(
                s.position(),
                s.length(),
                s instanceof Span.Batch batch ? batch.header().lastOffset() : -1))
        .toList();
  }

  /** Walks a file and holds that the spans partition it. */
  private static List<Span> hop(Path log, long baseOffset) throws IOException {
    List<Span> spans = new ArrayList<>();
    SegmentCursor cursor = SegmentCursor.ofHeaders();
    try (ReadOnlyFile file = ReadOnlyFile.open(log)) {
      cursor.open(file, baseOffset);
      long position = 0;
      for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
        Span span = cursor.span();
        assertEquals(position, span.position());
        assertTrue(span.length() > 0);
        position += span.length();
        spans.add(span);
      }
      assertEquals(file.sizeBytes(), position);
    }
    return spans;
  }

  @Test
  void spansPartitionWhateverIsThere() throws IOException {
    Random random = new Random(5);
    try (ScratchLog log = new ScratchLog(directory)) {
      for (List<byte[]> batches : List.of(SmallLogs.magic2(), SmallLogs.legacy())) {
        byte[] whole = ScratchLog.concat(batches);
        for (int i = 0; i < 2000; i++) {
          byte[] damaged = Arrays.copyOf(whole, 1 + random.nextInt(whole.length));
          for (int n = random.nextInt(4); n > 0; n--) {
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
          }
          log.write(damaged);
          hop(log.path(), BASE_OFFSET);
        }
      }
    }
  }

  @Test
  void aWrongLengthIsToldAsByOneThatReadsAll() throws IOException {
    List<byte[]> batches = new ArrayList<>(SmallLogs.magic2());
    for (int i = 0; i < batches.size() - 1; i++) {
      for (int change : new int[] {-5, 3, 40}) {
        List<byte[]> changed = new ArrayList<>(batches);
        byte[] batch = batches.get(i).clone();
        batch[RecordBatchHeader.BATCH_LENGTH_POSITION + 3] += (byte) change;
        changed.set(i, batch);
        try (ScratchLog log = new ScratchLog(directory)) {
          List<Span> whole = log.write(ScratchLog.concat(changed)).scan(BASE_OFFSET);
          assertInstanceOf(Span.Damaged.class, whole.get(i));
          assertEquals(whole, hop(log.path(), BASE_OFFSET));
        }
      }
    }
  }

  @Test
  void takesOnlyControlBatchesIntoMemory() throws IOException {
    int control = 0;
    for (SampleLogs.Log captured : SampleLogs.small()) {
      try (ScratchLog log = new ScratchLog(directory)) {
        log.write(ScratchLog.concat(captured.batches()));
        SegmentCursor cursor = SegmentCursor.ofHeaders();
        RecordCursor records = new RecordCursor();
        try (ReadOnlyFile file = ReadOnlyFile.open(log.path())) {
          cursor.open(file, captured.baseOffset());
          while (cursor.next() != null) {
            assertEquals(cursor.isControl(), cursor.isInMemory());
            if (cursor.isControl() && cursor.recordsCount() > 0) {
              control++;
              assertTrue(records.open(cursor.array(), cursor.at()) && records.next());
              assertTrue(ControlRecord.of(records.record()).isPresent());
            }
          }
        }
      }
    }
    assertTrue(control > 0);
  }

  @Test
  void readsABlockForEachLargeBatch() throws IOException {
    assertTrue(bytesRead(20, 1 << 20) <= 20 * SegmentWindow.HEADER_BLOCK_BYTES);
  }

  @Test
  void readsNothingTwiceWhereBatchesAreSmall() throws IOException {
    for (int size : new int[] {100, 3_000, 9_000}) {
      long read = bytesRead(100, size);
      long written = 100 * (size + RecordBatchHeader.SIZE_BYTES);
      assertTrue(read <= 1.1 * written, read + " bytes of " + written);
    }
  }

  private long bytesRead(int count, int sizeBytes) throws IOException {
    List<byte[]> batches = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      batches.add(batch(sizeBytes, i));
    }
    try (ScratchLog log = new ScratchLog(directory)) {
      log.write(ScratchLog.concat(batches));
      SegmentCursor cursor = SegmentCursor.ofHeaders();
      try (ReadOnlyFile file = ReadOnlyFile.open(log.path())) {
        cursor.open(file, 0);
        int n = 0;
        while (cursor.next() != null) {
          assertEquals(SpanKind.BATCH, cursor.kind());
          n++;
        }
        assertEquals(count, n);
        return cursor.bytesRead();
      }
    }
  }

  @Test
  void hopsOverZerosAndFindsWhatIsBehindThem() throws IOException {
    Path path = Files.createTempFile(directory, "sparse", ".log");
    byte[] first = batch(100, 0);
    byte[] second = batch(2 << 20, 1);
    long at = (1L << 30) + 12345;
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.write(first);
      file.setLength(1L << 30);
    }
    List<Span> spans = hop(path, 0);
    assertEquals(
        List.of(SpanKind.BATCH, SpanKind.PREALLOCATED), spans.stream().map(Span::kind).toList());
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek(at);
      file.write(second);
    }
    spans = hop(path, 0);
    assertEquals(
        List.of(SpanKind.BATCH, SpanKind.DAMAGED, SpanKind.BATCH),
        spans.stream().map(Span::kind).toList());
    assertEquals(at, spans.get(2).position());
  }

  /** More than a broker's log can hold: the rest is probed. */
  @Test
  void terabytesOfAHoleAreNotRead() throws IOException {
    Path path = Files.createTempFile(directory, "sparse", ".log");
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.write(batch(100, 0));
      file.setLength(TERABYTE / 4);
    }
    try (ReadOnlyFile file = ReadOnlyFile.open(path)) {
      SegmentCursor cursor = new SegmentCursor(1 << 20, false, 64 << 20, 16 << 20);
      cursor.open(file, 0);
      assertEquals(SpanKind.BATCH, cursor.next());
      long length = cursor.length();
      assertEquals(SpanKind.DAMAGED, cursor.next());
      assertEquals(TERABYTE / 4 - length, cursor.length());
      assertEquals(DamageKind.FIELD, cursor.damage().kind());
      assertTrue(cursor.damage().stored().endsWith("looked at every 16777216 after 67108864"));
      assertEquals(null, cursor.next());
      assertTrue(cursor.bytesRead() < 200 << 20);
    }
  }
}
