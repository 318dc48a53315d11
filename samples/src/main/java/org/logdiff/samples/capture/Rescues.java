package org.logdiff.samples.capture;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * On two real brokers: exports records, also from a fetched copy, and produces them again with
 * Kafka's producer and with kcat. Then brings four topics back by the steps that salvage prints:
 * {@code orders}, which was deleted; {@code misplaced}, which became a stray; {@code events}, whose
 * only replica has a bad batch; and {@code ledger}, whose replicas have both lost an ABORT.
 *
 * <pre>Rescues EMPTY_DIRECTORY</pre>
 */
public final class Rescues {
  private static final int RECORDS = 200;
  private static final int DAMAGED_OFFSET = 37;
  private static final int TRANSACTIONS = 30;

  // Of ledger, where each transaction has two batches and its marker.
  private static final int LOST_ABORT = 14;
  private static final int LOST_ON_BOTH = 27;
  private static final int LOST_ON_FIRST = 46;

  private final Path work;
  private final List<KraftNode> nodes;
  private final KraftNode first;
  private final KafkaTools tools;
  private final Admin admin;

  /** The last step is about the whole broker, so it waits until all topics are in place. */
  private final Map<KraftNode, String> checks = new LinkedHashMap<>();

  private Rescues(Path work, List<KraftNode> nodes) throws IOException {
    this.work = work;
    this.nodes = nodes;
    first = nodes.get(0);
    tools = new KafkaTools(work.resolve("tools"), KafkaRelease.current(), first.address());
    admin = Admin.create(client());
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    String jars = System.getProperty("java.class.path");
    List<KraftNode> nodes =
        List.of(
            new KraftNode(1, "broker,controller", work, jars),
            new KraftNode(2, "broker", work, jars));
    String clusterId = Uuid.randomUuid().toString();
    try {
      for (KraftNode node : nodes) {
        node.set("log.cleaner.enable", "true");
        node.set("log.cleaner.dedupe.buffer.size", "2000000");
        node.set("log.segment.delete.delay.ms", "3600000");
        node.set("transaction.state.log.num.partitions", "1");
        node.set("transaction.state.log.replication.factor", "2");
        node.set("broker.session.timeout.ms", "30000");
        node.set("initial.broker.registration.timeout.ms", "300000");
        node.join(nodes.subList(0, 1), false);
        node.format(clusterId);
      }
      new Rescues(work, nodes).run();
    } finally {
      for (KraftNode node : nodes) {
        node.kill();
      }
    }
    System.exit(0); // the clients' threads
  }

  private void run() throws Exception {
    start();
    List<NewTopic> topics = new ArrayList<>();
    Stream.of("events", "misplaced", "kcat", "console-producer")
        .forEach(name -> topics.add(new NewTopic(name, Map.of(0, List.of(1)))));
    topics.add(new NewTopic("orders", Map.of(0, List.of(1, 2))));
    topics.add(
        new NewTopic("ledger", Map.of(0, List.of(1, 2)))
            .configs(Map.of("cleanup.policy", "compact")));
    admin.createTopics(topics).all().get();
    place("orders", 2, 1); // so that its leader epoch is above 0
    write();
    writeTransactions();
    Map<String, List<String>> expected = new TreeMap<>();
    for (String topic : List.of("events", "misplaced", "orders", "ledger")) {
      expected.put(topic, read(topic));
    }
    roundTrip("events", "kcat");
    roundTrip("orders", "console-producer");
    exportFetched(expected.get("ledger"));

    admin.deleteTopics(Set.of("orders")).all().get();
    Waiting.until(
        "the topic is deleted",
        KraftNode.WAIT_MS,
        () -> nodes.stream().noneMatch(node -> Files.exists(node.logDir.resolve("orders-0"))));
    stop();
    Files.delete(first.logDir.resolve("misplaced-0/partition.metadata"));
    follow("orders", first.logDir, nodes);
    follow("misplaced", stray(), List.of(first));
    damage(first, "events", DAMAGED_OFFSET, false);
    follow("events", first.logDir, List.of(first));
    for (KraftNode node : nodes) {
      damage(node, "ledger", LOST_ON_BOTH, false);
    }
    damage(first, "ledger", LOST_ON_FIRST, false);
    for (KraftNode node : nodes) {
      damage(node, "ledger", LOST_ABORT, true);
    }
    follow("ledger", first.logDir, nodes);
    for (Map.Entry<KraftNode, String> check : checks.entrySet()) {
      shell(check.getKey(), check.getValue());
    }
    start();

    expected.get("events").remove(DAMAGED_OFFSET);
    expected.get("ledger").removeIf(record -> record.startsWith(LOST_ON_BOTH + " "));
    for (String topic : expected.keySet()) {
      expect(expected.get(topic), read(topic), topic + " is back");
    }
    for (String topic : List.of("orders", "ledger")) {
      for (int leader : List.of(1, 2)) {
        place(topic, leader, 3 - leader);
        expect(expected.get(topic), read(topic), topic + " as broker " + leader + " has it");
      }
      place(topic, 2);
      place(topic, 1, 2);
      expect(expected.get(topic), read(topic), topic + " as a new follower has fetched it");
    }
  }

