package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.cli.command.Build;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The Deployment in the folder {@code deploy} must fit the program. */
class DeploymentTest {
  private static final String CONTAINER = "/spec/template/spec/containers/0";

  @Test
  void theKustomizationHasAllManifests() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("deploy"))) {
      assertEquals(
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.matches("(?!alerts|kustomization|Chart|values).*\\.yaml"))
              .collect(Collectors.toSet()),
          Set.copyOf(texts(manifest("kustomization").get("resources"))));
    }
  }

  @Test
  void theChartAndTheImageHaveTheVersionOfTheProgram() throws IOException {
    String version = Build.current().version().replace("+unreleased", "");
    assertEquals(version, manifest("Chart").get("version").asString());
    assertEquals(version, manifest("Chart").get("appVersion").asString());
    assertEquals(version, manifest("kustomization").at("/images/0/newTag").asString());
  }

  /** The root file system is read-only, and a second watch would be refused. */
  @Test
  void oneProcessWritesToTheStateVolume() throws IOException {
    JsonNode watch = manifest("watch");
    assertEquals("watch", parsed().name());
    assertEquals(mountPath(watch.at(CONTAINER), "state"), Path.of(value("--state")).getParent());
    assertEquals(1, watch.at("/spec/replicas").asInt());
    assertEquals("Recreate", watch.at("/spec/strategy/type").asString());
  }

  @Test
  void prometheusAndTheProbesReachTheServer() throws IOException {
    JsonNode watch = manifest("watch");
    JsonNode port = watch.at(CONTAINER + "/ports/0");
    assertEquals("0.0.0.0:" + port.get("containerPort"), value("--listen"));
    assertEquals(
        port.get("containerPort").asString(),
        watch.at("/spec/template/metadata/annotations").get("prometheus.io/port").asString());
    for (String probe : List.of("/startupProbe", "/livenessProbe")) {
      assertEquals(port.get("name"), watch.at(CONTAINER + probe + "/httpGet/port"));
      assertEquals("/healthz", watch.at(CONTAINER + probe + "/httpGet/path").asString());
    }
  }

  private static String value(String option) throws IOException {
    return parsed().findOption(option).originalStringValues().get(0);
  }

  /** The container's command, with the variables replaced as Kubernetes replaces them. */
  private static CommandSpec parsed() throws IOException {
    List<String> words = texts(manifest("watch").at(CONTAINER + "/args"));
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
      if (mount.get("name").asString().equals(volume)) {
        return Path.of(mount.get("mountPath").asString());
      }
    }
    throw new AssertionError("the volume " + volume + " is not mounted");
  }

  private static List<String> texts(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(element -> texts.add(element.asString()));
    return texts;
  }

  private static JsonNode manifest(String name) throws IOException {
    Object document = new Yaml().load(Files.readString(Path.of("deploy", name + ".yaml")));
    return new ObjectMapper().valueToTree(document);
  }
}
