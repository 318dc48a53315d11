package org.logdiff.cli.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** What the commands say and advise about the kinds of mishap that {@link SweepTest} makes. */
@Tag(Effort.SLOW)
class ExaminationTest {
  private static final String FOO = "foo-0";

  @TempDir Path folder;
  private String out;
  private String err;

  private Sample after(String name, String broker, String file, Mishap.Kind kind)
      throws IOException {
    Sample sample = Samples.named(name).copyTo(folder.resolve("copy"));
    assertTrue(new Mishap(name, broker, FOO, file, kind).happenTo(sample));
    return sample;
  }

  private static String log(long baseOffset) {
    return "%020d.log".formatted(baseOffset);
  }

  private void says(int status, String text, Object... words) {
    TestConsole console = TestConsole.pipe();
    int actual =
        Program.run(console.console, Stream.of(words).map(Object::toString).toArray(String[]::new));
    out = console.out();
    err = console.err();
    assertEquals(status, actual, out + err);
    assertTrue(out.contains(text), out + err);
  }

  @Test
  void onlyAQuickStartOverlooksDamageInAClosedSegmentAndItSaysSo() throws IOException {
    Path logDir = after("not-compacted", "kafka2", log(16), Mishap.Kind.CORRUPTED).broker("kafka2");
    says(1, "damaged-batch", "start", logDir, "--config=retention.ms=-1");
    assertFalse(out.contains("DO NOT START"), out);
    says(0, "its records were not read (--quick)", "start", logDir, "--quick");
    assertFalse(out.contains("safe"), out);
  }

  @Test
  void damageInSegmentsThatKnownRetentionDeletesIsNoAlarm() throws IOException {
    Path logDir = after("not-compacted", "kafka2", log(16), Mishap.Kind.CORRUPTED).broker("kafka2");
    says(
        0,
        "no fault was found",
        "start",
        logDir,
        "--config=retention.ms=86400000",
        "--at=2031-01-01T00:00:00Z");
  }

  @Test
  void aBrokerFetchesThroughAnOffsetIndexWhoseEntriesAreOutOfOrder() throws IOException {
    Path logDir =
        after("healthy", "kafka2", "%020d.index".formatted(592), Mishap.Kind.CORRUPTED)
            .broker("kafka2");
    says(1, "offset-index-wrong-entry", "check", logDir, "-p", FOO);
    says(1, "offset-index-wrong-entry", "start", logDir);
  }

  @Test
  void aLastStableOffsetBeyondTheLogEndHidesLaterAbortedTransactions() throws IOException {
    Path logDir =
        after(
                "healthy-transactions-tv2",
                "kafka3",
                "%020d.txnindex".formatted(190),
                Mishap.Kind.CORRUPTED)
            .broker("kafka3");
    says(1, "transaction-index-wrong-entry", "check", logDir, "-p", FOO);
    says(1, "transaction-index-wrong-entry", "start", logDir);
  }

  @Test
  void aSegmentThatReachesIntoTheNextMayBelongToAnotherLog() throws IOException {
    Path logDir =
        after("not-compacted", "kafka1", log(26), Mishap.Kind.OF_OTHER_PARTITION).broker("kafka1");
    String doubt = log(26) + " belongs to this log";
    says(3, doubt, "salvage", logDir, "-p", FOO, "--out", folder.resolve("new").resolve(FOO));
    says(3, doubt, "export", logDir, "-p", FOO, "--out", folder.resolve("records.jsonl"));
  }

  @Test
  void anEmptiedSegmentOfACompactedLogIsReportedOnce() throws IOException {
    Path logDir = after("healthy", "kafka3", log(592), Mishap.Kind.EMPTIED).broker("kafka3");
    says(1, "at offsets 592-672", "start", logDir);
    assertFalse(out.contains("unaccounted-records"), out);
    says(3, "no segment holds offsets 592 to 672", "start", logDir, "--quick");
  }

  @Test
  void aGapThatNoCleanerHasReachedIsNoCompaction() throws IOException {
    Path logDir =
        after("healthy", "kafka3", log(592), Mishap.Kind.SEGMENT_REMOVED).broker("kafka3");
    String gap = "offsets 592 to 672";
    says(3, gap, "salvage", logDir, "-p", FOO, "--out", folder.resolve("new").resolve(FOO));
    says(3, gap, "export", logDir, "-p", FOO, "--out", folder.resolve("records.jsonl"));
    says(3, gap, "start", logDir);
    says(3, gap, "check", logDir, "-p", FOO);
  }

  @Test
  void onlyAnotherReplicaProvesThatAGapIsCompaction() throws IOException {
    // Later records have replaced all keys of this segment.
    Sample sample =
        after("healthy-transactions-tv2", "kafka2", log(138), Mishap.Kind.SEGMENT_REMOVED);
    Path logDir = sample.broker("kafka2");
    Files.writeString(logDir.resolve("cleaner-offset-checkpoint"), "0\n1\nfoo 0 216\n");
    says(0, "Gaps in 1 log look like compaction", "start", logDir);
    says(
        3,
        "out of the ISR for long enough",
        "salvage",
        logDir,
        "-p",
        FOO,
        "--out",
        folder.resolve("a"));
    assertTrue(out.contains("--beside"), out);
    Path other = sample.broker("kafka3");
    says(
        0,
        "No records were lost",
        "salvage",
        logDir,
        "-p",
        FOO,
        "--out",
        folder.resolve("b"),
        "--beside",
        other);
  }

