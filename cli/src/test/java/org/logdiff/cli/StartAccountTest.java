package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** {@code start} is green only if every record is served afterwards, or drops out as intended. */
class StartAccountTest {
  @TempDir Path folder;

  private Sample copy(String name) throws IOException {
    return Samples.named(name).copyTo(folder.resolve("copy"));
  }

  private static String answer(Object... words) throws IOException {
    return JsonRun.of(words).path("answer").asString();
  }

  private static List<Path> files(Path directory, String... prefixes) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> Stream.of(prefixes).anyMatch(file.getFileName().toString()::startsWith))
          .toList();
    }
  }

  private static String base(long offset) {
    return "%020d".formatted(offset);
  }

  /** As when its disk goes: the checkpoints no longer name it either. */
  private void dropWithDisk(Path logDir, String topic, int partition) throws IOException {
    Files.move(
        logDir.resolve(topic + "-" + partition),
        Files.createTempDirectory(folder, "disk").resolve("partition"));
    for (Path checkpoint : files(logDir, "re", "log-start", "cleaner")) {
      List<String> lines = new ArrayList<>(Files.readAllLines(checkpoint));
      lines.removeIf(line -> line.startsWith(topic + " " + partition + " "));
      lines.set(1, Integer.toString(lines.size() - 2));
      Files.write(checkpoint, lines);
    }
  }

  private void carryOut(JsonNode answer, String action, Path logDir) throws Exception {
    JsonNode step =
        answer.path("plan").findParents("instructions").stream()
            .filter(each -> each.path("type").asString().equals(action))
            .findFirst()
            .orElseThrow();
    for (JsonNode commands : step.findValues("commands")) {
      for (JsonNode command : commands) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command.asString()).inheritIO();
        shell.environment().put("BROKER_LOG_DIR", logDir.toString());
        shell.environment().put("BACKUP_DIR", folder.toString());
        assertEquals(0, shell.start().waitFor(), command::asString);
      }
    }
  }

  @Test
  void deletedSegmentsAreNamedAndThePlanPutsThemBack() throws Exception {
    Path logDir = copy("not-compacted").broker("kafka1");
    for (Path file : files(logDir.resolve("foo-0"), base(0), base(6), base(16), base(26))) {
      Files.move(file, file.resolveSibling(file.getFileName() + ".deleted"));
    }
    Files.writeString(logDir.resolve("foo-0/leader-epoch-checkpoint"), "0\n2\n0 36\n3 40\n");
    String keep = "--config=retention.ms=-1";
    for (Path given : List.of(logDir, SlimRuns.collect(List.of(logDir), folder, keep).get(0))) {
      JsonNode started = JsonRun.of("start", given, keep);
      assertEquals("undetermined", started.path("answer").asString());
      assertEquals("deleted-segments", started.at("/brokers/0/dropouts/0/location").asString());
      assertEquals(35, started.at("/brokers/0/dropouts/0/lastOffset").asLong());
    }
    JsonNode started = JsonRun.of("start", logDir, keep);
    String fingerprint = started.at("/brokers/0/findings/0/fingerprint").asString();
    Path known = Files.writeString(folder.resolve("known"), fingerprint + "\n");
    assertEquals("safe", answer("start", logDir, keep, "--known", known));

    carryOut(started, "save-deleted-segments", logDir);
    carryOut(started, "restore-deleted-segments", logDir);
    JsonNode restored = JsonRun.of("start", logDir, keep);
    assertEquals("safe", restored.path("answer").asString());
    assertEquals(0, restored.at("/brokers/0/dropouts").size());
  }

  @Test
  void whatRetentionDeletesIsNamedAsIntended() throws IOException {
    JsonNode started =
        JsonRun.of(
            "start",
            Samples.named("not-compacted").broker("kafka1"),
            "--at",
            "2031-01-01T00:00:00Z");
    assertEquals("safe", started.path("answer").asString());
    assertEquals(List.of("true", "true"), started.findValuesAsString("intended"));
  }

  @Test
  void aMissingSegmentIsNotGreenAndAMissingFirstOneWouldSpread() throws IOException {
    Path logDir = copy("not-compacted").broker("kafka1");
    for (Path file : files(logDir.resolve("foo-0"), base(16))) {
      Files.delete(file);
    }
    assertEquals(
        List.of("unaccounted-records"), JsonRun.of("start", logDir).findValuesAsString("id"));
    for (Path file : files(logDir.resolve("foo-0"), base(0))) {
      Files.delete(file);
    }
    assertEquals("not-safe", answer("start", logDir));
  }

  /** The broker that was stopped last is the only eligible leader. */
  @Test
  void aPartitionThatLeftNoTraceIsFoundInTheMetadata() throws IOException {
    Sample sample = copy("healthy");
    List<String> answers = new ArrayList<>();
    for (Path broker : sample.brokers()) {
      dropWithDisk(broker, "bar", 0);
      JsonNode started = JsonRun.of("start", broker);
      assertEquals("[\"bar-0\"]", started.at("/brokers/0/absentPartitions").toString());
      assertTrue(
          JsonRun.of("check", broker)
              .path("notExamined")
              .toString()
              .contains("1 partition that the metadata assigns"));
      answers.add(started.path("answer").asString());
      Path salt = Files.writeString(folder.resolve("salt"), "0123456789abcdef0123456789abcdef\n");
      String redacted = JsonRun.of("start", broker, "--redact", salt, "--redact-topics").toString();
      assertTrue(redacted.contains("absentPartitions"));
      assertFalse(redacted.contains("bar"), redacted);
    }
    answers.sort(null);
    assertEquals(List.of("not-safe", "safe", "safe"), answers);
  }

  @Test
  void anAcceptedLossIsNotSaidToBeFetchedAgain() throws IOException {
    int accepted = 0;
    for (Path broker : copy("healthy").brokers()) {
      dropWithDisk(broker, "bar", 0);
      JsonNode started = JsonRun.of("start", broker);
      if (started.path("answer").asString().equals("not-safe")) {
        assertTrue(started.path("plan").toString().contains("To accept the loss"));
        Path known = Files.writeString(folder.resolve("known.json"), started.toString());
        TestConsole test = TestConsole.pipe();
        assertEquals(0, Program.run(test.console, "start", broker.toString(), "--known=" + known));
        assertTrue(test.out().contains("The start creates bar-0 empty: "), test.out());
        accepted++;
      }
    }
    assertEquals(1, accepted);
  }

  /**
   * Only the broker that was stopped last is elected, and its controller knows a later epoch. A
   * snapshot of a running broker's disk has no clean shutdown file.
   */
  @Test
  void anOldSnapshotOfTheDiskIsNotGreen() throws IOException {
    List<String> answers = new ArrayList<>();
    for (Path broker : copy("not-compacted").brokers()) {
      Files.writeString(broker.resolve("foo-0/leader-epoch-checkpoint"), "0\n1\n0 0\n");
      Files.delete(broker.resolve(".kafka_cleanshutdown"));
      answers.add(answer("start", broker));
    }
    answers.sort(null);
    assertEquals(List.of("safe", "safe", "undetermined"), answers);
  }

  @Test
  void anEmptyLogDirOfAZooKeeperBrokerIsANewDisk() throws IOException {
    Path logDir = Files.createDirectory(folder.resolve("d0"));
    Files.writeString(logDir.resolve("meta.properties"), "version=0\nbroker.id=1\n");
    Files.writeString(logDir.resolve("recovery-point-offset-checkpoint"), "0\n0\n");
    Path empty = Files.createDirectory(folder.resolve("d1"));
    Path properties =
        Files.writeString(
            folder.resolve("server.properties"),
            "broker.id=1\nzookeeper.connect=zk\nlog.dirs=/a,/b\n");
    Path topics =
        Files.writeString(
            folder.resolve("topics.txt"),
            "Topic: foo\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n"
                + "\tTopic: foo\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n");
    assertEquals("undetermined", answer("start", logDir, empty, "--config", properties));
    assertEquals(
        "not-safe", answer("start", logDir, empty, "--config", properties, "--config", topics));
    String notes =
        JsonRun.of("start", logDir, empty, "--config", properties, "--config", topics)
            .findValuesAsString("why")
            .toString();
    assertTrue(notes.contains("ZooKeeper mode") && !notes.contains("--config"), notes);
  }

  @Test
  void aLogDirThatThePropertiesNameAndThatWasNotGivenLeavesItOpen() throws IOException {
    Sample sample = copy("healthy");
    Path properties = Files.writeString(folder.resolve("server.properties"), "log.dirs=/a,/b\n");
    for (Path broker : sample.brokers()) {
      dropWithDisk(broker, "bar", 0);
      assertEquals("undetermined", answer("start", broker, "--config", properties));
    }
  }

  @Test
  void theLogDirOfAZooKeeperBrokerMustNotStartInKRaftMode() throws IOException {
    Path logDir = Samples.named("lost-tombstone-and-abort-zookeeper").broker("kafka1");
    Path properties =
        Files.writeString(folder.resolve("server.properties"), "process.roles=broker,controller\n");
    assertEquals("safe", answer("start", logDir, "--release", "3.9"));
    assertEquals("not-safe", answer("start", logDir, "--release", "4.0"));
    assertEquals("not-safe", answer("start", logDir, "--config", properties));
  }

  @Test
  void aMigratedBrokerKeepsVersion0AndStarts() throws IOException {
    Path logDir = copy("healthy").broker("kafka1");
    toVersion0(logDir);
    assertEquals("safe", answer("start", logDir, "--release", "4.4"));
  }

  @Test
  void straysAreReportedUnderVersion0Too() throws IOException {
    Path source = Path.of("samples", "quorums", "4.4", "all-stray", "kafka1");
    Path logDir = folder.resolve("kafka1");
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, logDir.resolve(source.relativize(file).toString()));
      }
    }
    toVersion0(logDir);
    assertEquals(
        List.of("stray-holds-records"), JsonRun.of("start", logDir).findValuesAsString("id"));
  }

  @Test
  void thePlanExportsADeletedTopicFromTheSavedDirectories() throws IOException {
    Path logDir = Path.of("samples", "quorums", "4.4", "deleted-topic", "kafka1");
    String plan = JsonRun.of("start", logDir).path("plan").toString();
    assertTrue(plan.matches(".*logdiff export [^,]*/deleted\\.\\* --topic orders .*"), plan);
  }

  @Test
  void theBrokerMayStartOnceTheDeletedTopicIsSaved() throws Exception {
    Path source = Path.of("samples", "quorums", "4.4", "deleted-topic", "kafka1");
    Path logDir = folder.resolve("kafka1");
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, logDir.resolve(source.relativize(file).toString()));
      }
    }
    JsonNode before = JsonRun.of("start", logDir);
    assertEquals("not-safe", before.path("answer").asString());
    carryOut(before, "save-discarded-directories", logDir);
    assertEquals("safe", answer("start", logDir));
  }

  @Test
  void theDeletedTopicOfABrokerThatMayRunIsOnlyCopied() throws Exception {
    Path source = Path.of("samples", "quorums", "4.4", "deleted-topic", "kafka1");
    Path logDir = folder.resolve("kafka1");
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.filter(each -> !each.endsWith(".kafka_cleanshutdown")).toList()) {
        Files.copy(file, logDir.resolve(source.relativize(file).toString()));
      }
    }
    // The sample's metadata log ends with the broker's shutdown, from offset 77 on.
    Path metadata = logDir.resolve("__cluster_metadata-0/" + base(0) + ".log");
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(metadata));
    int end = 0;
    while (log.getLong(end) < 77) {
      end += 12 + log.getInt(end + 8);
    }
    Files.write(metadata, Arrays.copyOf(log.array(), end));
    for (JsonNode mayRun :
        List.of(
            JsonRun.of("start", logDir),
            JsonRun.of("start", logDir, "--brokers-were", "running"))) {
      String plan = mayRun.path("plan").toString();
      assertTrue(plan.contains(" cp -a ") && !plan.contains(" mv "), plan);
    }
    String down = JsonRun.of("start", logDir, "--brokers-were", "down").toString();
    assertTrue(down.contains(" mv ") && down.contains("broker-stopped"), down);
  }

  @Test
  void anEmptiedDirectoryCountsAsAMissingOne() throws IOException {
    List<String> answers = new ArrayList<>();
    for (Path broker : copy("healthy").brokers()) {
      dropWithDisk(broker, "bar", 0);
      Files.createDirectory(broker.resolve("bar-0"));
      answers.add(answer("start", broker));
    }
    answers.sort(null);
    assertEquals(List.of("not-safe", "safe", "safe"), answers);
  }

  @Test
  void aCompressedSegmentIsNotGreenBecauseABrokerDoesNotLoadIt() throws IOException {
    Path logDir = copy("not-compacted").broker("kafka1");
    Path segment = logDir.resolve("foo-0/" + base(6) + ".log");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(Path.of(segment + ".gz")))) {
      Files.copy(segment, out);
    }
    Files.delete(segment);
    JsonNode started = JsonRun.of("start", logDir);
    assertEquals("undetermined", started.path("answer").asString());
    assertTrue(started.path("notExamined").toString().contains(base(6) + ".log.gz"));
  }

  @Test
  void withoutMetadataADeleteDirectoryIsNotGreen() throws Exception {
    Path logDir = copy("lost-tombstone-and-abort-zookeeper").broker("kafka1");
    Files.move(logDir.resolve("foo-0"), logDir.resolve("foo-0." + "0".repeat(32) + "-delete"));
    JsonNode before = JsonRun.of("start", logDir);
    assertEquals("undetermined", before.path("answer").asString());
    assertEquals(List.of("false"), before.findValuesAsString("intended"));
  }

  @Test
  void aFutureDirectoryWithoutItsReplicaIsNotGreen() throws Exception {
    Path logDir = copy("lost-tombstone-and-abort-zookeeper").broker("kafka1");
    Files.move(logDir.resolve("foo-0"), logDir.resolve("foo-0." + "0".repeat(32) + "-future"));
    assertEquals("undetermined", answer("start", logDir));
  }

  @Test
  void firstSegmentsThatOnlyOtherReplicasStillHaveAreSalvagedFromThem() throws IOException {
    Sample sample = copy("not-compacted");
    Path logDir = sample.broker("kafka1");
    for (Path file : files(logDir.resolve("foo-0"), base(0), base(6))) {
      Files.delete(file);
    }
    Files.writeString(logDir.resolve("foo-0/leader-epoch-checkpoint"), "0\n2\n0 16\n3 40\n");
    String keep = "--config=retention.ms=-1";
    Path other = sample.broker("kafka2");
    assertEquals("undetermined", answer("start", logDir, keep, "--beside", other));

    Path salvaged = folder.resolve("foo-0");
    String[] salvage = {
      "salvage",
      logDir.toString(),
      "-p",
      "foo-0",
      keep,
      "--with-deleted",
      "--out=" + salvaged,
      "--beside=" + other
    };
    TestConsole test = TestConsole.pipe();
    assertEquals(0, Program.run(test.console, salvage), test.out());
    assertTrue(test.out().startsWith("foo-0: 40 records salvaged"), test.out());
  }

  @Test
  void segmentsWhoseUploadHasNotEndedAreNotInTieredStorage() throws IOException {
    Path source = Path.of("samples", "usage", "kafka1");
    Path logDir = folder.resolve("kafka1");
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, logDir.resolve(source.relativize(file).toString()));
      }
    }
    String doubt = "shows no finished upload";
    assertFalse(JsonRun.of("start", logDir).toString().contains(doubt));
    for (Path file : files(logDir.resolve("traces-0"), base(90))) {
      Files.move(file, file.resolveSibling(file.getFileName() + ".deleted"));
    }
    assertTrue(
        JsonRun.of("start", logDir).findValuesAsString("summary").toString().contains(doubt));
    for (Path file : files(logDir.resolve("traces-0"), base(90))) {
      Files.delete(file);
    }
    assertTrue(
        JsonRun.of("start", logDir).findValuesAsString("summary").toString().contains(doubt));
  }

  private static void toVersion0(Path logDir) throws IOException {
    Path meta = logDir.resolve("meta.properties");
    Files.writeString(
        meta,
        Files.readString(meta).replace("version=1", "version=0").replace("node.id", "broker.id"));
  }

  @Test
  void logDirsOfOneNodeAreOneBrokerHoweverTheyAreGiven() throws IOException {
    Path sample = Path.of("samples", "starts", "abandoned-future");
    Path first = sample.resolve("kafka2");
    Path second = sample.resolve("kafka2-disk2");
    for (String command : List.of("start", "check")) {
      List<String> joined =
          JsonRun.of(command, first + "," + second).findValuesAsString("fingerprint");
      assertFalse(joined.isEmpty());
      assertEquals(joined, JsonRun.of(command, first, second).findValuesAsString("fingerprint"));
    }
    assertEquals(
        JsonRun.of("start", first + "," + second).path("brokers"),
        JsonRun.of("start", first, "--beside", second).path("brokers"));
  }

  @Test
  void twoCopiesOfOneLogDirAreRefused() throws IOException {
    JsonNode started =
        JsonRun.of(
            "start", Samples.named("healthy").broker("kafka1"), copy("healthy").broker("kafka1"));
    assertTrue(started.at("/failures/0").asString().endsWith("give each broker once"));
  }

  @Test
  void thePlanPutsAStrayDirectoryBackWithItsTopicId() throws Exception {
    Path logDir = copy("healthy").broker("kafka2");
    Files.delete(logDir.resolve("foo-0/partition.metadata"));
    carryOut(JsonRun.of("start", logDir), "write-partition-metadata", logDir);
    assertEquals("safe", answer("start", logDir));

    Files.delete(logDir.resolve("foo-0/partition.metadata"));
    Files.move(logDir.resolve("foo-0"), logDir.resolve("foo-0." + "0".repeat(32) + "-stray"));
    Files.createFile(Files.createDirectory(logDir.resolve("foo-0")).resolve(base(0) + ".log"));
    carryOut(JsonRun.of("start", logDir), "restore-stray-directory", logDir);
    assertEquals("safe", answer("start", logDir));
  }

  @Test
  void theStepForADuplicateNamesTheDirectoryToMove() throws IOException {
    Path first = copy("not-compacted").broker("kafka1");
    Path second = Files.createDirectory(first.resolveSibling("disk2"));
    Files.writeString(
        second.resolve("meta.properties"),
        Files.readString(first.resolve("meta.properties")).replaceAll("directory.id=.*", ""));
    Path older = Files.createDirectory(second.resolve("foo-0"));
    for (Path file : files(first.resolve("foo-0"), base(0), "partition.metadata")) {
      Files.copy(file, older.resolve(file.getFileName()));
    }
    for (String command : List.of("start", "check")) {
      String plan = JsonRun.of(command, first, second).path("plan").toString();
      assertTrue(plan.contains("Move disk2/foo-0 on "), command);
    }
    for (Path file : files(first.resolve("foo-0"), "")) {
      Files.copy(file, older.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
    String plan = JsonRun.of("start", first, second).path("plan").toString();
    assertTrue(plan.contains("Choose kafka1/foo-0 or disk2/foo-0") && !plan.contains(" mv "), plan);
  }
}
