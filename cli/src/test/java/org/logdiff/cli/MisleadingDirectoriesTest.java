package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A directory's name reads like another broker's id. In each sample, broker 2 is wrong. */
class MisleadingDirectoriesTest {
  private static final String ZOOKEEPER = "lost-tombstone-and-abort-zookeeper";

  @TempDir Path folder;

  @Test
  void aCorrectReplicaDoesNotShareTheBlame() throws IOException {
    List<Path> brokers = copies("lost-tombstone", "broker 2", "broker 3", "broker 4");
    dropIds(brokers.subList(0, 1));
    JsonNode partition = json(brokers, "-p", "foo-0").at("/partitions/0");
    assertEquals("[\"broker 3\"]", partition.get("wrong").toString());
    assertEquals("[\"broker 4\",\"broker 2\"]", partition.get("right").toString());
    assertSays("broker 2 (directory \"broker 3\")", brokers, "-p", "foo-0");
  }

  @Test
  void aPlanDoesNotTakeTheNameForANodeId() throws IOException {
    List<Path> brokers = copies("lost-tombstone", "node 2", "node 3", "node 4");
    dropIds(brokers);
    String text = assertSays("Rebuild foo-0 on directory \"node 3\"", brokers, "-p", "foo-0");
    assertFalse(text.contains("roker 3"), text);
  }

  @Test
  void theShellKeepsTheNameAsAPathAndInItsEvidence() throws IOException {
    List<Path> brokers = copies("lost-tombstone", "broker 2", "broker 3", "broker 4");
    for (String command : List.of("compare -p foo-0", "cd 'broker 3/foo-0'; findings")) {
      Path report = folder.resolve(command.length() + ".json");
      assertSays(
          "broker 2 (directory \"broker 3\")",
          "shell",
          brokers,
          "-c",
          command + "; export " + report);
      JsonNode document = new ObjectMapper().readTree(report.toFile());
      assertEquals(
          List.of("broker 3"),
          document
              .path("partitions")
              .valueStream()
              .filter(each -> each.path("partition").asString().equals("foo-0"))
              .map(each -> each.at("/wrong/0").asString())
              .toList());
      SlimRuns.Run verified = SlimRuns.run("verify-evidence", report, brokers);
      assertEquals(0, verified.status(), verified.toString());
    }
  }

  @Test
  void theShellTakesTwoWordsAsANodeIdAndOneAsADirectory() throws IOException {
    List<Path> brokers = copies("lost-tombstone", "broker 2", "broker 3", "broker 4");
    assertSays("broker 3> exit", "shell", brokers, "--echo", "-c", "cd broker 2", "-c", "exit");
    assertSays("broker 2> exit", "shell", brokers, "--echo", "-c", "cd 'broker 2'", "-c", "exit");
    assertEquals(2, SlimRuns.run("shell", brokers, "-c", "cd broker 4").status());
  }

  @Test
  void theRowsOfAFleetKeepTheName() throws IOException {
    copies("lost-tombstone", "broker 2", "broker 3", "broker 4");
    Path results = folder.resolve("results");
    assertSays("Broker 2 (cluster/broker 3)", "fleet", folder.resolve("fleet"), "--out", results);
    String rows = Files.readString(results.resolve("clusters/cluster.jsonl"));
    assertTrue(
        rows.contains("\"wrong\":[\"broker 3\"]") && rows.contains("\"replica\":\"broker 3\""),
        rows);
  }

  @Test
  void theLibraryKeepsTheName() throws IOException {
    ComparisonRequest.Builder request = ComparisonRequest.builder().partition("foo-0");
    copies("lost-tombstone", "broker 2", "broker 3", "broker 4").forEach(request::broker);
    assertEquals(
        "broker 3",
        Comparison.run(request.build(), Progress.NONE)
            .partitions()
            .get(0)
            .findings()
            .get(0)
            .replica());
  }

