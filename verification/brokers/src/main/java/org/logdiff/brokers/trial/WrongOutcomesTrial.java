package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.drill.DrilledSteps;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;

/**
 * Follows plans whose diagnosis is wrong, and gets every record back by their {@code undo}
 * commands. Broker 2 crashes with an unreplicated tail, and the coordinator skips three markers.
 * The trial takes the opposite of each logged outcome as the truth, and the tail as committed.
 *
 * <pre>WrongOutcomesTrial EMPTY_DIRECTORY</pre>
 */
public final class WrongOutcomesTrial implements AutoCloseable {
  private static final TopicPartition TAIL = new TopicPartition("tail", 0);
  private static final TopicPartition ABORTED = new TopicPartition("asked", 0);
  private static final TopicPartition COMMITTED = new TopicPartition("asked", 1);
  private static final TopicPartition STOPPED = new TopicPartition("asked", 2);

  /** The stopped producer writes here too, but logdiff is not asked about this topic. */
  private static final TopicPartition OTHER = new TopicPartition("other", 0);

  private static final String FILLER = "filler";

  private final Path work;
  private final KraftNode first;
  private final KraftNode second;
  private final KafkaTools tools;
  private final Running host;
  private final Control control;
  private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
  private final Map<String, JsonNode> followed = new HashMap<>();
  private Path backup;

  private WrongOutcomesTrial(Path work, Path launcher) throws Exception {
    this.work = work;
    first = new KraftNode(1, "broker,controller", work, KafkaRelease.current());
    second = new KraftNode(2, "broker", work, KafkaRelease.current());
    tools = new KafkaTools(work.resolve("bin"), KafkaRelease.current(), first.address);
    tools.set("LOGDIFF_ARCHIVE", "off");
    tools.set("BROKER_LOG_DIRS", second.logDir.toString());
    for (String program : List.of("logdiff", "logdiff-repair")) {
      Path installed = launcher.toAbsolutePath().resolveSibling(program);
      KafkaTools.writeScript(
          tools.directory().resolve(program), "exec '" + installed + "' \"$@\"\n");
    }
    host = tools.hostInOneJvm();
    control = new Control(first.address);
  }

  public static void main(String[] arguments) throws Exception {
    run(Path.of(arguments[0]), Path.of(System.getProperty("logdiff.launcher")));
  }

  /** Throws at the first thing that is not as it should be. */
  public static void run(Path directory, Path launcher) throws Exception {
    try (WrongOutcomesTrial trial =
        new WrongOutcomesTrial(Files.createDirectories(directory).toAbsolutePath(), launcher)) {
      trial.startCluster();
      trial.crash();
      trial.undoTruncation();
      trial.endTransactionsWrongly();
      trial.undoOutcomes();
    }
    System.out.println("PASSED: the printed commands get every committed record back");
  }

  private void startCluster() throws Exception {
    String clusterId = Uuid.randomUuid().toString().replace('-', 'A');
    for (KraftNode node : List.of(first, second)) {
      node.join(List.of(first), false);
      node.settings.putAll(ClusterSettings.standard().forApplications().all());
      node.settings.remove("metadata.log.max.record.bytes.between.snapshots");
      node.set("log.cleaner.enable", "true");
      node.set("broker.session.timeout.ms", "9000");
      node.format(clusterId);
      node.start();
    }
    Waiting.until("both brokers", Server.WAIT_MS, () -> control.hasBrokers(2));
    for (String topic : List.of("__transaction_state", "__consumer_offsets")) {
      control.createTopic(topic, Map.of(0, List.of(1)), Map.of("cleanup.policy", "compact"));
    }
    control.createTopic(
        ABORTED.topic(), Map.of(0, List.of(2), 1, List.of(2), 2, List.of(2)), Stage.compacted());
    control.createTopic(
        OTHER.topic(), Map.of(0, List.of(1)), Map.of("message.timestamp.type", "LogAppendTime"));
    control.createTopic(TAIL.topic(), Map.of(0, List.of(2, 1)), Stage.compacted());
  }

