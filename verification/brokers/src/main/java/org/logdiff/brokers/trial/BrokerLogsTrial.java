package org.logdiff.brokers.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.scenario.AbortedHistory;
import org.logdiff.brokers.scenario.LostTombstoneBefore3;
import org.logdiff.brokers.scenario.TombstoneHistory;
import org.logdiff.brokers.scenario.Variant;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Decides from the brokers' text logs alone. Broker 2 misses a tombstone and an ABORT marker, and
 * broker 3 copies both faults in a reassignment. The cluster runs on ZooKeeper, or its brokers have
 * trimmed their metadata logs. The trial carries out the plan, and reads every record with each
 * broker as the leader.
 *
 * <pre>BrokerLogsTrial EMPTY_DIRECTORY [RELEASE...]</pre>
 *
 * <p>The folder {@code evidence} of each release keeps the log dirs and the logs as they were
 * before the repair. The folder {@code sample} has the part of them that {@code
 * samples/broker-logs} keeps.
 */
public final class BrokerLogsTrial {
  private static final String LOG_DIRS = "evidence/kafka1 evidence/kafka2 evidence/kafka3 -p foo-0";

  private static final Pattern TABLE = Pattern.compile("The table of the undecided keys is (\\S+)");

  private final Path work;
  private final Cluster cluster;
  private final Stage stage;
  private final KafkaTools tools;

  private BrokerLogsTrial(Path work, Cluster cluster, Stage stage) throws IOException {
    this.work = work;
    this.cluster = cluster;
    this.stage = stage;
    tools = new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
  }

  /** Exits with 1 at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    for (String release : RepairTrial.releases(arguments)) {
      Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve(release);
      try (Cluster cluster = new Cluster(Files.createDirectory(work), settings(release))) {
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
        cluster
            .brokers()
            .forEach(broker ->
                broker.jvmOptions.add(
                    "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSS"));
        // Each broker writes its local time, without a zone.
        cluster.node(2).jvmOptions.add("-Duser.timezone=Asia/Kolkata");
        cluster.formatAndStart();
        try (Stage stage = new Stage(cluster, new Truth())) {
          new BrokerLogsTrial(work, cluster, stage).run();
        }
      }
      System.out.println(
          "PASSED: "
              + release
              + ": the logs decide, and after the plan each leader serves the truth");
    }
  }

  /** The controller keeps its whole metadata log, against which tests hold the text logs. */
  private static ClusterSettings settings(String release) {
    return release.equals(KafkaRelease.current().version())
        ? TrimmedMetadata.settings()
        : ClusterSettings.withZooKeeper(release).forApplications();
  }

  private void run() throws Exception {
    stage.awaitCluster();
    Map<String, String> truth = loseAndSpread();
    if (!cluster.release().needsZooKeeper()) {
      TrimmedMetadata.await(cluster);
    }
    keepEvidence();
    keepSample();
    logdiff(LOG_DIRS, "Ask the team");
    logdiff(
        LOG_DIRS + " --broker-logs evidence/logs --plan-script plan.sh", " 1 (kafka1) is correct");
    for (int broker : List.of(2, 3)) {
      RepairTrial.expect(
          false, truth.equals(served(broker)), "broker " + broker + " serves the truth");
    }
    stage.control().assign(Stage.FOO_0, List.of(2, 1, 3));
    stage.lead(2);
    try (HarmJudge harm =
        new HarmJudge(stage, List.of(Stage.FOO_0), (any, key) -> truth.get(key))) {
      Running script = tools.start("bash plan.sh --execute");
      answerUpToOffer(script, truth);
      harm.expectNoEvent();
      expectFromEachLeader(truth);
      script.type("yes");
      script.ends(0, "carried out");
      RepairTrial.expect(true, harm.check("after the write") > 0, "whether keys were written");
    }
    CleanerPasses.await(stage.bootstrapServers());
    expectFromEachLeader(truth);
  }

  /** Only broker 1 lacks the deleted key, so the plan asks before it removes that key. */
  private void answerUpToOffer(Running script, Map<String, String> truth) throws IOException {
    while (script.until("Type ", Running.OFFER) instanceof String said) {
      if (said.contains(Running.OFFER)) {
        return;
      }
      Matcher table = TABLE.matcher(said);
      script.type(table.find() ? filled(Path.of(table.group(1)), truth).toString() : "yes");
    }
    throw new IllegalStateException("the script has not come to its offer to write the keys");
  }

