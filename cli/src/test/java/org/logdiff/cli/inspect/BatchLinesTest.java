package org.logdiff.cli.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.Bytes;
import org.logdiff.format.FieldBytes;
import org.logdiff.format.batch.RecordBatchHeader;

/** The short way to write a batch against the general one. */
class BatchLinesTest {
  static {
    TestConsole.fixListingSalt();
  }

  private static final long AT_MS = 1_700_000_000_000L;
  private static final Path LOG = Path.of("/a \"b\"/foo-0/0.log");

  /**
   * Headers that have one byte each that differs from a usual one, which stands between them. Those
   * of older formats and of control batches are among them.
   */
  static List<RecordBatchHeader> headersWithOtherFields() {
    byte[] usual = new byte[RecordBatchHeader.SIZE_BYTES];
    ByteBuffer.wrap(usual)
        .putInt(RecordBatchHeader.BATCH_LENGTH_POSITION, 1000)
        .put(RecordBatchHeader.MAGIC_POSITION, RecordBatchHeader.MAGIC)
        .putInt(RecordBatchHeader.LAST_OFFSET_DELTA_POSITION, 9)
        .putLong(RecordBatchHeader.BASE_TIMESTAMP_POSITION, AT_MS - 5)
        .putLong(RecordBatchHeader.MAX_TIMESTAMP_POSITION, AT_MS)
        .putInt(RecordBatchHeader.RECORDS_COUNT_POSITION, 10);
    List<RecordBatchHeader> headers = new ArrayList<>();
    for (int at = 0; at < usual.length; at++) {
      for (int value : new int[] {1, 0x10, 0x20, 0x48, 0xff}) {
        byte[] other = usual.clone();
        other[at] = (byte) value;
        headers.add(RecordBatchHeader.read(usual, 0));
        headers.add(RecordBatchHeader.read(other, 0));
      }
    }
    return headers;
  }

  @Test
  void saysTheSame() throws IOException {
    ByteBuilder text = new ByteBuilder();
    BatchLines lines = new BatchLines(AT_MS, text);
    long position = 0;
    for (RecordBatchHeader header : headersWithOtherFields()) {
      Item.Batch item =
          new Item.Batch(LOG, position, header, position % 3, false, List.of(), Optional.empty());
      assertTrue(lines.write(item));
      byte[] general = JsonLines.line(LogItemJson.BatchJson.of(item, AT_MS));
      assertEquals(new String(general, StandardCharsets.US_ASCII), RecordLinesTest.written(text));
      position += 1000;
    }
  }

  @Test
  void leavesToTheOtherWhatIsOutOfTheOrdinary() throws IOException {
    ByteBuilder text = new ByteBuilder();
    BatchLines lines = new BatchLines(AT_MS, text);
    RecordBatchHeader header = headersWithOtherFields().get(0);
    List<FieldBytes> layout = List.of(new FieldBytes("crc", 17, Bytes.ofUtf8("abcd")));
    Path odd = Path.of("/d\u00efr/0.log");
    assertFalse(lines.write(new Item.Batch(odd, 0, header, 0, false, List.of(), Optional.empty())));
    assertFalse(lines.write(new Item.Batch(LOG, 0, header, 0, true, List.of(), Optional.empty())));
    assertFalse(lines.write(new Item.Batch(LOG, 0, header, 0, false, layout, Optional.empty())));
    assertEquals("", RecordLinesTest.written(text));
  }
}
