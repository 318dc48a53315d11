package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.drill.DrilledSteps;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;

/**
 * Types the commands of a plan's JSON in their order, in a directory of its own. The trial adds
 * what a step only says in sentences.
 */
final class PrintedPlan {
  /** What a person does for a step. */
  interface Deed {
    void carryOut(JsonNode action) throws Exception;
  }

  final Path directory;
  private final KafkaTools tools;
  private final Control control;
  private final String evidence;
  private final List<JsonNode> actions = new ArrayList<>();
  private final Map<String, Deed> deeds = new HashMap<>();
  private Stage stage;
  private boolean skipsTheRest;

  /**
   * @param command of logdiff, with its options
   * @param evidence the log dirs or the cluster
   */
  PrintedPlan(KafkaTools tools, Control control, String name, String command, String evidence)
      throws Exception {
    this.tools = tools;
    this.control = control;
    this.evidence = evidence;
    directory = Files.createDirectory(tools.directory().resolveSibling(name));
    start(
            "logdiff %s %s --plan --json plan.json >plan.txt || test -s plan.json"
                .formatted(command, evidence))
        .ends(0, "");
    report().at("/plan/steps").forEach(step -> step.path("actions").forEach(actions::add));
    System.out.println("The plan " + name + " has the steps " + types());
  }

  JsonNode report() throws Exception {
    return new ObjectMapper().readTree(directory.resolve("plan.json").toFile());
  }

  List<String> types() {
    return actions.stream().map(PrintedPlan::typeOf).toList();
  }

  private static String typeOf(JsonNode action) {
    return action.path("type").asText();
  }

  static List<TopicPartition> partitionsOf(JsonNode action) {
    return action.path("targets").findValues("partition").stream()
        .filter(JsonNode::isTextual) // a step about a whole node has none
        .map(JsonNode::asText)
        .map(name ->
            new TopicPartition(
                name.replaceFirst("-\\d+$", ""), Integer.parseInt(name.replaceFirst(".*-", ""))))
        .toList();
  }

  JsonNode action(String type) {
    return actions.stream()
        .filter(each -> typeOf(each).equals(type))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(type + " is not among " + types()));
  }

  /** The plan must have the step for these topics. The deed takes the place of its commands. */
  PrintedPlan at(String type, List<String> topics, Deed deed) {
    List<String> planned =
        actions.stream()
            .filter(each -> typeOf(each).equals(type))
            .flatMap(each -> partitionsOf(each).stream())
            .map(TopicPartition::topic)
            .toList();
    expect(
        true,
        planned.containsAll(topics),
        "whether %s has %s for %s".formatted(types(), type, topics));
    return wherever(type, deed);
  }

  /** The same for a step that the plan need not have. */
  PrintedPlan wherever(String type, Deed deed) {
    deeds.put(type, deed);
    return this;
  }

  /** Starts a broker where a step has that operation. */
  PrintedPlan startingBrokersOn(Stage brokers) {
    stage = brokers;
    return this;
  }

  /** Runs the first command of the step decide-keys, and returns the table that it has written. */
  Path writeTable(JsonNode action) throws Exception {
    Running first = start(commands(action, "commands").get(0));
    String table =
        WayBackTrial.after("The table of the undecided keys is ", first.until("The table of"));
    expect(true, first.status() != 2, "whether the table is written");
    return directory.resolve(table);
  }

  void follow() throws Exception {
    for (JsonNode action : actions) {
      deeds.getOrDefault(typeOf(action), this::type).carryOut(action);
      DrilledSteps.carriedOut(typeOf(action));
      if (skipsTheRest) {
        return;
      }
    }
  }

  /** For a deed that has finished the repair in another way. */
  void skipTheRest() {
    skipsTheRest = true;
  }

  /** Runs the commands of a step, and waits where it says so. */
  void type(JsonNode action) throws Exception {
    for (int index = 0; index < action.path("instructions").size(); index++) {
      JsonNode instruction = action.path("instructions").get(index);
      if (stage != null && has(action, index, "start")) {
        stage.start(action.path("nodeId").asInt());
      }
      if (instruction.path("text").asText().matches("(?i).*wait until it is back in the ISR.*")) {
        for (TopicPartition partition : partitionsOf(action)) {
          Waiting.until(
              "the ISR of " + partition,
              Server.WAIT_MS,
              () -> control.inSync(partition).contains(action.path("nodeId").asInt()));
        }
      }
      for (JsonNode command : instruction.path("commands")) {
        if (command.asText().contains("BROKER_LOG_DIR")) {
          for (int broker :
              action.path("nodeId").isInt()
                  ? List.of(action.path("nodeId").asInt())
                  : control.replicas(partitionsOf(action).get(0))) {
            type("BROKER_LOG_DIR=$PWD/../kafka" + broker + "; " + command.asText());
          }
        } else {
          type(command.asText());
        }
      }
    }
  }

  private static boolean has(JsonNode action, int instruction, String operation) {
    return action
        .path("operations")
        .valueStream()
        .anyMatch(each ->
            each.path("instruction").asInt() == instruction && typeOf(each).equals(operation));
  }

  private void type(String command) throws Exception {
    if (command.contains("; logdiff start ")) {
      // The simulation finds the fault that its step is about to repair.
      expect(true, start(command).status() != 2, "whether the start was simulated");
    } else if (command.startsWith("kafka-log-dirs.sh")) {
      Waiting.until(
          "it prints nothing",
          Server.WAIT_MS,
          () -> start(command + " || :").ends(0, "").isEmpty());
    } else if (command.contains("--disputed-keys")) {
      // The keys are saved by a comparison of the replicas that still differ.
      int status = start(command).status();
      expect(true, status == 1 || status == 3, "whether the save has found differences");
    } else if (command.contains(" --latest --skip-open ")) {
      Running export = start(command);
      export.ends(export.status() == 3 ? 3 : 0, export.status() == 3 ? "out of the ISR" : "");
    } else {
      start(KafkaTools.allowingHang(command)).ends(0, "");
    }
  }

  /** The commands of a step, or with {@code undoCommands} those of its way back. */
  static List<String> commands(JsonNode action, String field) {
    List<String> commands = new ArrayList<>();
    action.findValues(field).forEach(all -> all.forEach(one -> commands.add(one.asText())));
    return commands;
  }

  Running start(String command) throws Exception {
    tools.set("BACKUP_DIR", directory.toString());
    return tools.start(
        "cd '" + directory + "'; " + command.replaceFirst("(DIR )?DIR\\.\\.\\.", evidence));
  }
}
