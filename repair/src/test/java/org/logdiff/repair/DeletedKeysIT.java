package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.logdiff.brokers.server.Server;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.samples.Effort;

/** Deletions that go wrong on two real brokers, and the script that repairs them. */
@Isolated
@Tag(Effort.EXTERNAL)
@Timeout(900)
@Tag(Effort.LONG)
class DeletedKeysIT {
  private static final String USERS = "users";
  private static final String STOCK = "stock";
  private static final String JSON_KEY = "{\"region\":\"eu\",\"id\":7}";
  private static final String REORDERED = "{\"id\":7,\"region\":\"eu\"}";
  private static final String OLD_FORM = "{\"moved\": 1}";
  private static final String NEW_FORM = "{\"moved\":1}";
  private static final String UNCONFIRMED = "{\"wanted\":1}";
  private static final Header SCHEMA =
      new RecordHeader("__Key_TypeId__", "shop.Key".getBytes(UTF_8));

  @TempDir Path folder;
  private final String address = Server.freeAddress();
  private final Map<String, Object> client = Map.of("bootstrap.servers", address);
  private final List<KafkaRaftServer> brokers = new ArrayList<>();
  private Admin admin;

  @BeforeEach
  void start() throws Exception {
    String controller = Server.freeAddress();
    String clusterId = Uuid.randomUuid().toString();
    start(1, clusterId, controller, "PLAINTEXT://" + address + ",CONTROLLER://" + controller);
    start(2, clusterId, controller, "PLAINTEXT://" + Server.freeAddress());
    admin = Admin.create(client);
    while (admin.describeCluster().nodes().get().size() < brokers.size()) {
      Thread.sleep(100);
    }
  }

  private void start(int node, String clusterId, String controller, String listeners)
      throws Exception {
    Map<String, String> settings = new HashMap<>();
    settings.put("node.id", Integer.toString(node));
    settings.put("process.roles", node == 1 ? "broker,controller" : "broker");
    settings.put("log.dirs", folder.resolve("kafka" + node).toString());
    settings.put("controller.quorum.voters", "1@" + controller);
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put("listeners", listeners);
    settings.put("log.cleaner.dedupe.buffer.size", "2097152");
    settings.put("log.cleaner.backoff.ms", "100");
    settings.put("offsets.topic.num.partitions", "1");
    settings.put("offsets.topic.replication.factor", "2");
    settings.put("broker.session.timeout.ms", "60000");
    settings.put("initial.broker.registration.timeout.ms", "300000");
    String file = Server.writeSettings(folder.resolve(node + ".properties"), settings).toString();
    String[] format = {"format", "--config", file, "--cluster-id", clusterId};
    assertEquals(
        0,
        StorageTool.execute(
            format, new PrintStream(OutputStream.nullOutputStream(), false, UTF_8)));
    KafkaRaftServer broker = new KafkaRaftServer(new KafkaConfig(settings), Time.SYSTEM);
    brokers.add(0, broker); // the controller stops last
    broker.startup();
  }

  @AfterEach
  void stop() {
    admin.close();
    for (KafkaRaftServer broker : brokers) {
      broker.shutdown();
      broker.awaitShutdown();
    }
  }

  @Test
  void theScriptDeletesWhatTheTombstonesMissedAndNothingElse() throws Exception {
    create(USERS, Map.of());
    List<String> deleted = new ArrayList<>(List.of("user-1", "user-2", "a\\x41", ""));
    IntStream.range(0, 256).forEach(each -> deleted.add("k" + (char) each));
    send(
        USERS,
        "v",
        Stream.concat(
                deleted.stream(), Stream.of("kept", JSON_KEY, OLD_FORM, NEW_FORM, UNCONFIRMED))
            .toList());
    send(USERS, null, List.of(OLD_FORM, UNCONFIRMED.replace(":", ": ")));
    admin.createPartitions(Map.of(USERS, NewPartitions.increaseTo(3))).all().get();
    while (!Files.exists(folder.resolve("kafka1/users-2"))
        || !Files.exists(folder.resolve("kafka2/users-2"))) {
      Thread.sleep(100);
    }
    send(USERS, null, Stream.concat(deleted.stream(), Stream.of(REORDERED)).toList());
    send(USERS, "again", List.of("user-2"));

    assertSays("went to another partition", 0, "key", "user-1", "-t", USERS);
    assertSays("has other key bytes", 0, "key", JSON_KEY, "-t", USERS);
    String onDisk = run(0, "key", "user-1", folder.resolve("kafka1").toString(), "-p", "users-0");
    assertTrue(onDisk.contains("Partitions were added at"), onDisk);

    String script = folder.resolve("remedy.sh").toString();
    assertSays("behind in", 0, "key", "--misdirected", "-t", USERS, "--remedy-script", script);
    assertTrue(runScript(script, "yes", 1).contains("no value is confirmed yet"));
    Files.writeString(Path.of(script), Files.readString(Path.of(script)).replace("\n", "\r\n"));
    assertTrue(runScript(script, "yes", 1).contains("begins with delete"));
    Path list = Path.of(script + ".candidates");
    assertTrue(Files.readString(list).contains(UNCONFIRMED));
    Files.writeString(
        list,
        Files.readString(list)
            .replaceAll("(?m)^keep (?!.*wanted)", "delete ")
            .replace("\n", "\r\n"));
    send(USERS, "again", List.of("user-1", REORDERED));
    int records = read(USERS).size();
    String stopped = runScript(script, "yes", 1);
    assertTrue(
        stopped.contains("user-1 was written at")
            && stopped.contains(REORDERED + " was written at"),
        stopped);
    assertEquals(records, read(USERS).size());

    send(USERS, null, List.of(REORDERED));
    assertSays("behind in", 0, "key", "--misdirected", "-t", USERS, "--remedy-script", script);
    assertTrue(runScript(script, "yes", 1).contains("is not a candidate of this script"));
    Files.writeString(
        list, Files.readString(list).replaceAll("delete (?=.*(user-1|region))", "keep "));
    String unsaved = runScript(script, "yes", 1, Map.of("FETCH_OPTIONS", "--no-such-option"));
    assertTrue(unsaved.contains("backup is not complete"), unsaved);
    assertEquals(records + 1, read(USERS).size());
    assertTrue(runScript(script, "yes", 0).contains("written to users-0 and read back"));

    Map<String, String> state = new TreeMap<>();
    for (ConsumerRecord<byte[], byte[]> record : read(USERS)) {
      assertEquals(SCHEMA, record.headers().lastHeader(SCHEMA.key()));
      String name = record.partition() + " " + new String(record.key(), ISO_8859_1);
      state.compute(
          name, (any, was) -> record.value() == null ? null : new String(record.value(), UTF_8));
    }
    assertEquals(
        Map.of(
            "0 kept",
            "v",
            "0 " + NEW_FORM,
            "v",
            "0 " + UNCONFIRMED,
            "v",
            "0 " + JSON_KEY,
            "v",
            "0 user-1",
            "v",
            "0 user-2",
            "v",
            "2 user-1",
            "again",
            "2 user-2",
            "again"),
        state);
    assertSays("may have left 1 value behind", 0, "key", "--misdirected", "-t", USERS);
  }

