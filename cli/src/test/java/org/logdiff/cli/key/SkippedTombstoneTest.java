package org.logdiff.cli.key;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.util.KafkaScheduler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.output.json.JsonTree;
import tools.jackson.databind.JsonNode;

/** What {@code clean} says before Kafka's cleaner meets KAFKA-21410, and {@code key} afterwards. */
class SkippedTombstoneTest {
  private static final long WRITTEN_MS = 1_700_000_000_000L;
  private static final int SMALL_MAP_BYTES = 100 * 24;
  private static final String SMALL_MAP = "log.cleaner.dedupe.buffer.size=" + SMALL_MAP_BYTES;
  private static final String BUG = "KAFKA-21410";

  @TempDir Path logDir;
  private final KafkaScheduler scheduler = new KafkaScheduler(1);
  private KafkaReplica replica;
  private int sequence;
  private long tombstoneOffset;

  @BeforeEach
  void write() throws IOException {
    scheduler.startup();
    Files.writeString(logDir.resolve("meta.properties"), "version=1\nnode.id=1\ncluster.id=c\n");
    replica = new KafkaReplica(logDir, new TopicPartition("foo", 0), 0, scheduler);
    send("deleted", new byte[1]);
    end(ControlRecordType.COMMIT);
    send("aborted", new byte[1]);
    end(ControlRecordType.ABORT);
    for (int i = 0; i < 100; i++) {
      send("key-" + i, new byte[100]);
    }
    tombstoneOffset = replica.endOffset();
    send("deleted", null);
    send("last", new byte[1]);
    end(ControlRecordType.COMMIT);
  }

  @AfterEach
  void close() throws InterruptedException {
    replica.close();
    scheduler.shutdown();
  }

  @Test
  void cleanNamesTheKeyThatTheSecondPassSkips() throws IOException {
    replica.roll();

    assertTrue(run(0, "clean", "-c", SMALL_MAP).contains("--passes 2 simulates that pass too"));
    assertFalse(run(0, "clean", "--passes", "2").contains(BUG));
    String text = run(1, "clean", "-c", SMALL_MAP, "--passes", "2", "-k", "--explain", "0");
    assertTrue(text.contains("1 deleted key would come back"), text);
    assertTrue(text.contains("Key \"deleted\": the tombstone at offset " + tombstoneOffset), text);
    assertTrue(text.contains("The key was deleted at offset " + tombstoneOffset), text);
    JsonNode keys =
        JsonTree.read(run(1, "clean", "-c", SMALL_MAP, "--passes", "2", "-j", "-").getBytes(UTF_8))
            .get("returningKeys");
    assertEquals(1, keys.get("skippedBySimulation").asInt());
    assertEquals(tombstoneOffset, keys.get("tombstones").get(0).get("offset").asLong());
  }

  @Test
  void keyAllowsForTheBugUnlessTheMapWasLargeEnough() throws Exception {
    replica.compact(SMALL_MAP_BYTES);
    replica.compact(SMALL_MAP_BYTES);
    assertTrue(replica.offsets().contains(0L));
    assertFalse(replica.offsets().contains(tombstoneOffset));

    assertTrue(run(0, "key", "deleted", "-c", SMALL_MAP).contains("Other deleted keys"));
    assertTrue(run(0, "key", "deleted").contains("too short to fill a map of Kafka's default"));
    Path properties = Files.writeString(logDir.resolve("server.properties"), "node.id=1\n");
    assertFalse(run(0, "key", "deleted", "-c", properties.toString()).contains(BUG));
  }

  private void send(String key, byte[] value) throws IOException {
    SimpleRecord record = new SimpleRecord(WRITTEN_MS, key.getBytes(UTF_8), value);
    replica.append(
        MemoryRecords.withTransactionalRecords(
            replica.endOffset(), Compression.NONE, 1, (short) 0, sequence++, 0, record));
  }

  private void end(ControlRecordType type) throws IOException {
    replica.append(
        MemoryRecords.withEndTransactionMarker(
            replica.endOffset(), WRITTEN_MS, 0, 1, (short) 0, new EndTransactionMarker(type, 0)));
  }

  private String run(int status, String... first) {
    List<String> arguments = new ArrayList<>(List.of(first));
    arguments.addAll(List.of(logDir.toString(), "-p", "foo-0", "-c", "cleanup.policy=compact"));
    arguments.addAll(List.of("-c", "min.cleanable.dirty.ratio=0"));
    TestConsole test = TestConsole.pipe();
    int actual = Program.run(test.console, arguments.toArray(String[]::new));
    assertEquals(status, actual, () -> arguments + test.out() + test.err());
    return test.out();
  }
}
