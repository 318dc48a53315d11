package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;
import org.logdiff.brokers.stage.Writer;

/**
 * Carries out the plan for COMMIT markers that all replicas lack. Broker 2 misses them, two
 * reassignments copy its log to the other brokers, and the transactional ids expire.
 *
 * <pre>CommitTrial EMPTY_DIRECTORY [RELEASE...]</pre>
 */
public final class CommitTrial {
  /** Nothing is left of its marker. */
  private static final TopicPartition GONE = new TopicPartition("gone", 0);

  /** An empty control batch is left of its marker, except on ZooKeeper. */
  private static final TopicPartition EMPTIED = new TopicPartition("emptied", 0);

  private static final List<TopicPartition> BOTH = List.of(GONE, EMPTIED);
  private static final TopicPartition COORDINATOR = new TopicPartition("__transaction_state", 0);
  private static final long WAIT_MS = 600_000;
  private static final Pattern ERROR =
      Pattern.compile("logdiff_findings\\{.*topic=\"(\\w+)\",replica=\"([\\w-]+)\".*\"error\"");
  private static final String PROGRAM = "logdiff-repair commit \"$BOOTSTRAP_SERVER\" /dev/null ";

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final List<String> passed = new ArrayList<>();

  private CommitTrial(Path work, Stage stage) throws Exception {
    this.work = work;
    this.stage = stage;
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    KafkaTools.writeScript(
        tools.directory().resolve("logdiff"),
        "exec '" + System.getProperty("logdiff.launcher") + "' \"$@\"\n");
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    List<String> passed = new ArrayList<>();
    for (String release : RepairTrial.releases(arguments)) {
      Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve(release);
      try (Cluster cluster =
          new Cluster(Files.createDirectory(work), RepairTrial.settings(release))) {
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
        cluster.formatAndStart();
        try (Stage stage = new Stage(cluster, new Truth())) {
          stage.awaitCluster();
          CommitTrial trial = new CommitTrial(work, stage);
          trial.run();
          trial.passed.forEach(what -> passed.add(release + ": " + what));
        }
      }
    }
    passed.forEach(System.out::println);
  }

  private void run() throws Exception {
    loseMarkers();
    expect(List.of("emptied broker-2", "gone broker-2"), errors(compare("lost")), "the errors");
    tools.start(PROGRAM + "gone 0 1").ends(1, "has no open transaction from offset 1");
    pass("the program writes nothing while a replica has ended the transaction");

    spreadToAllReplicas();
    compare("spread");
    expireTransactionalIds();
    LogdiffRun expired = compare("expired");
    List<String> errors = errors(expired);
    expect(errors.stream().distinct().toList(), errors, "the errors of " + expired.text());
    pass("after the transactional ids have expired, no broker is counted twice");

    // The committed record has a later value, so a cleaner would remove it before it is read.
    for (TopicPartition partition : BOTH) {
      stage.setTopic(partition.topic(), "min.compaction.lag.ms", "86400000");
    }
    follow(expired);
    for (TopicPartition partition : BOTH) {
      for (int broker : Cluster.BROKERS) {
        stage.lead(partition, broker);
        expect(
            List.of("before=1", "first=paid", "first=1", "after=1"),
            stage.readCommitted(partition, broker).withoutFiller().stream()
                .map(seen -> seen.key() + "=" + seen.value())
                .toList(),
            "the committed records of " + partition + " on broker " + broker);
      }
    }
    pass("after the plan, each broker serves all committed records in their order");
    LogdiffRun committed = compare("committed");
    expect(false, errors(committed).toString().contains("gone"), committed.text());
    expect(false, committed.text().contains("Pause compaction"), committed.text());
    compact(EMPTIED);
    LogdiffRun compacted = compare("compacted");
    expect(0, compacted.status(), compacted.text());
    pass("the findings end, at the latest when compaction has removed the old record");
  }

  private void compact(TopicPartition partition) throws Exception {
    stage.setTopic(partition.topic(), "min.compaction.lag.ms", "0");
    stage.rollQuickly(partition.topic(), true);
    for (int broker : Cluster.BROKERS) {
      Waiting.until(
          "broker " + broker + " has compacted " + partition,
          WAIT_MS,
          () -> {
            stage.fill(partition);
            Thread.sleep(1000);
            return stage.log(partition, broker).batches().stream()
                .flatMap(batch -> batch.records().stream())
                .noneMatch(record -> record.offset() == 1);
          });
    }
    stage.rollQuickly(partition.topic(), false);
  }

  private void loseMarkers() throws Exception {
    for (TopicPartition partition : BOTH) {
      stage.createTopic(partition.topic(), 1, Stage.compacted());
      write(partition, "before");
      begin(partition, "first");
      stage.awaitReplicated(partition, 1, 2, 3);
    }
    tools.start(PROGRAM + "gone 0 1").ends(1, "is running a transaction in gone-0");
    pass("the program writes nothing while the transaction runs");
    stage.stop(2);
    commitAndOverwrite(GONE);
    cleanUntil(GONE, false);
    // A cleaner keeps the last batch of a producer that the broker remembers.
    // Only with transaction.version=2 that batch is the marker's.
    boolean keepsEmptyBatch = !stage.release().needsZooKeeper();
    if (keepsEmptyBatch) {
      stage.control().setBrokers("producer.id.expiration.ms", "86400000");
    }
    commitAndOverwrite(EMPTIED);
    cleanUntil(EMPTIED, keepsEmptyBatch);
    stage.start(
        2,
        Map.of(
            "transactional.id.expiration.ms", "1000",
            "transaction.remove.expired.transaction.cleanup.interval.ms", "1000"));
    for (TopicPartition partition : BOTH) {
      stage.awaitIsr(partition, 1, 2, 3);
      write(partition, "after");
    }
    stage.awaitIsr(COORDINATOR, 1, 2, 3);
  }

