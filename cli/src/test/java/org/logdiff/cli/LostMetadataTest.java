package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.format.batch.RecordBatchHeader;
import tools.jackson.databind.JsonNode;

/** What is told of nodes whose metadata is lost, on the states that whole nodes were started on. */
class LostMetadataTest {
  private static final Path STATES = Path.of("samples", "quorums");
  private static final String METADATA = "__cluster_metadata-0";

  @TempDir Path folder;

  static List<Path> states() throws IOException {
    try (Stream<Path> files = Files.walk(STATES, 3)) {
      return files.filter(file -> file.endsWith("truth.properties")).map(Path::getParent).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("states")
  void tellsWhatWholeNodesDid(Path state) throws IOException {
    Properties truth = new Properties();
    truth.load(new StringReader(Files.readString(state.resolve("truth.properties"))));
    JsonNode started = start(state, truth.getProperty("node"), truth.getProperty("options", ""));
    List<String> ids = started.findValuesAsString("id");
    String answer = started.path("answer").asString();
    assertEquals(truth.get("said"), answer.equals("not-safe") ? String.join(",", ids) : answer);
  }

  @Test
  void theComparisonTellsOfAFormattedControllerAndRebuildsNothing() throws IOException {
    Path state = STATES.resolve("4.4/controller-formatted");
    JsonNode compared = JsonRun.of(state.resolve("kafka1"), state.resolve("controller100"));
    assertEquals(List.of("quorum-loses-metadata"), compared.findValuesAsString("id"));
    assertFalse(compared.toString().contains("out of the log dir"));
  }

  @Test
  void theComparisonTellsWhoseLogIsTheLatestAndWhoCanBeElected() throws IOException {
    Path state = STATES.resolve("4.4/controller-formatted");
    JsonNode quorum =
        JsonRun.of(state.resolve("kafka1"), state.resolve("controller100")).findValue("quorum");
    assertEquals(List.of("kafka1", "controller100"), quorum.findValuesAsString("name"));
    assertEquals(List.of("true", "false"), quorum.findValuesAsString("latest"));
    assertEquals(List.of("false", "true"), quorum.findValuesAsString("electable"));
  }

  @Test
  void theDefaultScreensTellItToo() {
    Path state = STATES.resolve("4.4/controller-formatted");
    String broker = state.resolve("kafka1").toString();
    String controller = state.resolve("controller100").toString();
    for (String screen :
        List.of(screen(broker, controller), screen("start", broker, "--beside", controller))) {
      assertTrue(screen.contains("The latest metadata log is on broker 1 (epoch"), screen);
      assertTrue(screen.contains("Can be elected: node 100."), screen);
    }
  }

  private static String screen(String... arguments) {
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, arguments);
    return test.out();
  }

  @ParameterizedTest
  @CsvSource({"4.4/controller-formatted, undetermined", "3.9/sound-static, safe"})
  void aControllerAloneIsSafeOnlyIfItKnowsABroker(String state, String answer) throws IOException {
    Path controller = STATES.resolve(state).resolve("controller100");
    assertEquals(answer, JsonRun.of("start", controller).path("answer").asString());
  }

  @Test
  void aVoterThatWasFetchedFromHasNotLostItsMetadataLog() throws IOException {
    Path state = copy("3.9/sound-static");
    Path voter = state.resolve("controller100");
    Files.move(voter.resolve(METADATA), folder.resolve("kept"));
    assertEquals("not-safe", start(state, "kafka1").path("answer").asString());

    FetchManifest fetched =
        new FetchManifest(
            1, "id", 100, 0, Map.of(), Map.of(), Map.of(), List.of(), null, null, null, List.of());
    Files.write(voter.resolve(FetchManifest.FILE_NAME), fetched.toJson());
    JsonNode started = start(state, "kafka1");
    assertEquals("safe", started.path("answer").asString());
    assertTrue(started.path("notExamined").toString().contains("the KRaft quorum"));
  }

  @Test
  void slimCopiesTellOfItToo() throws IOException {
    Path state = STATES.resolve("4.4/controller-formatted");
    List<Path> slim =
        SlimRuns.collect(List.of(state.resolve("kafka1"), state.resolve("controller100")), folder);
    assertEquals(
        List.of("quorum-loses-metadata"),
        JsonRun.of("start", slim.get(0), "--beside", slim.get(1)).findValuesAsString("id"));
  }

  @Test
  void theAdviceNamesTheIdsThatWholeNodesNeeded() throws IOException {
    Path state = STATES.resolve("4.4/controller-of-new-cluster");
    String clusterId =
        Files.readAllLines(state.resolve("kafka1/meta.properties")).stream()
            .filter(line -> line.startsWith("cluster.id"))
            .findAny()
            .orElseThrow();
    String remedy = start(state, "kafka1").findValue("remedy").toString();
    assertTrue(remedy.contains(clusterId + " on node 100"), remedy);
    assertTrue(remedy.contains("with those of " + state.resolve("kafka1/" + METADATA)), remedy);
  }

  @Test
  void aSoleVoterFromAnOldBackupLosesTopicsUnlessTheBrokerWasRunning() throws IOException {
    Path state = copy("3.9/sound-dynamic");
    Path metadata = state.resolve("controller100/" + METADATA);
    for (Path file : files(metadata)) {
      if (file.toString().matches(".*(snapshot|index|1.checkpoint)")) {
        Files.delete(file);
      }
    }
    Path log = metadata.resolve("0".repeat(20) + ".log");
    byte[] bytes = Files.readAllBytes(log);
    Files.write(log, Arrays.copyOf(bytes, RecordBatchHeader.read(bytes, 0).sizeBytes()));
    assertEquals(List.of("quorum-loses-metadata"), start(state, "kafka1").findValuesAsString("id"));
    Files.delete(state.resolve("kafka1/.kafka_cleanshutdown"));
    assertEquals("undetermined", start(state, "kafka1").path("answer").asString());
  }

  @Test
  void aBrokerWithoutItsMetadataLogIsSafeOnlyBesideAVoterThatHasIt() throws IOException {
    Path state = copy("3.9/sound-dynamic");
    Files.move(state.resolve("kafka1/" + METADATA), folder.resolve("kept"));
    JsonNode alone = JsonRun.of("start", state.resolve("kafka1"));
    assertEquals("undetermined", alone.path("answer").asString());
    assertTrue(alone.toString().contains("orders-0: 20 records"));
    assertEquals("safe", start(state, "kafka1").path("answer").asString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "controller.quorum.voters=1@a:9093 | not-safe",
        "KAFKA_CONTROLLER_QUORUM_VOTERS: '1@a:9093' | not-safe",
        "controller.quorum.voters=1@a:9093;log.dirs=/data;metadata.log.dir=/data/ | not-safe",
        "controller.quorum.voters=1@a:9093;log.dirs=/data;metadata.log.dir=/meta | undetermined",
        "controller.quorum.voters=1@a:9093;log.dirs=/one,/two | undetermined",
        "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093 | undetermined",
        "controller.quorum.voters=100@a:9093 | undetermined",
        "controller.quorum.voters=${VOTERS} | undetermined"
      })
  void theSettingsDecideWhetherTheDirectoriesAreAllThatIsLeft(String settings, String answer)
      throws IOException {
    Path file = Files.writeString(folder.resolve("server.properties"), settings.replace(';', '\n'));
    JsonNode started =
        JsonRun.of("start", STATES.resolve("4.4/metadata-removed/kafka1"), "--config", file);
    assertEquals(answer, started.path("answer").asString());
    assertTrue(started.findValue("summary").asString().contains("20 records of orders"));
  }

  @Test
  void aSoleVoterThatHasOnlyItsQuorumStateLosesItsTopics() throws IOException {
    Path state = copy("4.4/all-stray");
    for (Path file : files(state.resolve("kafka1/" + METADATA))) {
      if (!file.endsWith("quorum-state")) {
        Files.delete(file);
      }
    }
    Path logDir = state.resolve("kafka1");
    Files.move(logDir.resolve("orders-0"), folder.resolve("empty"));
    Files.move(
        files(logDir).stream()
            .filter(each -> each.toString().endsWith("-stray"))
            .findAny()
            .orElseThrow(),
        logDir.resolve("orders-0"));
    assertEquals(List.of("start-loses-records"), start(state, "kafka1").findValuesAsString("id"));
  }

  @Test
  void checkCountsWhatIsStrayOrAboutToBeDeleted() throws IOException {
    for (String name : List.of("all-stray", "deleted-topic")) {
      JsonNode checked = JsonRun.of("check", STATES.resolve("4.4/" + name + "/kafka1"));
      assertEquals(List.of("error"), checked.findValuesAsString("severity"), name);
      assertTrue(checked.findValue("summary").asString().contains("20 records of orders"), name);
    }
  }

  @Test
  void anOlderReleaseCannotReadTheMetadata() throws IOException {
    Path controller = STATES.resolve("4.4/other-cluster-id/controller100");
    assertEquals(
        "safe", JsonRun.of("start", controller, "--release=4.4.0").path("answer").asString());
    assertEquals(
        List.of("broker-does-not-start"),
        JsonRun.of("start", controller, "--release=4.2").findValuesAsString("id"));
  }

  @Test
  void aCutSnapshotAndAVotersLostEndAreErrors() throws IOException {
    Path state = copy("3.9/sound-dynamic");
    for (String node : List.of("kafka1", "controller100")) {
      String ending = node.equals("kafka1") ? ".checkpoint" : ".log";
      Path file =
          files(state.resolve(node).resolve(METADATA)).stream()
              .filter(each -> each.toString().endsWith(ending))
              .max(Path::compareTo)
              .orElseThrow();
      byte[] bytes = Files.readAllBytes(file);
      Files.write(file, Arrays.copyOf(bytes, RecordBatchHeader.read(bytes, 0).sizeBytes()));
      assertEquals(
          List.of("start-loses-records"),
          JsonRun.of("start", state.resolve(node)).findValuesAsString("id"),
          node);
    }
  }

  private static JsonNode start(Path state, String node) throws IOException {
    return start(state, node, "");
  }

  private static JsonNode start(Path state, String node, String options) throws IOException {
    List<Object> words = new ArrayList<>(List.of("start", state.resolve(node)));
    Stream.of(options.split(" ")).filter(word -> !word.isEmpty()).forEach(words::add);
    for (Path other : files(state)) {
      if (Files.isDirectory(other) && !other.endsWith(node)) {
        words.addAll(List.of("--beside", other));
      }
    }
    return JsonRun.of(words.toArray());
  }

  private Path copy(String name) throws IOException {
    Path source = STATES.resolve(name);
    Path target = folder.resolve("state");
    try (Stream<Path> all = Files.walk(source)) {
      for (Path path : all.toList()) {
        Files.copy(path, target.resolve(source.relativize(path)));
      }
    }
    return target;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.toList();
    }
  }
}