  private void crash() throws Exception {
    for (TopicPartition partition : List.of(ABORTED, COMMITTED, STOPPED)) {
      write(plain(), partition, "a=old", "b=old", "c=old");
      owner(partition).initTransactions();
      owner(partition).beginTransaction();
      write(owner(partition), partition, "a=open", "b", "c=open");
      write(plain(), partition, "c=newer");
    }
    write(owner(COMMITTED), COMMITTED, "n=open");
    awaitIsr();
    lead(2);
    write(plain(), TAIL, "a=old");
    first.freeze();
    // A fetch that is under way can still deliver the first of these records.
    write(plain(), TAIL, "b=tail", "a=tail", "d=tail", "c=tail");
    second.kill();
    first.signal("CONT");
    Waiting.until("broker 2 is fenced", Server.WAIT_MS, () -> control.leader(TAIL) == 1);
    write(plain(), TAIL, "c=newer");
    owner(ABORTED).abortTransaction();
    owner(COMMITTED).commitTransaction();
    owner(STOPPED).abortTransaction();
    for (TopicPartition partition : List.of(ABORTED, COMMITTED, STOPPED)) {
      Waiting.until(
          "the skipped marker",
          Server.WAIT_MS,
          () -> control.isTransactionComplete(partition.toString()));
    }
  }

  private void undoTruncation() throws Exception {
    follow("start", "kafka1 kafka2 -t tail");
    second.start();
    awaitIsr();
    expect(false, read(TAIL).contains("d=tail"), "whether the start has spared the tail");
    undo("keep-uncommitted-tail", 0, TAIL.toString());
    for (int broker : List.of(1, 2)) {
      awaitIsr();
      lead(broker);
      expectRecords(TAIL, "a=old", "a=tail", "b=tail", "c=newer", "d=tail");
    }
  }

  private void endTransactionsWrongly() throws Exception {
    owner(STOPPED).beginTransaction();
    write(owner(STOPPED), STOPPED, "d=later");
    write(owner(STOPPED), OTHER, "e=later", "e=later");
    follow("markers", "txns --open -t asked --bootstrap-server " + first.address);
    expect(
        true,
        followed
            .keySet()
            .containsAll(List.of("abort-transaction", "commit-transaction", "stop-producer")),
        "whether all three outcomes are among " + followed.keySet());
    control.setTopic(ABORTED.topic(), "segment.ms", "100");
    Waiting.until(
        "the cleaner has removed the committed records",
        Server.WAIT_MS,
        () -> {
          for (TopicPartition partition : List.of(ABORTED, COMMITTED, STOPPED)) {
            write(plain(), partition, FILLER + "=1");
          }
          List<String> old = List.of("a=old", "b=old", "c=newer");
          return read(COMMITTED, "read_uncommitted").equals(List.of("a=open", "c=newer", "n=open"))
              && read(ABORTED, "read_uncommitted").equals(old)
              && read(STOPPED, "read_uncommitted").equals(old);
        });
    control.setTopic(ABORTED.topic(), "segment.ms", "86400000");
    expectRecords(OTHER);
  }

  private void undoOutcomes() throws Exception {
    // The second run for the same file must add nothing.
    for (TopicPartition partition : List.of(ABORTED, STOPPED, OTHER, OTHER)) {
      undo("save-open-records", 0, partition + "\\.[\\d-]+\\.jsonl");
    }
    undo("save-open-records", 1, COMMITTED + "\\.[\\d-]+\\.jsonl");
    expectRecords(ABORTED, "a=old", "a=open", "b=old", "b=null", "c=newer");
    expectRecords(STOPPED, "a=old", "a=open", "b=old", "b=null", "c=newer", "d=later");
    expectRecords(OTHER, "e=later", "e=later");
    expectRecords(COMMITTED, "a=open", "a=old", "b=old", "c=newer", "n=open", "n=null");
  }

