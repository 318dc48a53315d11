package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** The zeros in a running broker's indexes are not read, and the entries are still checked. */
@Isolated
class PreallocatedIndexesTest {
  private static final int INDEX_BYTES = 10 << 20;
  private static final String NOTE = "preallocated index space";

  @TempDir Path folder;
  private Path broker;
  private Path index;

  @BeforeEach
  void preallocate() throws IOException {
    broker = Samples.named("skipped-markers").copyTo(folder).broker("kafka1");
    index = broker.resolve("foo-0/00000000000000000000.index");
    Files.write(index, new byte[INDEX_BYTES]);
  }

  private void letRun() throws IOException {
    Files.delete(broker.resolve(".kafka_cleanshutdown"));
    Files.write(
        broker.resolve("foo-0/00000000000000000000.timeindex"), new byte[INDEX_BYTES / 12 * 12]);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "start", "collect"})
  void theZerosAreNotRead(String command) throws IOException {
    letRun();
    long before = ReadOnlyFile.totalBytesRead();
    if (command.equals("collect")) {
      SlimRuns.collect(List.of(broker), folder);
    } else {
      JsonRun.of(command, broker);
    }
    assertTrue(ReadOnlyFile.totalBytesRead() - before < INDEX_BYTES / 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "start", "collect"})
  void theUnreadSpaceIsNamedOnce(String command) throws IOException {
    letRun();
    Files.write(broker.resolve("foo-1/00000000000000000000.index"), new byte[INDEX_BYTES]);
    SlimRuns.Run run =
        switch (command) {
          case "collect" -> SlimRuns.run(command, broker, "--to", folder.resolve("slim.tar.zst"));
          case "start" -> SlimRuns.run(command, broker, "--verbose");
          default -> SlimRuns.run(command, broker, "-p", "foo-1", "--verbose");
        };
    String text = run.out() + run.err();
    assertEquals(1, text.lines().filter(line -> line.contains(NOTE)).count(), text);
  }

  @Test
  void aWrongEntryIsFoundAndTheUnreadSpaceIsNamed() throws IOException {
    letRun();
    Files.write(index, ByteBuffer.allocate(INDEX_BYTES).putInt(1).putInt(7).array());
    JsonNode report = JsonRun.of("check", broker, "-p", "foo-0");
    assertTrue(report.findValuesAsString("id").contains("offset-index-wrong-entry"));
    assertTrue(report.toString().contains(NOTE));
  }

  @Test
  @Tag(Effort.SLOW)
  void aStoppedBrokersIndexIsReadAndCollectedWhole() throws IOException {
    Files.write(index, ByteBuffer.allocate(INDEX_BYTES).putInt(INDEX_BYTES / 2, 1).array());
    Files.setLastModifiedTime(index, FileTime.fromMillis(0));
    JsonNode report = JsonRun.of("check", broker, "-p", "foo-0");
    assertTrue(
        report.findValuesAsString("id").contains("damaged-index"),
        report.findValuesAsString("id")::toString);
    assertFalse(report.toString().contains(NOTE));

    long before = ReadOnlyFile.totalBytesRead();
    SlimRuns.collect(List.of(broker), folder);
    assertTrue(ReadOnlyFile.totalBytesRead() - before > 2L * INDEX_BYTES);
  }
}
