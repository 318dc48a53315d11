package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.TestConsole;
import org.logdiff.live.ClientSettings;
import org.logdiff.repair.cluster.Clients;
import org.logdiff.repair.run.Variables;
import org.logdiff.repair.writer.KafkaLeaders;
import org.logdiff.repair.writer.OneBroker;
import org.logdiff.samples.Effort;

/** {@code logdiff-repair produce} within the size limits of a real broker. */
@Isolated
@Tag(Effort.EXTERNAL)
@Timeout(900)
@Tag(Effort.LONG)
class ProduceIT {
  private static OneBroker broker;
  private static Clients clients;

  @TempDir Path folder;
  private final String topic = "topic-" + UUID.randomUUID();

  @BeforeAll
  static void start(@TempDir Path home) throws Exception {
    broker = new OneBroker(home);
    clients = new Clients(new ClientSettings(List.of(broker.address), Map.of(), List.of()));
  }

  @AfterAll
  static void stop() {
    clients.close();
    broker.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"compact", "delete"})
  void aRecordThatFitsOnlyCompressedKeepsItsPlace(String policy) throws Exception {
    create(Map.of("cleanup.policy", policy));
    List<String> values = List.of("1", "2", "item ".repeat(300_000), "4");
    Files.writeString(folder.resolve("client"), "compression.type=none\nmax.request.size=1000\n");

    produce(0, folder.resolve("client"), values, "Records produced: 4.");
    produce(0, Path.of("/dev/null"), values, "Records produced: 0. Already in the log: 4.");

    assertEquals(List.of("k0", "k1", "k2", "k3"), keys());
    String log = Files.readString(folder.resolve("state/repair.log"));
    assertTrue(log.contains(System.getProperty("user.name") + "@"), log);
    assertTrue(log.contains("change: " + topic + "-0: writes 3 values"), log);
    assertFalse(log.contains("item"), log);
  }

  @ParameterizedTest
  @ValueSource(strings = {"compact", "delete"})
  void noRecordOvertakesOneThatFitsWithNoCodec(String policy) throws Exception {
    create(Map.of("cleanup.policy", policy, "max.message.bytes", "10000"));

    produce(
        1,
        Path.of("/dev/null"),
        List.of("1", random(20_000), "3"),
        "at line 2 of",
        "Raise the topic's max.message.bytes");

    assertEquals(List.of("k0"), keys());
  }

  @Test
  void batchesKeepWithinASmallLimit() throws Exception {
    create(Map.of("max.message.bytes", "10000", "compression.type", "uncompressed"));

    produce(
        0,
        Path.of("/dev/null"),
        IntStream.range(0, 300).mapToObj(_ -> random(110)).toList(),
        "produced: 300.");

    assertEquals(IntStream.range(0, 300).mapToObj(i -> "k" + i).toList(), keys());
  }

  @Test
  void aValueMayHaveMoreThanTwentyMillionCharacters() throws Exception {
    create(Map.of("max.message.bytes", "52428800"));

    produce(0, Path.of("/dev/null"), List.of(random(16_000_000)), "Records produced: 1.");
  }

  @Test
  void anExportInThePlaceOfThePropertiesIsRefused() throws IOException {
    produce(1, folder.resolve("saved.jsonl"), List.of("1"), "in the place of CLIENT.PROPERTIES");
  }

  @Test
  void aMissingPartitionIsRefused() throws IOException {
    produce(1, Path.of("/dev/null"), List.of("1"), "Nothing was written: there is no " + topic);
  }

  private void create(Map<String, String> settings) throws Exception {
    clients
        .admin()
        .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
        .all()
        .get();
    keys(); // waits for the leader
  }

  private void produce(int status, Path properties, List<String> values, String... expected)
      throws IOException {
    String line =
        "{\"topic\":\"%s\",\"partition\":0,\"offset\":%s,\"timestamp\":1000,\"key\":\"k%2$s\",\"value\":\"%s\",\"headers\":[]}";
    Path file =
        Files.write(
            folder.resolve("saved.jsonl"),
            IntStream.range(0, values.size())
                .mapToObj(i -> line.formatted(topic, i, values.get(i)))
                .toList());
    TestConsole test = TestConsole.pipe();
    int actual =
        Repair.run(
            List.of("produce", broker.address, properties.toString(), file.toString()),
            test.console,
            new Variables(
                Map.of(
                    "STATE_DIR", folder.resolve("state").toString(), "READ_TIMEOUT_MS", "120000")),
            new RealOutside());
    String said = test.out() + test.err();
    assertEquals(status, actual, said);
    for (String each : expected) {
      assertTrue(said.replaceAll("\\s+", " ").contains(each), said);
    }
  }

  private List<String> keys() throws IOException {
    TopicPartition partition = new TopicPartition(topic, 0);
    List<String> keys = new ArrayList<>();
    try (KafkaLeaders leaders = new KafkaLeaders(clients, Duration.ofMinutes(2))) {
      long end = leaders.endOffset(partition, IsolationLevel.READ_COMMITTED);
      leaders.read(
          partition,
          IsolationLevel.READ_COMMITTED,
          0,
          end,
          (_, message) -> keys.add(message.key()));
    }
    return keys;
  }

  /** Text that no codec makes smaller than this. */
  private static String random(int bytes) {
    byte[] drawn = new byte[bytes];
    new Random(bytes).nextBytes(drawn);
    return Base64.getEncoder().encodeToString(drawn);
  }
}
