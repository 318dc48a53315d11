package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.samples.Samples;

/**
 * In the sample's foo-0, a new leader epoch begins at offset 4, and the log ends with a marker at
 * offset 5.
 */
class StaleIndexEntryTest {
  private static final int MARKER_BYTES = 78;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "4, false, false, false",
    "3, false, false, true",
    "4, true, false, true",
    "4, false, true, true"
  })
  void onlyAnEntryThatATruncationCanHaveLeftIsExcused(
      int offset, boolean isFollowed, boolean isStopped, boolean isReported) throws IOException {
    Path broker = Samples.named("skipped-markers").copyTo(folder).broker("kafka1");
    int markerPosition =
        (int) Files.size(broker.resolve("foo-0/00000000000000000000.log")) - MARKER_BYTES;
    ByteBuffer index = ByteBuffer.allocate(64).putInt(offset).putInt(markerPosition - 1);
    long markerMs =
        RecordBatchHeader.read(
                Files.readAllBytes(broker.resolve("foo-0/00000000000000000000.log")),
                markerPosition)
            .maxTimestamp();
    ByteBuffer times = ByteBuffer.allocate(96).putLong(markerMs - 3_600_000).putInt(offset);
    if (isFollowed) {
      times.putLong(markerMs).putInt(5);
      index.putInt(5).putInt(markerPosition);
    }
    Files.write(broker.resolve("foo-0/00000000000000000000.index"), index.array());
    Files.write(
        broker.resolve("foo-0/00000000000000000000.timeindex"),
        isStopped ? Arrays.copyOf(times.array(), times.position()) : times.array());
    if (!isStopped) {
      Files.delete(broker.resolve(".kafka_cleanshutdown"));
    }
    List<String> ids = JsonRun.of("check", broker, "-p", "foo-0").findValuesAsString("id");
    assertEquals(isReported, ids.contains("offset-index-wrong-entry"));
    assertEquals(isReported, ids.contains("time-index-wrong-entry"));
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, "check", broker.toString(), "-p", "foo-0");
    String screen = test.out().replaceAll("\\s+", " ");
    assertEquals(!isReported, screen.contains("they do not fit the log"), screen);
  }
}
