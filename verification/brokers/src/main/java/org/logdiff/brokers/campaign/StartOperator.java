package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;

/**
 * Starts the stopped brokers, and first carries out the steps of {@code logdiff start} that decide
 * the elections. It skips the steps for earlier losses, and knows nothing of the history.
 */
final class StartOperator {
  private static final String ELECT = "elect-complete-replica";
  private static final String COPY = "copy-log-tails";
  private static final int MOST_QUESTIONS = 20;

  private final Site site;
  private final Questions questions;
  private final KafkaTools tools;
  private int asked;

  StartOperator(Site site, Questions questions) throws IOException {
    this.site = site;
    this.questions = questions;
    tools = site.tools(questions.folder(), site.cluster.release());
  }

  void startAll(int first) throws Exception {
    while (!site.running().containsAll(Cluster.BROKERS)) {
      int broker =
          Stream.concat(Stream.of(first), Cluster.BROKERS.stream())
              .filter(node -> !site.running().contains(node))
              .findFirst()
              .orElseThrow();
      Optional<JsonNode> step = ask(broker);
      if (step.isEmpty()) {
        site.start(List.of(broker));
      } else {
        follow(step.get(), Set.of(broker));
      }
    }
  }

  private Optional<JsonNode> ask(int broker) throws Exception {
    if (++asked > MOST_QUESTIONS) {
      throw new IllegalStateException("the plans in " + questions.folder() + " go in a circle");
    }
    String name = "question-" + asked;
    site.copyTo(questions.folder().resolve(name));
    return questions
        .start(name, questions.folder().resolve(name), broker, Given.ALL)
        .json()
        .at("/plan/steps")
        .valueStream()
        .filter(step -> Set.of(ELECT, COPY).contains(ownAction(step).path("type").asText()))
        .findFirst();
  }

  /**
   * @param waiting the brokers whose plans have led to this step
   */
  private void follow(JsonNode step, Set<Integer> waiting) throws Exception {
    JsonNode action = ownAction(step);
    if (action.path("type").asText().equals(COPY)) {
      copyTails(step.path("actions"));
      return;
    }
    site.stop(nodes(action, "stop"));
    for (int broker : nodes(action, "start")) {
      Optional<JsonNode> own = ask(broker);
      List<Integer> awaited =
          own.map(each -> nodes(ownAction(each), "start")).orElse(List.of(broker));
      if (awaited.contains(broker)) {
        site.stop(own.map(each -> nodes(ownAction(each), "stop")).orElse(List.of()));
        site.start(List.of(broker));
      } else if (Collections.disjoint(awaited, waiting)) {
        follow(
            own.orElseThrow(),
            Stream.concat(waiting.stream(), Stream.of(broker)).collect(Collectors.toSet()));
        return;
      } else {
        copyTails(step.path("alternatives"));
        return;
      }
    }
    // The copies for the questions are the backup, and the starts have been simulated.
    for (String command : Questions.commands(action)) {
      if (!command.contains("BROKER_LOG_DIR")) {
        tools.run(command);
      }
    }
    site.settle();
  }

  /** All brokers share one backup directory, so nothing has to be carried between hosts. */
  private void copyTails(JsonNode actions) throws Exception {
    for (JsonNode action : actions) {
      site.stop(nodes(action, "stop").stream().filter(site.running()::contains).toList());
      for (JsonNode instruction : action.path("instructions")) {
        for (JsonNode command : instruction.path("commands")) {
          int host = instruction.at("/hosts/listed/0/nodeId").asInt();
          tools.set("BROKER_LOG_DIR", site.cluster.node(host).home().toString());
          tools.run(command.asText());
        }
      }
    }
  }

  /** A step begins with its saves. */
  private static JsonNode ownAction(JsonNode step) {
    return step.path("actions").get(step.path("actions").size() - 1);
  }

  private static List<Integer> nodes(JsonNode action, String operation) {
    return action
        .path("operations")
        .valueStream()
        .filter(each -> each.path("type").asText().equals(operation))
        .flatMap(each -> each.at("/nodes/listed").valueStream())
        .map(node -> node.path("nodeId").asInt())
        .toList();
  }
}
