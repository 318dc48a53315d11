package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.source.SourceConnector;
import org.logdiff.brokers.application.ConnectWorker;
import org.logdiff.brokers.application.PersistentTable;
import org.logdiff.brokers.application.StreamsApplication;
import org.logdiff.brokers.application.ThreeLines;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.drill.DrilledSteps;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.ClientProcess;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * A Connect worker and a Streams instance load their state from a replica that has missed a
 * tombstone. The trial repairs the replicas with the plan's script, shows that both applications
 * are still wrong, and then carries out the plan's last steps.
 *
 * <pre>ApplicationTrial EMPTY_DIRECTORY</pre>
 */
public final class ApplicationTrial {
  private static final TopicPartition CHANGELOG =
      new TopicPartition(StreamsApplication.ID + "-" + StreamsApplication.STORE + "-changelog", 0);
  private static final TopicPartition OFFSETS = new TopicPartition(ConnectWorker.OFFSETS, 0);
  private static final TopicPartition LINES = new TopicPartition(ThreeLines.TOPIC, 0);
  private static final List<TopicPartition> BOTH = List.of(CHANGELOG, OFFSETS);
  private static final String CONNECTOR = "connectors/lines/";
  private static final String QUESTION = "Type ";
  private static final long FILLER_PAUSE_MS = 800;

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final ConnectWorker worker;
  private final Path state;
  private ClientProcess streams;

  private ApplicationTrial(Path work, Stage stage) throws IOException {
    this.work = work;
    this.stage = stage;
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    worker = new ConnectWorker(java(work, tools), stage.bootstrapServers(), stage.aside());
    state = stage.aside().resolve("state");
  }

  /** Exits with 1 at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve("cluster");
    try (Cluster cluster =
        new Cluster(Files.createDirectory(work), ClusterSettings.standard().forApplications())) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        ApplicationTrial trial = new ApplicationTrial(work, stage);
        Runtime.getRuntime().addShutdownHook(new Thread(trial::killApplications));
        try {
          trial.run();
        } finally {
          trial.killApplications();
        }
      }
    }
  }

  private void run() throws Exception {
    stage.awaitCluster();
    loseTombstones();
    expect(List.of(), lastSteps(), "the steps for applications while broker 2 has never led");
    pass("while the wrong replica has not been the leader, the plan leaves the applications alone");

    for (TopicPartition partition : BOTH) {
      stage.lead(partition, 2);
    }
    Files.move(state, work.resolve("state-of-first-instance"));
    worker.start();
    startStreams();
    expectWrong("with broker 2 as the leader");
    // Broker 2 is no longer the leader when logdiff looks, so only the metadata log shows the harm.
    for (TopicPartition partition : BOTH) {
      stage.lead(partition, 1);
    }
    expect(
        List.of("restart-connect-workers", "restore-streams-stores"),
        lastSteps(),
        "the steps for applications");
    try (HarmJudge harm =
        new HarmJudge(stage, BOTH, (partition, key) -> key.equals("cart-2") ? "milk" : null)) {
      repair();
      harm.expectNoEvent();
    }
    expectWrong("after the repair of the replicas");
    worker.ask("POST", CONNECTOR + "restart?includeTasks=true", "");
    stopStreams();
    startStreams();
    expectWrong("after a restart of the connector, and of Streams with its state directory");

    worker.stop();
    worker.start();
    DrilledSteps.carriedOut("restart-connect-workers");
    expect(false, hasOffset(), "the offset after the worker's restart");
    worker.ask("PUT", CONNECTOR + "resume", "");
    awaitEnd(LINES, 2 * ThreeLines.COUNT);
    pass("after the worker's restart, the resumed connector sends its 3 records again");
    stopStreams();
    Files.move(state.resolve(StreamsApplication.ID), work.resolve("moved-state"));
    startStreams();
    DrilledSteps.carriedOut("restore-streams-stores");
    expect("null", streams.ask("cart-1"), "the deleted key");
    expect("milk", streams.ask("cart-2"), "the other key");
    pass("without its state directory, Streams restores the store without the deleted key");
  }

  /** The connector's offsets are reset, and a key is deleted, while broker 2 is down. */
  private void loseTombstones() throws Exception {
    stage.createFoo();
    stage.createTopic(LINES.topic(), 1, Map.of());
    for (TopicPartition partition : BOTH) {
      stage.createTopic(partition.topic(), 1, Stage.compacted());
    }
    startStreams();
    worker.start();
    worker.ask(
        "PUT",
        CONNECTOR + "config",
        "{\"connector.class\":\"" + ThreeLines.class.getName() + "\"}");
    awaitEnd(LINES, ThreeLines.COUNT);
    stage.write("cart-1", "tea");
    stage.write("cart-2", "milk");
    worker.await(
        "GET",
        CONNECTOR + "offsets",
        "",
        answer -> answer.contains("\"position\":" + ThreeLines.COUNT));
    worker.ask("PUT", CONNECTOR + "stop", "");
    awaitEnd(CHANGELOG, 2);
    for (TopicPartition partition : BOTH) {
      stage.awaitReplicated(partition, 1, 2, 3);
    }
    stage.stop(2);
    worker.ask("DELETE", CONNECTOR + "offsets", "");
    expect(false, hasOffset(), "the offset after its reset");
    stage.delete("cart-1");
    awaitEnd(CHANGELOG, 3);
    worker.stop();
    stopStreams();
    compactAway();
    stage.start(2);
    for (TopicPartition partition : BOTH) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
  }

