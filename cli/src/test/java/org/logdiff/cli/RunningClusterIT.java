package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.compare.CompareCommand;
import org.logdiff.live.AllowedRequest;
import org.logdiff.samples.Effort;

/**
 * Fetches from two real brokers in this process, which create any topic that they are asked for.
 */
@Isolated
@Tag(Effort.SLOW)
class RunningClusterIT {
  /** What the nodes send to each other. */
  private static final Set<String> OF_NODES =
      Set.of(
          "BrokerHeartbeat",
          "AlterPartition",
          "AssignReplicasToDirs",
          "OffsetForLeaderEpoch",
          "AllocateProducerIds",
          "FetchFollower",
          "FetchConsumer");

  @TempDir Path folder;
  private final List<KafkaRaftServer> servers = new ArrayList<>();
  private String address;

  private record Answer(int status, String text) {}

  @AfterEach
  void stop() {
    for (int i = servers.size() - 1; i >= 0; i--) {
      servers.get(i).shutdown();
      servers.get(i).awaitShutdown();
    }
  }

  @Test
  @Timeout(600)
  void itOnlyReadsAndGetsWhatTheDisksHold() throws Exception {
    start();
    Map<String, Object> client = Map.of("bootstrap.servers", address, "enable.idempotence", false);
    try (Admin admin = Admin.create(client);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      while (admin.describeCluster().nodes().get().size() < 2) {
        Thread.sleep(100);
      }
      admin
          .createTopics(
              List.of(
                  new NewTopic("foo", Map.of(0, List.of(1, 2)))
                      .configs(Map.of("cleanup.policy", "compact"))))
          .all()
          .get();
      while (!Files.exists(folder.resolve("kafka1/foo-0"))) {
        Thread.sleep(100);
      }
      for (int i = 0; i < 20; i++) {
        producer
            .send(new ProducerRecord<>("foo", "key-" + i % 7, i % 5 == 0 ? null : "value"))
            .get();
      }
    }

    Map<String, Long> before = requestCounts();
    Path whole = folder.resolve("whole");
    Path slim = folder.resolve("slim");
    assertEquals(0, fetch("collect", "--whole", "--to", whole.toString()).status);
    assertEquals(0, fetch("collect", "--to", slim.toString()).status);
    Answer compared = fetch();
    assertEquals(0, compared.status, compared.text);
    assertTrue(compared.text.contains("Fetching 2 replicas of 1 partition: "), compared.text);
    assertTrue(compared.text.contains("Fetched 1 partition ("), compared.text);
    assertFalse(fetch("--quiet").text.contains("Fetch"));
    asksForNoMoreThanIsNeeded();
    Answer key = fetch("key", "key-6", "-t", "foo");
    assertEquals(0, key.status, key.text);
    assertEquals(rows(run("key", "key-6", whole.toString(), "-t", "foo")), rows(key));
    assertEquals(0, fetch("risk").status);
    assertEquals(0, fetch("txns", "-p", "foo-0").status);
    assertTrue(fetch("inspect", "foo-0", "--broker", "2", "-k").text.contains("key-6"));
    assertEquals(2, fetch("--topic", "not-there").status);
    Set<String> sent = new TreeSet<>();
    requestCounts()
        .forEach((name, count) -> {
          if (count > before.getOrDefault(name, 0L) && !OF_NODES.contains(name)) {
            sent.add(name);
          }
        });
    assertTrue(
        sent.containsAll(Set.of("Metadata", "ListOffsets", "DescribeProducers")), sent::toString);
    Stream.of(AllowedRequest.values())
        .forEach(each -> sent.remove(ApiKeys.valueOf(each.name()).name));
    assertEquals(Set.of(), sent);
    try (Admin admin = Admin.create(client)) {
      assertEquals(Set.of("foo"), admin.listTopics().names().get());
    }

    for (int node = 1; node <= 2; node++) {
      String log = node + "/foo-0/00000000000000000000.log";
      assertArrayEquals(
          Files.readAllBytes(folder.resolve("kafka" + log)),
          Files.readAllBytes(whole.resolve("broker-" + log)));
    }
    assertEquals(0, run(slim.toString()).status);
    assertEquals(2, run("check", whole.resolve("broker-1").toString()).status);
    assertEquals(2, run("start", whole.resolve("broker-1").toString()).status);

    servers.remove(1).shutdown();
    Answer down = fetch("--verbose");
    assertEquals(3, down.status, down.text);
    assertTrue(down.text.contains("broker 2 "), down.text);
    Answer beside = fetch(folder.resolve("kafka2").toString(), "--topic", "foo");
    assertEquals(0, beside.status, beside.text);
    Answer start = fetch("start", folder.resolve("kafka2").toString());
    assertEquals(0, start.status, start.text);
  }

