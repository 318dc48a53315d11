package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What the commands say of the election that follows a start. */
class NextElectionTest {
  private EditedCluster cluster;

  @BeforeEach
  void copy(@TempDir Path folder) throws IOException {
    cluster = new EditedCluster(folder);
  }

  @Test
  void aSoundBrokerMustNotStartIfThatElectsAShortLastKnownLeader() throws IOException {
    cluster.killed(2).running(1, 3).shortened(3, 0).offline(0, 3, 2);
    for (JsonNode answer : List.of(start(2), start(2, "--quick"), compare())) {
      assertEquals(List.of("start-loses-records"), answer.findValuesAsString("id"));
      assertSays(
          "broker 3 lacks offsets 36 to 39, so broker 1 and broker 2 would truncate committed",
          answer);
      assertSays("Stop broker 3, elect broker 1 in foo-0 with an unclean election", answer);
    }
  }

  @Test
  void theElectionOfAnotherBrokerIsOnlyCalledPossible() throws IOException {
    cluster.killed(2).running(1, 3).shortened(3, 0).offline(0, 3, 2);
    assertSays("Once the ELR is empty, the controller can elect broker 3", start(2));
  }

  @Test
  void aBrokerThatHasLostItsLogIsNotAskedForAgain() throws IOException {
    cluster.killed(2).running(1, 3).offline(0, 2, 2);
    Omissions.remove(cluster.broker(2), "foo-0");
    assertSays("Bring back the missing logs of broker 2; if that is impossible", start(2));
    assertSays(
        "Keep a majority of the controllers running", JsonRun.of("start", cluster.broker(2)));
  }

  @Test
  void anUnformattedDiskGetsANextStep(@TempDir Path disk) {
    TestConsole test = new TestConsole();
    assertEquals(2, Program.run(test.console, "start", disk.toString()));
    assertSays("kafka-storage.sh format", test.err().replaceAll("\\s+", " "));
  }

  @Test
  void theForecastSurvivesRedaction(@TempDir Path folder) throws IOException {
    cluster.killed(2).running(1, 3).shortened(3, 0).offline(0, 3, 2);
    assertSays(
        "elect-complete-replica",
        JsonRun.of(
            cluster.broker(1).getParent(),
            "--redact",
            Files.writeString(
                folder.resolve("salt"), "a secret that is long enough to be a salt")));
  }

  @Test
  void thatStartIsHarmlessAfterACleanShutdownOrWhileTheShortBrokerIsStopped() throws IOException {
    cluster.killed(3).running(1).shortened(3, 0).offline(0, 3, 2);
    assertEquals("safe", start(3).path("answer").asString());
    cluster.killed(2);
    assertEquals("safe", start(2).path("answer").asString());
    assertEquals("not-safe", start(3).path("answer").asString());
  }

  @Test
  void aLastKnownLeaderThatWasNotGivenLeavesTheAnswerOpen() throws IOException {
    cluster.killed(2).running(1, 3).offline(0, 3, 2);
    assertEquals("safe", start(2).path("answer").asString());
    assertEquals(
        "undetermined",
        JsonRun.of("start", cluster.broker(2), "--beside", cluster.broker(1))
            .path("answer")
            .asString());
  }

  @ParameterizedTest
  @CsvSource({"true,undetermined", "false,safe"})
  void aFollowerNeedsTheLogOfALeaderThatWasElectedUncleanly(boolean isUnclean, String answer)
      throws IOException {
    cluster.ledBy(3, isUnclean);
    assertEquals(
        answer,
        JsonRun.of("start", cluster.broker(2), "--beside", cluster.broker(1))
            .path("answer")
            .asString());
    assertEquals("safe", start(2).path("answer").asString());
  }

  /** Without the ELR, the controller does not mark that election as unclean. */
  @Test
  void aFollowerNeedsTheLogOfALeaderThatWasElectedAfterACrash() throws IOException {
    cluster.crashed(3).ledBy(3, false).running(1).withIsr(3, 1);
    assertEquals(
        "undetermined",
        JsonRun.of("start", cluster.broker(2), "--beside", cluster.broker(1))
            .path("answer")
            .asString());
    assertEquals("safe", start(2).path("answer").asString());
  }

  @Test
  void aLeaderThatHasCrashedNeedsTheLogsOfAllReplicas() throws IOException {
    cluster.shortened(1, 0).shortened(2, 0).offline(0, 1, 1);
    assertEquals(
        "safe",
        JsonRun.of("start", cluster.broker(1), "--beside", cluster.broker(2))
            .path("answer")
            .asString());
    cluster.killed(1);
    assertEquals(
        "undetermined",
        JsonRun.of("start", cluster.broker(1), "--beside", cluster.broker(2))
            .path("answer")
            .asString());
  }

