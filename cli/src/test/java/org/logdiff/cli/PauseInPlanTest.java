package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** What a plan does about an earlier pause and about Strimzi, without a metadata log. */
class PauseInPlanTest {
  private static final String PAUSED =
      "min.compaction.lag.ms=100000000060000,max.compaction.lag.ms=199999999999999";
  private static final String RESUME =
      "--add-config min.compaction.lag.ms=60000 --delete-config max.compaction.lag.ms";

  @TempDir Path folder;
  private final List<String> arguments = new ArrayList<>(List.of("-p", "foo-0"));

  @Test
  void aCleanComparisonSaysHowToEndThePause() throws IOException {
    copy("healthy");
    describe(PAUSED, "1,2,3");
    String screen = screen(0);
    assertTrue(screen.contains("Compaction of foo is still paused by an earlier plan"), screen);
    assertTrue(screen.contains(RESUME), screen);
    assertEquals(List.of("resume-compaction"), types());
  }

  @Test
  void thePauseStaysWhileAReplicaIsAway() throws IOException {
    copy("healthy");
    describe(PAUSED, "1,3");
    assertEquals(List.of("compare", "resume-compaction"), types());
  }

  @Test
  void theSecondRoundRestoresTheLagsOfBeforeTheFirst() throws IOException {
    copy("lost-tombstone");
    describe(PAUSED, "1,2,3");
    assertFalse(types().contains("pause-compaction"));
    arguments.add("--plan");
    assertTrue(screen(1).contains(RESUME));
  }

  @Test
  void aFullScreenNamesThePauseButNotTheCommandThatMustWaitForTheRebuild() throws IOException {
    copy("two-late-replicas");
    describe(PAUSED, "1,2,3");
    String screen = screen(1);
    assertTrue(screen.contains("is still paused by an earlier plan"), screen);
    assertFalse(screen.contains(RESUME), screen);
  }

  @Test
  void thePauseHoldsThePresentLags() throws IOException {
    copy("lost-tombstone");
    describe("min.compaction.lag.ms=60000", "1,2,3");
    arguments.add("--plan");
    assertTrue(screen(1).contains("--add-config " + PAUSED));
  }

  @ParameterizedTest
  @ValueSource(strings = {"200000604800000", "400000604800000"})
  void aMaximumThatIsLeftOfAPauseIsNotPausedTwice(String left) throws IOException {
    copy("lost-tombstone");
    describe("min.compaction.lag.ms=1000,max.compaction.lag.ms=" + left, "1,2,3");
    arguments.add("--plan");
    String plan = screen(1);
    assertTrue(plan.contains(",max.compaction.lag.ms=200000604800000"), plan);
    assertTrue(plan.contains("max.compaction.lag.ms=604800000,min.compaction.lag.ms=1000"), plan);
  }

  @Test
  void aPauseOfSomebodyElseIsLeftAlone() throws IOException {
    copy("lost-tombstone");
    describe("min.compaction.lag.ms=" + Long.MAX_VALUE, "1,2,3");
    assertEquals(
        List.of(
            "keep-uncommitted-tail",
            "save-copies",
            "save-disputed-values",
            "rebuild-by-reassignment",
            "compare",
            "write-for-consumers"),
        types());
  }

  @Test
  void aKafkaTopicIsPausedFirstAndResumedLast() throws IOException {
    copy("lost-tombstone");
    config("kind: KafkaTopic\nmetadata: {name: other}\nspec: {config: {cleanup.policy: compact}}");
    assertFalse(types().contains("pause-reconciliation"));
    config("kind: KafkaTopic\nmetadata: {name: x}\nspec: {topicName: foo}");
    assertReconciliationIsPaused();
  }

  @Test
  void logDirsAndAddressesShowStrimzi() throws IOException {
    copy("lost-tombstone");
    for (int id = 1; id <= 3; id++) {
      Path volume = Files.createDirectories(folder.resolve("pod" + id).resolve("data-0"));
      Path moved = Files.move(Path.of(arguments.get(id + 1)), volume.resolve("kafka-log" + id));
      arguments.set(id + 1, moved.toString());
    }
    assertReconciliationIsPaused();
    assertEquals("strimzi", FetchManifest.operatorOf("a-pool-0.a-kafka-brokers.kafka.svc:9092"));
    assertNull(FetchManifest.operatorOf("kafka-0.kafka.confluent.svc.cluster.local:9092"));
  }

  @Test
  void aRebuildSaysWhatItCopies() throws IOException {
    copy("lost-tombstone");
    JsonNode run = JsonRun.of(arguments.toArray());
    JsonNode replicas = run.at("/partitions/0/replicas");
    assertEquals(
        Math.max(replicas.at("/0/bytes").asLong(), replicas.at("/2/bytes").asLong()),
        run.get("plan").findValue("bytesToCopy").asLong());
  }

  private void assertReconciliationIsPaused() throws IOException {
    List<String> types = types();
    assertEquals(List.of("keep-uncommitted-tail", "pause-reconciliation"), types.subList(0, 2));
    assertEquals("resume-reconciliation", types.get(types.indexOf("write-for-consumers") - 1));
  }

  private void copy(String sample) throws IOException {
    for (Path broker : Samples.named(sample).copyTo(folder.resolve("copy")).brokers()) {
      Files.move(broker.resolve("__cluster_metadata-0"), folder.resolve(broker.getFileName()));
      // As in a copy of a running broker.
      Files.delete(broker.resolve(".kafka_cleanshutdown"));
      arguments.add(broker.toString());
    }
    arguments.add("--no-unclean-election");
  }

  private void describe(String settings, String isr) throws IOException {
    config(
        """
        Topic: foo\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: cleanup.policy=compact,%s
        \tTopic: foo\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: %s
        """
            .formatted(settings, isr));
  }

  private void config(String text) throws IOException {
    Path file = Files.writeString(Files.createTempFile(folder, "config", ".txt"), text);
    arguments.addAll(List.of("--config", file.toString()));
  }

  private List<String> types() throws IOException {
    List<String> types = new ArrayList<>();
    for (JsonNode step : JsonRun.of(arguments.toArray()).at("/plan/steps")) {
      step.get("actions").forEach(action -> types.add(action.get("type").asString()));
    }
    return types;
  }

  private String screen(int status) {
    TestConsole test = TestConsole.pipe();
    assertEquals(status, Program.run(test.console, arguments.toArray(String[]::new)), test.err());
    return test.out();
  }
}