  @Test
  @Timeout(600)
  void aCrashedLeaderFetchesItsLostEndOfATopicThatIsNotCompared() throws Exception {
    start();
    Map<String, Object> client = Map.of("bootstrap.servers", address, "enable.idempotence", false);
    Path crashed = folder.resolve("kafka2");
    Path metadata = crashed.resolve("__cluster_metadata-0/00000000000000000000.log");
    try (Admin admin = Admin.create(client);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      while (admin.describeCluster().nodes().get().size() < 2) {
        Thread.sleep(100);
      }
      admin
          .createTopics(
              List.of(
                  new NewTopic("plain", Map.of(0, List.of(2, 1))),
                  new NewTopic("foo", Map.of(0, List.of(1, 2)))
                      .configs(Map.of("cleanup.policy", "compact"))))
          .all()
          .get();
      while (!Files.exists(crashed.resolve("plain-0")) || !Files.exists(crashed.resolve("foo-0"))) {
        Thread.sleep(100);
      }
      Path log = crashed.resolve("plain-0/00000000000000000000.log");
      producer.send(new ProducerRecord<>("plain", "flushed")).get();
      byte[] flushed = Files.readAllBytes(log);
      producer.send(new ProducerRecord<>("plain", "lost")).get();
      byte[] beforeStop = Files.readAllBytes(metadata);
      servers.remove(1).shutdown();
      while (admin.describeCluster().nodes().get().size() > 1) {
        Thread.sleep(100);
      }
      Files.write(log, flushed);
      Files.write(metadata, beforeStop);
    }
    Files.delete(crashed.resolve(".kafka_cleanshutdown"));
    Files.writeString(
        crashed.resolve("recovery-point-offset-checkpoint"), "0\n2\nfoo 0 0\nplain 0 0\n");

    Answer start = fetch("start", crashed.toString());

    assertFalse(start.text.contains("DO NOT START") || start.text.contains("fit both"), start.text);
    OldCluster.assertSays(start.text, "plain-0", "give their log dirs with --beside");
  }

  @Test
  @Timeout(600)
  void theOnlyEligibleReplicaMustNotStartWithAnEmptyDisk() throws Exception {
    start();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
      while (admin.describeCluster().nodes().get().size() < 2) {
        Thread.sleep(100);
      }
      admin
          .createTopics(List.of(new NewTopic("foo", Map.of(0, List.of(2), 1, List.of(1)))))
          .all()
          .get();
      while (!Files.exists(folder.resolve("kafka2/foo-0"))
          || !Files.exists(folder.resolve("kafka1/foo-1"))) {
        Thread.sleep(100);
      }
    }
    servers.remove(1).shutdown();
    Path empty = Files.createDirectory(folder.resolve("new-disk"));
    Files.copy(folder.resolve("kafka2/meta.properties"), empty.resolve("meta.properties"));

