package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.SecuredListener;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * What {@code logdiff watch} says on real brokers while their replicas are reassigned, also those
 * of a stopped broker that has lost something. Its client may not list the brokers' logs, and a
 * second state file is kept by a client that may. Each verdict's page is saved as {@code
 * NAME.html}.
 *
 * <pre>MaintenanceTrial EMPTY_DIRECTORY [RELEASE...]</pre>
 */
public final class MaintenanceTrial {
  /** It is assigned to the stopped broker again. */
  private static final TopicPartition ACCOUNTS = new TopicPartition("accounts", 0);

  /** It is still unassigned when the broker starts. */
  private static final TopicPartition PROFILES = new TopicPartition("profiles", 0);

  /** It loses a COMMIT marker. */
  private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);

  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final List<TopicPartition> WITH_DELETED_KEY = List.of(ACCOUNTS, PROFILES);
  private static final String KEY = "closed";
  private static final long WAIT_MS = 900_000;

  private final Path work;
  private final Stage stage;
  private final SecuredListener secured;
  private final boolean isOnZooKeeper;
  private final String address = Server.freeAddress();
  private final List<String> passed = new ArrayList<>();
  private Process watch;

  private MaintenanceTrial(Path work, Stage stage, SecuredListener secured, boolean isOnZooKeeper)
      throws IOException {
    this.work = work;
    this.stage = stage;
    this.secured = secured;
    this.isOnZooKeeper = isOnZooKeeper;
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    List<String> passed = new ArrayList<>();
    for (String release : RepairTrial.releases(arguments)) {
      Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve(release);
      try (Cluster cluster =
          new Cluster(Files.createDirectory(work), RepairTrial.settings(release))) {
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
        SecuredListener secured = new SecuredListener(cluster, work);
        cluster.formatAndStart();
        try (Stage stage = new Stage(cluster, new Truth())) {
          stage.awaitCluster();
          MaintenanceTrial trial =
              new MaintenanceTrial(work, stage, secured, release.startsWith("3."));
          trial.run();
          trial.passed.forEach(what -> passed.add(release + ": " + what));
        }
      }
    }
    passed.forEach(System.out::println);
  }

  private void run() throws Exception {
    prepare();
    Path client = Files.move(secured.properties(), work.resolve("client.properties"));
    watch =
        new ProcessBuilder(
                System.getProperty("logdiff.launcher"),
                "watch",
                "--bootstrap-server=" + secured.bootstrapServers(),
                "--command-config=" + client.getFileName(),
                "--state=shop.state",
                "--budget=1G",
                "--listen=" + address,
                "--observe-every=5s")
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(work.resolve("watch.out").toFile())
            .start();
    try {
      awaitPage("healthy", "OK: ");
      maintenanceEndsInAVerdict();
      lose();
      transactionsAgreeWithTheAlarm();
      aStoppedBrokerKeepsItsAlarm();
      rebuild();
      Files.writeString(
          client, Files.readString(client).replace("password=\"", "password=\"wrong-"));
      awaitPage("blind", "NOT WATCHING: ");
    } finally {
      watch.destroy();
    }
    expect(0, watch.waitFor(), "the exit status after SIGTERM");
  }

  private void prepare() throws Exception {
    for (TopicPartition each : List.of(ACCOUNTS, PROFILES, LEDGER, ORDERS)) {
      Map<String, String> settings = LedgerLosses.settings();
      settings.put("delete.retention.ms", "86400000");
      stage.createTopic(each.topic(), each.equals(ORDERS) ? 3 : 1, settings);
      write(each, KEY, "anna@example.org");
    }
    stage.control().allow(SecuredListener.USER, AclOperation.READ, "*");
    stage.control().allow(SecuredListener.USER, AclOperation.DESCRIBE_CONFIGS, "*");
    payments().beginTransaction();
    payments().send(new ProducerRecord<>(LEDGER.topic(), 0, "order", "paid")).get();
    stage.awaitReplicated(LEDGER, 1, 2, 3);
  }

  private KafkaProducer<String, String> payments() {
    return stage
        .writer(
            "payments",
            Map.of(
                ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                "payments",
                ProducerConfig.TRANSACTION_TIMEOUT_CONFIG,
                900_000))
        .producer();
  }

  private void maintenanceEndsInAVerdict() throws Exception {
    stage.control().assign(ORDERS, List.of(1, 2));
    awaitObservation();
    stage.control().assign(ORDERS, Cluster.BROKERS);
    awaitPage("outdated", "Not compared since a reassignment that added a replica: orders-0");
    awaitPage("reassigned", "OK: ");
    stage.control().createAgain(ORDERS.topic());
    stage.setTopic(ORDERS.topic(), "cleanup.policy", "compact");
    awaitPage("recreated", "OK: ", "1 consistent", "^(?!.*3 consistent)");
    expect(true, metrics().matches("(?s).*\nlogdiff_exit_status\\S* 0\n.*"), metrics());
    pass(
        "after a reassignment, and a topic created again with fewer partitions, the status is 0 again");
  }

  private void lose() throws Exception {
    stage.stop(2);
    List<TopicPartition> lost = List.of(ACCOUNTS, PROFILES, LEDGER);
    for (TopicPartition each : lost) {
      stage.awaitIsr(each, 1, 3);
    }
    stage.setTopic(ACCOUNTS.topic(), "delete.retention.ms", "60000");
    awaitPage("at-risk", "AT RISK: ");
    payments().commitTransaction();
    write(LEDGER, "order", "shipped"); // a cleaner keeps a marker while its records are left
    for (TopicPartition each : WITH_DELETED_KEY) {
      write(each, KEY, null);
    }
    for (TopicPartition each : lost) {
      stage.setTopic(each.topic(), "delete.retention.ms", "1500");
    }
    ManyLosses.cleanAway(
        stage,
        lost,
        () -> {
          for (TopicPartition each : lost) {
            stage.fill(each);
          }
        });
    stage.start(2);
    for (TopicPartition each : lost) {
      stage.awaitIsr(each, 1, 2, 3);
    }
    awaitPage(
        "wrong",
        "accounts-0, ledger-0 and profiles-0 have unrepaired errors on broker 2",
        "lost-commit-marker");
    expect(1, asAdministrator("found").status(), "the status of the second state file");
  }

  private void transactionsAgreeWithTheAlarm() throws Exception {
    for (List<String> options :
        List.of(
            List.of("--open"),
            List.of("--partition=" + LEDGER),
            List.of("--open", "--state=shop.state"))) {
      List<String> words =
          new ArrayList<>(
              List.of("txns", "--plan", "--bootstrap-server=" + stage.bootstrapServers()));
      words.addAll(options);
      String text =
          LogdiffRun.of(work, "txns" + String.join("", options), "-Xmx256m", words).text();
      expect(true, text.contains("ledger-0 on broker 2") && !text.contains(" abort --topic"), text);
    }
    pass("txns lists the transaction that is stuck on a follower, and plans no abort");
    rebuild(LEDGER);
  }

  private void aStoppedBrokerKeepsItsAlarm() throws Exception {
    stage.stop(2);
    for (TopicPartition each : WITH_DELETED_KEY) {
      stage.awaitIsr(each, 1, 3);
    }
    awaitObservation();
    for (TopicPartition each : WITH_DELETED_KEY) {
      stage.control().assign(each, List.of(1, 3));
    }
    LogdiffRun.of(
        work,
        "removed",
        "-Xmx256m",
        List.of(
            "--bootstrap-server=" + stage.bootstrapServers(),
            "--state=shop.state",
            "--partition=" + ACCOUNTS,
            "--partition=" + PROFILES));
    awaitObservation();
    awaitPage("removed", "broker 2 may still have a wrong log of accounts-0 and profiles-0");
    pass("the errors stay while the stopped broker is unassigned");

    if (isOnZooKeeper) { // its controller assigns no replica to a stopped broker
      stage.start(2);
      stage.awaitIsr(LEDGER, 1, 2, 3);
      stage.control().assign(ACCOUNTS, List.of(1, 3, 2));
    } else {
      stage.control().beginAssigning(ACCOUNTS, List.of(1, 3, 2));
      stage.start(2);
    }
    stage.awaitIsr(ACCOUNTS, 1, 2, 3);
    stage.lead(ACCOUNTS, 2);
    expect(true, serves(ACCOUNTS, 2), "whether broker 2 serves the deleted key from its old log");
    awaitPage(
        "back",
        "accounts-0 has an unrepaired error on broker 2",
        "Consumers read a replica with an error now");
    pass("the broker comes back with its old log, and the page names it");

    expect(
        isOnZooKeeper,
        Files.exists(stage.directory(PROFILES, 2)),
        "whether broker 2 has kept the unassigned log");
    awaitPage("started", isOnZooKeeper ? "wrong log of profiles-0" : "^(?!.*wrong log of)");
    LogdiffRun listed = asAdministrator("listed");
    expect(
        isOnZooKeeper,
        listed.json().at("/state/earlierFindings").toString().contains("profiles-0"),
        listed.text());
    pass(
        "for both clients, the error of an unassigned log "
            + (isOnZooKeeper ? "stays, as the log does" : "ends with the log"));
    stage.control().assign(PROFILES, List.of(1, 3, 2));
    stage.lead(PROFILES, 2);
    expect(
        isOnZooKeeper, serves(PROFILES, 2), "whether broker 2 serves the deleted key of profiles");
  }

  private void rebuild() throws Exception {
    for (TopicPartition each : WITH_DELETED_KEY) {
      rebuild(each);
    }
    awaitPage("repaired", "OK: ", "ended at");
    for (TopicPartition each : WITH_DELETED_KEY) {
      stage.lead(each, 2);
      expect(false, serves(each, 2), "whether broker 2 serves the deleted key of " + each);
    }
    expect(true, metrics().matches("(?s).*verdict=\"inconsistent\"} 0\n.*"), metrics());
    pass("after the rebuilds, the page is green and no partition counts as inconsistent");
  }

  private void rebuild(TopicPartition partition) throws Exception {
    stage.control().assign(partition, List.of(1, 3));
    Waiting.until(
        "broker 2 has deleted " + partition,
        WAIT_MS,
        () -> Files.notExists(stage.directory(partition, 2)));
    awaitObservation();
    stage.control().assign(partition, Cluster.BROKERS);
  }

  private LogdiffRun asAdministrator(String name) throws Exception {
    return LogdiffRun.of(
        work,
        name,
        "-Xmx256m",
        List.of(
            "--bootstrap-server=" + stage.bootstrapServers(),
            "--state=administrator.state",
            "--json=" + name + ".json",
            "--topic=" + PROFILES.topic()));
  }

  private boolean serves(TopicPartition partition, int leader) throws Exception {
    return stage.readCommitted(partition, leader).finalState().containsKey(KEY);
  }

  private void awaitObservation() throws Exception {
    long laterSeconds = System.currentTimeMillis() / 1000 + 6;
    Waiting.until(
        "an observation",
        WAIT_MS,
        () -> {
          Thread.sleep(500);
          Matcher ended =
              Pattern.compile("logdiff_risk_last_run_timestamp_seconds\\{\\S* (\\d+)")
                  .matcher(metrics());
          return ended.find() && Long.parseLong(ended.group(1)) > laterSeconds;
        });
  }

  private void awaitPage(String name, String... patterns) throws Exception {
    Waiting.until(
        "the page " + name,
        WAIT_MS,
        () -> {
          expect(true, watch.isAlive(), "whether watch is running");
          Thread.sleep(1000);
          String page = Prometheus.answers(address + "/") ? Prometheus.get(address + "/") : "";
          Files.writeString(work.resolve(name + ".html"), page);
          return !page.isEmpty()
              && Stream.of(patterns)
                  .allMatch(each -> Pattern.compile(each, Pattern.DOTALL).matcher(page).find());
        });
  }

  private String metrics() throws Exception {
    return Prometheus.get(address + "/metrics");
  }

  private void write(TopicPartition partition, String key, String value) throws Exception {
    stage.writer("plain", Map.of()).write(partition, List.of(KeyValue.of(key, value)));
  }

  private void pass(String what) {
    System.out.println("PASSED: " + what);
    passed.add(what);
  }
}
