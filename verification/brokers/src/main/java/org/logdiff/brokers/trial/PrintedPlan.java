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
        .map(
            name ->
                new TopicPartition(
                    name.replaceFirst("-\\d+$", ""),
                    Integer.parseInt(name.replaceFirst(".*-", ""))))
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
    deeds.put(type, deed);
    return this;
  }

  void follow() throws Exception {
    for (JsonNode action : actions) {
      deeds.getOrDefault(typeOf(action), this::type).carryOut(action);
      DrilledSteps.carriedOut(typeOf(action));
    }
  }

  /** Runs the commands of a step, and waits where it says so. */
  void type(JsonNode action) throws Exception {
    for (JsonNode instruction : action.path("instructions")) {
      if (instruction.path("text").asText().startsWith("Wait until it is back in the ISR")) {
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

  private void type(String command) throws Exception {
    if (command.startsWith("kafka-log-dirs.sh")) {
      Waiting.until(
          "it prints nothing",
          Server.WAIT_MS,
          () -> start(command + " || :").ends(0, "").isEmpty());
    } else {
      // The keys are saved by a comparison of the replicas that still differ.
      start(command).ends(command.contains("--disputed-keys") ? 1 : 0, "");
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
