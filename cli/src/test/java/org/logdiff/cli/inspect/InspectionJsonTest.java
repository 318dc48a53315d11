package org.logdiff.cli.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.inspect.Detail;
import org.logdiff.analysis.inspect.Inspection;
import org.logdiff.analysis.inspect.InspectionListener;
import org.logdiff.analysis.inspect.InspectionRequest;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.analysis.inspect.WholeBatch;
import org.logdiff.cli.console.Utf8Writer;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** Batches that are taken whole and put into words by several threads, against item by item. */
@Tag(Effort.SLOW)
class InspectionJsonTest {
  private static final long AT_MS = 1_700_000_000_000L;

  @TempDir Path directory;

  @Test
  void saysTheSameOfAllSamples() throws IOException {
    int[] taken = {0};
    try (Stream<Path> files = Files.walk(Samples.directory())) {
      files
          .filter(
              file -> file.toString().matches(".*/\\d+\\.log") && !file.toString().contains("/__"))
          .forEach(file -> taken[0] += compare(file));
    }
    assertTrue(taken[0] > 1000, () -> taken[0] + " batches");
  }

  @Test
  void saysTheSameOfBatchesThatSayFarMoreThanTheyTake() throws IOException {
    byte[] value = "x".repeat(5000).getBytes(StandardCharsets.US_ASCII);
    SimpleRecord[] records = new SimpleRecord[1200];
    Arrays.setAll(records, i -> new SimpleRecord(i, new byte[] {(byte) i}, value));
    ByteBuffer log = ByteBuffer.allocate(1 << 20);
    for (int i = 0; i < 2; i++) {
      long offset = (long) i * records.length;
      log.put(MemoryRecords.withRecords(offset, Compression.gzip().build(), records).buffer());
    }
    Path file = directory.resolve("00000000000000000000.log");
    Files.write(file, Arrays.copyOf(log.array(), log.position()));
    assertEquals(4, compare(file));
  }

  /** Gives how many batches were taken whole. */
  private static int compare(Path log) {
    int taken = 0;
    for (ShownParts shown : List.of(new ShownParts(false, false), new ShownParts(true, true))) {
      ItemLines general = new ItemLines(shown, DecodedForm.PLAIN_TEXT, AT_MS, RecordDecoder.NONE);
      StringBuilder expected = new StringBuilder();
      inspect(
          log,
          new Listener() {
            @Override
            public void found(Item item) {
              byte[] line = JsonLines.line(general.json(item));
              expected.append(new String(line, StandardCharsets.US_ASCII));
            }
          });
      ByteArrayOutputStream written = new ByteArrayOutputStream();
      Lines lines =
          new Lines(
              new InspectionJson(
                  new Utf8Writer(written),
                  shown,
                  DecodedForm.PLAIN_TEXT,
                  AT_MS,
                  RecordDecoder.NONE));
      inspect(log, lines);
      lines.finish();
      assertEquals(expected.toString(), written.toString(StandardCharsets.US_ASCII), log::toString);
      taken += lines.taken;
    }
    return taken;
  }

  private static void inspect(Path log, InspectionListener listener) {
    Inspection.run(
        new InspectionRequest(
            List.of(log.toString()),
            Selection.ALL,
            Detail.BATCHES_AND_RECORDS,
            Optional.empty(),
            true,
            false,
            false,
            false,
            Optional.empty(),
            false),
        listener);
  }

  private abstract static class Listener implements InspectionListener {
    @Override
    public boolean wantsMore() {
      return true;
    }

    @Override
    public void failed(String complaint) {
      fail(complaint);
    }
  }

  private static final class Lines extends Listener {
    private final InspectionJson json;
    private int taken;

    Lines(InspectionJson json) {
      this.json = json;
    }

    @Override
    public void found(Item item) {
      try {
        json.render(item);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public boolean takes(WholeBatch batch) {
      taken++;
      try {
        json.takes(batch);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return true;
    }

    void finish() {
      try {
        json.finished();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