  @Test
  void aGroupIsNamedBeforeAndAfterItsTombstoneIsRemoved() throws Exception {
    String gone = "gone";
    for (String topic : List.of(STOCK, gone)) {
      create(
          topic,
          Map.of(
              "segment.ms", "1",
              "min.cleanable.dirty.ratio", "0",
              "delete.retention.ms", topic.equals(gone) ? "0" : "7200000"));
      send(topic, "v", List.of("a", "b"));
      send(topic, null, List.of("a"));
      commit("cache", topic, 2);
      commit("current", topic, 3);
      commit("new", topic, 0);
    }
    while (Stream.of(STOCK, gone)
        .flatMap(topic -> read(topic).stream())
        .anyMatch(record ->
            record.key()[0] == 'a' && (record.value() != null || record.topic().equals(gone)))) {
      send(STOCK, "v", List.of("tick"));
      send(gone, "v", List.of("tick"));
    }

    String risk = assertSays("Group cache (stock-0, 1 h 5", 0, "risk", "-t", STOCK);
    assertFalse(risk.contains("current") || risk.contains("Groups"), risk);
    String redacted = assertSays("Group group-", 0, "risk", "-t", STOCK, "--redact", secret());
    assertFalse(redacted.contains("cache"), redacted);
    String key = assertSays("applies now to group", 0, "key", "a", "-t", gone);
    assertTrue(key.contains("cache (at offset 2)") && !key.contains("new (at"), key);
    String unread = run(0, "key", "a", folder.resolve("kafka1").toString(), "-t", STOCK);
    assertTrue(unread.contains("has not been read yet by group cache (at offset 2)."), unread);
  }

  private String secret() throws Exception {
    return Files.writeString(folder.resolve("secret"), "0123456789abcdef").toString();
  }

  private void create(String topic, Map<String, String> settings) throws Exception {
    Map<String, String> all = new HashMap<>(settings);
    all.put("cleanup.policy", "compact");
    admin
        .createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2))).configs(all)))
        .all()
        .get();
  }

  private void commit(String group, String topic, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(
            group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  /** With a new producer, which knows the present number of partitions. */
  private void send(String topic, String value, List<String> keys) throws Exception {
    ByteArraySerializer bytes = new ByteArraySerializer();
    try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(client, bytes, bytes)) {
      for (String key : keys) {
        producer
            .send(
                new ProducerRecord<>(
                    topic,
                    null,
                    key.getBytes(ISO_8859_1),
                    value == null ? null : value.getBytes(UTF_8),
                    List.of(SCHEMA)))
            .get();
      }
    }
  }

  private List<ConsumerRecord<byte[], byte[]>> read(String topic) {
    ByteArrayDeserializer bytes = new ByteArrayDeserializer();
    try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(client, bytes, bytes)) {
      Set<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(each -> new TopicPartition(topic, each.partition()))
              .collect(Collectors.toSet());
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        consumer.poll(Duration.ofMillis(200)).forEach(records::add);
      }
      return records;
    }
  }

  private String runScript(String script, String typed, int status) throws Exception {
    return runScript(script, typed, status, Map.of());
  }

  private String runScript(String script, String typed, int status, Map<String, String> variables)
      throws Exception {
    ProcessBuilder shell = new ProcessBuilder("sh", script, address).redirectErrorStream(true);
    shell.environment().put("LOGDIFF", Path.of("bin", "logdiff").toAbsolutePath().toString());
    shell.environment().put("READ_TIMEOUT_MS", "60000");
    shell.environment().putAll(variables);
    shell.redirectInput(Files.writeString(folder.resolve("typed"), typed + "\n").toFile());
    Process process = shell.start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(status, process.waitFor(), said);
    return said;
  }

  /** Asks the running broker. */
  private String assertSays(String words, int status, String... arguments) {
    String said =
        run(
            status,
            Stream.concat(Stream.of(arguments), Stream.of("--bootstrap-server", address))
                .toArray(String[]::new));
    assertTrue(said.contains(words), said);
    return said;
  }

  private static String run(int status, String... arguments) {
    TestConsole test = TestConsole.pipe();
    int actual = Program.run(test.console, arguments);
    String said = (test.out() + test.err()).replaceAll("\\s+", " ");
    assertEquals(status, actual, said);
    return said;
  }
}
