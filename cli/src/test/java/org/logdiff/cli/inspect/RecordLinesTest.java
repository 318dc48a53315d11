package org.logdiff.cli.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.console.Utf8Writer;
import org.logdiff.cli.output.decode.DecodedField;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;

/** The short way to write a record against the general one. */
class RecordLinesTest {
  static {
    TestConsole.fixListingSalt();
  }

  private static final long AT_MS = 1_700_000_000_000L;

  /** Left to the general way: they need escapes. */
  private static final Set<String> ODD = Set.of("\u00ef", "a\"b", "\u007f", "a\\", "\n");

  private static final List<Optional<Bytes>> CONTENTS = contents();

  private static List<Optional<Bytes>> contents() {
    List<Optional<Bytes>> contents = new ArrayList<>(List.of(Optional.empty()));
    for (String text : List.of("", "k1", "<a&b> /~")) {
      contents.add(Optional.of(Bytes.ofUtf8(text)));
    }
    contents.add(Optional.of(Bytes.copyOf(filled())));
    ODD.forEach(text -> contents.add(Optional.of(Bytes.ofUtf8(text))));
    contents.add(Optional.of(Bytes.copyOf(new byte[] {0, -1, 'a', -128})));
    return contents;
  }

  private static byte[] filled() {
    byte[] letters = new byte[3000];
    Arrays.fill(letters, (byte) 'x');
    return letters;
  }

  @Test
  void saysTheSame() throws IOException {
    int written = 0;
    for (ShownParts shown :
        List.of(
            new ShownParts(false, false),
            new ShownParts(true, false),
            new ShownParts(false, true),
            new ShownParts(true, true))) {
      ByteBuilder text = new ByteBuilder();
      RecordLines lines = new RecordLines(shown, AT_MS, text);
      for (short attributes : new short[] {0, 8, 16, 64, 88}) {
        RecordBatchHeader batch = batch(attributes);
        for (Optional<Bytes> key : CONTENTS) {
          for (Optional<Bytes> value : CONTENTS) {
            Item.LogRecord item = record(Path.of("/a b/foo-0/0.log"), batch, key, value);
            if (lines.write(item)) {
              byte[] general =
                  JsonLines.line(
                      LogItemJson.RecordJson.of(
                          item, shown, DecodedField.NOTHING, null, null, AT_MS));
              assertEquals(new String(general, StandardCharsets.US_ASCII), written(text));
              written++;
            } else {
              assertEquals("", written(text));
              assertTrue(shown.keys() && isOdd(key) || shown.values() && isOdd(value));
            }
          }
        }
      }
    }
    assertTrue(written > 1000, written + " records");
  }

  /** What it keeps of the batch before must not stay where a field is another. */
  @Test
  void followsEachFieldOfTheBatches() throws IOException {
    ShownParts shown = new ShownParts(true, true);
    ByteBuilder text = new ByteBuilder();
    RecordLines lines = new RecordLines(shown, AT_MS, text);
    for (RecordBatchHeader batch : BatchLinesTest.headersWithOtherFields()) {
      if (batch.isControl()) {
        continue;
      }
      for (long position : new long[] {0, 4711}) {
        Item.LogRecord item =
            record(Path.of("/0.log"), position, batch, CONTENTS.get(1), CONTENTS.get(2));
        assertTrue(lines.write(item));
        byte[] general =
            JsonLines.line(
                LogItemJson.RecordJson.of(item, shown, DecodedField.NOTHING, null, null, AT_MS));
        assertEquals(new String(general, StandardCharsets.US_ASCII), written(text));
      }
    }
  }

  @Test
  void leavesOddFileNamesToTheOther() {
    RecordLines lines = new RecordLines(new ShownParts(true, true), AT_MS, new ByteBuilder());
    Item.LogRecord item =
        record(Path.of("/d\u00efr/0.log"), batch((short) 0), CONTENTS.get(1), CONTENTS.get(1));
    assertFalse(lines.write(item));
  }

  static String written(ByteBuilder text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    text.writeTo(new Utf8Writer(bytes));
    text.clear();
    return bytes.toString(StandardCharsets.US_ASCII);
  }

  private static boolean isOdd(Optional<Bytes> bytes) {
    return bytes
        .map(content -> ODD.contains(new String(content.toArray(), StandardCharsets.UTF_8)))
        .orElse(false);
  }

  private static RecordBatchHeader batch(short attributes) {
    return new RecordBatchHeader(
        40, 1000, 3, (byte) 2, 7, attributes, 9, AT_MS + 77, AT_MS, 1006, (short) 2, 5, 10);
  }

  private static Item.LogRecord record(
      Path file, RecordBatchHeader batch, Optional<Bytes> key, Optional<Bytes> value) {
    return record(file, 4711, batch, key, value);
  }

  private static Item.LogRecord record(
      Path file,
      long position,
      RecordBatchHeader batch,
      Optional<Bytes> key,
      Optional<Bytes> value) {
    RecordKind kind = key.isPresent() && value.isEmpty() ? RecordKind.TOMBSTONE : RecordKind.DATA;
    return new Item.LogRecord(
        file,
        position,
        batch,
        new Record(42, AT_MS - 5, -1, (byte) 0, key, value, List.of()),
        kind,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }
}