  /** Only broker 1, which wrote the records, is known to have had them. */
  @ParameterizedTest
  @CsvSource({"1,not-safe", "3,undetermined"})
  void aStoredHighWatermarkIsOnlyALowerBound(int leader, String answer) throws IOException {
    cluster
        .killed(2)
        .running(1, 3)
        .shortened(leader, 0)
        .withHighWatermarksAt36()
        .offline(0, leader, 2);
    assertEquals(answer, start(2).path("answer").asString());
  }

  @Test
  void aBrokerThatIsBehindMustNotStartFirstIfElectionsCanBeUnclean() throws IOException {
    cluster.shortened(3, 0).offline(0, 1, 1);
    assertEquals("safe", start(3).path("answer").asString());
    cluster.set("unclean.leader.election.enable", "true");
    assertSays("Start broker 1 first, wait for the election in foo-0", start(3));
    assertEquals("undetermined", compare().path("verdict").asString());
    assertEquals("safe", start(1).path("answer").asString());
  }

  /** A copy of a running broker looks like the files of a killed one. */
  @Test
  void anElectionSaysWhichBrokerItTakesForCrashed() throws IOException {
    cluster.killed(3).shortened(3, 0).offline(0, 1, 1);
    cluster.set("unclean.leader.election.enable", "true");
    assertSays("Only if Kafka is down on broker 3, start broker 1 first", start(3));
    assertSays("If Kafka runs there, skip this step", start(3));
  }

  @Test
  void otherPartitionsAtStakeAreCopiedBeforeTheElectionStartsABroker() throws IOException {
    cluster.killed(2).running(1, 3).shortened(3, 0).offline(0, 3, 2).offline(1, 2, 2);
    Files.delete(cluster.broker(2).resolve("foo-1/partition.metadata"));
    JsonNode answer = start(2);
    assertSays("Copy foo-0 and foo-1 on each broker before any broker starts", answer);
    List<String> steps = answer.findValuesAsString("type");
    assertTrue(steps.indexOf("copy-before-election") < steps.indexOf("elect-complete-replica"));
  }

  @Test
  void theElectionOfTheLastKnownLeaderIsNamedAfterwards() throws IOException {
    cluster.ledBy(1, true);
    TestConsole test = new TestConsole();
    assertEquals(0, Program.run(test.console, cluster.broker(1).getParent().toString()), test::out);
    assertSays("was elected as the last known leader", test.out().replaceAll("\\s+", " "));
  }

  @Test
  void aTailBelowTheMinimumIsrIsKeptOnlyAfterACleanShutdown() throws IOException {
    cluster.shortened(2, 0).shortened(3, 0).withHighWatermarksAt36().offline(0, 1, 1, 3);
    assertSays("start broker 1, then", compare());
    cluster.killed(1);
    for (JsonNode answer : List.of(compare(), start(1), start(3))) {
      assertSays("only broker 1 has offsets 36-39", answer);
      assertSays("Starting broker 1 first does not keep them", answer);
      assertSays("copy foo-0 on broker 1 before any broker starts", answer);
      assertFalse(answer.findValuesAsString("type").contains("start-in-order"));
    }
  }

  @Test
  void consumersDoNotGetRecordsAboveAHighWatermarkThatStandsStill() throws IOException {
    cluster.shortened(2, 0).shortened(3, 0).withHighWatermarksAt36().ledBy(1, false, 3);
    assertSays("that election can follow a restart of broker 1", compare());
    JsonNode key = JsonRun.of("key", "n", cluster.broker(1).getParent(), "-p", "foo-0");
    assertSays("above-high-watermark", key);
    assertSays("Before any broker restarts, save the records", key);
  }

  private JsonNode start(int node, String... options) throws IOException {
    List<Object> words = new ArrayList<>(List.of("start", cluster.broker(node), "--beside"));
    Stream.of(1, 2, 3).filter(other -> other != node).map(cluster::broker).forEach(words::add);
    words.addAll(List.of(options));
    return JsonRun.of(words.toArray());
  }

  private JsonNode compare() throws IOException {
    return JsonRun.of(cluster.broker(1).getParent(), "-p", "foo-0");
  }

  private static void assertSays(String words, Object answer) {
    assertTrue(
        answer.toString().contains(words),
        () ->
            answer instanceof JsonNode json
                ? words + ": " + json.findValues("summary") + json.findValues("title")
                : answer.toString());
  }
}
