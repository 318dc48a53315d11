package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;
import org.logdiff.brokers.stage.Writer;

/**
 * Goes from the installation of the chart to the end of a repair, with only the commands of the
 * manual, the status page and the repair script. Broker 2 misses tombstones and a COMMIT marker,
 * and the loss of the marker spreads to all replicas while compaction is paused. The trial needs
 * root for {@link ChartPods}, and helm, openssl and prometheus on the PATH. Each page is saved as
 * {@code NAME.html}.
 *
 * <pre>PodTrial EMPTY_DIRECTORY</pre>
 */
public final class PodTrial {
  /** Its name is not valid for a KafkaTopic. */
  private static final TopicPartition PROFILES = new TopicPartition("user_profiles", 0);

  private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);
  private static final List<TopicPartition> BOTH = List.of(PROFILES, LEDGER);
  private static final String CHAPTER = "docs/08-watching.md";
  private static final String DEPLOYMENT = "docs/reference/kubernetes.md";
  private static final String WARNING = "KafkaBrokerIsAboutToMissTombstones";
  private static final String QUESTION = "Type yes to go on";
  private static final int KEYS = 200;
  private static final long WAIT_MS = 600_000;

  private final Path checkout =
      Path.of(System.getProperty("logdiff.launcher")).toAbsolutePath().getParent().getParent();
  private final Path work;
  private final Stage stage;
  private final StrimziListener listener;
  private final ChartPods pods;
  private final KafkaTools host;
  private final Map<TopicPartition, Map<String, String>> truth = new HashMap<>();

  private PodTrial(Path work, Stage stage, StrimziListener listener) throws Exception {
    this.work = work;
    this.stage = stage;
    this.listener = listener;
    pods = new ChartPods(work, checkout, stage);
    host = pods.host();
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    ClusterSettings settings =
        ClusterSettings.standard()
            .forApplications()
            .with("log.cleaner.backoff.ms", "1000")
            .with("broker.heartbeat.interval.ms", "2000");
    try (Cluster cluster = new Cluster(work, settings)) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      StrimziListener listener = new StrimziListener(cluster, work.resolve("secrets"));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        new PodTrial(work, stage, listener).run();
      }
    }
  }

  private void run() throws Exception {
    createTopics();
    install();
    Running watch = pods.start();
    Runtime.getRuntime().addShutdownHook(new Thread(watch::kill));
    try (Prometheus alerts =
        new Prometheus(
            work.resolve("prometheus"), pods.address(), rules(), Duration.ofSeconds(5))) {
      awaitPage("healthy", "<h1>OK: ");
      awaitAlert(alerts, "LogdiffTestAlert", true);
      pass("watch logs in with the old CA's certificate, and the test alert fires");
      warnWithoutPermissions(alerts);
      lose();
      pause();
      spread();
      awaitAlert(alerts, "KafkaReplicaIsWrong", true);
      repair();
      compactLedger();
      readEveryRecord();
      awaitPage("repaired", "<h1>OK: ");
      awaitAlert(alerts, "KafkaReplicaIsWrong", false);
      pass("each broker serves the right records, the page is green, and the alert has ended");
      host.run("cp secrets/expired.crt secrets/logdiff/user.crt");
      awaitPage("expired", "<h1>NOT WATCHING: ", "expired");
      pass("the page says that the client's certificate has expired");
    } finally {
      watch.kill();
      pods.stopRepairPod();
    }
  }

  private void createTopics() throws Exception {
    for (TopicPartition each : BOTH) {
      Map<String, String> settings = Stage.compacted();
      settings.put("delete.retention.ms", "60000");
      stage.createTopic(each.topic(), 1, settings);
      write(each, KEYS, "first");
    }
    stage.createTopic("clicks", 1, Map.of());
    Files.write(
        work.resolve("kafkatopics"),
        List.of("profiles user_profiles", "ledger <none>", "clicks <none>"));
    payments().begin("payment");
    payments().write(LEDGER, List.of(KeyValue.of("key-0", "paid")));
    stage.awaitReplicated(LEDGER, 1, 2, 3);
  }

  private void install() throws Exception {
    listener.grant(user("logdiff"));
    listener.grant(user("logdiff-repair"));
    host.run(
        example(CHAPTER, "helm install")
                .replaceFirst("\n *kubectl port-forward.*\n", "")
                .replace(StrimziListener.BOOTSTRAP_HOST + ":9093", listener.bootstrapServer())
            + " --set 'budget=200Gi,extraArgs={--observe-every=5s}'");
    host.run(example(DEPLOYMENT, "repair.image="));
    host.run(example(CHAPTER, "testAlert=true"));
  }

  /** Those of the chart, evaluated at each scrape. */
  private String rules() throws IOException {
    ObjectNode file = JsonNodeFactory.instance.objectNode();
    for (JsonNode resource : pods.rendered("PrometheusRule")) {
      for (JsonNode group : resource.at("/spec/groups")) {
        ((ObjectNode) group).remove("interval");
        file.withArrayProperty("groups").add(group);
      }
    }
    return file.toString();
  }

  private void warnWithoutPermissions(Prometheus alerts) throws Exception {
    listener.revoke(user("logdiff"), AclOperation.DESCRIBE_CONFIGS);
    awaitPage("without-settings", "goes by the last known settings");
    stage.stop(2);
    awaitAlert(alerts, WARNING, true);
    expect(3.0, alerts.value("logdiff_risk_observed_partitions"), "the compacted partitions");
    pass("without DescribeConfigs, the warning goes by the last delete.retention.ms");
    listener.revoke(user("logdiff"), AclOperation.READ);
    awaitPage("blind", "<h1>NOT WATCHING: ", "Still AT RISK");
    Waiting.until(
        "the countdown ends",
        WAIT_MS,
        () -> {
          Thread.sleep(1000);
          expect(true, alerts.firing().contains(WARNING), "whether the warning goes on");
          return alerts.value(
                  "logdiff_risk_outages{stage='overdue'} and on () logdiff_risk_hidden_partitions > 0")
              > 0;
        });
    pass("without any ACL on the topics, the warning goes on");
    listener.grant(user("logdiff"));
  }

  /** The brokers remember the producer, so an empty control batch is left of its marker. */
  private void lose() throws Exception {
    payments().commit();
    write(LEDGER, 1, "shipped"); // a cleaner keeps a marker while its records are left
    write(PROFILES, KEYS / 4, null);
    for (TopicPartition each : BOTH) {
      stage.setTopic(each.topic(), "delete.retention.ms", "45000");
    }
    compactUntil(
        BOTH,
        List.of(1, 3),
        batch ->
            !"COMMIT".equals(batch.control())
                && (!batch.transactional() || batch.control() != null)
                && batch.records().stream().allMatch(record -> record.value() != null));
  }

  private void pause() throws Exception {
    List<String> commands = awaitPage("at-risk", "<h1>AT RISK: ");
    expect(4, commands.size(), "the number of " + commands);
    host.run("set -o pipefail\n" + commands.get(0) + "\n" + commands.get(1));
    typeInto(commands.get(2), commands.get(3)).ends(0, "");
    expectPaused(true);
    pass("the page's commands pause the KafkaTopics and compaction");
  }

  private void spread() throws Exception {
    stage.start(2);
    awaitPage("wrong", "unrepaired errors on broker 2", "lost-commit-marker", "lost-tombstone");
    stage.lead(PROFILES, 2);
    expect(KEYS, stage.readCommitted(PROFILES, 2).finalState().size(), "the keys on broker 2");
    stage.control().assign(LEDGER, List.of(2));
    Waiting.until(
        "brokers 1 and 3 have deleted " + LEDGER,
        WAIT_MS,
        () ->
            Files.notExists(stage.directory(LEDGER, 1))
                && Files.notExists(stage.directory(LEDGER, 3)));
    stage.control().assign(LEDGER, List.of(2, 1, 3));
    stage.awaitIsr(LEDGER, 1, 2, 3);
    expect(
        (long) KEYS, stage.control().latestOffset(LEDGER, "read_committed"), "the stable offset");
  }

  private void repair() throws Exception {
    round(awaitPage("spread", "the leader has the error"), 1, "The next round");
    expectPaused(true);
    List<String> commands =
        awaitPage("released", "<h1>INCONSISTENT: ", "is no longer open on any replica");
    for (int broker : Cluster.BROKERS) {
      stage.lead(LEDGER, broker);
      expect(
          List.of("paid", "shipped"),
          stage.readCommitted(LEDGER, broker).withoutFiller().stream()
              .filter(seen -> seen.offset() >= KEYS)
              .map(seen -> seen.value())
              .toList(),
          "the released records on broker " + broker);
    }
    pass("the first round rebuilds the replica and releases the consumers, and the page notices");
    round(commands, 0, "The plan is carried out");
    expectPaused(false);
    pass("the second round resumes compaction and the KafkaTopics");
  }

  /** Pastes the page's commands, and does by hand what the script asks for. */
  private void round(List<String> commands, int status, String lastWords) throws Exception {
    typeInto(commands.get(0), commands.get(1)).ends(1, "INCONSISTENT");
    host.run(commands.get(2));
    Running script = host.start(commands.get(3));
    int answeredLength = 0;
    for (String said = script.until(QUESTION); said != null; said = script.until(QUESTION)) {
      answeredLength += said.length();
      byHand(said, commands.get(4));
      script.type("yes");
    }
    byHand(script.ends(status, lastWords).substring(answeredLength), commands.get(4));
  }

  private void byHand(String said, String repairShell) throws Exception {
    for (String line : said.replaceAll("\\\\\n *", "").lines().map(String::strip).toList()) {
      if (line.startsWith("kubectl ")) {
        host.run("set -o pipefail; TOPIC_NAMESPACE=kafka\n" + line);
      } else if (line.matches(".*(logdiff export|logdiff-repair commit).*")) {
        typeInto(repairShell, line).ends(0, "");
      }
    }
  }

  private Running typeInto(String shell, String command) throws IOException {
    Running running = host.start(shell);
    running.type(command);
    return running;
  }

  private void expectPaused(boolean isPaused) throws Exception {
    expect(isPaused ? "ledger\nprofiles\n" : "", host.run("ls paused"), "the paused KafkaTopics");
    for (TopicPartition each : BOTH) {
      expect(
          isPaused,
          stage.control().topicConfig(each.topic()).containsKey("min.compaction.lag.ms"),
          "whether " + each + " is paused");
    }
  }

  private void compactLedger() throws Exception {
    compactUntil(
        List.of(LEDGER),
        Cluster.BROKERS,
        batch -> batch.records().stream().noneMatch(record -> record.offset() == KEYS));
  }

  private void compactUntil(
      List<TopicPartition> partitions, List<Integer> brokers, Predicate<ReplicaLog.Batch> mayStay)
      throws Exception {
    for (TopicPartition each : partitions) {
      stage.rollQuickly(each.topic(), true);
    }
    Waiting.until(
        "the compaction of " + partitions,
        WAIT_MS,
        () -> {
          Thread.sleep(2000);
          boolean isDone = true;
          for (TopicPartition each : partitions) {
            stage.fill(each);
            for (int broker : brokers) {
              isDone &= stage.log(each, broker).batches().stream().allMatch(mayStay);
            }
          }
          return isDone;
        });
    for (TopicPartition each : partitions) {
      stage.rollQuickly(each.topic(), false);
    }
  }

  private void readEveryRecord() throws Exception {
    CleanerPasses.await(stage.bootstrapServers());
    for (TopicPartition each : BOTH) {
      for (int broker : Cluster.BROKERS) {
        stage.lead(each, broker);
        expect(
            truth.get(each),
            stage.readCommitted(each, broker).finalState(),
            each + " on broker " + broker);
      }
    }
  }

  /** Waits for a page with all these texts, and returns its commands. */
  private List<String> awaitPage(String name, String... texts) throws Exception {
    Path saved = work.resolve(name + ".html");
    String url = pods.address() + "/";
    Waiting.until(
        "the page " + name,
        WAIT_MS,
        () -> {
          Thread.sleep(1000);
          String page = Prometheus.answers(url) ? Prometheus.get(url) : "";
          Files.writeString(saved, page);
          return Stream.of(texts).allMatch(page::contains);
        });
    return Pattern.compile("(?s)<pre class=\"command\">(.*?)</pre>")
        .matcher(Files.readString(saved))
        .results()
        .map(found ->
            found
                .group(1)
                .replace("&quot;", "\"")
                .replace("&#39;", "'")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&"))
        .toList();
  }

  private static void awaitAlert(Prometheus alerts, String name, boolean fires) throws Exception {
    Waiting.until(
        name + (fires ? " fires" : " ends"),
        WAIT_MS,
        () -> {
          Thread.sleep(1000);
          return alerts.firing().contains(name) == fires;
        });
  }

  /** The first indented block of a page of the manual that has some text. */
  private String example(String page, String text) throws IOException {
    return Pattern.compile("(?m)(^ {4}.*\n)+")
        .matcher(Files.readString(checkout.resolve(page)))
        .results()
        .map(MatchResult::group)
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(page + " has no example with " + text));
  }

  private JsonNode user(String name) throws IOException {
    return new YAMLMapper().readTree(example(DEPLOYMENT, "  name: " + name + "\n"));
  }

  private Writer payments() {
    return stage.writer(
        "payments", Map.of("transactional.id", "payments", "transaction.timeout.ms", 900_000));
  }

  /** Gives the first keys a value, or deletes them. */
  private void write(TopicPartition partition, int keys, String value) throws Exception {
    List<KeyValue> records = new ArrayList<>();
    for (int i = 0; i < keys; i++) {
      records.add(KeyValue.of("key-" + i, value));
      truth
          .computeIfAbsent(partition, any -> new HashMap<>())
          .compute("key-" + i, (key, old) -> value);
    }
    stage.writer("plain", Map.of()).write(partition, records);
  }

  private static void pass(String what) {
    System.out.println("PASSED: " + what);
  }
}
