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
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * On one real broker: exports records and produces them again with Kafka's producer and with kcat;
 * then damages a batch and deletes a topic, and brings both back by the steps that salvage prints.
 *
 * <pre>Rescues EMPTY_DIRECTORY</pre>
 */
public final class Rescues {
  private static final int RECORDS = 200;
  private static final int DAMAGED_OFFSET = 37;

  private final Path work;
  private final KraftNode node;
  private final KafkaTools tools;

  private Rescues(Path work, KraftNode node) throws IOException {
    this.work = work;
    this.node = node;
    tools = new KafkaTools(work.resolve("tools"), KafkaRelease.current(), node.address());
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    KraftNode node =
        new KraftNode(1, "broker,controller", work, System.getProperty("java.class.path"));
    try {
      node.join(List.of(node), false);
      node.format(Uuid.randomUuid().toString());
      node.start();
      new Rescues(work, node).run();
    } finally {
      node.kill();
    }
  }

  private void run() throws Exception {
    try (Admin admin = Admin.create(client())) {
      admin
          .createTopics(
              Stream.of("events", "orders", "kcat", "console-producer")
                  .map(name -> new NewTopic(name, 1, (short) 1))
                  .toList())
          .all()
          .get();
    }
    write();
    roundTrip("events", "kcat");
    roundTrip("orders", "console-producer");
    List<String> events = read("events");
    List<String> orders = read("orders");
    try (Admin admin = Admin.create(client())) {
      admin.deleteTopics(Set.of("orders")).all().get();
    }
    Waiting.until(
        "the topic is deleted",
        KraftNode.WAIT_MS,
        () -> !Files.exists(node.logDir.resolve("orders-0")));
    node.stop();
    damage();
    follow("events");
    follow("orders");
    events.remove(DAMAGED_OFFSET);
    expect(events, read("events"), "all but the damaged batch is served");
    expect(orders, read("orders"), "the deleted topic is back");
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
        producer.send(order);
        if (i == DAMAGED_OFFSET - 1 || i == DAMAGED_OFFSET) {
          producer.flush();
        }
      }
    }
  }

  private void roundTrip(String topic, String form) throws Exception {
    for (JsonNode step :
        logdiff("export", topic, work.resolve(form), "--as " + form).get("steps")) {
      for (String command : commands(step)) {
        shell(command.replaceFirst("(-t|--topic) " + topic, "$1 " + form));
      }
    }
    expect(withoutPlace(read(topic)), withoutPlace(read(form)), "the same records through " + form);
  }

  private static List<String> withoutPlace(List<String> records) {
    return records.stream().map(record -> record.split(" ", 3)[2]).toList();
  }

  private void damage() throws IOException {
    Path log = node.logDir.resolve("events-0/" + "0".repeat(20) + ".log");
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(log));
    int at = 0;
    while (bytes.getLong(at) != DAMAGED_OFFSET) {
      at += Long.BYTES + Integer.BYTES + bytes.getInt(at + Long.BYTES);
    }
    bytes.array()[at + 70] ^= 1;
    Files.write(log, bytes.array());
  }

  /** The broker stays stopped after the first, since a start would destroy the deleted topic. */
  private void follow(String topic) throws Exception {
    for (JsonNode step :
        logdiff("salvage", topic, work.resolve("salvaged/" + topic + "-0"), "").get("steps")) {
      String title = step.get("title").asText();
      System.out.println(topic + ": " + title);
      if (title.startsWith("Start the brokers")) {
        node.start();
      } else if (title.startsWith("Stop ")) {
        Waiting.until(
            "the directory is there",
            KraftNode.WAIT_MS,
            () -> Files.exists(node.logDir.resolve(topic + "-0/partition.metadata")));
        node.stop();
      } else if (title.startsWith("Check ") && topic.equals("events")) {
        return;
      }
      for (String command : commands(step)) {
        shell(command);
      }
    }
    node.start();
  }

  private static List<String> commands(JsonNode step) {
    List<String> commands = new ArrayList<>();
    step.findValues("commands").forEach(some -> some.forEach(one -> commands.add(one.asText())));
    return commands;
  }

  private JsonNode logdiff(String command, String topic, Path out, String options)
      throws Exception {
    Path report = work.resolve(command + "-" + topic + ".json");
    shell(
        "logdiff %s \"$BROKER_LOG_DIR\" -p %s-0 --out '%s' %s --json '%s' || test $? = 1"
            .formatted(command, topic, out, options, report));
    return new ObjectMapper().readTree(report.toFile());
  }

  private void shell(String command) throws Exception {
    tools.run(
        "BOOTSTRAP_SERVER=%s BROKER_LOG_DIR='%s' BACKUP_DIR='%s'; logdiff() { '%s' \"$@\"; }; %s"
            .formatted(
                node.address(),
                node.logDir,
                work,
                System.getProperty("logdiff.launcher"),
                command));
  }

  private List<String> read(String topic) throws Exception {
    List<String> read = new ArrayList<>();
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(client(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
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
            return consumer.position(partition) >= RECORDS;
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
        "bootstrap.servers", node.address(), "max.block.ms", wait, "default.api.timeout.ms", wait);
  }
}
