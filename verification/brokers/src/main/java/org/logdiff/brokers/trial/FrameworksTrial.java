package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;
import static org.logdiff.brokers.trial.StreamsPast.CAREFUL;
import static org.logdiff.brokers.trial.StreamsPast.EARLY;
import static org.logdiff.brokers.trial.StreamsPast.HASTY;
import static org.logdiff.brokers.trial.StreamsPast.LATE;
import static org.logdiff.brokers.trial.StreamsPast.OPTIMIZED;
import static org.logdiff.brokers.trial.StreamsPast.PROCESSED;
import static org.logdiff.brokers.trial.StreamsPast.RESTORED;
import static org.logdiff.brokers.trial.StreamsPast.SPARED;
import static org.logdiff.brokers.trial.StreamsPast.STOPPED;
import static org.logdiff.brokers.trial.StreamsPast.STUCK;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.application.ConnectWorker;
import org.logdiff.brokers.application.OrderStreams;
import org.logdiff.brokers.application.Orders;
import org.logdiff.brokers.application.ThreeLines;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Repairs a cluster under Kafka Streams and Connect, while the input goes on. Stores, results and
 * connectors are compared with a model before the repair, after the rebuild and after the whole
 * plan. Nothing that was right may become wrong. Three applications depart from the plan, and must
 * end with wrong sums, which shows that its steps matter and that the judge can fail.
 *
 * <pre>FrameworksTrial EMPTY_DIRECTORY</pre>
 */
public final class FrameworksTrial {
  static final List<String> CONNECTORS = List.of("kept", "dropped", "reset");

  private static final List<String> CONNECT_TOPICS =
      List.of("connect-configs", ConnectWorker.OFFSETS, "connect-status");
  private static final TopicPartition STRICT = new TopicPartition(STOPPED.input(), 0);
  private static final long ROUND_MS = 8000;
  private static final String CRASHED = "stuck-crashed-instance";

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final Frameworks frameworks;
  private final Orders orders;
  private final List<TopicPartition> compacted = new ArrayList<>();
  private Map<String, String> before;

