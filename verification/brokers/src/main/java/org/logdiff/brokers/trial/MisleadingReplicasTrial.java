package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.MisleadingHistories.PARTITION;
import static org.logdiff.brokers.trial.PrintedPlan.commands;
import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Carries out the printed plan in situations in which the obvious repair leaves wrong keys on
 * replicas that agree. Each situation has a cluster of its own.
 *
 * <pre>MisleadingReplicasTrial EMPTY_DIRECTORY [SITUATION...]</pre>
 */
public final class MisleadingReplicasTrial {
  private static final String INSTEAD = "Run it instead of the remaining steps: ";

  private enum Situation {
    LOST_SEGMENT,
    EMPTIED_SEGMENT,
    CLEANER_BUG,
    STALE_CHECKPOINT,
    BUG_FOUND_IN_TIME,
    CHECKPOINT_FOUND_IN_TIME;

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private final Stage stage;
  private final KafkaTools tools;
  private final MisleadingHistories history;

  private MisleadingReplicasTrial(Stage stage, KafkaTools tools) {
    this.stage = stage;
    this.tools = tools;
    history = new MisleadingHistories(stage);
  }

  /** Tries all situations, and then throws if one has failed. */
  public static void main(String[] arguments) throws Exception {
    List<String> named = List.of(arguments).subList(1, arguments.length);
    List<Situation> chosen = new ArrayList<>(List.of(Situation.values()));
    chosen.removeIf(each -> !named.isEmpty() && !named.contains(each.word()));
    expect(true, chosen.size() >= named.size(), "whether all of " + named + " are situations");
    List<String> failures = new ArrayList<>();
    for (Situation situation : chosen) {
      try {
        run(Path.of(arguments[0], situation.word()).toAbsolutePath(), situation);
        System.out.println("PASSED: every key is right on every replica after " + situation.word());
      } catch (IllegalStateException e) {
        failures.add(situation.word() + ": " + e.getMessage());
        System.out.println("FAILED: " + failures.get(failures.size() - 1));
      }
    }
    expect(List.of(), failures, "the situations that have failed");
  }

  private static void run(Path work, Situation situation) throws Exception {
    ClusterSettings settings =
        SecuredRepairTrial.settings(KafkaRelease.current().version())
            .with("min.insync.replicas", "1");
    if (situation == Situation.CLEANER_BUG || situation == Situation.BUG_FOUND_IN_TIME) {
      for (Map.Entry<String, String> each : MisleadingHistories.SMALL_OFFSET_MAP.entrySet()) {
        settings = settings.with(each.getKey(), each.getValue());
      }
    }
    try (Cluster cluster = new Cluster(Files.createDirectories(work), settings)) {
      cluster.formatAndStart();
      KafkaTools tools =
          new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
      KafkaTools.writeScript(
          tools.directory().resolve("logdiff"),
          "exec '" + System.getProperty("logdiff.launcher") + "' \"$@\"\n");
      Running host = tools.hostInOneJvm();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        new MisleadingReplicasTrial(stage, tools).run(cluster, situation);
      } finally {
        host.kill();
      }
    }
  }

  private void run(Cluster cluster, Situation situation) throws Exception {
    switch (situation) {
      case LOST_SEGMENT -> history.lostSegment();
      case EMPTIED_SEGMENT -> history.emptiedSegment();
      case CLEANER_BUG -> history.cleanerBug();
      case STALE_CHECKPOINT -> history.staleCheckpoint(cluster);
      case BUG_FOUND_IN_TIME -> history.cleanerBugOnAll();
      case CHECKPOINT_FOUND_IN_TIME -> history.rebuiltUnderOldCheckpoint(cluster);
    }
    List<Integer> replicas = stage.control().replicas(PARTITION).stream().sorted().toList();
    Map<String, String> settings = stage.control().topicConfig(PARTITION.topic());
    settings.keySet().removeAll(MisleadingHistories.LAGS);
    String logDirs =
        replicas.size() == 2 ? "../kafka2 ../kafka3" : "../kafka1 ../kafka2 ../kafka3 ../kafka100";
    PrintedPlan plan =
        new PrintedPlan(
            tools, stage.control(), "repair", "--plan-script plan.sh -p " + PARTITION, logDirs);
    if (situation == Situation.STALE_CHECKPOINT) {
      plan.action("rebuild-on-disk");
      expect(
          false, plan.types().contains("decide-keys"), "whether an ordinary loss is asked about");
    }
    plan.startingBrokersOn(stage)
        .wherever("decide-keys", action -> decide(plan, action))
        .wherever("write-keys", action -> approve(plan, action))
        .wherever("write-for-consumers", action -> approve(plan, action))
        .wherever("reset-cleaner-checkpoint", action -> restart(plan, action))
        .follow();
    expect(settings, stage.control().topicConfig(PARTITION.topic()), "the topic's settings");

    if (situation == Situation.BUG_FOUND_IN_TIME
        || situation == Situation.CHECKPOINT_FOUND_IN_TIME) {
      plan.action("reset-cleaner-checkpoint");
      history.outliveTombstones();
    }
    CleanerPasses.await(stage.bootstrapServers());
    Map<Integer, Integer> wrong = new TreeMap<>();
    for (int broker : replicas) {
      wrong.put(broker, history.wrongKeys(broker).size());
    }
    wrong.values().removeIf(count -> count == 0);
    expect(Map.of(), wrong, "the number of wrong keys on each broker after " + plan.types());
    plan.start("logdiff DIR... -p " + PARTITION).ends(0, "");
  }

  private void restart(PrintedPlan plan, JsonNode action) throws Exception {
    history.awaitDeleteHorizons();
    stage.stop(action.path("nodeId").asInt());
    plan.type(action);
  }

  /** The owner fills in every row from what the producers were told, and never from a proposal. */
  private void decide(PrintedPlan plan, JsonNode action) throws Exception {
    List<String> commands = commands(action, "commands");
    List<String> rows = new ArrayList<>(Files.readAllLines(plan.writeTable(action)));
    List<String> columns = List.of(rows.get(0).split(",", -1));
    for (int row = 1; row < rows.size(); row++) {
      String[] cells = rows.get(row).split(",", -1);
      cells[columns.indexOf("decision")] =
          history.truth().containsKey(cells[columns.indexOf("key")]) ? "keep" : "delete";
      rows.set(row, String.join(",", cells));
    }
    Files.write(plan.directory.resolve("decisions.csv"), rows);
    Running check = plan.start(commands.get(1));
    String said = check.until(INSTEAD);
    expect(said == null ? 0 : 1, check.status(), "the status of the answer's check");
    if (said != null) {
      goOnWith(said.substring(said.indexOf(INSTEAD) + INSTEAD.length()).strip(), plan);
    }
  }

  /** As the plan says for an answer that does not fit its next steps. */
  private static void goOnWith(String command, PrintedPlan plan) throws Exception {
    Running script = plan.start(command);
    while (script.until("Type yes", Running.OFFER) != null) {
      script.type("yes");
    }
    script.ends(0, "The plan is carried out");
    plan.skipTheRest();
  }

  private static void approve(PrintedPlan plan, JsonNode action) throws Exception {
    for (JsonNode instruction : action.path("instructions")) {
      for (JsonNode command : instruction.path("commands")) {
        plan.start("echo approve | " + command.asText()).ends(0, "");
      }
    }
  }
}
