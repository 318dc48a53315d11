package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/**
 * What is told of a start, by {@code start} and by the other commands; and that the steps heal it.
 */
class StartCommandTest {
  private static final String ACTIVE = "foo-0/00000000000000000686";

  @TempDir Path folder;

  private interface Change {
    void apply(Path logDir) throws IOException;
  }

  @ParameterizedTest
  @MethodSource("org.logdiff.samples.Samples#all")
  @Tag(Effort.SLOW)
  void capturedBrokersLoadAndAreSafeToStartUnlessCheckFindsAnError(Sample sample)
      throws IOException {
    for (Path broker : sample.brokers()) {
      JsonNode started = JsonRun.of("start", broker);
      assertFalse(started.at("/brokers/0/mustNotStart").asBoolean(), broker::toString);
      if (started.toString().contains("this start sets off an election")) {
        assertTrue(
            List.of("unclean-election", "unclean-tail-below-min-isr").contains(sample.toString()));
        assertEquals("undetermined", started.path("answer").asString());
      } else if (!started.path("answer").asString().equals("safe")) {
        assertEquals("safe", JsonRun.of("start", broker, "--quick").path("answer").asString());
        assertTrue(
            JsonRun.of("check", broker).findValuesAsString("severity").contains("error"),
            broker::toString);
      }
    }
  }

