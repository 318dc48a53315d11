package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Helm renders the chart in the folder {@code deploy}. */
class HelmChartTest {
  private static final String REQUIRED =
      "image.repository=logdiff,kafka.bootstrapServer=kafka:9093";
  private static final String ALL_RESOURCES =
      "podMonitor.enabled=true,prometheusRule.enabled=true,dashboard.enabled=true";
  private static final String DEPLOYMENT = "Deployment orders-logdiff";
  private static final String POD = "/spec/template/spec";
  private static final Pattern PATH_OF_SETTING = Pattern.compile("/etc/kafka/\\w+");

  @TempDir Path folder;

  @BeforeAll
  static void needsHelm() {
    InstalledTool.assume("helm");
  }

  @Test
  void helmFindsNothingWrong() throws Exception {
    run(0, "helm", "lint", "--strict", "deploy", "--set=" + REQUIRED + "," + ALL_RESOURCES);
  }

  @Test
  @Tag(Effort.SLOW)
  void theValuesOfEarlierReleasesAreTaken() throws Exception {
    try (Stream<Path> releases = Files.list(Released.folder())) {
      List<Path> files =
          releases.map(release -> release.resolve("values.yaml")).filter(Files::exists).toList();
      assertFalse(files.isEmpty());
      for (Path values : files) {
        String rendered =
            run(0, "helm", "template", "deploy", "--values=" + values, "--set=" + REQUIRED);
        assertTrue(rendered.contains("--bootstrap-server=kafka:9093"), rendered);
      }
    }
  }

  @Test
  void thePlainManifestsComeFromTheChart() throws Exception {
    run(0, "tools/render-manifests", folder.toString());
    for (String name : List.of("state.yaml", "watch.yaml")) {
      assertEquals(
          tree(Files.readString(folder.resolve(name))),
          tree(Files.readString(Path.of("deploy", name))),
          "run tools/render-manifests");
    }
  }

  @Test
  void watchTakesTheArgumentsAndFindsItsFiles() throws Exception {
    Map<String, JsonNode> all =
        render(
            "budget=200Gi,externalUrl=https://example.com/a,known={2df81bbd3c2c4a8ba42d37fe},extraArgs={--topic=a*}");
    JsonNode container = all.get(DEPLOYMENT).at(POD + "/containers/0");
    String[] words =
        container.get("args").valueStream().map(JsonNode::asString).toArray(String[]::new);
    var given = CommandTree.of(new TestConsole().console, words).parseArgs(words).subcommand();
    assertEquals("orders", given.matchedOptionValue("--run-name", ""));
    for (String option : List.of("--known", "--command-config")) {
      Path file = Path.of(given.matchedOption(option).originalStringValues().get(0));
      JsonNode volume = volumeAt(all, file.getParent().toString());
      JsonNode files = all.get("ConfigMap " + volume.at("/configMap/name").asString()).get("data");
      assertTrue(files.has(file.getFileName().toString()), option);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "budget=1G | | ",
        "kafka.caSecret=ca | SSL | ca",
        "kafka.caSecret=ca,kafka.userSecret=user | SSL | ca user",
        "kafka.caSecret=ca,kafka.userSecret=user,kafka.authentication=scram-sha-512 | SASL_SSL | ca user",
        "kafka.userSecret=user,kafka.authentication=scram-sha-512 | SASL_PLAINTEXT | user",
        "kafka.caSecret=ca,kafka.properties.security\\.protocol=SASL_SSL | SASL_SSL | ca",
      })
  void theClientsSettingsNameMountedSecrets(String values, String protocol, String secrets)
      throws Exception {
    Map<String, JsonNode> all = render(values);
    String text =
        all.get("ConfigMap orders-logdiff-client").at("/data/client.properties").asString();
    Properties settings = new Properties();
    settings.load(new StringReader(text));
    assertEquals(protocol, settings.get("security.protocol"));
    assertEquals(
        secrets == null ? List.of() : List.of(secrets.split(" ")),
        PATH_OF_SETTING
            .matcher(text)
            .results()
            .map(path -> volumeAt(all, path.group()).at("/secret/secretName").asString())
            .distinct()
            .sorted()
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kafka.bootstrapServer= | set kafka.bootstrapServer",
        "image.repository= | set image.repository",
        "kafka.bootstrapServers=kafka:9092 | bootstrapServers",
        "kafka.authentication=plain | authentication",
        "budget=1.5T | budget",
        "budget=0G | budget",
        "compareAt=24:00 | compareAt",
        "kafka.userSecret=user,repair.image=kafka | set repair.userSecret",
        "kafka.propertiesSecret=all,kafka.userSecret=user | excludes",
      })
  @Tag(Effort.SLOW)
  void aMistakeInTheValuesIsNamed(String values, String words) throws Exception {
    String printed = run(1, "helm", "template", "deploy", "--set=" + REQUIRED + "," + values);
    assertTrue(printed.contains(words), printed);
  }

