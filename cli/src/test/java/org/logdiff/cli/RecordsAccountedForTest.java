package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Export and salvage end with status 0 only if every record of the partition is accounted for. */
class RecordsAccountedForTest {
  private static final String FOO = "foo-0";

  @TempDir Path temporary;
  private Path out;
  private int runs;

  /** A log dir whose foo-0 has offsets 0 to 29, in segments of ten. */
  private Path logDir() throws IOException {
    Path logDir = Files.createDirectories(temporary.resolve("cluster/kafka1"));
    Files.writeString(logDir.resolve("meta.properties"), "version=0\nbroker.id=1\n");
    Files.writeString(logDir.resolve("log-start-offset-checkpoint"), "0\n0\n");
    Path replica = Files.createDirectory(logDir.resolve(FOO));
    for (long base = 0; base < 30; base += 10) {
      SimpleRecord[] records = new SimpleRecord[10];
      Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), new byte[] {'v'}));
      Files.write(
          file(replica, base, ".log"),
          Utils.toArray(MemoryRecords.withRecords(base, Compression.NONE, 0, records).buffer()));
    }
    Files.writeString(
        replica.resolve("partition.metadata"), "version: 0\ntopic_id: d0qhth5BTCiYb1kfZt6KVw");
    epochsFrom(logDir, 0);
    return logDir;
  }

  private static Path file(Path replica, long base, String suffix) {
    return replica.resolve("%020d".formatted(base) + suffix);
  }

  private static void epochsFrom(Path logDir, long offset) throws IOException {
    Files.writeString(
        logDir.resolve(FOO).resolve("leader-epoch-checkpoint"), "0\n1\n0 " + offset + "\n");
  }

  /** As retention leaves it, before the broker erases the files. */
  private Path afterRetention(long logStart) throws IOException {
    Path logDir = logDir();
    Path replica = logDir.resolve(FOO);
    for (long base = 0; base < logStart; base += 10) {
      Files.move(file(replica, base, ".log"), file(replica, base, ".log.deleted"));
    }
    if (logStart == 30) {
      Files.createFile(file(replica, 30, ".log"));
    }
    epochsFrom(logDir, logStart);
    return logDir;
  }

  @Test
  void deletedSegmentsAreNamedAndExportedOnRequest() throws IOException {
    Path logDir = afterRetention(30);
    says(
        export(3, logDir),
        "offsets 0 to 29 are in 3 .log.deleted files",
        "--with-deleted --offsets 0..29");
    export(0, logDir, "--with-deleted");
    assertEquals(30, Files.readAllLines(out).size());
  }

  @Test
  void deletedSegmentsAreSalvagedOnRequestAndNoEmptyLogIsOffered() throws IOException {
    Path logDir = afterRetention(30);
    says(salvage(2, logDir), "add --with-deleted");
    says(salvage(2, file(logDir.resolve(FOO), 0, ".log.deleted")), "only a part of a log");
    String report = salvage(0, logDir, "--with-deleted");
    says(
        report,
        "30 records salvaged. No records were lost.",
        "log-start-offset-checkpoint",
        "Turn retention off");
    assertTrue(report.indexOf("without downtime") < report.indexOf("Stop "), report);
    assertEquals(
        List.of("0", "1", "0 0"), Files.readAllLines(out.resolve("leader-epoch-checkpoint")));
    export(0, out);
    assertEquals(30, Files.readAllLines(out).size());
  }

  @Test
  void deletedSegmentsAreMovedAwayBeforeTheirRecordsAreProducedAgain() throws IOException {
    Path logDir = afterRetention(30);
    Path cleanShutdown = logDir.resolve(".kafka_cleanshutdown");
    Files.deleteIfExists(cleanShutdown);
    String ofUnknownState = export(0, logDir, "--with-deleted", "--as", "kcat");
    assertFalse(ofUnknownState.contains("'mv "), ofUnknownState);
    says(ofUnknownState, "logdiff start", "mute that finding with --known");

    Files.createFile(cleanShutdown);
    String report = export(0, logDir, "--with-deleted", "--as", "kcat");
    says(report, "Check that broker 1 (kafka1) is stopped", "-name '*.deleted'", "logdiff start");
    assertTrue(report.indexOf("'*.deleted'") < report.indexOf("logdiff start"), report);
    assertTrue(report.indexOf("logdiff start") < report.indexOf("kcat -P"), report);
  }

  @Test
  void salvageTakesTheLogDirsOfOneBrokerAsAWildcardGivesThem() throws IOException {
    Path logDir = logDir();
    Path other = Files.createDirectories(temporary.resolve("cluster/other"));
    Files.writeString(other.resolve("log-start-offset-checkpoint"), "0\n0\n");
    Files.writeString(other.resolve("meta.properties"), "version=0\nbroker.id=1\n");
    says(salvage(0, other, logDir.toString()), "30 records salvaged");
    Files.writeString(other.resolve("meta.properties"), "version=0\nbroker.id=2\n");
    says(salvage(2, other, logDir.toString()), "not the log dirs of one broker");
    says(salvage(0, logDir, "--beside", other.toString()), "no replica of foo-0 is stored there");
  }

  @Test
  void deletedSegmentsThatWereSavedAloneAreExported() throws IOException {
    Path replica = afterRetention(20).resolve(FOO);
    Path saved = Files.createDirectories(temporary.resolve("backup/saved"));
    for (long base : new long[] {0, 10}) {
      Files.copy(file(replica, base, ".log.deleted"), file(saved, base, ".log.deleted"));
    }
    says(export(0, saved), "20 records");
    says(export(0, Files.move(saved, saved.resolveSibling(FOO)), "--with-deleted"), "20 records");
    says(salvage(2, saved.resolveSibling(FOO)), "only a part of a log");
  }

  @Test
  void salvageAsksAboutDeletedSegmentsBeforeAnyOtherStep() throws IOException {
    says(
        salvage(3, afterRetention(20)), "1. Decide first whether offsets 0 to 19 are still wanted");
  }

  @Test
  void ordinaryRetentionIsNamedAndIsNoFault() throws IOException {
    Path logDir = afterRetention(10);
    says(
        export(0, logDir, "--config", "retention.bytes=200"),
        "Left out: offsets 0 to 9 are in 1 .log.deleted file");
  }

  @Test
  void oneDeletedSegmentThatNoSettingExplainsLeavesItOpen() throws IOException {
    Path logDir = afterRetention(10);
    says(export(3, logDir), "offsets 0 to 9 are in 1 .log.deleted file", "--config");
    run(3, "start", logDir.toString());
    run(0, "start", logDir.toString(), "--config", "retention.bytes=200");
  }

  @Test
  void onlyDeleteDirectoriesAreMovedAwayBeforeTheTopicIsCreatedAgain() throws IOException {
    Path logDir = logDir();
    String name = FOO + "." + "1".repeat(32);
    Path stray = Files.move(logDir.resolve(FOO), logDir.resolve(name + "-stray"));
    String report = export(0, stray, "--as", "kcat");
    says(report, "Create foo again");
    assertFalse(report.contains("-delete directories"), report);
    says(
        export(0, Files.move(stray, logDir.resolve(name + "-delete")), "--as", "kcat"),
        "Save the -delete directories");
  }

  @Test
  void recordsThatHaveBeenPutBackAreNotProducedAgain() throws IOException {
    String report = export(0, logDir(), "--with-deleted", "--as", "kcat");
    says(report, "Do not produce these records");
    assertFalse(report.contains("kcat -P"), report);
  }

  @Test
  void aDeletedSegmentThatIsErasedAlreadyIsAHole() throws IOException {
    Path logDir = afterRetention(30);
    Files.delete(file(logDir.resolve(FOO), 10, ".log.deleted"));
    says(export(1, logDir, "--with-deleted"), "Skipped offsets 10-19");
  }

  @Test
  void recordsBelowTheLogStartComeBackOnlyOnRequest() throws IOException {
    Path logDir = logDir();
    Files.writeString(logDir.resolve("log-start-offset-checkpoint"), "0\n1\nfoo 0 5\n");
    epochsFrom(logDir, 5);
    says(export(0, logDir), "25 records", "offsets 0 to 4");
    says(export(0, logDir, "--with-deleted"), "30 records");
  }

  @Test
  void aTruncatedTailIsExportedButNeverSalvaged() throws IOException {
    Path logDir = logDir();
    Files.move(
        file(logDir.resolve(FOO), 20, ".log"), file(logDir.resolve(FOO), 20, ".log.deleted"));
    says(export(3, logDir), "truncated");
    says(export(0, logDir, "--with-deleted"), "30 records");
    says(salvage(3, logDir, "--with-deleted"), "20 records salvaged");
  }

  private Path tiered() throws IOException {
    Path logDir = logDir();
    Files.delete(file(logDir.resolve(FOO), 0, ".log"));
    Files.writeString(logDir.resolve("log-start-offset-checkpoint"), "0\n1\nfoo 0 0\n");
    return logDir;
  }

  @Test
  void anExportWithoutTheTieredOffsetsIsIncomplete() throws IOException {
    Path logDir = tiered();
    says(export(3, logDir), "INCOMPLETE", "offsets 0 to 9 are only in tiered storage");
    export(0, logDir, "--offsets", "10..");
    says(salvage(3, logDir, "--topic-id", "c0qhth5BTCiYb1kfZt6KVw"), "LEFT OUT: offsets 0 to 9");
  }

  @Test
  void aSalvagedTieredLogKeepsWhatUploadsAndRemoteReadsNeed() throws IOException {
    Path replica = tiered().resolve(FOO);
    Files.write(
        file(replica, 30, ".log"),
        Utils.toArray(
            MemoryRecords.withEndTransactionMarker(
                    30, 1, 0, 7, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0))
                .buffer()));
    // Producer 7 wrote at offset 3, which is in tiered storage.
    byte[] aborted =
        ByteBuffer.allocate(34)
            .putShort((short) 0)
            .putLong(7)
            .putLong(3)
            .putLong(30)
            .putLong(31)
            .array();
    Files.write(file(replica, 30, ".txnindex"), aborted);
    salvage(0, replica.getParent());
    for (long base : new long[] {10, 20, 30, 31}) {
      assertTrue(Files.exists(file(out, base, ".snapshot")), "snapshot " + base);
    }
    for (Path name :
        List.of(Path.of("leader-epoch-checkpoint"), file(out, 30, ".txnindex").getFileName())) {
      assertEquals(-1, Files.mismatch(replica.resolve(name), out.resolve(name)), name::toString);
    }
  }

  @Test
  void aLoneDirectoryWithAGapNeedsItsCleanupPolicy() throws IOException {
    Path alone =
        Files.move(
            logDir().resolve(FOO), Files.createDirectory(temporary.resolve("alone")).resolve(FOO));
    Files.delete(file(alone, 10, ".log"));
    says(export(3, alone), "offsets 10 to 19", "--config");
    says(salvage(3, alone), "may be MISSING");
    says(export(1, alone, "--config", "cleanup.policy=delete"), "Skipped offsets 10-19");
    says(salvage(1, alone, "--config", "cleanup.policy=delete"), "Lost offsets 10-19");
    export(0, alone, "--config", "cleanup.policy=compact");
  }

  @ParameterizedTest
  @CsvSource({"healthy, foo-0, 1", "healthy-message-formats, magic1-gzip-0, 3"})
  @Tag(Effort.SLOW)
  void aMissingFirstSegmentIsFilledFromTheOtherReplicas(
      String name, String partition, int statusAlone) throws IOException {
    Sample sample = Samples.named(name).copyTo(temporary.resolve("copy"));
    Path logDir = sample.broker("kafka1");
    String latest = latest(logDir, partition);
    for (String suffix : List.of(".log", ".index", ".timeindex")) {
      Files.delete(file(logDir.resolve(partition), 0, suffix));
    }
    String[] others = {sample.broker("kafka2").toString(), sample.broker("kafka3").toString()};
    says(run(3, logDir.toString(), others[0], others[1], "-p", partition), "undetermined");
    export(statusAlone, logDir, "-p", partition);
    salvage(statusAlone, logDir, "-p", partition);
    says(salvage(0, logDir, "-p", partition, "--beside", others[0], others[1]), "Filled offsets");
    assertTrue(Files.exists(file(out, 0, ".log")));
    assertEquals(latest, latest(out, partition));
  }

  /** Retention renames the first segment a moment before it trims the leader epochs. */
  @ParameterizedTest
  @CsvSource({"not-compacted, 0, 0", "not-compacted, 6, 3", "healthy, 0, 3"})
  void onlyRetentionExcusesAnAbsentFirstSegmentOnARunningBroker(
      String name, long deletedOffset, int status) throws IOException {
    Sample sample = Samples.named(name).copyTo(temporary.resolve("copy"));
    Path logDir = sample.broker("kafka1");
    Path log = logDir.resolve(FOO);
    for (String suffix : List.of(".log", ".index", ".timeindex")) {
      Files.copy(file(log, deletedOffset, suffix), file(log, deletedOffset, suffix + ".deleted"));
      Files.delete(file(log, 0, suffix));
    }
    Files.deleteIfExists(logDir.resolve(".kafka_cleanshutdown"));
    Files.setLastModifiedTime(
        logDir.resolve("replication-offset-checkpoint"),
        FileTime.from(Instant.now().plusSeconds(600)));
    String[] others = {sample.broker("kafka2").toString(), sample.broker("kafka3").toString()};
    says(
        run(status, logDir.toString(), others[0], others[1], "-p", FOO),
        status == 0 ? "consistent" : "no segment holds them");
  }

  /** A broker that starts trims the leader epochs to its first segment. */
  @Test
  void aMissingFirstSegmentIsNamedAndFilledAfterARestartToo() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(temporary.resolve("copy"));
    Path logDir = sample.broker("kafka1");
    for (String suffix : List.of(".log", ".index", ".timeindex")) {
      Files.delete(file(logDir.resolve(FOO), 0, suffix));
    }
    Files.writeString(
        logDir.resolve(FOO).resolve("leader-epoch-checkpoint"), "0\n2\n0 686\n3 690\n");
    String other = sample.broker("kafka2").toString();
    says(
        run(3, logDir.toString(), other, sample.broker("kafka3").toString(), "-p", FOO),
        "offsets 0 to 685");
    says(run(3, logDir.toString(), other, "-p", FOO), "offsets 0 to 685");
    // Broker 2 had a long outage, and no third replica shows that it has missed nothing.
    says(salvage(3, logDir, "--beside", other), "Filled offsets");
    says(
        salvage(0, logDir, "--beside", other, sample.broker("kafka3").toString()),
        "Filled offsets");
  }

  @Test
  void withoutTheMetadataLogOneOtherReplicaMayHaveMissedATombstone() throws IOException {
    Sample sample = Samples.named("lost-tombstone").copyTo(temporary.resolve("copy"));
    for (Path broker : sample.brokers()) {
      Files.move(
          broker.resolve("__cluster_metadata-0"), temporary.resolve("of-" + broker.getFileName()));
    }
    Files.write(file(sample.broker("kafka1").resolve(FOO), 0, ".log"), new byte[0]);

    says(
        salvage(3, sample.broker("kafka1"), "--beside", sample.broker("kafka2").toString()),
        "They may be INCOMPLETE or WRONG",
        "no metadata log shows its outages");
  }

  /** The log is read before its transaction index, and the ABORT comes between the two. */
  @Test
  void anAbortAfterTheEndOfARunningBrokersLogIsNoLostMarker() throws IOException {
    Path logDir =
        Samples.named("healthy-transactions-tv2")
            .copyTo(temporary.resolve("copy"))
            .broker("kafka1");
    Files.delete(logDir.resolve(".kafka_cleanshutdown"));
    for (String name : List.of("replication", "recovery-point")) {
      Files.writeString(logDir.resolve(name + "-offset-checkpoint"), "0\n1\nfoo 0 242\n");
    }
    Path log;
    try (Stream<Path> files = Files.list(logDir.resolve(FOO))) {
      List<Path> all = files.sorted().toList();
      log = all.stream().filter(each -> each.toString().endsWith(".log")).toList().getLast();
      for (Path each : all) {
        if (each.toString().matches(".*(snapshot|242.timeindex|242.index|epoch-checkpoint)")) {
          Files.delete(each); // it is of the clean shutdown, and shows the later end
        }
      }
    }
    // An entry has a version, the producer id, and the first and the last offset.
    ByteBuffer index =
        ByteBuffer.wrap(Files.readAllBytes(Path.of(log.toString().replace(".log", ".txnindex"))));
    long markerOffset = index.getLong(index.limit() - 2 * Long.BYTES);
    ByteBuffer batches = ByteBuffer.wrap(Files.readAllBytes(log));
    int end = 0;
    while (batches.getLong(end) < markerOffset) {
      end += Long.BYTES + Integer.BYTES + batches.getInt(end + Long.BYTES);
    }
    Files.write(log, Arrays.copyOf(batches.array(), end));

    String report = SlimRuns.run("export", logDir, "-p", FOO).err().replaceAll("\\s+", " ");

    says(report, "no COMMIT or ABORT follows it");
    assertFalse(report.contains("it was still open"), report);
  }

  @Test
  void aMissingMiddleSegmentOfACompactedLogIsNoSuccess() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(temporary.resolve("copy"));
    Path logDir = sample.broker("kafka2");
    String latest = latest(logDir, FOO);
    for (String suffix : List.of(".log", ".index", ".timeindex", ".txnindex", ".snapshot")) {
      Files.delete(file(logDir.resolve(FOO), 592, suffix));
    }
    says(
        salvage(
            0,
            logDir,
            "--beside",
            sample.broker("kafka1").toString(),
            sample.broker("kafka3").toString()),
        "Filled offsets");
    assertEquals(latest, latest(out, FOO));
  }

  @Test
  void recordsAboveTheHighWatermarkAreNamed() {
    says(
        export(0, Samples.named("diverged-tail").broker("kafka1")),
        "perhaps never committed: offsets 2-3",
        "--offsets ..1");
  }

  @Test
  void onlyOneProducersRecordsAreExportedOnRequest() throws IOException {
    Path logDir = Samples.named("hanging-on-all").broker("kafka1");
    export(0, logDir, "--isolation", "read_uncommitted", "--producer", "0", "-f", "%o ");
    assertEquals("6 7 ", Files.readString(out));
  }

  @Test
  void aCopyThatFailsLeavesTheOldDirectoryInPlace() throws Exception {
    Path logDir = logDir();
    String swap = swap(logDir);
    Path tools = Files.createDirectory(temporary.resolve("tools"));
    Path fullDisk = tools.resolve("cp");
    Files.writeString(
        fullDisk, "#!/bin/sh\nmkdir \"$3\" && head -c 9 \"$2\"/*0.log >\"$3\"/0.log\nexit 1\n");
    assertTrue(fullDisk.toFile().setExecutable(true));
    List<String> before = names(logDir);
    assertEquals(1, shell(swap, logDir, tools + ":" + System.getenv("PATH")));
    assertEquals(before, names(logDir));

    assertEquals(0, shell(swap, logDir, System.getenv("PATH")));
    assertEquals(names(out), names(logDir.resolve(FOO)));
  }

  /** Each tool fails where the condition holds, and else does its work. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mv | test $1 = foo-0 | NOT",
        "mv | test $1 = foo-0 && cp -R $1 $2 && rm $1/*0.log | PARTLY",
        "mv | test $2 = foo-0 | PARTLY",
        "sync | test ! -d incomplete-* | PARTLY"
      })
  void aSwapThatFailsSaysWhereTheOldDirectoryIs(String tool, String condition, String said)
      throws Exception {
    Path logDir = logDir();
    String swap = swap(logDir);
    List<String> before = names(logDir.resolve(FOO));
    Path tools = Files.createDirectory(temporary.resolve("tools"));
    Files.writeString(
        tools.resolve(tool),
        "#!/bin/sh\nPATH=${PATH#*:}\n%s && exit 1\nexec %s \"$@\"\n".formatted(condition, tool));
    assertTrue(tools.resolve(tool).toFile().setExecutable(true));
    Path printed = temporary.resolve("printed");
    assertEquals(1, shell(swap + " >" + printed, logDir, tools + ":" + System.getenv("PATH")));

    String message = Files.readString(printed);
    assertTrue(message.startsWith("foo-0 is " + said + " replaced"), message);
    Path old =
        said.equals("NOT")
            ? logDir
            : Path.of(message.replaceAll("(?s).* whole in (\\S+)\\. .*", "$1"));
    assertEquals(before, names(old.resolve(FOO)));
  }

  @Test
  void anIncompleteTransferReplacesNothing() throws Exception {
    Path logDir = logDir();
    String swap = swap(logDir);
    Files.delete(file(out, 10, ".log"));
    List<String> before = names(logDir);
    assertEquals(1, shell(swap, logDir, System.getenv("PATH")));
    assertEquals(before, names(logDir));
  }

  private String swap(Path logDir) throws IOException {
    JsonNode report = new ObjectMapper().readTree(salvage(0, logDir, "--json", "-"));
    return report.at("/steps/0").findValues("commands").stream()
        .flatMap(JsonNode::valueStream)
        .map(JsonNode::asString)
        .filter(command -> command.contains(" cp -R "))
        .findFirst()
        .orElseThrow();
  }

  private int shell(String command, Path logDir, String path) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
    builder
        .environment()
        .putAll(
            Map.of(
                "BROKER_LOG_DIR",
                logDir.toString(),
                "BACKUP_DIR",
                temporary.toString(),
                "PATH",
                path));
    return builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.map(file -> directory.relativize(file).toString()).sorted().toList();
    }
  }

  private static String latest(Path directory, String partition) {
    TestConsole console = TestConsole.pipe();
    Program.run(
        console.console, "export", directory.toString(), "-p", partition, "--latest", "-f", "%o ");
    assertFalse(console.out().isEmpty(), console::err);
    return console.out();
  }

  private String export(int status, Path directory, String... options) {
    out = temporary.resolve("records" + runs++);
    return rescue("export", status, directory, options);
  }

  private String salvage(int status, Path directory, String... options) {
    out =
        temporary
            .resolve("salvaged" + runs++)
            .resolve(options.length > 1 && options[0].equals("-p") ? options[1] : FOO);
    return rescue("salvage", status, directory, options);
  }

  private String rescue(String command, int status, Path directory, String... options) {
    List<String> words =
        new ArrayList<>(List.of(command, directory.toString(), "--out", out.toString()));
    words.addAll(List.of(options).contains("-p") ? List.of() : List.of("-p", FOO));
    words.addAll(List.of(options));
    return run(status, words.toArray(String[]::new));
  }

  private static String run(int status, String... words) {
    TestConsole console = TestConsole.pipe();
    assertEquals(status, Program.run(console.console, words), () -> console.out() + console.err());
    return console.out() + console.err();
  }

  private static void says(String text, String... phrases) {
    for (String phrase : phrases) {
      assertTrue(text.contains(phrase), () -> phrase + " is not in " + text);
    }
  }
}