  private void compactAway() throws Exception {
    for (TopicPartition partition : BOTH) {
      stage.rollQuickly(partition.topic(), true);
    }
    Waiting.until(
        "brokers 1 and 3 have removed the tombstones",
        Server.WAIT_MS,
        () -> {
          stage.fill(CHANGELOG);
          stage
              .writer("filler", Map.of())
              .write(OFFSETS, List.of(KeyValue.of("[\"other\",{\"n\":1}]", "{\"at\":1}")));
          Thread.sleep(FILLER_PAUSE_MS);
          boolean isGone = true;
          for (TopicPartition partition : BOTH) {
            for (int broker : List.of(1, 3)) {
              isGone &=
                  stage.log(partition, broker).batches().stream()
                      .flatMap(batch -> batch.records().stream())
                      .allMatch(record -> record.value() != null);
            }
          }
          return isGone;
        });
    for (TopicPartition partition : BOTH) {
      stage.rollQuickly(partition.topic(), false);
    }
    stage.settle();
  }

  /** The types of the plan's actions that follow its last action on the cluster. */
  private List<String> lastSteps() throws Exception {
    LogdiffRun run = compare("--json", "comparison.json", "--plan-script", "plan.sh", "--plan");
    expect(
        List.of("lost-tombstone on kafka2", "lost-tombstone on kafka2"),
        run.findings(),
        "findings");
    List<String> types = new ArrayList<>();
    run.json()
        .path("plan")
        .findValues("actions")
        .forEach(actions -> actions.forEach(action -> types.add(action.path("type").asText())));
    return types.subList(types.indexOf("resume-compaction") + 1, types.size());
  }

  private void repair() throws Exception {
    Running script = tools.start("bash plan.sh --execute");
    while (script.until(QUESTION) != null) {
      script.type("yes");
    }
    script.ends(0, "are for the applications, and are still to be done");
    expect(0, compare().status(), "the status of the comparison after the repair");
    pass("the plan's script repairs both replicas, and ends with the steps for the applications");
  }

  private LogdiffRun compare(String... options) throws Exception {
    List<String> words = new ArrayList<>(List.of("kafka1", "kafka2", "kafka3"));
    BOTH.forEach(partition -> words.addAll(List.of("-p", partition.toString())));
    words.addAll(List.of(options));
    return LogdiffRun.of(work, "comparison", "", words);
  }

  private void expectWrong(String when) throws Exception {
    expect(true, hasOffset(), "the worker has the offset that was reset, " + when);
    expect("tea", streams.ask("cart-1"), "the deleted key, " + when);
    expect("milk", streams.ask("cart-2"), "the key that was right, " + when);
    pass("both applications are wrong " + when);
  }

  private boolean hasOffset() throws Exception {
    return worker.ask("GET", CONNECTOR + "offsets", "").contains("position");
  }

  private void awaitEnd(TopicPartition partition, long offset) throws Exception {
    Waiting.until(
        partition + " ends at " + offset,
        Server.WAIT_MS,
        () -> stage.leaderLog(partition).logEndOffset() == offset);
  }

  private void startStreams() throws IOException {
    List<String> command = java(work, tools);
    command.addAll(
        List.of(PersistentTable.class.getName(), stage.bootstrapServers(), state.toString()));
    streams = new ClientProcess(command, stage.aside().resolve("streams.out"));
  }

  private void stopStreams() throws IOException {
    expect("closed", streams.ask(""), "the end of Streams");
    streams.close();
  }

  private void killApplications() {
    worker.close();
    if (streams != null) {
      streams.close();
    }
  }

  /** A JVM that has RocksDB and the connector, and logs to standard error. */
  static List<String> java(Path work, KafkaTools tools) throws IOException {
    Files.writeString(
        Files.createDirectories(work.resolve("plugin/META-INF/services"))
            .resolve(SourceConnector.class.getName()),
        ThreeLines.class.getName());
    return new ArrayList<>(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dlog4j2.configurationFile=" + tools.directory().resolve(Cluster.LOG4J_FILE),
            "-cp",
            System.getProperty("java.class.path")
                + ":"
                + System.getProperty("logdiff.applications")
                + ":"
                + work.resolve("plugin")));
  }

  private static void pass(String what) {
    System.out.println("PASSED: " + what);
  }
}