  static Stream<Arguments> hazards() {
    return Stream.of(
        hazard(
            "broker-does-not-start",
            true,
            logDir -> Files.createDirectory(logDir.resolve("lost+found"))),
        hazard(
            "broker-does-not-start", false, logDir -> pad(logDir.resolve(ACTIVE + ".log"), 4096)),
        hazard(
            "broker-does-not-start",
            false,
            logDir -> Files.delete(logDir.resolve("meta.properties"))),
        hazard(
            "broker-does-not-start",
            true,
            logDir ->
                Files.write(logDir.resolve("__cluster_metadata-0/quorum-state"), new byte[0])),
        hazard(
            "log-dir-goes-offline",
            true,
            logDir -> Files.write(logDir.resolve("replication-offset-checkpoint"), new byte[40])),
        hazard(
            "start-loses-records",
            true,
            logDir ->
                Files.write(
                    logDir.resolve(ACTIVE + ".index"),
                    ByteBuffer.allocate(8).putInt(1 << 20).array())),
        hazard(
            "start-loses-records",
            true,
            logDir -> pad(logDir.resolve("foo-0/00000000000000000000.timeindex"), 12)),
        hazard(
            "start-loses-records",
            false,
            logDir -> Files.delete(logDir.resolve("foo-0/partition.metadata"))),
        hazard(
            "start-loses-records",
            false,
            logDir -> flip(logDir.resolve("__cluster_metadata-0/00000000000000000000.log"))),
        hazard(
            "start-loses-records",
            false,
            logDir -> {
              Files.delete(logDir.resolve(".kafka_cleanshutdown"));
              flip(logDir.resolve(ACTIVE + ".log"));
            }),
        hazard(
            "future-timestamp",
            false,
            logDir ->
                Files.write(
                    logDir.resolve(ACTIVE + ".timeindex"),
                    ByteBuffer.allocate(12).putLong(1L << 50).array())),
        hazard(
            "stray-holds-records",
            false,
            logDir -> {
              Files.delete(logDir.resolve("foo-0/partition.metadata"));
              Files.move(
                  logDir.resolve("foo-0"), logDir.resolve("foo-0." + "0".repeat(32) + "-stray"));
              Files.createFile(
                  Files.createDirectory(logDir.resolve("foo-0"))
                      .resolve("00000000000000000000.log"));
            }));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("hazards")
  @Tag(Effort.SLOW)
  void startAndCheckTellTheSame(String id, boolean isHealedByMoving, Change change)
      throws IOException {
    Path logDir = Samples.named("healthy").copyTo(folder).broker("kafka2");
    change.apply(logDir);
    String policy = "--config=cleanup.policy=delete";
    JsonNode finding = JsonRun.of("start", logDir, policy).at("/brokers/0/findings/0");
    assertEquals(id, finding.path("id").asString());
    assertTrue(JsonRun.of("check", logDir, policy).findParents("fingerprint").contains(finding));
    if (isHealedByMoving) {
      Files.delete(
          logDir.resolve(
              JsonRun.of("start", logDir, policy)
                  .at("/plan/steps/1/actions/0/targets/0/files/0")
                  .asString()));
      assertEquals("safe", JsonRun.of("start", logDir, policy).path("answer").asString());
    }
  }

  /** Such a segment is recovered twice, and its control batches are none that repeat. */
  @Test
  void missingIndexesAfterACrashAreHarmless() throws IOException {
    Path logDir = Samples.named("healthy-transactions-tv2").copyTo(folder).broker("kafka2");
    Files.deleteIfExists(logDir.resolve(".kafka_cleanshutdown"));
    Files.delete(logDir.resolve("recovery-point-offset-checkpoint"));
    try (Stream<Path> files = Files.walk(logDir)) {
      for (Path index : files.filter(file -> file.toString().endsWith(".index")).toList()) {
        Files.delete(index);
      }
    }
    assertEquals("safe", JsonRun.of("start", logDir).path("answer").asString());
    assertFalse(JsonRun.of("check", logDir).toString().contains("broker-does-not-start"));
  }

  @Test
  void theComparisonAndRiskTellItToo() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder);
    Files.delete(sample.broker("kafka2").resolve("foo-0/partition.metadata"));
    assertEquals(
        List.of("start-loses-records"), JsonRun.of(sample.directory()).findValuesAsString("id"));
    assertEquals(
        List.of("start-loses-records"),
        JsonRun.of("risk", sample.directory()).findValuesAsString("id"));
  }

  /** Whatever has cut it; only the broker that was stopped last can be elected. */
  @Test
  void aLogBelowItsHighWatermarkIsAlwaysTold() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder);
    List<String> ids = new ArrayList<>();
    for (Path broker : sample.brokers()) {
      Path log = broker.resolve(ACTIVE + ".log");
      byte[] whole = Files.readAllBytes(log);
      Files.write(log, new byte[0]);
      ids.addAll(JsonRun.of("start", broker).findValuesAsString("id"));
      Files.write(log, whole);
    }
    ids.sort(null);
    assertEquals(
        List.of(
            "high-watermark-beyond-log-end",
            "high-watermark-beyond-log-end",
            "start-loses-records"),
        ids);
  }

  /**
   * The stored high watermark can be older than the recovery point, which says what was flushed.
   */
  @Test
  void aLogBelowItsRecoveryPointIsAlwaysTold() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder);
    for (Path broker : sample.brokers()) {
      Files.delete(broker.resolve("replication-offset-checkpoint"));
    }
    List<String> ids = new ArrayList<>();
    for (Path broker : sample.brokers()) {
      Files.write(broker.resolve(ACTIVE + ".log"), new byte[0]);
      JsonNode started = JsonRun.of("start", broker);
      assertTrue(started.toString().contains("its checkpointed recovery point is 690"));
      ids.addAll(started.findValuesAsString("id"));
    }
    ids.sort(null);
    assertEquals(
        List.of(
            "recovery-point-beyond-log-end",
            "recovery-point-beyond-log-end",
            "start-loses-records"),
        ids);
  }

  @Test
  void withoutMetadataAShortLogIsAnErrorUnlessAnotherHasTheRecords() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder);
    for (Path broker : sample.brokers()) {
      Files.move(
          broker.resolve("__cluster_metadata-0"), folder.resolve("of-" + broker.getFileName()));
    }
    Path broker = sample.broker("kafka1");
    Files.write(broker.resolve(ACTIVE + ".log"), new byte[0]);
    assertEquals("not-safe", JsonRun.of("start", broker).path("answer").asString());
    JsonNode beside = JsonRun.of("start", broker, "--beside", sample.broker("kafka2"));
    assertEquals("undetermined", beside.path("answer").asString());
    assertTrue(beside.findValuesAsString("id").contains("high-watermark-beyond-log-end"));
  }

  @Test
  void anErrorOfTheComparisonIsNeverGreen() throws IOException {
    Sample sample = Samples.named("lost-abort-marker-tv2-killed");
    String wrong = sample.broker("kafka2").toString();
    String right = sample.broker("kafka1").toString();
    TestConsole ofWrong = new TestConsole();
    assertEquals(1, Program.run(ofWrong.console, "start", wrong, "--beside", right));
    assertTrue(
        ofWrong
            .out()
            .contains("Broker 2 (kafka2): NOT SAFE TO START as it is: it has errors in foo-0"),
        ofWrong.out());
    TestConsole ofRight = new TestConsole();
    assertEquals(1, Program.run(ofRight.console, "start", right, "--beside", wrong));
    assertTrue(
        ofRight
            .out()
            .matches("(?s).*\\(kafka1\\): no fault was found in \\d+ logs, but the\\s+other.*"),
        ofRight.out());
  }

  @Test
  void anOpenTransactionDoesNotMakeAStartUnsafe() throws IOException {
    Path broker = Samples.named("stuck-lso-tv2-killed").copyTo(folder).broker("kafka2");
    TestConsole known = new TestConsole();
    assertEquals(1, Program.run(known.console, "start", broker.toString()));
    assertTrue(known.out().contains("DAMAGED in foo-0. The start itself does no"), known.out());
    Files.move(broker.resolve("__cluster_metadata-0"), folder.resolve("metadata"));
    TestConsole open = new TestConsole();
    assertEquals(1, Program.run(open.console, "start", broker.toString()));
    assertTrue(open.out().contains("DAMAGED in foo-0. It is not known whether"), open.out());
  }

  @Test
  void namesAnOpenTransactionBelowTheLogStart() throws IOException {
    Path broker = Samples.named("hanging-on-all").copyTo(folder).broker("kafka1");
    Files.writeString(broker.resolve("log-start-offset-checkpoint"), "0\n1\nfoo 0 9\n");
    TestConsole console = new TestConsole();
    Program.run(console.console, "start", broker.toString());
    assertTrue(
        console.out().replaceAll("\\s+", " ").contains("begins at offset 6, below the log start"),
        console.out());
  }

  @Test
  void tellsHowMuchIsRecovered() throws IOException {
    Path logDir = Samples.named("healthy").copyTo(folder).broker("kafka2");
    Files.delete(logDir.resolve(".kafka_cleanshutdown"));
    Files.delete(logDir.resolve("recovery-point-offset-checkpoint"));
    long bytes = 0;
    int segments = 0;
    try (Stream<Path> files = Files.walk(logDir)) {
      for (Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
        bytes += Files.size(log);
        segments++;
      }
    }
    JsonNode recovery = JsonRun.of("start", logDir).at("/brokers/0/recovery");
    assertEquals(bytes, recovery.path("bytes").asLong());
    assertEquals(segments, recovery.path("segments").asInt());
    assertTrue(recovery.path("cachedMs").asLong() <= recovery.path("estimatedMs").asLong());
  }

  /** The broker that was stopped last is the only eligible leader. */
  @Test
  void aRebuiltReplicaMustNotBeEligible() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder);
    for (Path broker : sample.brokers()) {
      Files.move(broker.resolve("foo-0"), broker.resolveSibling("kept-" + broker.getFileName()));
    }
    JsonNode started =
        JsonRun.of(
            "start", sample.broker("kafka1"), sample.broker("kafka2"), sample.broker("kafka3"));
    assertEquals(
        1,
        started.findValuesAsString("summary").stream()
            .filter(summary -> summary.contains("can be elected leader without"))
            .count());
    assertFalse(started.toString().contains("kafka_cleanshutdown"));
  }

  private static Arguments hazard(String id, boolean isHealedByMoving, Change change) {
    return Arguments.of(id, isHealedByMoving, change);
  }

  private static void pad(Path file, int zeros) throws IOException {
    Files.write(file, new byte[zeros], StandardOpenOption.APPEND);
  }

  private static void flip(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[RecordBatchHeader.SIZE_BYTES] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void aLongPathInACommandIsNotBroken() throws IOException {
    Path logDir = Samples.named("healthy").copyTo(folder).broker("kafka2");
    Path foreign = Files.createDirectory(logDir.resolve("x".repeat(70)));
    TestConsole test = new TestConsole();
    Program.run(test.console, new String[] {"start", logDir.toString()});
    String pasted = test.out().replaceAll("\\\\\n *", "");
    assertTrue(pasted.contains(" mv " + foreign.getFileName() + " "), pasted);
  }

  @Test
  void theCommandForAFutureDirectoryCanBePasted() {
    String sample = "samples/starts/abandoned-future";
    TestConsole test = new TestConsole();
    Program.run(test.console, "start", sample);
    String pasted = test.out().replaceAll("\\\\\n *", "");
    assertTrue(pasted.contains(" mv foo-0." + "0".repeat(32) + "-future "), pasted);
  }

  @Test
  void takesTheTimeOfTheStart() throws IOException {
    JsonNode started =
        JsonRun.of(
            "start", Samples.named("healthy").broker("kafka1"), "--at", "2031-01-01T00:00:00Z");
    assertEquals(1_924_992_000_000L, started.path("atMs").asLong());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "log-dir-offline",
        "abandoned-future",
        "stray-directory",
        "damaged-metadata",
        "rebuilt-eligible-leader"
      })
  void tellsWhatWholeBrokersDid(String name) throws IOException {
    Path sample = Path.of("samples", "starts", name);
    Properties truth = new Properties();
    truth.load(new StringReader(Files.readString(sample.resolve("truth.properties"))));
    for (Path given : List.of(sample, SlimRuns.collect(List.of(sample), folder).get(0))) {
      JsonNode started = JsonRun.of("start", given);
      assertEquals(List.of(truth.get("finding")), started.findValuesAsString("id"));
      assertEquals(truth.get("processStarts"), started.findValue("processStarts").asString());
    }
  }
}