  private void start() throws Exception {
    for (KraftNode node : nodes) {
      node.start();
    }
    Waiting.until(
        "both brokers are up",
        KraftNode.WAIT_MS,
        () -> admin.describeCluster().nodes().get().size() == nodes.size());
  }

  /** The controller last. */
  private void stop() throws Exception {
    nodes.get(1).stop();
    first.stop();
  }

  /** Until these replicas are in sync, and the first leads. */
  private void place(String topic, Integer... replicas) throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    List<Integer> wanted = List.of(replicas);
    admin
        .alterPartitionReassignments(
            Map.of(partition, Optional.of(new NewPartitionReassignment(wanted))))
        .all()
        .get();
    Waiting.until(
        topic + " is on " + wanted,
        KraftNode.WAIT_MS,
        () -> {
          Thread.sleep(500);
          try {
            admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
            TopicPartitionInfo now =
                admin
                    .describeTopics(Set.of(topic))
                    .allTopicNames()
                    .get()
                    .get(topic)
                    .partitions()
                    .get(0);
            return now.replicas().size() == wanted.size()
                && now.isr().size() == wanted.size()
                && now.leader() != null
                && now.leader().id() == wanted.get(0);
          } catch (ExecutionException e) {
            return false; // this broker does not know the topic yet
          }
        });
  }

  private Path stray() throws IOException {
    return DataFiles.list(first.logDir).stream()
        .filter(directory -> directory.toString().endsWith("-stray"))
        .findAny()
        .orElseThrow();
  }

  /** Every third is aborted. */
  private void writeTransactions() throws Exception {
    Map<String, Object> settings = new HashMap<>(client());
    settings.put("transactional.id", "ledger");
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      for (int i = 0; i < TRANSACTIONS; i++) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("ledger", "debit-" + i % 7, "amount " + i)).get();
        producer.send(new ProducerRecord<>("ledger", "credit-" + i % 7, "amount " + i)).get();
        if (i % 3 == 1) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
        }
      }
    }
  }

  private void exportFetched(List<String> consumed) throws Exception {
    shell(
        first,
        "logdiff collect --bootstrap-server $BOOTSTRAP_SERVER -t ledger --whole --to fetched");
    for (Path copy : DataFiles.list(work.resolve("fetched"))) {
      if (Files.isDirectory(copy)) {
        shell(first, "logdiff export '" + copy + "' -p ledger-0 -f '%o %T\\n' --out fetched.txt");
        expect(
            consumed.stream().map(record -> record.replaceFirst("(\\S+ \\S+).*", "$1")).toList(),
            Files.readAllLines(work.resolve("fetched.txt")),
            "the fetched copy " + copy.getFileName() + " is exported");
      }
    }
  }

  /** Bytes of any kind for kcat; text with headers for the console producer. */
  private void write() throws Exception {
    Random random = new Random(1);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(client(), new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < RECORDS; i++) {
        byte[] key = i % 5 == 0 ? null : ("k\t\u00e4" + i).getBytes(UTF_8);
        byte[] binary = new byte[1 + random.nextInt(3000)];
        random.nextBytes(binary);
        byte[] text = (i % 3 == 0 ? "" : "a<|>\t\u20ac\\ " + i).getBytes(UTF_8);
        ProducerRecord<byte[], byte[]> order =
            new ProducerRecord<>("orders", key, i % 7 == 0 ? null : text);
        if (i % 2 == 0) {
          order.headers().add("a:b", "1,2".getBytes(UTF_8)).add("none", null).add("", new byte[0]);
        }
        producer.send(new ProducerRecord<>("events", key, i % 7 == 0 ? null : binary));
        producer.send(new ProducerRecord<>("misplaced", key, text));
        producer.send(order);
        if (i == DAMAGED_OFFSET - 1 || i == DAMAGED_OFFSET) {
          producer.flush();
        }
      }
    }
  }

  private void roundTrip(String topic, String form) throws Exception {
    for (JsonNode step :
        logdiff("export", first.logDir, topic, work.resolve(form), "--as " + form).get("steps")) {
      for (String command : commands(step)) {
        shell(first, command.replaceFirst("(-t|--topic) " + topic, "$1 " + form));
      }
    }
    expect(withoutPlace(read(topic)), withoutPlace(read(form)), "the same records through " + form);
  }

  private static List<String> withoutPlace(List<String> records) {
    return records.stream().map(record -> record.split(" ", 3)[2]).toList();
  }

  /** One bit of a batch, or all its bytes. */
  private static void damage(KraftNode node, String topic, long offset, boolean zeroes)
      throws IOException {
    Path log = node.logDir.resolve(topic + "-0/" + "0".repeat(20) + ".log");
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log));
    int at = 0;
    while (bytes.getLong(at) != offset) {
      at = endOfBatch(bytes, at);
    }
    bytes.array()[at + 70] ^= 1;
    if (zeroes) {
      Arrays.fill(bytes.array(), at, endOfBatch(bytes, at), (byte) 0);
    }
    Files.write(log, bytes.array());
  }

  private static int endOfBatch(ByteBuffer log, int at) {
    return at + Long.BYTES + Integer.BYTES + log.getInt(at + Long.BYTES);
  }

  /** The brokers are stopped before and afterwards, so that one start does for all topics. */
  private void follow(String topic, Path source, List<KraftNode> holders) throws Exception {
    String beside = holders.size() > 1 ? "--beside '" + holders.get(1).logDir + "'" : "";
    Path out = work.resolve("salvaged/" + topic + "-0");
    for (JsonNode step : logdiff("salvage", source, topic, out, beside).get("steps")) {
      String title = step.get("title").asText();
      System.out.println(topic + ": " + title);
      if (title.startsWith("Start the brokers")) {
        start();
      } else if (title.startsWith("Stop ")) {
        Waiting.until(
            "the directories are there",
            KraftNode.WAIT_MS,
            () ->
                holders.stream()
                    .allMatch(
                        node ->
                            Files.exists(node.logDir.resolve(topic + "-0/partition.metadata"))));
        stop();
      }
      for (JsonNode instruction : step.get("instructions")) {
        String text = instruction.get("text").asText();
        for (String command : commands(instruction)) {
          for (KraftNode node : command.contains("BROKER_LOG_DIR") ? holders : List.of(first)) {
            if (!text.contains(" on kafka") || text.contains(" on kafka" + node.id)) {
              if (title.startsWith("Check ")) {
                checks.put(node, command);
              } else {
                shell(node, command);
              }
            }
          }
        }
      }
    }
  }

  private static List<String> commands(JsonNode step) {
    List<String> commands = new ArrayList<>();
    step.findValues("commands").forEach(some -> some.forEach(one -> commands.add(one.asText())));
    return commands;
  }

  private JsonNode logdiff(String command, Path source, String topic, Path out, String options)
      throws Exception {
    Path report = work.resolve(command + "-" + topic + ".json");
    shell(
        first,
        "logdiff %s '%s' -p %s-0 --out '%s' %s --json '%s' || test $? = 1"
            .formatted(command, source, topic, out, options, report));
    return new ObjectMapper().readTree(report.toFile());
  }

  private void shell(KraftNode node, String command) throws Exception {
    tools.run(
        "BROKER_LOG_DIR='%s' BACKUP_DIR='%s'; logdiff() { '%s' \"$@\"; }; %s"
            .formatted(node.logDir, work, System.getProperty("logdiff.launcher"), command));
  }

  private List<String> read(String topic) throws Exception {
    List<String> read = new ArrayList<>();
    Map<String, Object> settings = new HashMap<>(client());
    settings.put("isolation.level", "read_committed");
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      TopicPartition partition = new TopicPartition(topic, 0);
      consumer.assign(Set.of(partition));
      consumer.seek(partition, 0);
      Waiting.until(
          "all of " + topic + " is read",
          KraftNode.WAIT_MS,
          () -> {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
              read.add(
                  record.offset()
                      + " "
                      + record.timestamp()
                      + " "
                      + Arrays.toString(record.key())
                      + Arrays.toString(record.value())
                      + Arrays.toString(record.headers().toArray()));
            }
            return consumer.position(partition)
                >= (topic.equals("ledger") ? 3 * TRANSACTIONS : RECORDS);
          });
    }
    return read;
  }

  private static void expect(List<String> expected, List<String> actual, String what) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException("not so: " + what);
    }
    System.out.println(what + ": " + actual.size() + " records");
  }

  private Map<String, Object> client() {
    int wait = (int) KraftNode.WAIT_MS;
    return Map.of(
        "bootstrap.servers", first.address(), "max.block.ms", wait, "default.api.timeout.ms", wait);
  }
}
