package org.logdiff.brokers.campaign.healthy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.trial.LoadedLogdiff;

/** Asks logdiff, keeps its answers in a folder, and enters each run in the table. */
record Runs(LoadedLogdiff logdiff, Path folder, RunTable table) {
  static final String FETCHED = "--bootstrap-server";

  /**
   * @param nodes a folder or an archive for each node
   */
  void aboutFiles(Evidence evidence, List<Path> nodes) throws Exception {
    for (String command : List.of("compare", "check", "txns")) {
      ask(evidence, command, "", Stream.concat(nodes.stream(), Stream.of("--topic=*")).toList());
    }
    // An alarm sends people to start, also for a broker that is running.
    String name = "kafka" + (evidence.stopped() == Evidence.NONE ? 2 : evidence.stopped());
    Optional<Path> own = nodes.stream().filter(each -> each.endsWith(name)).findAny();
    if (own.isPresent()) {
      List<Object> words = new ArrayList<>(List.of(own.get(), "--beside"));
      nodes.stream().filter(each -> !each.endsWith(name)).forEach(words::add);
      ask(evidence, "start", "", words);
    }
  }

  void aboutCluster(Evidence evidence, Cluster cluster) throws Exception {
    for (String command : List.of("compare", "txns")) {
      ask(evidence, command, "", List.of(FETCHED, cluster.bootstrapServers(), "--topic=*"));
    }
  }

  void aboutStart(Evidence evidence, Cluster cluster) throws Exception {
    List<Object> words =
        new ArrayList<>(
            List.of(cluster.node(evidence.stopped()).home(), FETCHED, cluster.bootstrapServers()));
    if (ask(evidence, "start", "", words).asksForController()) {
      words.addAll(List.of(Run.CONTROLLER, cluster.controllerAddress()));
      ask(evidence, "start", "-with-controller", words);
    }
  }

  void compare(Evidence evidence, String topic, List<?> source) throws Exception {
    ask(
        evidence,
        "compare",
        "",
        Stream.concat(source.stream(), Stream.of("--topic=" + topic)).toList());
  }

  /** Runs that watch the same topics in the same way share their state file. */
  void watch(Evidence evidence, String topics, List<String> source) throws Exception {
    String name = evidence.name() + "-watch";
    Path state =
        Files.createDirectories(folder)
            .resolve((evidence.way() + " " + topics).replaceAll("\\W+", "-") + ".state");
    List<String> words = new ArrayList<>(List.of("watch", "--topic=" + topics, "--state=" + state));
    words.addAll(source);
    table.add(name, new WatchRun().of(evidence, words, folder.resolve(name + ".txt")));
  }

  private Run ask(Evidence evidence, String command, String suffix, List<?> arguments)
      throws Exception {
    String name = evidence.name() + "-" + command + suffix;
    Path json = Files.createDirectories(folder).resolve(name + ".json");
    Files.deleteIfExists(json);
    List<String> words = new ArrayList<>(List.of(command));
    arguments.forEach(each -> words.add(each.toString()));
    LoadedLogdiff.Answer answer =
        logdiff.run(Stream.concat(words.stream(), Stream.of("--json", json)).toArray());
    Files.writeString(
        folder.resolve(name + ".txt"),
        "$ logdiff " + String.join(" ", words) + "\n" + answer.text());
    JsonNode report =
        Files.exists(json) ? new ObjectMapper().readTree(json.toFile()) : MissingNode.getInstance();
    Run run = new Run(evidence, words, answer.status(), answer.text(), report);
    table.add(name, run);
    if (run.asksWhetherRunning() || run.asksAboutStart()) {
      String truth = evidence.truth() == Evidence.Truth.LOSS ? "down" : "running";
      ask(
          evidence,
          command,
          suffix + "-answered",
          Stream.concat(arguments.stream(), Stream.of(Run.BROKERS_WERE, truth)).toList());
    }
    return run;
  }
}