  @Test
  void theRepairPodIsStoppedAndHasItsOwnUser() throws Exception {
    Map<String, JsonNode> all =
        render(
            "kafka.caSecret=ca,kafka.userSecret=reader,repair.image=kafka,repair.userSecret=writer,initContainers[0].name=plugins");
    JsonNode watch = all.get(DEPLOYMENT).at(POD);
    JsonNode repair =
        all.get(
            "StatefulSet "
                + with(watch.at("/containers/0/env"), "name", "LOGDIFF_REPAIR_STATEFULSET")
                    .get("value")
                    .asString());
    assertEquals("0", repair.at("/spec/replicas").asString());
    assertEquals(List.of("ca", "writer"), repair.findValuesAsString("secretName"));
    assertEquals(List.of("ca", "reader"), watch.findValuesAsString("secretName"));
    assertEquals("plugins", watch.at("/initContainers/0/name").asString());
    assertEquals("plugins", repair.at(POD + "/initContainers/1/name").asString());
  }

  @Test
  void theTestAlertTakesTheRouteOfTheRealOnes() throws Exception {
    JsonNode rule =
        render(
                "prometheusRule.testAlert=true,prometheusRule.labels.release=monitoring,prometheusRule.alertLabels.team=kafka")
            .get("PrometheusRule orders-logdiff-test");
    assertEquals("monitoring", rule.at("/metadata/labels/release").asString());
    assertEquals(
        tree("{severity: critical, team: kafka}"), rule.at("/spec/groups/0/rules/0/labels"));
  }

  @Test
  void theOperatorGetsThePodAndTheRules() throws Exception {
    Map<String, JsonNode> all = render(ALL_RESOURCES);
    JsonNode pod = all.get(DEPLOYMENT).at("/spec/template");
    JsonNode monitor = all.get("PodMonitor orders-logdiff").get("spec");
    assertEquals(pod.at("/metadata/labels"), monitor.at("/selector/matchLabels"));
    assertEquals(
        pod.at("/spec/containers/0/ports/0/name"), monitor.at("/podMetricsEndpoints/0/port"));
    assertFalse(pod.toString().contains("prometheus.io/scrape"), "it would be scraped twice");
    assertEquals(
        tree(Files.readString(Path.of("deploy/alerts.yaml"))),
        all.get("PrometheusRule orders-logdiff").get("spec"));
    assertEquals(
        Files.readString(Path.of("deploy/dashboard.json")).strip(),
        all.get("ConfigMap orders-logdiff-dashboard").at("/data/logdiff.json").asString().strip());
  }

  @Test
  void theChartOfAReleaseKnowsItsImageAndItsManual() throws Exception {
    run(
        0,
        "tools/package-chart",
        folder.toString(),
        "example.com/logdiff",
        "https://example.com/docs/");
    String version = tree(Files.readString(Path.of("deploy/Chart.yaml"))).get("version").asString();
    Map<String, JsonNode> all =
        render(
            folder.resolve("logdiff-" + version + ".tgz").toString(),
            "kafka.bootstrapServer=kafka:9092,prometheusRule.enabled=true,prometheusRule.alertLabels.team=kafka");
    assertEquals(
        "example.com/logdiff:" + version,
        all.get(DEPLOYMENT).at(POD + "/containers/0/image").asString());
    JsonNode rules = all.get("PrometheusRule orders-logdiff");
    List<String> runbooks = rules.findValuesAsString("runbook_url");
    assertTrue(
        runbooks.stream().allMatch(url -> url.startsWith("https://example.com/docs/reference/")));
    assertEquals(
        runbooks,
        tree(Files.readString(folder.resolve("alerts.yaml"))).findValuesAsString("runbook_url"));
    assertEquals(Set.of("kafka"), Set.copyOf(rules.findValuesAsString("team")));
    assertEquals(runbooks.size(), rules.findValues("team").size());
  }

  private static JsonNode volumeAt(Map<String, JsonNode> all, String path) {
    JsonNode pod = all.get(DEPLOYMENT).at(POD);
    JsonNode mount = with(pod.at("/containers/0/volumeMounts"), "mountPath", path);
    return with(pod.get("volumes"), "name", mount.get("name").asString());
  }

  private static JsonNode with(JsonNode array, String field, String value) {
    return array
        .valueStream()
        .filter(each -> each.get(field).asString().equals(value))
        .findAny()
        .orElseThrow(() -> new AssertionError(value + " is not in " + array));
  }

  private static Map<String, JsonNode> render(String values) throws Exception {
    return render("deploy", REQUIRED + "," + values);
  }

  /** The resources of the release "orders", by kind and name. */
  private static Map<String, JsonNode> render(String chart, String values) throws Exception {
    Map<String, JsonNode> all = new HashMap<>();
    for (Object document :
        new Yaml().loadAll(run(0, "helm", "template", "orders", chart, "--set=" + values))) {
      JsonNode resource = new ObjectMapper().valueToTree(document);
      all.put(
          resource.path("kind").asString() + " " + resource.at("/metadata/name").asString(),
          resource);
    }
    return all;
  }

  private static JsonNode tree(String yaml) {
    Object document = new Yaml().load(yaml);
    return new ObjectMapper().valueToTree(document);
  }

  private static String run(int status, String... command) throws Exception {
    return InstalledTool.run(status, new ProcessBuilder(command));
  }
}
