package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 3 of the sample ran with log.cleaner.enable=false, and the others have compacted. */
class CleanerSettingsTest {
  private static final String SAMPLE = "samples/captured/healthy/";
  private static final String USAGE = "usage " + SAMPLE + "kafka3 -p foo-0 --plan --at ";
  private static final String LATER = "2027-01-01T00:00:00Z";

  @TempDir Path folder;

  private static String run(String commandLine) {
    TestConsole test = new TestConsole();
    Program.run(test.console, commandLine.split(" "));
    return (test.out() + test.err()).replaceAll("\\s+", " ");
  }

  private String config(int nodeId, String setting) throws IOException {
    return " --config "
        + Files.writeString(
            folder.resolve("server.properties"), "node.id=" + nodeId + "\n" + setting + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log.cleaner.enable=false              | log.cleaner.enable=false stops all compaction | Remove log.cleaner.enable from
          log.cleaner.threads=0                 | log.cleaner.threads=0 stops all compaction    | Remove log.cleaner.threads from
          log.cleaner.backoff.ms=86400000       | sleeps for log.cleaner.backoff.ms (1 d)       | log.cleaner.backoff.ms=15000
          log.cleaner.io.max.bytes.per.second=1 | throttles the cleaner                         | Restart broker 3 without the throttle
          """)
  void aSettingIsNamedWithItsRemedy(String setting, String reason, String step) throws IOException {
    String usage = run(USAGE + LATER + config(3, setting));
    assertTrue(usage.contains(reason) && usage.contains(step), usage);
    assertFalse(usage.contains("next compaction"), usage);
    String clean = run("clean " + SAMPLE + "kafka3 -p foo-0" + config(3, setting));
    assertTrue(clean.contains(reason), clean);
  }

  @Test
  void aLowThrottleIsNotChangedWhileTheCleanerRuns() throws IOException {
    String usage = run(USAGE + LATER + config(3, "log.cleaner.io.max.bytes.per.second=1"));
    assertTrue(usage.contains("Remove log.cleaner.io.max.bytes.per.second from its"), usage);
    assertFalse(usage.contains("--entity-type brokers"), usage);
  }

  @Test
  void theFileOfAnotherBrokerSwitchesNothingOff() throws IOException {
    String usage = run(USAGE + LATER + config(2, "log.cleaner.enable=false"));
    assertTrue(usage.contains("next compaction"), usage);
  }

  @Test
  void anotherReplicaShowsThatThePassIsLate() {
    String beside = " --beside " + SAMPLE + "kafka1";
    String late = run(USAGE + LATER + beside);
    assertTrue(late.contains("up to offset 686, which kafka1 has compacted to"), late);
    String soon = run(USAGE + "2026-11-30T21:42:00Z" + beside);
    assertTrue(soon.contains("next compaction"), soon);
  }

  @Test
  void aRecordAboveTheDecompressedLimitIsNamedWithItsRemedy() throws IOException {
    Path directory = Files.createDirectory(folder.resolve("docs-0"));
    for (long offset = 0; offset < 3; offset++) {
      ByteBuffer batch =
          MemoryRecords.withRecords(
                  offset,
                  Compression.gzip().build(),
                  new SimpleRecord(1L, new byte[1], new byte[100]))
              .buffer();
      Files.write(
          directory.resolve("%020d.log".formatted(offset)),
          Arrays.copyOf(batch.array(), batch.limit()));
    }
    String given = directory + " --config cleanup.policy=compact,max.decompressed.message.bytes=99";
    String reason =
        "offset 0 has 108 bytes once decompressed, more than max.decompressed.message.bytes=99";
    String usage = run("usage --deep --plan " + given);
    assertTrue(usage.contains(reason) && usage.contains("message.bytes=2147483639"), usage);
    assertTrue(usage.contains("Stop the broker with a clean shutdown"), usage);
    assertFalse(usage.contains("next compaction"), usage);
    String clean = run("clean " + given);
    assertTrue(clean.contains(reason) && clean.contains("cannot compact"), clean);
  }
}
