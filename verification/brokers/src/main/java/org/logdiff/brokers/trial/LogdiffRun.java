package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One run of logdiff by its launcher, {@code -Dlogdiff.launcher=FILE}.
 *
 * @param text standard output and standard error
 * @param json what it has written to {@code NAME.json}; missing if nothing
 */
record LogdiffRun(int status, String text, JsonNode json) {
  /** Keeps what it prints in {@code NAME.txt}, in the directory that it runs in. */
  static LogdiffRun of(Path directory, String name, String jvmOptions, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("logdiff.launcher")));
    command.addAll(arguments);
    Path printed = directory.resolve(name + ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(printed.toFile());
    builder.environment().put("LOGDIFF_OPTS", jvmOptions);
    Process process = builder.start();
    if (!process.waitFor(60, TimeUnit.MINUTES)) {
      process.destroyForcibly();
      throw new IOException("logdiff did not end: " + arguments);
    }
    Path json = directory.resolve(name + ".json");
    return new LogdiffRun(
        process.exitValue(),
        Files.readString(printed),
        Files.exists(json)
            ? new ObjectMapper().readTree(json.toFile())
            : MissingNode.getInstance());
  }

  /** Errors and warnings, each as "ID on REPLICA". */
  List<String> findings() {
    List<String> findings = new ArrayList<>();
    for (JsonNode partition : json.path("partitions")) {
      for (JsonNode finding : partition.path("findings")) {
        if (!finding.path("severity").asText().equals("info")) {
          findings.add(finding.path("id").asText() + " on " + finding.path("replica").asText());
        }
      }
    }
    return findings;
  }
}
