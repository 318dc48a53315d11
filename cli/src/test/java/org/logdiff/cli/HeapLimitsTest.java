package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;

/** A partition that cannot fit the heap is refused by name, and does not exhaust the heap first. */
@Tag(Effort.SLOW)
class HeapLimitsTest {
  @TempDir Path folder;
  private List<Path> replicas;

  @BeforeEach
  void createEmptyLogs() throws IOException {
    replicas = List.of(folder.resolve("kafka1/foo-0"), folder.resolve("kafka2/foo-0"));
    for (Path replica : replicas) {
      Files.createFile(Files.createDirectories(replica).resolve("%020d.log".formatted(0)));
    }
  }

  @Test
  void tooManySegments() throws Exception {
    for (Path replica : replicas) {
      for (int offset = 1; offset < 17_000; offset++) {
        Files.createFile(replica.resolve("%020d.log".formatted(offset)));
      }
    }
    assertRefused("too many files for this heap");
  }

  @ParameterizedTest
  @CsvSource({"100000, 100000", "1000000, 1"})
  void tooManyAbortedTransactions(int transactions, int producers) throws Exception {
    ByteBuffer index = ByteBuffer.allocate(34 * transactions);
    for (long i = 0; i < transactions; i++) {
      index.putShort((short) 0).putLong(i % producers);
      index.putLong(2 * i).putLong(2 * i + 1).putLong(2 * i + 2);
    }
    for (Path replica : replicas) {
      Files.write(replica.resolve("%020d.txnindex".formatted(0)), index.array());
    }
    assertRefused("too many aborted transactions for this heap");
  }

  private void assertRefused(String words) throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    Process run =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                replicas.get(0).toString(),
                replicas.get(1).toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    int status = run.waitFor();
    String said = Files.readString(output);
    assertTrue(said.contains(words), said);
    assertEquals(2, status, said);
  }
}
