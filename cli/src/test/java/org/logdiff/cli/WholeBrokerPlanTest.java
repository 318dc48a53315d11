package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** A plan that starts a broker also deals with the partitions that the command did not examine. */
class WholeBrokerPlanTest {
  private static final String FIRST = "00000000000000000000.log";

  @TempDir Path folder;

  /** Gives a broker a crash, and a damaged partition that no other broker has. */
  private Sample withDamagedLonePartition(String name, String broker) throws IOException {
    Sample sample = Samples.named(name).copyTo(folder.resolve("copy"));
    Path logDir = sample.broker(broker);
    Path lone = Files.createDirectory(logDir.resolve("solo-0"));
    byte[] log =
        Files.readAllBytes(Samples.named("healthy").broker("kafka1").resolve("bar-0/" + FIRST));
    log[RecordBatchHeader.SIZE_BYTES] ^= 1;
    Files.write(lone.resolve(FIRST), log);
    Files.deleteIfExists(logDir.resolve(".kafka_cleanshutdown"));
    return sample;
  }

  /** Each as its type, its broker and its partitions. */
  private static List<String> actions(JsonNode report) {
    List<String> actions = new ArrayList<>();
    for (JsonNode step : report.at("/plan/steps")) {
      for (JsonNode action : step.path("actions")) {
        actions.add(
            action.path("type").asString()
                + " "
                + action.path("nodeId").asString()
                + " "
                + action.path("targets").findValuesAsString("partition"));
      }
    }
    return actions;
  }

  @Test
  void theLonePartitionIsDealtWithBeforeTheRebuildStartsItsBroker() throws IOException {
    Sample sample = withDamagedLonePartition("lost-tombstone-and-abort-zookeeper", "kafka2");
    Path described =
        Files.writeString(
            folder.resolve("topics.txt"),
            "Topic: solo\tTopicId: AAAAAAAAAAAAAAAAAAAAAg\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n"
                + "\tTopic: solo\tPartition: 0\tLeader: none\tReplicas: 2\tIsr: 2\n");
    for (List<String> selection :
        List.of(
            List.<String>of(),
            List.of("-p", "foo-0"),
            List.of("--topic", "foo"),
            List.of("--exclude-topic", "solo"))) {
      List<Object> words = new ArrayList<>(List.of(sample.directory(), "--config", described));
      words.addAll(selection);
      JsonNode report = JsonRun.of(words.toArray());
      List<String> actions = actions(report);
      int salvage = actions.indexOf("salvage 2 [solo-0]");
      assertTrue(
          0 <= salvage && salvage < actions.indexOf("rebuild-on-disk 2 [foo-0]"),
          actions::toString);
      assertTrue(
          report
              .at("/plan/steps/0/title")
              .asString()
              .endsWith("a start would lose records of solo-0"));
      assertTrue(report.toString().contains("which deletes offsets 0 to 33"));
    }
    Path script = folder.resolve("plan.sh");
    JsonRun.of(sample.directory(), "--config", described, "-p", "foo-0", "--plan-script", script);
    String steps = Files.readString(script);
    assertTrue(steps.indexOf("logdiff salvage") > 0, steps);
    assertTrue(
        steps.indexOf("logdiff salvage") < steps.indexOf("task: rebuild-on-disk\n  broker: 2"),
        steps);
  }

  @Test
  void theBackupCopiesWhatALogDirHasAndFailsIfItHasNothing() throws Exception {
    Sample sample = withDamagedLonePartition("lost-tombstone-and-abort-zookeeper", "kafka2");
    String command =
        JsonRun.of(sample.directory()).path("plan").findParents("instructions").stream()
            .filter(action -> action.path("type").asString().equals("save-copies"))
            .findFirst()
            .orElseThrow()
            .at("/instructions/0/commands/0")
            .asString();
    List<String> results = new ArrayList<>();
    for (Path logDir : List.of(sample.broker("kafka1"), sample.broker("kafka2"), folder)) {
      Path backup = Files.createTempDirectory(folder, "backup");
      ProcessBuilder shell = new ProcessBuilder("sh", "-c", command);
      shell.environment().put("BROKER_LOG_DIR", logDir.toString());
      shell.environment().put("BACKUP_DIR", backup.toString());
      boolean succeeds = shell.start().waitFor() == 0;
      try (Stream<Path> copies = Files.walk(backup, 2)) {
        results.add(succeeds + " " + copies.filter(path -> path.toString().endsWith("-0")).count());
      }
    }
    assertEquals(List.of("true 1", "true 2", "false 0"), results);
  }

  @Test
  void theScreenSaysWhyThePlanNamesOtherPartitions() throws IOException {
    Sample sample = withDamagedLonePartition("lost-tombstone-and-abort-zookeeper", "kafka2");
    OldCluster.assertSays(
        printed(sample, "-p", "foo-0", "--plan"), "A start concerns the whole broker");
  }

  private static String printed(Sample sample, String... options) {
    List<String> words = new ArrayList<>(List.of(sample.directory().toString()));
    words.addAll(List.of(options));
    TestConsole test = TestConsole.pipe();
    assertEquals(1, Program.run(test.console, words.toArray(String[]::new)), test::err);
    return test.out();
  }

