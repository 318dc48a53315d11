package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** No command is green after an outage that has lost committed records, or is about to. */
class WholeOutageTest {
  @TempDir Path folder;
  private EditedCluster cluster;

  record Printed(int status, String text) {
    void assertIs(int expected, String... phrases) {
      assertEquals(expected, status, text);
      for (String phrase : phrases) {
        assertTrue(text.contains(phrase), text);
      }
    }
  }

  @BeforeEach
  void copy() throws IOException {
    cluster = new EditedCluster(folder.resolve("cluster"));
  }

  /** Each bit of the argument cuts the log of one broker. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  @Tag(Effort.SLOW)
  void noCommandIsGreenerThanStart(int cut) throws IOException {
    cluster.inSync(0).inSync(1);
    for (int node = 1; node <= 3; node++) {
      if ((cut & 1 << (node - 1)) != 0) {
        cluster.cut(node, 0);
      }
    }
    onAll("start").assertIs(cut == 0 ? 0 : 3, cut == 0 ? "no fault" : "DO NOT START if the");
    onAll("start", "--brokers-were", "down").assertIs(cut == 0 ? 0 : 1);
    assertEquals(cut == 0, onAll("check", "-p", "foo-0").status == 0);
    onAll("compare", "-p", "foo-0").assertIs(cut == 0 ? 0 : 3);
    Printed compared = onAll("compare", "-p", "foo-0", "--brokers-were", "down");
    compared.assertIs(cut == 0 ? 0 : 3, cut == 0 ? "consistent" : "run logdiff start");
    assertEquals(cut == 7, compared.text.contains("replica has the committed offsets 36-39"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag(Effort.SLOW)
  void anyMemberOfTheIsrCanWinAfterTheControllersHaveStoppedToo(int shortOne) throws IOException {
    cluster.inSync(0).inSync(1).shortened(shortOne, 0).withHighWatermarksAt36();
    String[] phrases = {
      "lacks offsets 36 to 39", "Copy the missing end of foo-0 to broker " + shortOne
    };
    onAll("start").assertIs(3, phrases);
    for (int node = 1; node <= 3; node++) {
      run(
              "start",
              cluster.broker(node),
              "--beside",
              cluster.broker(node % 3 + 1),
              cluster.broker((node + 1) % 3 + 1))
          .assertIs(3, phrases);
    }
    onAll("compare", "-p", "foo-0").assertIs(0, "If the brokers are down, run logdiff start first");
  }

  @Test
  void aFencedFollowerOfARunningLeaderMayStartWithAShortLog() throws IOException {
    cluster.killed(2).cut(2, 0).ledBy(1, false).running(3).withIsr(1, 3);
    run("start", cluster.broker(2), "--beside", cluster.broker(1), cluster.broker(3)).assertIs(0);
    onAll("compare", "-p", "foo-0").assertIs(0);
  }

  @Test
  void anOfflinePartitionIsNamedWithTheBrokerThatItNeeds() throws IOException {
    cluster.killed(3).running(1, 2).shortened(1, 0).shortened(2, 0).offline(0, 3, 3);
    run(cluster.broker(1), cluster.broker(2), "-p", "foo-0")
        .assertIs(3, "In foo-0, there is no leader", "is eligible, and was not compared");
    onAll("compare", "-p", "foo-0")
        .assertIs(0, "1 partition has no leader", "would lose offsets 36 to 39 of foo-0");
  }

  @Test
  void theElectionOfAnEmptyDiskIsALossThatATextLogProves() throws IOException {
    cluster.withNewDisk(1).ledBy(1, true).emptied().killed(2, 3);
    onAll("compare", "-p", "foo-0").assertIs(3, "was elected with an empty disk");
    withTruncation("2099", 0).assertIs(1, "The committed records at offsets 0-39 are lost");
    withTruncation("2099", 5).assertIs(3);
    withTruncation("2020", 0).assertIs(3);
  }

  @ParameterizedTest
  @CsvSource({"false, transaction-index-unfounded-entry", "true, torn-tail"})
  void logRecoveryRemovesTheIndexEntryOfAnUnflushedAbort(boolean isKilled, String id)
      throws IOException {
    indexAnAbortBeyondTheLogEnd();
    if (isKilled) {
      cluster.killed(2);
    }
    run("check", cluster.broker(2), "-p", "foo-0").assertIs(isKilled ? 0 : 1, id);
  }

  @Test
  void aPartitionDirectoryAloneDoesNotMakeThatEntryAnError(@TempDir Path copy) throws IOException {
    indexAnAbortBeyondTheLogEnd();
    cluster.killed(2);
    for (int node = 1; node <= 3; node++) {
      Path folder = Files.createDirectory(copy.resolve("kafka" + node));
      Files.move(cluster.broker(node).resolve("foo-0"), folder.resolve("foo-0"));
    }
    run(copy.resolve("kafka1"), copy.resolve("kafka2"), copy.resolve("kafka3"))
        .assertIs(0, "torn-tail");
  }

  @Test
  void aTornTailThatTheLogAndItsIndexShowIsToldOnce() throws IOException {
    cluster.inSync(0).inSync(1).cut(2, 0);
    indexAnAbortBeyondTheLogEnd();

    onAll("compare", "-p", "foo-0", "--brokers-were", "down", "--verbose")
        .assertIs(3, "foo-0: undetermined, 1 warning");
  }

  @Test
  void theOnlyReplicaThatCanLeadIsNotRebuiltWhileItsBrokerMustStayStopped() throws IOException {
    List<Object> words = new ArrayList<>();
    for (Path logDir :
        Samples.named("tombstone-gone-before-catch-up").copyTo(folder.resolve("copy")).brokers()) {
      Path metadata = logDir.resolve("__cluster_metadata-0");
      if (Files.exists(metadata)) {
        Files.move(metadata, folder.resolve("metadata-" + logDir.getFileName()));
      }
      words.add(logDir);
    }
    Path described =
        Files.writeString(
            folder.resolve("described.txt"),
            """
            Topic: foo\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: cleanup.policy=compact
            \tTopic: foo\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: 2
            """);
    words.addAll(List.of("-p", "foo-0", "--config", described, "--plan"));

    Printed plan = run(words.toArray());

    plan.assertIs(1, "This plan neither moves nor rebuilds foo-0", "Pause compaction");
    for (String command : List.of("mv foo-0", "kafka-reassign-partitions.sh", "--delete-config")) {
      assertFalse(plan.text.contains(command), plan.text);
    }
  }

  @ParameterizedTest
  @CsvSource({"running, 3, undetermined, warning", "down, 1, ERROR, error"})
  void theHeadlineTheSeverityAndTheStatusOfACutSegmentAgree(
      String state, int status, String word, String severity) throws IOException {
    List<Object> words = new ArrayList<>(List.of("-p", "foo-0", "--brokers-were", state));
    List<Path> brokers = Samples.named("healthy").copyTo(folder.resolve("copy")).brokers();
    for (Path broker : brokers) {
      Files.deleteIfExists(broker.resolve(".kafka_cleanshutdown"));
      Files.move(
          broker.resolve("__cluster_metadata-0"),
          folder.resolve("metadata-" + broker.getFileName()));
    }
    Path log = brokers.get(1).resolve("foo-0/00000000000000000000.log");
    byte[] whole = Files.readAllBytes(log);
    Files.write(log, Arrays.copyOf(whole, whole.length - 9));
    words.addAll(brokers);

    run(words.toArray())
        .assertIs(
            status,
            "foo-0: " + word,
            severity + ": damaged-batch",
            "Effect: ",
            "If the fault is confirmed, rebuild");
  }

  private void indexAnAbortBeyondTheLogEnd() throws IOException {
    Files.write(
        cluster.broker(2).resolve("foo-0/00000000000000000036.txnindex"),
        ByteBuffer.allocate(34)
            .putShort((short) 0)
            .putLong(7)
            .putLong(40)
            .putLong(41)
            .putLong(42)
            .array());
  }

  @Test
  void thePlanForAClusterThatIsDownEndsWithStart() throws IOException {
    cluster
        .killed(1, 2, 3)
        .cut(1, 0)
        .cut(2, 0)
        .cut(3, 0)
        .offline(0, 1, 1)
        .shortened(3, 1)
        .offline(1, 3, 2);
    List<String> steps =
        JsonRun.of(cluster.broker(1).getParent()).at("/plan/steps").findValuesAsString("type");
    assertEquals("simulate-all-starts", steps.get(steps.size() - 1), steps::toString);
  }

  private Printed withTruncation(String year, int offset) throws IOException {
    return onAll(
        "compare",
        "-p",
        "foo-0",
        "--broker-logs",
        Files.writeString(
            folder.resolve("server.log"),
            "[%s-01-01 04:17:09,006] WARN Truncating foo-0 to offset %d below high watermark 40%n"
                .formatted(year, offset)));
  }

  private Printed onAll(String command, Object... options) {
    return run(
        Stream.concat(
                Stream.of(command, cluster.broker(1), cluster.broker(2), cluster.broker(3)),
                Stream.of(options))
            .toArray());
  }

  static Printed run(Object... words) {
    TestConsole test = TestConsole.pipe();
    int status =
        Program.run(test.console, Stream.of(words).map(Object::toString).toArray(String[]::new));
    return new Printed(status, test.out() + test.err());
  }
}
