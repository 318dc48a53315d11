package org.logdiff.brokers.stage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.logdiff.brokers.cluster.Cluster;

/**
 * What logdiff says of foo-0 on all brokers, and what to do. It is run as its users run it, by its
 * launcher: {@code -Dlogdiff.launcher=FILE}.
 *
 * @param script the remedy script
 */
public record Diagnosis(JsonNode partition, Path script) {

  /** Of the brokers' directories as they are, running or not. */
  static Diagnosis of(Cluster cluster, Path directory) throws IOException, InterruptedException {
    String launcher = System.getProperty("logdiff.launcher");
    if (launcher == null) {
      throw new IllegalStateException("no -Dlogdiff.launcher; run tools/capture-samples");
    }
    Path json = Files.createDirectories(directory).resolve("evidence.json");
    Path script = directory.resolve("remedy.sh");
    List<String> command = new ArrayList<>(List.of(launcher));
    cluster.brokers().forEach(broker -> command.add(broker.home().toString()));
    command.addAll(List.of("--partition", "foo-0"));
    command.addAll(List.of("--json", json.toString(), "--remedy-script", script.toString()));
    Path said = directory.resolve("said.txt");
    new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(said.toFile())
        .start()
        .waitFor();
    JsonNode partitions = new ObjectMapper().readTree(json.toFile()).path("partitions");
    if (partitions.size() != 1) {
      throw new IOException("logdiff compared nothing: " + Files.readString(said));
    }
    return new Diagnosis(partitions.get(0), script);
  }

  /** The kinds of its findings. */
  public List<String> findings() {
    return StreamSupport.stream(partition.path("findings").spliterator(), false)
        .map(finding -> finding.path("id").asText())
        .toList();
  }

  /**
   * The commands of the remedy's one action whose title begins so, in order.
   *
   * @throws IllegalStateException if there is none
   */
  public List<String> commands(String title) {
    for (JsonNode action : partition.path("remedy").path("actions")) {
      if (action.path("title").asText().startsWith(title)) {
        return StreamSupport.stream(action.path("steps").spliterator(), false)
            .map(step -> step.path("command").asText(null))
            .filter(command -> command != null)
            .toList();
      }
    }
    throw new IllegalStateException("nothing to do that begins with: " + title);
  }
}