  @Test
  void theLibraryGivesTheNodeIdOnRequest() throws IOException {
    ComparisonRequest.Builder request =
        ComparisonRequest.builder().partition("foo-0").brokersByNodeId(true);
    copies("lost-tombstone", "broker 2", "broker 3", "broker 4").forEach(request::broker);
    Finding finding =
        Comparison.run(request.build(), Progress.NONE).partitions().get(0).findings().get(0);
    assertEquals("broker 2", finding.replica());
    assertTrue(finding.summary().startsWith("broker 2 lacks"), finding::summary);
  }

  @Test
  void awayRefusesANameThatFitsTwoBrokers() throws IOException {
    List<Path> brokers = copies(ZOOKEEPER, "broker 2", "broker 3");
    String text =
        assertSays(
            "--away was ignored; use a node id, or one of 1, 2",
            brokers,
            "--no-unclean-election",
            "--away",
            "broker 2");
    assertFalse(text.contains("Broker 1 missed"), text);
    assertEquals("[\"broker 2\"]", correctIfAway(brokers, "broker 3"));
  }

  @Test
  void theAnswerThatIsShownMeansTheDirectory() throws IOException {
    List<Path> brokers = copies(ZOOKEEPER, "0", "1");
    dropIds(brokers.subList(1, 2));
    assertSays("If the answers name just directory \"1\"", brokers);
    assertEquals("[\"0\"]", correctIfAway(brokers, "directory \"1\""));
  }

  @Test
  void evidenceFromTheCoordinatorNamesItsBroker() throws IOException {
    List<Path> brokers = copies("two-late-replicas", "h1/data", "h2/data", "h3/data");
    List<String> names =
        json("check", brokers).findValues("replica").stream()
            .filter(JsonNode::isString)
            .map(JsonNode::asString)
            .toList();
    assertTrue(names.contains("h2/data") && !names.contains("data"), names.toString());
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef");
    assertFalse(json("check", brokers, "--redact", secret).toString().contains("data/"));
  }

  /** As salvage and export open them. */
  @Test
  void logDirsOfOneNameThatAreOpenedOneByOneGetDifferentIds() throws IOException {
    List<Path> brokers = copies("lost-tombstone", "h1/data", "h2/data", "h3/data");
    dropIds(brokers);
    BrokerNames names = BrokerNames.byNodeId(false);
    try (EvidenceView view = new EvidenceView()) {
      for (int round = 0; round < 2; round++) {
        assertEquals(
            List.of("data", brokers.get(1).toString(), brokers.get(2).toString()),
            brokers.stream().map(own -> names.ofOne(view, List.of(own), "data")).toList());
      }
    }
  }

  private static String correctIfAway(List<Path> brokers, String away) throws IOException {
    return json(brokers, "-p", "foo-0", "--no-unclean-election", "--away", away)
        .at("/partitions/0/right")
        .toString();
  }

  private static JsonNode json(Object... words) throws IOException {
    List<Object> all = new ArrayList<>(List.of(words));
    all.add(List.of("--json", "-"));
    return new ObjectMapper().readTree(SlimRuns.run(all.toArray()).out());
  }

  private static String assertSays(String expected, Object... words) {
    SlimRuns.Run run = SlimRuns.run(words);
    String text = (run.out() + run.err()).replaceAll("\\s+", " ");
    assertTrue(text.contains(expected), text);
    return text;
  }

  private List<Path> copies(String sample, String... names) throws IOException {
    List<Path> brokers = Samples.named(sample).copyTo(folder).brokers();
    List<Path> moved = new ArrayList<>();
    for (int i = 0; i < names.length; i++) {
      Path target = folder.resolve("fleet/cluster").resolve(names[i]);
      Files.createDirectories(target.getParent());
      moved.add(Files.move(brokers.get(i), target));
    }
    return moved;
  }

  private static void dropIds(List<Path> brokers) throws IOException {
    for (Path broker : brokers) {
      Files.delete(broker.resolve("meta.properties"));
    }
  }
}
