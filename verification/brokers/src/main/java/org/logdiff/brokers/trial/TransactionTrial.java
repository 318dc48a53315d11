package org.logdiff.brokers.trial;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.logdiff.brokers.trial.FullDisk.require;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.application.StrayBatch;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * Holds {@code logdiff txns} against a real broker: its open transactions against Kafka's tools,
 * the time of an abort against the marker, and its figures against a producer with a known
 * schedule.
 *
 * <pre>TransactionTrial EMPTY_DIRECTORY [4.4.0] [3.9.1]</pre>
 */
public final class TransactionTrial implements AutoCloseable {
  private static final List<String> PARTITIONS =
      List.of("sink-0", "sink-1", "stray-0", "schedule-0");
  private static final int SHORT_TIMEOUT_MS = 240_000;
  private static final int LONG_TIMEOUT_MS = 900_000;
  private static final int SCHEDULED = 40;
  private static final int RECORDS_EACH = 5;
  private static final long UNKNOWN_PRODUCER = 999_999;

  /** The coordinator looks every 10 s, and then has to write an entry and the marker. */
  private static final long LATEST_MARKER_MS = 12_000;

  private final Path work;
  private final KafkaRelease release;
  private final KraftNode node;
  private final KafkaTools tools;
  private final List<KafkaProducer<String, String>> producers = new ArrayList<>();
  private Admin admin;
  private int runs;

  /**
   * A transaction by the producer's own clock.
   *
   * @param endCalledMs before its marker was written
   * @param releasedMs after that
   */
  private record Timed(long beganMs, long endCalledMs, long releasedMs) {}