  /** A cleaner keeps a marker while a record of its transaction is left. */
  private void commitAndOverwrite(TopicPartition partition) throws Exception {
    stage.awaitIsr(partition, 1, 3);
    producer(partition).commit();
    write(partition, "first");
  }

  private void cleanUntil(TopicPartition partition, boolean keepsEmptyBatch) throws Exception {
    stage.rollQuickly(partition.topic(), true);
    List<String> wanted = keepsEmptyBatch ? List.of("EMPTY") : List.of();
    Waiting.until(
        "brokers 1 and 3 have no marker left in " + partition,
        WAIT_MS,
        () -> {
          stage.fill(partition);
          Thread.sleep(1000);
          return controls(partition, 1).equals(wanted) && controls(partition, 3).equals(wanted);
        });
    stage.rollQuickly(partition.topic(), false);
    stage.setTopic(partition.topic(), "delete.retention.ms", "86400000");
  }

  private List<String> controls(TopicPartition partition, int broker) throws Exception {
    return stage.log(partition, broker).batches().stream()
        .flatMap(batch -> Stream.ofNullable(batch.control()))
        .toList();
  }

  private void spreadToAllReplicas() throws Exception {
    for (TopicPartition partition : BOTH) {
      stage.control().assign(partition, List.of(2));
      Waiting.until(
          "brokers 1 and 3 have deleted " + partition,
          WAIT_MS,
          () ->
              Files.notExists(stage.directory(partition, 1))
                  && Files.notExists(stage.directory(partition, 3)));
      stage.control().assign(partition, List.of(2, 1, 3));
      stage.awaitIsr(partition, 1, 2, 3);
      expect(1L, stage.control().latestOffset(partition, "read_committed"), "the stable offset");
    }
  }

  /** Broker 2 has the short expiry. */
  private void expireTransactionalIds() throws Exception {
    stage.lead(COORDINATOR, 2);
    stage.cleanEagerly(COORDINATOR.topic());
    stage.rollQuickly(COORDINATOR.topic(), true);
    Waiting.until(
        "the coordinator's log has forgotten both transactional ids",
        WAIT_MS,
        () -> {
          stage.control().fence("clock");
          Thread.sleep(1000);
          for (int broker : Cluster.BROKERS) {
            if (stage.log(COORDINATOR, broker).batches().stream()
                .flatMap(batch -> batch.records().stream())
                .anyMatch(record -> record.value() != null && !record.key().endsWith("clock"))) {
              return false;
            }
          }
          return true;
        });
    stage.rollQuickly(COORDINATOR.topic(), false);
  }

  /** Runs the commands of the steps that save the records and commit, as they are printed. */
  private void follow(LogdiffRun run) throws Exception {
    tools.set("BACKUP_DIR", work.toString());
    List<String> types = new ArrayList<>();
    for (JsonNode step : run.json().at("/plan/steps")) {
      for (JsonNode action : step.path("actions")) {
        String type = action.path("type").asText();
        types.add(type);
        if (type.endsWith("-transaction") || type.equals("save-open-records")) {
          for (JsonNode commands : action.findValues("commands")) {
            for (JsonNode command : commands) {
              tools.run(KafkaTools.allowingHang(command.asText()));
            }
          }
        }
      }
    }
    expect(true, types.contains("commit-transaction"), "whether there is a commit in " + types);
    expect(false, types.contains("choose-values"), "whether there are keys to choose in " + types);
  }

  /** Each series of errors in the metrics, as "TOPIC REPLICA". */
  private List<String> errors(LogdiffRun run) throws Exception {
    expect(true, run.status() != 2, run.text());
    return ERROR
        .matcher(Files.readString(work.resolve("cluster.prom")))
        .results()
        .map(found -> found.group(1) + " " + found.group(2))
        .sorted()
        .toList();
  }

  private LogdiffRun compare(String name) throws Exception {
    return LogdiffRun.of(
        work,
        name,
        "-Xmx256m",
        List.of(
            "--bootstrap-server=" + stage.bootstrapServers(),
            "--state=cluster.state",
            "--topic=" + GONE.topic(),
            "--topic=" + EMPTIED.topic(),
            "--metrics=cluster.prom",
            "--plan",
            "--json=" + name + ".json"));
  }

  private Writer producer(TopicPartition partition) {
    return stage.writer(
        partition.topic(), Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, partition.topic()));
  }

  private void begin(TopicPartition partition, String key) throws Exception {
    producer(partition).begin(key);
    producer(partition).write(partition, List.of(KeyValue.of(key, "paid")));
  }

  private void write(TopicPartition partition, String key) throws Exception {
    stage.writer("plain", Map.of()).write(partition, List.of(KeyValue.of(key, "1")));
  }

  private void pass(String what) {
    System.out.println("PASSED: " + what);
    passed.add(what);
  }
}
