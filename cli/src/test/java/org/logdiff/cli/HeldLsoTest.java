package org.logdiff.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** Only the oldest open transaction holds the last stable offset, and only on its own replicas. */
class HeldLsoTest {
  @TempDir Path folder;

  private static MemoryRecords data(long offset, long producerId, int epoch) {
    return MemoryRecords.withTransactionalRecords(
        offset,
        Compression.NONE,
        producerId,
        (short) epoch,
        0,
        0,
        new SimpleRecord(1000, ("key-" + offset).getBytes(UTF_8), new byte[1]));
  }

  /** Broker 2 has missed the ABORT markers of three producers. The second has committed since. */
  private void write() throws IOException {
    ManyFindingsTest.write(folder, "foo-0", 0);
    for (int node = 1; node <= 3; node++) {
      try (FileChannel log =
          FileChannel.open(
              folder.resolve("kafka" + node + "/foo-0/00000000000000000000.log"),
              StandardOpenOption.APPEND)) {
        for (int id = 1; node == 2 && id <= 3; id++) {
          log.write(data(id, id, 0).buffer());
        }
        log.write(data(7, 2, 1).buffer());
        log.write(
            MemoryRecords.withEndTransactionMarker(
                    8, 2000, 0, 2, (short) 2, new EndTransactionMarker(ControlRecordType.COMMIT, 0))
                .buffer());
      }
    }
  }

  @Test
  void neitherAClosedNorALaterTransactionIsBlamed() throws IOException {
    write();
    Map<Long, String> seen = new HashMap<>();
    for (JsonNode finding : JsonRun.of(folder).at("/partitions/0/findings")) {
      JsonNode effect = finding.at("/effects/0/seen");
      if (finding.hasNonNull("producerId")) {
        seen.put(
            finding.get("producerId").asLong(),
            effect.path("kind").asString() + " " + effect.path("offset"));
      }
    }
    assertEquals(Map.of(1L, "stuck 1", 2L, "data-served 1", 3L, "stuck 1"), seen);

    TestConsole test = TestConsole.pipe();
    Program.run(test.console, folder.toString());
    assertEquals(
        1, Pattern.compile("stuck at 1\\b").matcher(test.out()).results().count(), test::out);
  }

  @Test
  void theHeadlineOfTxnsNamesTheBlockedBrokers() {
    Sample sample = Samples.named("stuck-lso-aborted-tv2-killed");
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        "txns",
        sample.broker("kafka1").toString(),
        sample.broker("kafka2").toString(),
        sample.broker("kafka3").toString(),
        "--open");
    assertTrue(test.out().contains("on broker 2, but not on brokers 1 and 3."), test::out);
    assertFalse(test.out().contains("brokers 1, 2 and 3"), test::out);
  }
}