  private TransactionTrial(Path work, KafkaRelease release) throws IOException {
    this.work = Files.createDirectories(work);
    this.release = release;
    node = new KraftNode(1, "broker,controller", work, release);
    tools = new KafkaTools(work.resolve("tools"), KafkaRelease.current(), node.address);
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[0]).toAbsolutePath();
    String current = KafkaRelease.current().version();
    List<String> versions =
        arguments.length > 1
            ? List.of(arguments).subList(1, arguments.length)
            : List.of(current, "3.9.1");
    for (String version : versions) {
      KafkaRelease release =
          version.equals(current) ? KafkaRelease.current() : KafkaRelease.old(version);
      try (TransactionTrial trial =
          new TransactionTrial(work.resolve("transactions-" + version), release)) {
        trial.run();
      }
    }
  }

  private void run() throws Exception {
    start();
    List<Timed> schedule = followSchedule();
    abortInBothWays();
    leaveOpen();
    JsonNode live = txns("--bootstrap-server", node.address, "--open").json();
    JsonNode files = txns(node.logDir.toString()).json();
    holdAgainstTools(live, files);
    holdAgainstSchedule(files, schedule);
    holdAgainstMarker(live);
    abortAsPlanned();
  }

  private void start() throws Exception {
    node.join(List.of(node), false);
    for (String topic : List.of("offsets.topic", "transaction.state.log")) {
      node.set(topic + ".replication.factor", "1");
      node.set(topic + ".num.partitions", "3");
    }
    node.set("transaction.state.log.min.isr", "1");
    node.set("transaction.partition.verification.enable", "false");
    node.set("metadata.log.max.record.bytes.between.snapshots", "20000000");
    node.set("broker.session.timeout.ms", "60000");
    // Producers expire long before the trial ends, and their transactions stay open all the same.
    node.set("producer.id.expiration.ms", "60000");
    node.set("producer.id.expiration.check.interval.ms", "1000");
    node.format(Uuid.randomUuid().toString().replace('-', 'A'));
    node.start();
    admin =
        Admin.create(
            Map.of(
                "bootstrap.servers", node.address, "default.api.timeout.ms", (int) Server.WAIT_MS));
    admin
        .createTopics(
            List.of(
                new NewTopic("sink", 2, (short) 1),
                new NewTopic("stray", 1, (short) 1),
                new NewTopic("schedule", 1, (short) 1)))
        .all()
        .get();
  }

  private KafkaProducer<String, String> producer(String transactionalId, int timeoutMs) {
    KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                node.address,
                "transactional.id",
                transactionalId,
                "transaction.timeout.ms",
                timeoutMs,
                "max.block.ms",
                Server.WAIT_MS),
            new StringSerializer(),
            new StringSerializer());
    producers.add(producer);
    producer.initTransactions();
    return producer;
  }

  /** Returns the timestamp of the first record. */
  private static long write(KafkaProducer<String, String> producer, String topic, int partition)
      throws Exception {
    long firstMs =
        producer.send(new ProducerRecord<>(topic, partition, "k", "v")).get().timestamp();
    for (int i = 1; i < RECORDS_EACH; i++) {
      producer.send(new ProducerRecord<>(topic, partition, "k", "v")).get();
    }
    return firstMs;
  }

  private KafkaProducer<String, String> begun(String id, int timeoutMs, int... partitions)
      throws Exception {
    KafkaProducer<String, String> producer = producer(id, timeoutMs);
    producer.beginTransaction();
    for (int partition : partitions) {
      write(producer, "sink", partition);
    }
    return producer;
  }

  /** Every second a transaction lasts 400 ms. One lasts 3 s, and each fourth is aborted. */
  private List<Timed> followSchedule() throws Exception {
    KafkaProducer<String, String> producer = producer("schedule", LONG_TIMEOUT_MS);
    List<Timed> schedule = new ArrayList<>();
    for (int i = 0; i < SCHEDULED; i++) {
      producer.beginTransaction();
      long beganMs = write(producer, "schedule", 0);
      sleepUntil(beganMs + (i == SCHEDULED / 2 ? 3000 : 400));
      long endCalledMs = System.currentTimeMillis();
      if (i % 4 == 0) {
        producer.abortTransaction();
      } else {
        producer.commitTransaction();
      }
      long end = (RECORDS_EACH + 1L) * (i + 1);
      while (stableOffset("schedule", 0) < end) {
        MILLISECONDS.sleep(1);
      }
      schedule.add(new Timed(beganMs, endCalledMs, System.currentTimeMillis()));
      sleepUntil(beganMs + 1000);
    }
    return schedule;
  }

  private static void sleepUntil(long ms) throws InterruptedException {
    MILLISECONDS.sleep(ms - System.currentTimeMillis());
  }

  private long stableOffset(String topic, int number) throws Exception {
    TopicPartition partition = new TopicPartition(topic, number);
    return admin
        .listOffsets(
            Map.of(partition, OffsetSpec.latest()),
            new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
        .partitionResult(partition)
        .get()
        .offset();
  }

  private void abortInBothWays() throws Exception {
    begun("rolled-back", LONG_TIMEOUT_MS, 0).abortTransaction();
    begun("replaced", LONG_TIMEOUT_MS, 0);
    begun("replaced", LONG_TIMEOUT_MS, 0).commitTransaction();
  }

  /** Two transactions that run, and two that no coordinator will end. */
  private void leaveOpen() throws Exception {
    producer("idle", LONG_TIMEOUT_MS);
    long idle = admin.describeTransactions(List.of("idle")).description("idle").get().producerId();
    long earlierMs = System.currentTimeMillis() - Duration.ofMinutes(5).toMillis();
    StrayBatch.write(node, "stray", UNKNOWN_PRODUCER, 0, earlierMs);
    StrayBatch.write(node, "stray", idle, 0, earlierMs);
    long end = 3L * (RECORDS_EACH + 1);
    Waiting.until("the markers", Server.WAIT_MS, () -> stableOffset("sink", 0) == end);
    TopicPartition sink = new TopicPartition("sink", 0);
    admin
        .alterConsumerGroupOffsets("waits", Map.of(sink, new OffsetAndMetadata(end - 1)))
        .all()
        .get();
    admin.alterConsumerGroupOffsets("behind", Map.of(sink, new OffsetAndMetadata(0))).all().get();
    admin
        .alterConsumerGroupOffsets("uncommitted", Map.of(sink, new OffsetAndMetadata(end + 2)))
        .all()
        .get();
    begun("short", SHORT_TIMEOUT_MS, 0, 1);
    begun("long", LONG_TIMEOUT_MS, 1);
    // In the files, only this checkpoint shows that the coordinators' logs are newer than the data.
    Path checkpoint = node.logDir.resolve("replication-offset-checkpoint");
    Waiting.until(
        "the checkpoint",
        Server.WAIT_MS,
        () -> Files.readAllLines(checkpoint).contains("stray 0 2"));
  }

  private LogdiffRun txns(String... words) throws Exception {
    String name = "txns-" + ++runs;
    List<String> arguments = new ArrayList<>(List.of("txns", "--json", name + ".json"));
    arguments.addAll(List.of(words));
    LogdiffRun run = LogdiffRun.of(work, name, "-XX:TieredStopAtLevel=1", arguments);
    boolean hangs = run.json().findValuesAsText("waiting").contains("does-not-help");
    require(run.status() == (hangs ? 1 : 0), run.text());
    return run;
  }

  private static Stream<JsonNode> each(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  private static JsonNode with(JsonNode array, String field, String value) {
    return each(array)
        .filter(item -> item.at(field).asText().equals(value))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no " + value + " in " + array));
  }

  /** Each as "PARTITION PRODUCER FIRST_OFFSET". */
  private static Set<String> open(JsonNode report, String waiting) {
    Set<String> open = new TreeSet<>();
    for (JsonNode blocked : report.get("blocked")) {
      each(blocked.get("open"))
          .filter(one -> one.get("waiting").asText().matches(waiting))
          .forEach(one ->
              open.add(
                  blocked.get("partition").asText()
                      + " "
                      + one.get("producerId")
                      + " "
                      + one.at("/offsets/0")));
    }
    return open;
  }

  /** The lines of the tool's table, by the names of its columns. */
  private List<Map<String, String>> transactionsTool(String words) throws Exception {
    List<String[]> lines =
        tools
            .run("kafka-transactions.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" " + words)
            .lines()
            .filter(line -> line.contains("\t"))
            .map(line -> line.strip().split("\\s+", -1))
            .toList();
    List<Map<String, String>> rows = new ArrayList<>();
    for (String[] line : lines.subList(1, lines.size())) {
      rows.add(
          IntStream.range(0, line.length)
              .boxed()
              .collect(Collectors.toMap(i -> lines.get(0)[i], i -> line[i])));
    }
    return rows;
  }

  private void holdAgainstTools(JsonNode live, JsonNode files) throws Exception {
    Set<String> described = new TreeSet<>();
    for (String partition : PARTITIONS) {
      for (Map<String, String> row :
          transactionsTool(
              "describe-producers --topic " + partition.replace("-", " --partition "))) {
        String first = row.get("CurrentTransactionStartOffset");
        if (!first.equals("None")) {
          described.add(partition + " " + row.get("ProducerId") + " " + first);
        }
      }
    }
    Set<String> hanging = new TreeSet<>();
    for (Map<String, String> row :
        transactionsTool("find-hanging --broker-id 1 --max-transaction-timeout 0")) {
      hanging.add(
          row.get("Topic")
              + "-"
              + row.get("Partition")
              + " "
              + row.get("ProducerId")
              + " "
              + row.get("StartOffset"));
    }
    require(
        described.size() == 5 && hanging.size() == 2,
        "the tools list " + described + " and " + hanging);
    for (JsonNode report : List.of(live, files)) {
      require(open(report, ".*").equals(described), "open are " + open(report, ".*"));
      require(
          open(report, "does-not-help").equals(hanging),
          "stuck are " + open(report, "does-not-help"));
      require(open(report, "helps").size() == 3, "running are " + open(report, "helps"));
      require(
          report.at("/blocked/0/partition").asText().equals("stray-0"), "the worst is not first");
      JsonNode sink = with(report.get("blocked"), "/partition", "sink-0");
      require(
          sink.get("lastStableOffset").asLong() == 3L * (RECORDS_EACH + 1), "sink-0 is " + sink);
      List<String> groups =
          each(sink.get("groups"))
              .map(group -> group.get("group").asText() + " " + group.get("waits"))
              .toList();
      require(groups.equals(List.of("behind false", "waits true")), "the groups are " + groups);
    }
    say("open, as describe-producers lists them: " + described);
    say("waiting does not help, as find-hanging lists them: " + hanging);
  }

  private void holdAgainstSchedule(JsonNode files, List<Timed> schedule) {
    JsonNode figures = with(files.get("topics"), "/topic", "schedule").get("figures");
    require(
        figures.equals(with(files.get("producers"), "/transactionalId", "schedule").get("figures")),
        "the topic and its only transactional id have different figures");
    long[] least =
        schedule.stream().mapToLong(one -> one.endCalledMs() - one.beganMs()).sorted().toArray();
    long[] most =
        schedule.stream().mapToLong(one -> one.releasedMs() - one.beganMs()).sorted().toArray();
    Timed last = schedule.get(SCHEDULED - 1);
    double shortestMs = (double) last.endCalledMs() - schedule.get(0).beganMs();
    double longestMs = (double) last.releasedMs() - schedule.get(0).beganMs();
    within(figures, "abortShare", 0.25, 0.25);
    within(figures, "recordsPerTransaction", RECORDS_EACH, RECORDS_EACH);
    within(figures, "lastStableOffsetLag", 0, 0);
    // logdiff rounds durations down to three digits.
    within(figures, "medianMs", 0.99 * least[SCHEDULED / 2 - 1], (double) most[SCHEDULED / 2 - 1]);
    within(figures, "percentile99Ms", 0.99 * least[SCHEDULED - 1], (double) most[SCHEDULED - 1]);
    within(
        figures, "markersPerSecond", 1000 * SCHEDULED / longestMs, 1000 * SCHEDULED / shortestMs);
    within(
        figures,
        "heldShare",
        LongStream.of(least).sum() / longestMs,
        LongStream.of(most).sum() / shortestMs);
  }

  private void within(JsonNode figures, String name, double least, double most) {
    double value = figures.get(name).asDouble();
    String words =
        "%s is %.3f; by the producer's clock %.3f to %.3f".formatted(name, value, least, most);
    require(least <= value && value <= most, words);
    say(words);
  }

  private void holdAgainstMarker(JsonNode live) throws Exception {
    JsonNode predicted = with(live.get("blocked"), "/partition", "sink-0").at("/open/0");
    long abortsAtMs = predicted.get("abortsAtMs").asLong();
    long first = predicted.at("/offsets/0").asLong();
    sleepUntil(abortsAtMs);
    Waiting.until("the abort", Server.WAIT_MS, () -> stableOffset("sink", 0) > first);
    LogdiffRun run = txns(node.logDir.toString(), "--partition", "sink-0");
    JsonNode aborts = run.json().get("aborts");
    long afterMs =
        with(aborts, "/cause/transactionalId", "short").get("markerMs").asLong() - abortsAtMs;
    String words = "the ABORT marker came " + afterMs + " ms after the time that logdiff gave";
    require(0 <= afterMs && afterMs <= LATEST_MARKER_MS, words);
    say(words);
    List<String> causes = each(aborts).map(abort -> abort.at("/cause/id").asText()).toList();
    String replaced = release.version().startsWith("3.") ? "fenced" : "producer-or-fenced";
    require(causes.equals(List.of("producer", replaced, "timeout")), "the causes are " + causes);
    String export =
        run.text()
            .substring(run.text().indexOf("logdiff export ") + "logdiff".length())
            .split("(?<!\\\\)\n", 2)[0];
    Path records = work.resolve("timed-out.jsonl");
    tools.run("'" + System.getProperty("logdiff.launcher") + "'" + export + " >'" + records + "'");
    require(
        Files.readAllLines(records).size() == RECORDS_EACH,
        "export gave " + Files.readString(records));
    say("the causes are " + causes + ", and the printed export got the records back");
  }

  private void abortAsPlanned() throws Exception {
    JsonNode report = txns("--bootstrap-server", node.address, "--open").json();
    require(open(report, "does-not-help").size() == 2, "producer expiry has ended a transaction");
    for (JsonNode commands : report.get("plan").findValues("commands")) {
      for (JsonNode command : commands) {
        if (command.asText().contains(" abort ")) {
          tools.run(command.asText());
        }
      }
    }
    // No coordinator knows the producer at offset 0, so only the application's owner has its
    // outcome.
    require(
        stableOffset("stray", 0) == 0
            && report.get("plan").findValuesAsText("type").contains("release-consumers"),
        "the plan has not left the unknown producer's outcome to the owner");
    tools.run(
        "kafka-transactions.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" abort --topic stray"
            + " --partition 0 --start-offset 0");
    require(stableOffset("stray", 0) == 4, "the plan has not released stray-0");
    JsonNode after = txns("--bootstrap-server", node.address, "--open", "--topic", "s*y").json();
    require(
        after.get("blocked").isEmpty() && after.get("partitions").asInt() == 1,
        "afterwards: " + after);
    say("the hanging transactions outlived their producers' expiry, and the plan released them");
  }

  private void say(String words) {
    System.out.println(release.version() + ": " + words);
  }

  @Override
  public void close() throws IOException {
    producers.forEach(producer -> producer.close(Duration.ZERO));
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
    node.kill();
  }
}