  @Test
  void checkWithASelectionDoesTheSame() throws IOException {
    Sample sample = withDamagedLonePartition("lost-tombstone-and-abort-zookeeper", "kafka2");
    Path logDir = sample.broker("kafka2");
    Files.write(logDir.resolve("replication-offset-checkpoint"), new byte[40]);
    List<String> actions = actions(JsonRun.of("check", logDir, "-p", "foo-0"));
    assertTrue(actions.stream().anyMatch(action -> action.contains("solo-0")), actions::toString);
  }

  @Test
  void txnsDoesTheSameAndRedactsWhatItFinds() throws IOException {
    Sample sample = withDamagedLonePartition("stuck-lso-tv2-killed", "kafka2");
    List<String> actions = actions(JsonRun.of("txns", sample.directory(), "-p", "foo-0"));
    assertTrue(actions.contains("keep-stopped 2 [solo-0]"), actions::toString);
    Path secret =
        Files.writeString(folder.resolve("secret"), "a secret of more than sixteen bytes");
    JsonNode redacted =
        JsonRun.of(
            "txns", sample.directory(), "-p", "foo-0", "--redact", secret, "--redact-topics");
    assertEquals(actions.size(), actions(redacted).size());
    assertFalse(redacted.toString().contains("solo"));
  }

  @Test
  void fleetHasTheUrgentStepsOfTheComparison() throws IOException {
    Sample sample = withDamagedLonePartition("lost-tombstone-and-abort-zookeeper", "kafka2");
    Path out = folder.resolve("out");
    Program.run(
        new TestConsole().console,
        new String[] {
          "fleet", sample.directory().getParent().toString(), "-p", "foo-0", "--out", out.toString()
        });
    String now = FleetCommandTest.rows(out).get(0).get("now").asString();

    String titles =
        JsonRun.of(sample.directory(), "-p", "foo-0")
            .at("/plan/steps")
            .valueStream()
            .flatMap(step -> step.path("actions").valueStream())
            .map(action -> PlanWords.asClause(action.get("title").asString()))
            .collect(Collectors.joining("; "));
    assertTrue(now.contains("a start would lose records of solo-0"), now);
    assertEquals(titles.substring(0, now.length()), now);
  }

  @Test
  void retentionThatAnotherBrokerHasYetToApplyAddsNoStep() throws IOException {
    Sample sample =
        Samples.named("lost-tombstone-and-abort-zookeeper").copyTo(folder.resolve("copy"));
    List<String> before = actions(JsonRun.of(sample.directory(), "-p", "foo-0"));
    for (Path logDir : sample.brokers()) {
      Path directory = Files.createDirectory(logDir.resolve("totals-0"));
      for (String name :
          List.of("recovery-point-offset-checkpoint", "replication-offset-checkpoint")) {
        List<String> lines = new ArrayList<>(Files.readAllLines(logDir.resolve(name)));
        lines.add("totals 0 4");
        lines.set(1, Integer.toString(lines.size() - 2));
        Files.write(logDir.resolve(name), lines);
      }
      int logStart = logDir.endsWith("kafka1") ? 1 : 2;
      Files.writeString(directory.resolve("leader-epoch-checkpoint"), "0\n1\n0 " + logStart + "\n");
      for (int offset = logStart; offset < 4; offset++) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        ManyFindingsTest.append(log, offset, "key");
        Files.write(directory.resolve("%020d.log".formatted(offset)), log.toByteArray());
      }
    }
    String config = "--config=totals:retention.ms=-1";
    assertTrue(
        JsonRun.of("start", sample.broker("kafka2"), config, "--beside", sample.broker("kafka1"))
            .toString()
            .contains("they would not expire"));
    assertEquals(before, actions(JsonRun.of(sample.directory(), "-p", "foo-0", config)));
  }

  @Test
  void aKnownFindingAddsNoStep() throws IOException {
    Sample sample = withDamagedLonePartition("lost-tombstone-and-abort-zookeeper", "kafka2");
    Path known =
        Files.write(
            folder.resolve("known"),
            JsonRun.of("start", sample.broker("kafka2"))
                .path("brokers")
                .findValuesAsString("fingerprint"));
    assertFalse(
        JsonRun.of(sample.directory(), "-p", "foo-0", "--known", known)
            .path("plan")
            .toString()
            .contains("solo-0"));
  }

  @Test
  void aCopyOfOnePartitionIsNoLossOfTheOthers() throws IOException {
    Sample whole = Samples.named("lost-tombstone");
    Sample part = whole.copyTo(folder.resolve("copy"));
    for (Path broker : part.brokers()) {
      for (String other : List.of("__consumer_offsets-0", "__transaction_state-0")) {
        if (Files.exists(broker.resolve(other))) {
          Files.move(
              broker.resolve(other), Files.createTempDirectory(folder, "left").resolve(other));
        }
      }
    }
    assertEquals(
        actions(JsonRun.of(whole.directory(), "-p", "foo-0")),
        actions(JsonRun.of(part.directory(), "-p", "foo-0")));
  }

  @Test
  void everyStepThatStartsABrokerSimulatesThatFirst() throws IOException {
    int starts = 0;
    for (String name :
        List.of("tombstone-gone-before-catch-up", "unclean-election", "lost-tombstone")) {
      for (JsonNode action :
          JsonRun.of(Samples.named(name).directory()).path("plan").findParents("instructions")) {
        if (List.of("start-broker", "rebuild-on-disk", "catch-up")
            .contains(action.path("type").asString())) {
          assertTrue(
              action.findValues("commands").toString().contains("logdiff start"), action::toString);
          starts++;
        }
      }
    }
    assertTrue(starts >= 3);
  }
}
