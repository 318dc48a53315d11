package org.logdiff.brokers.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One action of a plan, or one step of {@code export} or {@code salvage}. It has no sentences. */
record Step(JsonNode json) {
  /** The actions of one step of a plan, or those of its alternatives that have one of these ids. */
  static Stream<Step> ofPlan(JsonNode step, Set<String> alternatives) {
    List<Step> chosen =
        step.path("alternatives")
            .valueStream()
            .map(Step::new)
            .filter(each -> alternatives.contains(each.type()))
            .toList();
    return chosen.isEmpty() ? step.path("actions").valueStream().map(Step::new) : chosen.stream();
  }

  /**
   * @param hosts missing if the commands run on the step's own broker
   * @param logDir empty if the commands are for the log dir that has the files that they name
   */
  record Instruction(List<String> commands, JsonNode hosts, String logDir) {}

  /** A start, a stop or a wait. */
  record Operation(String type, JsonNode nodes) {}

  String type() {
    return json.path("type").asText();
  }

  /** Whether it is an action of a plan, which another plan may have too. */
  boolean isAction() {
    return json.has("targets");
  }

  /** Whether it is the save for a cluster that is down, although the plan starts no broker. */
  boolean isForUnplannedStart() {
    return type().equals("keep-uncommitted-tail")
        && json.path("preconditions").findValuesAsText("type").contains("start-simulated");
  }

  /** For the transcript. */
  String title() {
    return json.path("title").asText();
  }

  /** The broker that it is about; -1 if it names none. */
  int nodeId() {
    return json.path("nodeId").asInt(-1);
  }

  List<String> partitions() {
    return json.has("partition")
        ? List.of(json.get("partition").asText())
        : json.path("targets").valueStream().map(each -> each.path("partition").asText()).toList();
  }

  List<Instruction> instructions() {
    return json.path("instructions")
        .valueStream()
        .map(each ->
            new Instruction(
                each.path("commands").valueStream().map(JsonNode::asText).toList(),
                each.path("hosts"),
                each.path("logDir").asText()))
        .toList();
  }

  boolean has(String operation) {
    return json.path("operations").findValuesAsText("type").contains(operation);
  }

  /** The operations that come before the commands of an instruction. */
  List<Operation> operationsAt(int instruction) {
    return json.path("operations")
        .valueStream()
        .filter(each -> each.path("instruction").asInt() == instruction)
        .map(each -> new Operation(each.path("type").asText(), each.path("nodes")))
        .toList();
  }
}