  private FrameworksTrial(Path work, Stage stage, KafkaTools tools, Frameworks frameworks) {
    this.work = work;
    this.stage = stage;
    this.tools = tools;
    this.frameworks = frameworks;
    orders = frameworks.orders;
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve("cluster");
    ClusterSettings settings =
        ClusterSettings.standard()
            .forApplications()
            .with("log.cleaner.backoff.ms", "1500")
            .with("log.cleaner.dedupe.buffer.size", "2097152")
            .with("broker.heartbeat.interval.ms", "1500");
    try (Cluster cluster = new Cluster(Files.createDirectory(work), settings)) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      KafkaTools tools =
          new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
      tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
      try (Stage stage = new Stage(cluster, new Truth());
          Frameworks frameworks = new Frameworks(stage, ApplicationTrial.java(work, tools))) {
        Runtime.getRuntime().addShutdownHook(new Thread(frameworks::kill));
        stage.awaitCluster();
        FrameworksTrial trial = new FrameworksTrial(work, stage, tools, frameworks);
        trial.begin();
        trial.loseTombstonesAndMarker();
        trial.readFromWrongReplicas();
        trial.repairBesideTraffic();
      }
    }
    System.out.println(
        "PASSED: nothing that was right became wrong, and the plan left no store or connector wrong");
  }

  private void begin() throws Exception {
    for (String topic : List.of(Orders.CLICKS, Orders.RESULTS, ThreeLines.TOPIC)) {
      stage.createTopic(topic, 1, Map.of());
    }
    Stream.concat(Orders.TOPICS.stream(), CONNECT_TOPICS.stream())
        .forEach(topic -> compacted.add(new TopicPartition(topic, 0)));
    Stream.of(SPARED, RESTORED)
        .forEach(
            each -> OrderStreams.STORES.forEach(store -> compacted.add(each.changelog(store))));
    compacted.addAll(
        List.of(STUCK.changelog("orders"), LATE.changelog("orders"), STOPPED.changelog("orders")));
    for (TopicPartition partition : compacted) {
      stage.createTopic(partition.topic(), 1, Stage.compacted());
    }
    orders.round(80, 0);
    frameworks.restore(SPARED, RESTORED, STUCK, LATE, STOPPED, CAREFUL, HASTY);
    frameworks.worker.start();
    for (String name : CONNECTORS) {
      frameworks.worker.ask(
          "PUT",
          "connectors/" + name + "/config",
          "{\"connector.class\":\"" + ThreeLines.class.getName() + "\"}");
      frameworks.worker.await(
          "GET",
          "connectors/" + name + "/offsets",
          "",
          answer -> answer.contains("\"position\":" + ThreeLines.COUNT));
    }
    frameworks.worker.ask("PUT", "connectors/reset/stop", "");
    expect(Map.of(), frameworks.wrongInStreams(), "what is wrong before the outage");
    System.out.println("The applications run.");
  }

  private void loseTombstonesAndMarker() throws Exception {
    // It stands for an instance that crashes inside a transaction, and never returns.
    try (KafkaProducer<String, String> crashed =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                stage.bootstrapServers(),
                "transactional.id",
                CRASHED,
                "transaction.timeout.ms",
                (int) Server.WAIT_MS),
            new StringSerializer(),
            new StringSerializer())) {
      crashed.initTransactions();
      crashed.beginTransaction();
      crashed
          .send(new ProducerRecord<>(STUCK.changelog("orders").topic(), "aborted", "region-0 1"))
          .get();
      stage.stop(2);
      crashed.abortTransaction();
    }
    frameworks.worker.ask("DELETE", "connectors/dropped", "");
    frameworks.worker.ask("DELETE", "connectors/reset/offsets", "");
    orders.round(14, 14);
    expect(Map.of(), frameworks.wrongInStreams(), "what is wrong in the outage");
    compactAway();
    stage.start(2);
    for (TopicPartition partition : stage.control().partitions().keySet()) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
    System.out.println("Broker 2 is back.");
  }

  private void compactAway() throws Exception {
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (TopicPartition partition : compacted) {
      ends.put(partition, stage.leaderLog(partition).logEndOffset());
      stage.rollQuickly(partition.topic(), true);
    }
    ProductionCluster.await(
        "brokers 1 and 3 have removed the tombstones and the ABORT marker",
        () -> {
          orders.round(1, 0);
          frameworks.worker.ask("POST", "connectors/kept/restart?includeTasks=true", "");
          stage
              .writer("filler", Map.of())
              .write(
                  new TopicPartition(ConnectWorker.OFFSETS, 0),
                  List.of(KeyValue.of("[\"other\",{\"n\":1}]", "{\"at\":1}")));
          expect(Map.of(), frameworks.wrongInStreams(), "what is wrong in the outage");
          for (TopicPartition partition : compacted) {
            for (int broker : List.of(1, 3)) {
              if (stage.log(partition, broker).batches().stream()
                  .filter(batch -> batch.baseOffset() < ends.get(partition))
                  .anyMatch(batch ->
                      "ABORT".equals(batch.control())
                          || batch.records().stream().anyMatch(record -> record.value() == null))) {
                return false;
              }
            }
          }
          return true;
        });
    stage.settle();
  }

  private void readFromWrongReplicas() throws Exception {
    TopicPartition stuck = STUCK.changelog("orders");
    for (TopicPartition partition : compacted) {
      if (!partition.topic().startsWith(SPARED.id())
          && !partition.topic().equals(SPARED.input())
          && !partition.equals(stuck)) {
        stage.lead(partition, 2);
      }
    }
    frameworks.restore(RESTORED, LATE, STOPPED, PROCESSED, OPTIMIZED, EARLY);
    restartWorker();
    before = judge("Before the repair");
    for (String harmed :
        List.of(
            "restored/active/orders",
            "restored/standby/visits",
            "stopped/active/orders",
            "processed/totals",
            "optimized/totals",
            "connect/connectors",
            "connect/offsets")) {
      expect(true, has(before, harmed), "broker 2 has harmed " + harmed);
    }
    expect(
        false,
        has(before, "restored/totals")
            || has(before, "late/totals")
            || has(before, "stopped/totals")
            || has(before, "hasty/"),
        "a restore has changed a sum");
    // Its stores cannot be read from here on, so they count as right before the repair.
    stage.lead(stuck, 2);
    expect(
        true,
        stage.control().latestOffset(stuck, "read_committed")
            < stage.control().latestOffset(stuck, "read_uncommitted"),
        "the LSO is stuck");
    frameworks.restore(STUCK);
  }

  private void repairBesideTraffic() throws Exception {
    AtomicBoolean isOver = new AtomicBoolean();
    FutureTask<Void> traffic =
        new FutureTask<>(() -> {
          while (!isOver.get()) {
            orders.round(2, 2);
            Thread.sleep(ROUND_MS);
          }
          return null;
        });
    new Thread(traffic).start();
    try {
      writeInsteadOfRebuild();
      runScript();
      judge("After the write");
      frameworks.restore(OPTIMIZED, LATE);
      Map<String, String> after = judge("After the plan");
      for (StreamsPast each : StreamsPast.values()) {
        if (!each.followsPlan()) {
          expect(
              true,
              has(after, each.id() + "/totals"),
              "departing from the plan has harmed " + each.id());
          after.keySet().removeIf(entry -> entry.startsWith(each.id() + "/"));
        }
      }
      // No repair takes back a final result that a restore from broker 2 has emitted again.
      after
          .entrySet()
          .removeIf(
              entry -> entry.getKey().contains("/finals/") && before.entrySet().contains(entry));
      expect(Map.of(), after, "what is wrong after the plan");
    } finally {
      isOver.set(true);
      traffic.get();
    }
  }

  /** The applications stay stopped until the changelogs are repaired too. */
  private void writeInsteadOfRebuild() throws Exception {
    stage.setTopic(STRICT.topic(), "min.insync.replicas", "3");
    // As in production, the cleaner comes hours after the write.
    stage.setTopic(STRICT.topic(), "min.compaction.lag.ms", "7200000");
    tools
        .start("\"$LOGDIFF\" kafka1 kafka2 kafka3 --verbose --remedy-script write.sh -p " + STRICT)
        .ends(1, "First stop the Streams applications careful, hasty and stopped");
    Running script = tools.start("sh write.sh \"$BOOTSTRAP_SERVER\"");
    boolean areStopped = false;
    for (String said = script.until("Type "); said != null; said = script.until("Type ")) {
      if (said.contains("Are they stopped")) {
        expect(false, script.hasSaid("read back"), "whether keys were written before the question");
        frameworks.stop(STOPPED, CAREFUL, HASTY);
        areStopped = true;
      }
      script.type("yes");
    }
    script.ends(0, "14 deletions written");
    expect(true, areStopped, "whether the script had the applications stopped");
  }

  /** Fetched replicas do not show the outage, so the plan has to ask. */
  private void runScript() throws Exception {
    tools
        .start(
            "\"$LOGDIFF\" --bootstrap-server \"$BOOTSTRAP_SERVER\" --plan-script plan.sh --json report.json")
        .ends(1, "");
    Running script = tools.start("bash plan.sh --execute");
    boolean hasListed = false;
    for (String said = script.until("Type ", Running.OFFER);
        said != null;
        said = script.until("Type ", Running.OFFER)) {
      if (said.contains("Type the path") || said.contains("Type none")) {
        expect(false, hasListed, "keys are left that the lists of orders do not decide");
        hasListed = true;
        script.type(exportKeys().toString());
        continue;
      }
      if (said.contains(Running.OFFER)) {
        reloadAsPlanned();
      }
      script.type("yes");
    }
    script.ends(0, Running.OFFER);
    for (TopicPartition partition : compacted) {
      expect(
          false,
          partition.topic().endsWith("-changelog")
              && stage.leaderLog(partition).batches().stream()
                  .anyMatch(batch -> !batch.transactional()),
          "the script has written to " + partition);
    }
  }

  private Path exportKeys() throws IOException {
    Path lists = Files.createDirectory(work.resolve("lists"));
    for (String topic : List.of(RESTORED.input(), SPARED.input())) {
      Files.writeString(
          lists.resolve(topic + ".txt"), String.join("\n", orders.keys()) + "\nEND\n");
    }
    return lists;
  }

  private void reloadAsPlanned() throws Exception {
    Set<String> harmed = new TreeSet<>(judge("After the rebuild").keySet());
    // The stuck restore has loaded the deleted orders below the LSO before the repair began.
    harmed.removeIf(entry -> entry.matches("stuck/\\w+/orders/.*"));
    HarmJudge.expectNoHarm("after the rebuild", before.keySet(), harmed);
    List<String> last =
        List.of("restart-connect-workers", "restore-streams-stores", "write-for-consumers");
    expect(
        last,
        new ObjectMapper()
                .readTree(work.resolve("report.json").toFile())
                .path("plan")
                .findValuesAsText("type")
                .stream()
                .filter(last::contains)
                .toList(),
        "the plan's last steps");
    frameworks.restore(RESTORED, STUCK, PROCESSED, EARLY, STOPPED, HASTY);
    restartWorker();
    judge("After the reload");
    stage.lead(STRICT, 1);
    frameworks.restore(CAREFUL);
  }

  private void restartWorker() throws Exception {
    frameworks.worker.stop();
    frameworks.worker.start();
  }

  /** Holds the input back meanwhile. */
  private Map<String, String> judge(String when) throws Exception {
    synchronized (orders) {
      orders.round(1, 1);
      Map<String, String> wrong = frameworks.wrongInStreams();
      wrong.putAll(frameworks.wrongInConnect());
      Map<String, Integer> counts = new TreeMap<>();
      wrong
          .keySet()
          .forEach(
              entry -> counts.merge(entry.substring(0, entry.lastIndexOf('/')), 1, Integer::sum));
      System.out.println(when + ", so many entries are wrong: " + counts);
      return wrong;
    }
  }

  private static boolean has(Map<String, String> wrong, String prefix) {
    return wrong.keySet().stream().anyMatch(entry -> entry.startsWith(prefix));
  }
}
