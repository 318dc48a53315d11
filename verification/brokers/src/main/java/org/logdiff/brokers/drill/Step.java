package org.logdiff.brokers.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** One action of a plan, or one step of {@code export} or {@code salvage}. */
record Step(JsonNode json) {
  record Instruction(String text, List<String> commands) {
    List<String> sentences() {
      return List.of(text.split("(?<=[.:]) (?=[A-Z])", -1));
    }
  }

  /** The id of the action; empty for a step that has none. */
  String type() {
    return json.path("type").asText();
  }

  String title() {
    return json.path("title").asText();
  }

  /** The broker that it is about; -1 if it names none. */
  int nodeId() {
    return json.path("nodeId").asInt(-1);
  }

  List<String> partitions() {
    return json.path("targets").valueStream().map(each -> each.path("partition").asText()).toList();
  }

  List<Instruction> instructions() {
    return json.path("instructions")
        .valueStream()
        .map(
            each ->
                new Instruction(
                    each.path("text").asText(),
                    each.path("commands").valueStream().map(JsonNode::asText).toList()))
        .toList();
  }
}
