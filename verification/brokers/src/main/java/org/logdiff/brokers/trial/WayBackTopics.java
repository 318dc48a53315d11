package org.logdiff.brokers.trial;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;

/**
 * The application of the trial {@code way-back}, with one partition in each topic. A key is a
 * string with one character for each byte. Each value has a header with its key.
 */
final class WayBackTopics implements AutoCloseable {
  private static final String FILLER = "filler";
  private static final String HEADER = "key";

  private final Stage stage;
  private final Map<String, Map<String, String>> truth = new HashMap<>();
  private final Map<String, KafkaProducer<byte[], byte[]>> producers = new HashMap<>();

  WayBackTopics(Stage stage) {
    this.stage = stage;
  }

  static TopicPartition partition(String topic) {
    return new TopicPartition(topic, 0);
  }

  /** The keys at even indexes are binary, and have a line break and bytes that are not UTF-8. */
  static List<String> keys(String name, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> (i % 2 == 0 ? "\0\n\377" + (char) (128 + i) : i + "-") + name)
        .toList();
  }

  static boolean isBinary(String key) {
    return key.charAt(0) == 0;
  }

  static String escaped(String key) {
    return key.chars()
        .mapToObj(
            each -> each < ' ' || each > '~' ? "\\x%02x".formatted(each) : Character.toString(each))
        .collect(Collectors.joining());
  }

  List<String> names() {
    return truth.keySet().stream().sorted().toList();
  }

  /** The keys that exist today, with their values. */
  Map<String, String> truth(String topic) {
    return truth.computeIfAbsent(topic, any -> new TreeMap<>());
  }

  /**
   * @param value null to delete the keys
   */
  void write(String topic, List<String> keys, String value) throws Exception {
    writeToBeLost(topic, keys, value);
    keys.forEach(key -> truth(topic).compute(key, (any, was) -> value));
  }

  void writeToBeLost(String topic, List<String> keys, String value) throws Exception {
    send(producers.computeIfAbsent("", any -> producer(Map.of())), topic, keys, value);
  }

  /** As the team that knows which keys exist: sends each key's current value, or a tombstone. */
  void sendAgain(String topic, List<String> keys) throws Exception {
    for (String key : keys) {
      write(topic, List.of(key), truth(topic).get(key));
    }
  }

  /** Begins a transaction of the topic's own producer, and leaves the truth to the caller. */
  void begin(String topic, List<String> keys, String value) throws Exception {
    owner(topic).beginTransaction();
    send(owner(topic), topic, keys, value);
  }

  KafkaProducer<byte[], byte[]> owner(String topic) {
    return producers.computeIfAbsent(
        topic,
        id -> {
          KafkaProducer<byte[], byte[]> producer =
              producer(Map.of("transactional.id", id, "transaction.timeout.ms", 900_000));
          producer.initTransactions();
          return producer;
        });
  }

  private KafkaProducer<byte[], byte[]> producer(Map<String, Object> own) {
    Map<String, Object> settings = new HashMap<>(own);
    settings.put("bootstrap.servers", stage.bootstrapServers());
    return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  private static void send(
      KafkaProducer<byte[], byte[]> producer, String topic, List<String> keys, String value)
      throws Exception {
    List<Future<?>> sent = new ArrayList<>();
    for (String key : keys) {
      ProducerRecord<byte[], byte[]> record =
          new ProducerRecord<>(
              topic, key.getBytes(ISO_8859_1), value == null ? null : value.getBytes(ISO_8859_1));
      record.headers().add(HEADER, key.getBytes(ISO_8859_1));
      sent.add(producer.send(record));
    }
    for (Future<?> each : sent) {
      each.get();
    }
  }

  /** The next record of each topic goes into a segment that has only a filler so far. */
  void roll(Collection<String> topics) throws Exception {
    for (String topic : topics) {
      stage.rollQuickly(topic, true);
    }
    Thread.sleep(2000);
    for (String topic : topics) {
      write(topic, List.of(FILLER), "1");
      stage.awaitReplicated(partition(topic), inSync(topic));
      stage.rollQuickly(topic, false);
    }
    Thread.sleep(1000);
  }

  private int[] inSync(String topic) throws Exception {
    return stage.control().inSync(partition(topic)).stream().mapToInt(id -> id).toArray();
  }

  /** Removes all files of the segment that has a value, on a stopped broker. */
  void removeSegment(String topic, String value, int broker) throws Exception {
    String segment =
        log(topic, broker).batches().stream()
            .filter(batch -> batch.records().stream().anyMatch(each -> value.equals(each.value())))
            .findFirst()
            .orElseThrow()
            .segment()
            .replace(".log", "");
    for (Path file : DataFiles.list(stage.directory(partition(topic), broker))) {
      if (file.getFileName().toString().startsWith(segment)) {
        Files.delete(file);
      }
    }
  }

  private ReplicaLog log(String topic, int broker) throws Exception {
    return ReplicaLog.read(stage.directory(partition(topic), broker), ISO_8859_1);
  }

  /** Waits until the cleaners of the replicas in the ISR have removed some records. */
  void cleanAway(Collection<String> topics, Predicate<ReplicaLog.Entry> isToGo) throws Exception {
    cleanBatchesAway(
        topics, batch -> batch.control() == null && batch.records().stream().anyMatch(isToGo));
  }

  void cleanBatchesAway(Collection<String> topics, Predicate<ReplicaLog.Batch> isToGo)
      throws Exception {
    for (String topic : topics) {
      stage.setTopic(topic, "min.cleanable.dirty.ratio", "0");
      stage.setTopic(topic, "delete.retention.ms", "1500");
      stage.rollQuickly(topic, true);
    }
    Waiting.until(
        "the cleaners have removed the records of " + topics,
        Server.WAIT_MS,
        () -> {
          boolean isDone = true;
          for (String topic : topics) {
            write(topic, List.of(FILLER), "1");
            for (int broker : inSync(topic)) {
              isDone &= log(topic, broker).batches().stream().noneMatch(isToGo);
            }
          }
          Thread.sleep(1000);
          return isDone;
        });
    for (String topic : topics) {
      stage.rollQuickly(topic, false);
    }
  }

  /** Has each replica lead, and holds what consumers get against the application's keys. */
  void expectRight(String topic, String when) throws Exception {
    expectServed(topic, truth(topic), when);
  }

  void expectServed(String topic, Map<String, String> wanted, String when) throws Exception {
    for (int broker : stage.control().replicas(partition(topic))) {
      stage.lead(partition(topic), broker);
      Map<String, String> served = read(topic);
      expect(
          List.of(),
          Stream.concat(served.keySet().stream(), wanted.keySet().stream())
              .distinct()
              .filter(key -> !Objects.equals(served.get(key), wanted.get(key)))
              .map(key -> escaped(key) + "=" + served.get(key))
              .toList(),
          "the wrong keys of %s on broker %d %s".formatted(topic, broker, when));
    }
  }

  /** The store of a consumer that reads from the start. */
  Map<String, String> read(String topic) throws Exception {
    Map<String, String> store = new TreeMap<>();
    read(topic, 0, store);
    return store;
  }

  /** Goes on filling a store, and returns the next offset. */
  long read(String topic, long offset, Map<String, String> store) throws Exception {
    TopicPartition partition = partition(topic);
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                stage.bootstrapServers(),
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                20),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(
          partition,
          Math.max(offset, consumer.beginningOffsets(List.of(partition)).get(partition)));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      Waiting.until(
          "the end of " + partition,
          Server.WAIT_MS,
          () -> {
            for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofMillis(100))) {
              store.compute(
                  keyOf(each), (key, was) -> each.value() == null ? null : text(each.value()));
            }
            return consumer.position(partition) >= end;
          });
      return consumer.position(partition);
    }
  }

  private static String keyOf(ConsumerRecord<byte[], byte[]> record) {
    if (record.value() == null) {
      return text(record.key());
    }
    Header header = record.headers().lastHeader(HEADER);
    expect(
        true,
        header != null && Arrays.equals(header.value(), record.key()),
        "whether the value at offset " + record.offset() + " has its header");
    return text(record.key());
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  @Override
  public void close() {
    producers.values().forEach(producer -> producer.close(Duration.ZERO));
  }
}
