package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.SecuredListener;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * What ends a stored finding on real brokers with ACLs, and what does not. Broker 2 misses a
 * tombstone in each of some topics, and each topic then has another fate. logdiff may only read the
 * topics and their settings.
 *
 * <pre>AlarmTrial EMPTY_DIRECTORY [RELEASE...]</pre>
 */
public final class AlarmTrial {
  private static final List<String> LOST =
      List.of("deleted", "hidden", "policy", "rebuilt", "spread");
  private static final List<String> GUARDED = List.of("urgent", "lagging", "calm");
  private static final TopicPartition LARGE = new TopicPartition("large", 0);
  private static final String KEY = "closed";
  private static final int LARGE_RECORDS = 200;
  private static final int VALUE_BYTES = 20_000;
  private static final Pattern ERROR =
      Pattern.compile("logdiff_findings\\{.*topic=\"(\\w+)\",replica=\"broker-2\".*\"error\"");

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final List<String> asMonitor;
  private final List<String> passed = new ArrayList<>();

  private AlarmTrial(Path work, Stage stage, SecuredListener secured) throws Exception {
    this.work = work;
    this.stage = stage;
    asMonitor =
        List.of(
            "--bootstrap-server=" + secured.bootstrapServers(),
            "--command-config=" + secured.properties(),
            "--state=cluster.state");
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    tools.logIn(secured.bootstrapServers(), secured.properties());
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
          AlarmTrial trial = new AlarmTrial(work, stage, secured);
          trial.run();
          trial.passed.forEach(what -> passed.add(release + ": " + what));
        }
      }
    }
    passed.forEach(System.out::println);
  }

  private void run() throws Exception {
    prepare();
    expect(0, observe("before").status(), "the status before the outage");
    List<TopicPartition> lost = LOST.stream().map(AlarmTrial::first).toList();
    stage.stop(2);
    for (TopicPartition partition : lost) {
      stage.awaitIsr(partition, 1, 3);
      write(partition, KEY, null);
    }
    ManyLosses.cleanAway(
        stage,
        lost,
        () -> {
          for (TopicPartition partition : lost) {
            stage.fill(partition);
          }
        });
    thePauseNeedsItsOwnPermission();
    stage.start(2);
    for (String topic : topics()) {
      stage.awaitIsr(first(topic), 1, 2, 3);
    }
    theBudgetHoldsWithoutSizes();
    onlyProofEndsAFinding();
  }

  private void prepare() throws Exception {
    for (String topic : LOST) {
      stage.createTopic(topic, 1, LedgerLosses.settings());
      write(first(topic), KEY, "anna@example.org");
    }
    for (String topic : GUARDED) {
      String retentionMs = Integer.toString(10_000 + 1_000 * GUARDED.indexOf(topic));
      stage.createTopic(
          topic, 1, Map.of("cleanup.policy", "compact", "delete.retention.ms", retentionMs));
    }
    stage.setTopic("lagging", "min.compaction.lag.ms", "5000");
    stage.createTopic(LARGE.topic(), 1, Map.of("cleanup.policy", "compact"));
    for (int i = 0; i < LARGE_RECORDS; i++) {
      write(LARGE, "key-" + i, "x".repeat(VALUE_BYTES));
    }
    for (String topic : topics()) {
      allowReading(topic);
    }
  }

  private static List<String> topics() {
    return Stream.of(LOST, GUARDED, List.of(LARGE.topic())).flatMap(List::stream).toList();
  }

  private void allowReading(String topic) throws Exception {
    stage.control().allow(SecuredListener.USER, AclOperation.READ, topic);
    stage.control().allow(SecuredListener.USER, AclOperation.DESCRIBE_CONFIGS, topic);
  }

  private void thePauseNeedsItsOwnPermission() throws Exception {
    LogdiffRun warning = observe("warning");
    expect(1, warning.status(), warning.text());
    String pause = warning.json().at("/pauseCommands/0").asText();
    expect(true, pause.matches(".*urgent.*lagging.*calm.*"), "the order of the topics in " + pause);
    tools.start(pause).ends(123, "Authorization");
    for (String topic : GUARDED) {
      stage.control().allow(SecuredListener.USER, AclOperation.ALTER_CONFIGS, topic);
    }
    tools.run(pause);
    LogdiffRun paused = observe("paused");
    expect(GUARDED.size(), paused.json().path("pausedTopics").size(), paused.text());
    for (String resume :
        paused.json().path("resumeCommands").valueStream().map(each -> each.asText()).toList()) {
      tools.run(resume);
    }
    expect("5000", stage.control().topicConfig("lagging").get("min.compaction.lag.ms"), "the lag");
    pass("the printed pause fails with the monitor's permissions, and works with AlterConfigs");
  }

  private void theBudgetHoldsWithoutSizes() throws Exception {
    long largeBytes = 3L * LARGE_RECORDS * VALUE_BYTES;
    LogdiffRun estimate = logdiff("estimate", "--estimate", "--topic=" + LARGE.topic());
    Matcher traffic = Pattern.compile("Traffic: +about ([\\d.]+) MiB").matcher(estimate.text());
    expect(true, traffic.find(), estimate.text());
    double share = Double.parseDouble(traffic.group(1)) * (1 << 20) / largeBytes;
    expect(true, Math.abs(share - 1) < 0.1, "whether the estimate is near: " + estimate.text());

    LogdiffRun night = logdiff("budget", "--budget=1M", "--topic=" + LARGE.topic());
    long fetchedBytes = fetchedOf(LARGE.topic());
    expect("[\"large-0\"]", night.json().at("/state/overBudget").toString(), night.text());
    expect(true, fetchedBytes < 1.2 * (1 << 20), "whether the budget holds: " + fetchedBytes);
    pass(
        "without sizes, %d bytes are estimated at %s MiB, and --budget 1M fetches %d bytes of them"
            .formatted(largeBytes, traffic.group(1), fetchedBytes));
  }

  /** As the details of the state file have it (docs/reference/monitoring.md). */
  private long fetchedOf(String topic) throws IOException {
    Matcher details =
        Pattern.compile("\\[\"" + topic + "\",0,\"compacted\",\\d+,\\d+,(\\d+)")
            .matcher(Files.readString(work.resolve("cluster.state")));
    expect(true, details.find(), "whether the state file has a size of " + topic);
    return Long.parseLong(details.group(1));
  }

  private void onlyProofEndsAFinding() throws Exception {
    expectErrors("found", Set.copyOf(LOST));

    stage.control().forbid(SecuredListener.USER, "hidden");
    stage.control().forbid(SecuredListener.USER, "calm");
    stage.control().forbid(SecuredListener.USER, "deleted");
    stage.control().deleteTopic("deleted");
    stage.setTopic("policy", "cleanup.policy", "delete");
    stage.control().assign(first("spread"), List.of(2));
    stage.control().assign(first("rebuilt"), List.of(1, 3));
    Waiting.until(
        "broker 2 has deleted its replica",
        600_000,
        () -> Files.notExists(stage.directory(first("rebuilt"), 2)));
    stage.control().assign(first("rebuilt"), Cluster.BROKERS);
    stage.lead(first("rebuilt"), 2);
    LogdiffRun alone = expectErrors("alone", Set.of("hidden", "policy", "spread"));
    expect(1, alone.json().at("/state/standings/hidden").asInt(), alone.text());
    pass("a rebuild and a deletion end a finding; a lost ACL and another cleanup.policy do not");

    stage.control().assign(first("spread"), List.of(2, 1, 3));
    stage.lead(first("spread"), 1);
    expect(true, serves("spread", 1), "whether broker 1 serves the deleted key");
    expect(false, serves("rebuilt", 2), "whether the rebuilt replica serves the deleted key");
    expectErrors("spread", Set.of("hidden", "policy", "spread"));
    expect(1, observe("after").status(), "the status of the observation");
    pass("a loss that two reassignments have copied to all replicas stays");

    allowReading("hidden");
    allowReading("calm");
    for (String topic : List.of("hidden", "policy", "spread")) {
      write(first(topic), KEY, null);
      stage.awaitReplicated(first(topic), 1, 2, 3);
    }
    expectErrors("mended", Set.of());
    pass("new tombstones end the remaining findings");
  }

  private boolean serves(String topic, int leader) throws Exception {
    return stage.readCommitted(first(topic), leader).finalState().containsKey(KEY);
  }

  private LogdiffRun expectErrors(String name, Set<String> topics) throws Exception {
    LogdiffRun run = logdiff(name, "--metrics=cluster.prom");
    Set<String> inMetrics = new TreeSet<>();
    ERROR
        .matcher(Files.readString(work.resolve("cluster.prom")))
        .results()
        .forEach(found -> inMetrics.add(found.group(1)));
    expect(topics, inMetrics, "the topics with errors in the metrics of " + run.text());
    expect(topics.isEmpty() ? 0 : 1, run.status(), run.text());
    return run;
  }

  private LogdiffRun observe(String name) throws Exception {
    return logdiff(name, "risk", "--metadata-only");
  }

  private LogdiffRun logdiff(String name, String... words) throws Exception {
    return LogdiffRun.of(
        work,
        name,
        "-Xmx256m",
        Stream.of(List.of(words), asMonitor, List.of("--json=" + name + ".json"))
            .flatMap(List::stream)
            .toList());
  }

  private static TopicPartition first(String topic) {
    return new TopicPartition(topic, 0);
  }

  private void write(TopicPartition partition, String key, String value) throws Exception {
    stage.writer("plain", Map.of()).write(partition, List.of(KeyValue.of(key, value)));
  }

  private void pass(String what) {
    System.out.println("PASSED: " + what);
    passed.add(what);
  }
}