  @Test
  void aCopyOfAnotherPartitionIsRebuiltAndItsOriginalIsNotBlamed() throws IOException {
    Sample sample = after("not-compacted", "kafka2", "", Mishap.Kind.OF_OTHER_PARTITION);
    Path[] all = sample.brokers().toArray(Path[]::new);
    says(1, "Rebuild foo-0 on broker 2", "start", all[1], "--plan", "--beside", all[0], all[2]);
    assertTrue(out.contains("DO NOT START") && out.contains("has records of foo-1"), out);
    says(1, "Rebuild foo-0 on broker 2", all[0], all[1], all[2], "-p", FOO, "--plan");
    says(
        0,
        "foo-1",
        "export",
        all[0],
        all[1],
        all[2],
        "--topic=foo",
        "--partition=1",
        "--out",
        folder.resolve("o"));
    says(
        1,
        "Do not put the new directory in place",
        "salvage",
        all[1],
        "-p",
        FOO,
        "--out",
        folder.resolve("s"),
        "--beside",
        all[0]);
  }

  @Test
  void anOldDiskOfTheLastLeaderIsReportedAlthoughItLeavesTheElr() throws IOException {
    Sample sample = after("not-compacted", "kafka1", "", Mishap.Kind.OLDER);
    Path logDir = sample.broker("kafka1");
    for (Path file : Mishap.files(logDir)) {
      if (file.getFileName().toString().matches("re.*-checkpoint|.kafka_cleanshutdown")) {
        Files.delete(file);
      }
    }
    says(3, "kafka1/foo-0 has no epoch after 0", "start", logDir);
    says(
        3,
        "kafka1/foo-0 has no epoch after 0",
        "export",
        logDir,
        "-p",
        FOO,
        "--out",
        folder.resolve("o"));
    says(1, "DO NOT START", "start", logDir, "--beside", sample.broker("kafka2"));
  }

  @Test
  void aFollowersDirectoryThatEndsWhereTheLeaderStoppedIsComplete() throws IOException {
    Sample sample = after("not-compacted", "kafka1", "", Mishap.Kind.OF_OTHER_BROKER);
    says(0, "no fault was found", "start", sample.broker("kafka1"));
  }

  @Test
  void anUnfinishedMoveWithoutItsSourceIsNamedAsTheLastCopy() throws IOException {
    Path logDir = after("not-compacted", "kafka1", "", Mishap.Kind.OLDER).broker("kafka1");
    String future = FOO + "." + "0".repeat(32) + "-future";
    Files.move(logDir.resolve(FOO), logDir.resolve(future));
    Path meta = logDir.resolve("meta.properties");
    Files.writeString(
        meta,
        Files.readString(meta)
            .replaceFirst("directory.id=.*", "directory.id=c0qhth5BTCiYb1kfZt6KVw"));
    says(1, "Its log end offset is unknown", "start", logDir, "--plan");
    assertTrue(out.contains("logdiff export \"${BROKER_LOG_DIR:?}\"/" + future), out);
  }

  @Test
  void thePlanMakesKafkaRebuildMissingTransactionIndexes() throws Exception {
    for (String name : List.of("healthy", "healthy-transactions-tv2")) {
      Path logDir = Samples.named(name).copyTo(folder.resolve(name)).broker("kafka3");
      Path directory = logDir.resolve(FOO);
      Map<Long, ServedByKafka.Served> before = ServedByKafka.of(directory, folder);
      for (Path file : Mishap.files(directory)) {
        if (file.toString().endsWith(".txnindex")) {
          Files.delete(file);
        }
      }
      assertNotEquals(before, ServedByKafka.of(directory, folder));
      says(1, "transaction-index-missing-entry", "start", logDir, "--plan");
      for (String command : out.lines().filter(line -> line.strip().startsWith("(cd ")).toList()) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).inheritIO();
        shell.environment().put("BROKER_LOG_DIR", logDir.toString());
        shell.environment().put("BACKUP_DIR", folder.toString());
        assertEquals(0, shell.start().waitFor(), command);
      }
      says(0, "no fault was found", "start", logDir);
      assertEquals(before, ServedByKafka.of(directory, folder));
    }
  }

  @Test
  void aLongReadBeginsWithTheVerdictIfTheStartDoesHarm() throws IOException {
    Path logDir = Samples.named("not-compacted").copyTo(folder.resolve("copy")).broker("kafka2");
    Files.createDirectory(logDir.resolve("lost+found"));
    says(1, "DO NOT START", "start", logDir);
    assertEquals("", err);
    try (RandomAccessFile large =
        new RandomAccessFile(logDir.resolve(FOO).resolve(log(6)).toFile(), "rw")) {
      large.setLength(65 << 20);
    }
    says(1, "DO NOT START", "start", logDir);
    assertTrue(err.startsWith("DO NOT START broker 2: lost+found"), err);
  }
}