  private void follow(String name, String question) throws Exception {
    backup = Files.createDirectory(work.resolve(name));
    tools.set("BACKUP_DIR", backup.toString());
    tools.run(
        "logdiff %s --plan --json %s.json >%2$s.txt || test $? != 2".formatted(question, name));
    for (JsonNode step :
        new ObjectMapper().readTree(work.resolve(name + ".json").toFile()).at("/plan/steps")) {
      for (JsonNode action : step.path("actions")) {
        String type = action.path("type").asText();
        followed.put(type, action);
        runCommands(action.findValues("commands"));
        if (type.equals("save-open-records")) {
          refuseBehindOpenTransaction();
        } else if (type.equals("stop-producer")) {
          control.fence(STOPPED.toString());
        }
        DrilledSteps.carriedOut(type);
      }
    }
  }

  private void refuseBehindOpenTransaction() throws Exception {
    tools
        .start(
            "WAIT_SECONDS=0 logdiff-repair produce \"$BOOTSTRAP_SERVER\" /dev/null \"$BACKUP_DIR\"/*/other-0.*")
        .ends(1, "holds the last stable offset");
  }

  /** Runs one of the undo instructions of a save, for the file whose name has a pattern. */
  private void undo(String save, int instruction, String pattern) throws Exception {
    try (Stream<Path> files = Files.walk(backup)) {
      tools.set(
          "SAVED",
          files
              .filter(file -> file.getFileName().toString().matches(pattern))
              .findAny()
              .orElseThrow(() -> new IllegalStateException("the plan has not saved " + pattern))
              .toString());
    }
    for (JsonNode commands :
        followed.get(save).path("undo").path(instruction).findValues("undoCommands")) {
      for (JsonNode command : commands) {
        tools.start(command.asText()).wantingAllKeys().ends(0, "");
      }
    }
  }

  private void runCommands(List<JsonNode> lists) throws Exception {
    for (JsonNode commands : lists) {
      for (JsonNode command : commands) {
        tools.run(KafkaTools.allowingHang(command.asText()));
      }
    }
  }

  private void lead(int broker) throws Exception {
    if (control.leader(TAIL) != broker) {
      control.elect(TAIL, broker);
    }
  }

  private void awaitIsr() throws Exception {
    Waiting.until("both replicas", Server.WAIT_MS, () -> control.inSync(TAIL).size() == 2);
  }

  private KafkaProducer<String, String> plain() {
    return producer("plain", Map.of("acks", "1"));
  }

  private KafkaProducer<String, String> owner(TopicPartition partition) {
    return producer(
        partition.toString(),
        Map.of("transactional.id", partition.toString(), "transaction.timeout.ms", 900_000));
  }

  private KafkaProducer<String, String> producer(String name, Map<String, Object> own) {
    Map<String, Object> settings = new HashMap<>(own);
    settings.put("bootstrap.servers", first.address);
    return producers.computeIfAbsent(
        name,
        none -> new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()));
  }

  /** A key without a value is deleted. */
  private static void write(
      KafkaProducer<String, String> producer, TopicPartition partition, String... records)
      throws Exception {
    for (String record : records) {
      String[] parts = record.split("=", -1);
      producer
          .send(
              new ProducerRecord<>(
                  partition.topic(),
                  partition.partition(),
                  parts[0],
                  parts.length == 1 ? null : parts[1]))
          .get();
    }
  }

  private void expectRecords(TopicPartition partition, String... records) throws Exception {
    expect(List.of(records), read(partition), "the records of " + partition);
  }

  private List<String> read(TopicPartition partition) throws Exception {
    return read(partition, "read_committed");
  }

  /** All records up to the high watermark, by key and then by offset. */
  private List<String> read(TopicPartition partition, String isolation) throws Exception {
    long end = control.latestOffset(partition, "read_uncommitted");
    List<ConsumerRecord<String, String>> records = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                first.address,
                "isolation.level",
                isolation,
                "fetch.max.wait.ms",
                20),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      Waiting.until(
          "the end of " + partition,
          Server.WAIT_MS,
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return consumer.position(partition) >= end;
          });
    }
    return records.stream()
        .filter(each -> !each.key().equals(FILLER))
        .sorted(Comparator.comparing(ConsumerRecord::key))
        .map(each -> each.key() + "=" + each.value())
        .toList();
  }

  @Override
  public void close() throws IOException {
    producers.values().forEach(producer -> producer.close(Duration.ZERO));
    control.close();
    host.kill();
    second.kill();
    first.kill();
  }
}