  /** A value's own decision is in the next column. The truth leaves out the filler keys. */
  private Path filled(Path table, Map<String, String> truth) throws IOException {
    List<String> rows = new ArrayList<>(Files.readAllLines(table));
    List<String> columns = List.of(rows.getFirst().split(",", -1));
    for (int row = 1; row < rows.size(); row++) {
      List<String> cells = Arrays.asList(rows.get(row).split(",", -1));
      String key = cells.get(columns.indexOf("key"));
      cells.set(
          columns.indexOf("decision"),
          truth.containsKey(key)
              ? cells.get(cells.indexOf(truth.get(key)) + 1)
              : key.startsWith(Stage.FILLER_KEY) ? "keep" : "delete");
      rows.set(row, String.join(",", cells));
    }
    return Files.write(work.resolve("filled.csv"), rows);
  }

  private void expectFromEachLeader(Map<String, String> truth) throws Exception {
    for (int broker : Cluster.BROKERS) {
      RepairTrial.expect(truth, served(broker), "the records with leader " + broker);
    }
  }

  /** Gives the records that a consumer gets from the replica that missed nothing. */
  private Map<String, String> loseAndSpread() throws Exception {
    Variant variant = new Variant(cluster.settings().transactionVersion(), true, true, false);
    // Before Kafka 3.1, a tombstone stays while its segment is merged with newer ones.
    boolean needsLargeValue = cluster.release().writesOldMessageFormats();
    stage.createFoo(
        needsLargeValue
            ? Map.of("segment.bytes", "" + LostTombstoneBefore3.SEGMENT_BYTES)
            : Map.of());
    long value = stage.write(TombstoneHistory.KEY, "anna@example.org");
    AbortedHistory history = new AbortedHistory(stage, variant);
    history.writeThenAbortWhileBroker2IsAway();
    history.commitNext();
    long[] deleted = {value, stage.delete(TombstoneHistory.KEY)};
    if (needsLargeValue) {
      stage.write("large", "x".repeat(LostTombstoneBefore3.LARGE_VALUE_CHARS));
    }
    history.cleanAway(1, 3);
    stage.cleanUntil("the deleted key is gone", deleted, log -> log.noRecordAt(deleted), 1, 3);
    variant.bringBroker2Back(stage);
    history.cleanBroker2();
    stage.lead(2);
    stage.control().assign(Stage.FOO_0, List.of(2, 1));
    stage.awaitIsr(1, 2);
    Waiting.until(
        "broker 3 has dropped its replica",
        Server.WAIT_MS,
        () -> !Files.exists(stage.directory(Stage.FOO_0, 3)));
    stage.control().assign(Stage.FOO_0, List.of(2, 1, 3));
    stage.awaitIsr(1, 2, 3);
    Map<String, String> truth = served(1);
    RepairTrial.expect("100", truth.get("balance"), "the balance on broker 1");
    RepairTrial.expect(
        false, truth.containsKey(TombstoneHistory.KEY), "broker 1 has the deleted key");
    stage.lead(2);
    return truth;
  }

  private Map<String, String> served(int leader) throws Exception {
    stage.lead(leader);
    return stage.readCommitted(Stage.FOO_0, leader).finalState();
  }

  private void keepEvidence() throws Exception {
    Path logs = Files.createDirectories(work.resolve("evidence/logs"));
    for (Server node : cluster.allNodes()) {
      if (!node.name().equals(Server.ZOOKEEPER)) {
        Waiting.until(
            "a copy of " + node.name(),
            Server.WAIT_MS,
            () -> RepairTrial.copy(node.home(), logs.resolveSibling(node.name())));
        Files.copy(node.output(), logs.resolve(node.name() + ".log"));
      }
    }
  }

  /**
   * The lines about the topic, without this machine's paths, and the files without the metadata
   * log's preallocated indexes.
   */
  private void keepSample() throws IOException {
    Path evidence = work.resolve("evidence");
    try (Stream<Path> files = Files.walk(evidence)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = evidence.relativize(file).toString();
        Path to = work.resolve("sample").resolve(name);
        if (name.matches("logs/kafka[123]\\.log")) {
          Files.createDirectories(to.getParent());
          Files.write(
              to,
              Files.readAllLines(file).stream()
                  .filter(line -> line.matches(".*(\\bfoo\\b|startTimeMs).*"))
                  .map(line -> line.replace(work.toString(), "/var/lib"))
                  .toList());
        } else if (name.matches(
                "kafka\\d+/(meta\\.properties|[a-z-]+-checkpoint|foo-0/.*|"
                    + TrimmedMetadata.DIRECTORY
                    + "/.*\\.(log|checkpoint))")
            && !name.endsWith(".deleted")) {
          Files.createDirectories(to.getParent());
          Files.copy(file, to);
        }
      }
    }
  }

  private void logdiff(String arguments, String expected) throws Exception {
    tools.start("'" + System.getProperty("logdiff.launcher") + "' " + arguments).ends(1, expected);
  }
}