    Answer start = fetch("start", empty.toString());
    assertEquals(1, start.status, start.text);
    assertTrue(start.text.contains("DO NOT START") && start.text.contains("foo-0"), start.text);
    OldCluster.assertSays(
        fetch("--topic", "foo").text,
        "1 partition has no leader",
        "In foo-0, there is no leader; only broker 2");
  }

  @Test
  @Timeout(600)
  void theSchemasAreFetchedWhenAKeyNeedsThem() throws Exception {
    start();
    Map<String, Object> client = Map.of("bootstrap.servers", address, "enable.idempotence", false);
    String[] search = {"key", "{\"sku\":\"a\"}", "-t", "prices", "-k"};
    try (Admin admin = Admin.create(client);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>("prices", "\0\0\0\0\7\0\n\1a", "value")).get();
      Answer without = fetch(search);
      assertEquals(3, without.status, without.text);
      assertTrue(without.text.contains("_schemas could not be read"), without.text);
      assertEquals(Set.of("prices"), admin.listTopics().names().get());
      producer
          .send(
              new ProducerRecord<>(
                  "_schemas",
                  "{}",
                  "{\"subject\":\"prices-key\",\"version\":1,\"id\":7,\"schemaType\":\"PROTOBUF\","
                      + "\"schema\":\"message Key { optional string sku = 1; }\"}"))
          .get();
    }
    for (Answer answer : List.of(fetch(search), fetch("inspect", "prices-0", "-k"))) {
      assertEquals(0, answer.status, answer.text);
      assertTrue(answer.text.contains("{\"sku\":\"a\"}"), answer.text);
    }
  }

  @Test
  @Timeout(600)
  void txnsFetchesOnlyThePartitionsWithAnOpenTransaction() throws Exception {
    start();
    Map<String, Object> client =
        Map.of(
            "bootstrap.servers",
            address,
            "transactional.id",
            "payments",
            "transaction.timeout.ms",
            900_000,
            "max.block.ms",
            300_000);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address));
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      Map<Integer, List<Integer>> onFirst = Map.of(0, List.of(1));
      admin
          .createTopics(List.of(new NewTopic("ended", onFirst), new NewTopic("open", onFirst)))
          .all()
          .get();
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("ended", "value")).get();
      producer.commitTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("open", "value")).get();

      Answer open = fetch("txns", "--open");
      assertEquals(0, open.status, open.text);
      assertTrue(open.text.contains("in 1 of 2 partitions."), open.text);
      assertTrue(open.text.contains("Transactional id payments"), open.text);
      assertFalse(open.text.contains("producer snapshots"), open.text);
      assertTrue(bytesFetchedOf("open") > 0);
      assertEquals(0, bytesFetchedOf("ended"));

      Answer one = fetch("txns", "-p", "open-0");
      assertTrue(one.text.contains("discards 1 record here"), one.text);
      Answer all = fetch("txns");
      assertEquals(0, all.status, all.text);
      assertTrue(all.text.contains("markers/s"), all.text);
      assertTrue(bytesFetchedOf("ended") > 0);
    }
  }

  private void asksForNoMoreThanIsNeeded() throws Exception {
    long logBytes = Files.size(folder.resolve("kafka1/foo-0/00000000000000000000.log"));
    long before = bytesFetchedOf("foo");
    Answer estimate = fetch("--estimate");
    assertEquals(0, estimate.status, estimate.text);
    assertTrue(estimate.text.contains(Figures.bytes(2 * logBytes)), estimate.text);
    Answer tail = fetch("inspect", "foo-0", "--tail", "1", "-f", "%o\\n");
    assertEquals("19\n", tail.text);
    assertTrue(bytesFetchedOf("foo") - before < logBytes / 2);
    assertEquals(
        "7\n14\n", fetch("inspect", "foo-0", "--tail", "2", "--key", "key-0", "-f", "%o\\n").text);
    assertEquals(
        "3\n4\n",
        fetch("inspect", "foo-0", "--offsets", "3..", "--limit", "2", "-f", "%o\\n").text);
  }

  private static List<String> rows(Answer answer) {
    return answer.text.lines().filter(line -> !line.startsWith("Fetch")).toList();
  }

  private static long bytesFetchedOf(String topic) throws Exception {
    MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
    ObjectName name =
        new ObjectName("kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec,topic=" + topic);
    return beans.isRegistered(name) ? (Long) beans.getAttribute(name, "Count") : 0;
  }

  @Test
  void anOfflineRunLoadsNoClassOfKafka() throws Exception {
    String sample = "samples/captured/lost-tombstone/kafka";
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-verbose:class",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                sample + 1,
                sample + 2,
                sample + 3)
            .redirectErrorStream(true)
            .start();
    String loaded = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(1, process.waitFor());
    assertTrue(loaded.contains(CompareCommand.class.getName()));
    assertFalse(loaded.contains(" org.apache.kafka."));
  }

  private Answer fetch(String... arguments) {
    return run(
        Stream.concat(Stream.of(arguments), Stream.of("--bootstrap-server", address))
            .toArray(String[]::new));
  }

  private static Answer run(String... arguments) {
    TestConsole console = TestConsole.pipe();
    int status = Program.run(console.console, arguments);
    return new Answer(status, console.out() + console.err());
  }

  private static Map<String, Long> requestCounts() throws Exception {
    MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
    Map<String, Long> counts = new TreeMap<>();
    for (ObjectName name :
        beans.queryNames(
            new ObjectName("kafka.network:type=RequestMetrics,name=RequestsPerSec,*"), null)) {
      counts.merge(
          name.getKeyProperty("request"), (Long) beans.getAttribute(name, "Count"), Long::sum);
    }
    return counts;
  }

  @Test
  @Timeout(600)
  void aSegmentThatWasCutUnderItsBrokerCostsOnlyItsOwnPartition() throws Exception {
    start();
    Map<String, Object> client = Map.of("bootstrap.servers", address, "enable.idempotence", false);
    List<String> topics = List.of("cut", "intact1", "intact2", "intact3", "intact4");
    try (Admin admin = Admin.create(client);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      while (admin.describeCluster().nodes().get().size() < 2) {
        Thread.sleep(100);
      }
      for (String topic : topics) {
        NewTopic compacted =
            new NewTopic(topic, Map.of(0, List.of(2, 1)))
                .configs(Map.of("cleanup.policy", "compact"));
        admin.createTopics(List.of(compacted)).all().get();
        producer.send(new ProducerRecord<>(topic, "key", "value")).get();
      }
    }
    try (RandomAccessFile log =
        new RandomAccessFile(
            folder.resolve("kafka2/cut-0/00000000000000000000.log").toFile(), "rw")) {
      log.setLength(log.length() / 2);
    }

    Answer answer = fetch("compare");

    assertEquals(3, answer.status, answer.text);
    OldCluster.assertSays(
        answer.text,
        "4 partitions compared",
        "- cut-0: 1 of 2 replicas read",
        "run logdiff check on its log dir");
  }

  private void start() throws Exception {
    List<String> addresses = new ArrayList<>();
    InetAddress loopback = InetAddress.getByName("127.0.0.1");
    try (ServerSocket a = new ServerSocket(0, 1, loopback);
        ServerSocket b = new ServerSocket(0, 1, loopback);
        ServerSocket c = new ServerSocket(0, 1, loopback)) {
      Stream.of(a, b, c).forEach(free -> addresses.add("127.0.0.1:" + free.getLocalPort()));
    }
    address = addresses.get(1);
    String clusterId = Uuid.randomUuid().toString();
    for (int node = 1; node <= 2; node++) {
      Properties settings = new Properties();
      settings.put("node.id", Integer.toString(node));
      settings.put("process.roles", node == 1 ? "broker,controller" : "broker");
      settings.put("log.dirs", folder.resolve("kafka" + node).toString());
      settings.put("controller.quorum.voters", "1@" + addresses.get(0));
      settings.put("controller.listener.names", "CONTROLLER");
      settings.put(
          "listeners",
          "PLAINTEXT://"
              + addresses.get(node)
              + (node == 1 ? ",CONTROLLER://" + addresses.get(0) : ""));
      settings.put("advertised.listeners", "PLAINTEXT://" + addresses.get(node));
      settings.put("log.cleaner.dedupe.buffer.size", "2097152");
      settings.put("transaction.state.log.num.partitions", "1");
      settings.put("transaction.state.log.replication.factor", "1");
      settings.put("transaction.state.log.min.isr", "1");
      settings.put("broker.heartbeat.interval.ms", "300");
      settings.put("broker.session.timeout.ms", "60000");
      settings.put("initial.broker.registration.timeout.ms", "300000");
      Path file = folder.resolve(node + ".properties");
      try (var out = Files.newOutputStream(file)) {
        settings.store(out, null);
      }
      assertEquals(
          0,
          kafka.tools.StorageTool.execute(
              new String[] {"format", "--config", file.toString(), "--cluster-id", clusterId},
              new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)));
      servers.add(new KafkaRaftServer(new KafkaConfig(settings), Time.SYSTEM));
      servers.get(node - 1).startup();
    }
  }
}
