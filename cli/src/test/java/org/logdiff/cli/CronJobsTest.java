package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.command.ExitStatus;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The CronJobs in the folder {@code deploy} must fit the program and each other. */
class CronJobsTest {
  private static final String JOB = "/spec/jobTemplate/spec";
  private static final String CONTAINER = "/template/spec/containers/0";

  @ParameterizedTest
  @CsvSource({"compare, --budget", "risk, --metadata-only"})
  void theCommandLineParses(String job, String option) throws IOException {
    assertTrue(parsed(job).commandLine().getParseResult().hasMatchedOption(option));
  }

  @Test
  void bothJobsShareTheStateFileAndHaveTheirOwnMetrics() throws IOException {
    assertEquals(file("compare", "--state"), file("risk", "--state"));
    assertFalse(file("compare", "--metrics").equals(file("risk", "--metrics")));
  }

  /** The root file system is read-only. */
  @ParameterizedTest
  @ValueSource(strings = {"compare", "risk"})
  void everyFileIsWrittenToTheVolumeThatTheExporterReads(String job) throws IOException {
    JsonNode exporter = manifest("metrics").at("/spec" + CONTAINER);
    Path volume = mountPath(manifest(job + "-cronjob").at(JOB + CONTAINER), "state");
    assertEquals(volume, file(job, "--state").getParent());
    assertEquals(volume, file(job, "--metrics").getParent());
    assertTrue(file(job, "--metrics").toString().endsWith(".prom"));
    assertTrue(
        texts(exporter.get("args"))
            .contains("--collector.textfile.directory=" + mountPath(exporter, "state")));
  }

  @Test
  void noExitStatusRepeatsARun() throws IOException {
    assertEquals(0, manifest("risk-cronjob").at(JOB + "/backoffLimit").asInt(-1));
    JsonNode rule = manifest("compare-cronjob").at(JOB + "/podFailurePolicy/rules/1");
    assertEquals("FailJob", rule.get("action").asText());
    for (ExitStatus status : ExitStatus.values()) {
      assertEquals(
          status != ExitStatus.CLEAN,
          texts(rule.at("/onExitCodes/values")).contains(Integer.toString(status.code())));
    }
  }

  private static Path file(String job, String option) throws IOException {
    return Path.of(parsed(job).findOption(option).originalStringValues().get(0));
  }

  /** The job's command, with the variables replaced as Kubernetes replaces them. */
  private static CommandSpec parsed(String job) throws IOException {
    List<String> words = texts(manifest(job + "-cronjob").at(JOB + CONTAINER + "/args"));
    for (String literal : texts(manifest("kustomization").at("/configMapGenerator/0/literals"))) {
      String[] variable = literal.split("=", 2);
      words.replaceAll(word -> word.replace("$(" + variable[0] + ")", variable[1]));
    }
    assertFalse(words.toString().contains("$("), words.toString());
    String[] arguments = words.toArray(String[]::new);
    List<CommandLine> commands =
        CommandTree.of(new TestConsole().console, arguments)
            .parseArgs(arguments)
            .asCommandLineList();
    return commands.get(commands.size() - 1).getCommandSpec();
  }

  private static Path mountPath(JsonNode container, String volume) {
    for (JsonNode mount : container.get("volumeMounts")) {
      if (mount.get("name").asText().equals(volume)) {
        return Path.of(mount.get("mountPath").asText());
      }
    }
    throw new AssertionError("the volume " + volume + " is not mounted");
  }

  private static List<String> texts(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(element -> texts.add(element.asText()));
    return texts;
  }

  private static JsonNode manifest(String name) throws IOException {
    Object document = new Yaml().load(Files.readString(Path.of("deploy", name + ".yaml")));
    return new ObjectMapper().valueToTree(document);
  }
}
