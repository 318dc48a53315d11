package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.trial.LoadedLogdiff;

/** Asks one build of logdiff about copies of log dirs, and keeps the answers in a folder. */
public record Questions(LoadedLogdiff logdiff, Path folder) {

  public record Answer(Path file, JsonNode json) {
    public List<JsonNode> actions() {
      return json.at("/plan/steps")
          .valueStream()
          .flatMap(step -> step.path("actions").valueStream())
          .toList();
    }
  }

  public static List<String> commands(JsonNode action) {
    return action
        .path("instructions")
        .valueStream()
        .flatMap(each -> each.path("commands").valueStream())
        .map(JsonNode::asText)
        .toList();
  }

  public static Path logDir(Path copies, int node) {
    return copies.resolve("kafka" + node);
  }

  Answer start(String name, Path copies, int broker, Given given) throws Exception {
    Path logDirs = given.folder(copies, folder);
    List<Integer> beside = new ArrayList<>(given.brokers());
    beside.removeIf(node -> node == broker);
    if (given.hasMetadata()) {
      beside.add(Cluster.CONTROLLER);
    }
    return ask(
        name + given.suffix(),
        List.of("start", logDir(logDirs, broker), "--beside"),
        logDirs,
        beside);
  }

  /**
   * @param words come before the log dirs
   */
  public Answer ask(String name, List<Object> words, Path copies, List<Integer> nodes)
      throws Exception {
    Path file = Files.createDirectories(folder).resolve(name + ".json");
    List<Object> all = new ArrayList<>(words);
    nodes.forEach(node -> all.add(logDir(copies, node)));
    all.addAll(List.of("--json", file));
    String printed = logdiff.run(all.toArray()).text();
    Files.writeString(folder.resolve(name + ".txt"), printed);
    if (!Files.exists(file)) {
      throw new IllegalStateException("logdiff has no answer to " + all + ": " + printed);
    }
    return new Answer(file, new ObjectMapper().readTree(file.toFile()));
  }
}
