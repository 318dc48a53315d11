package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.output.key.ListingDigest;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** No answer is green over a loss, and none raises an alarm without one. */
class OmittedAnswersTest {
  private static final long NOW_MS = System.currentTimeMillis();
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  @TempDir Path folder;

  /** Broker 2 has deleted the first two segments, which are three and two days old. */
  @ParameterizedTest
  @CsvSource({
    "log.cleanup.policy=compact, log.retention.hours=24, 1, 'broker 2 has cleanup.policy=delete, while broker 1 has cleanup.policy=compact'",
    "log.retention.hours=168, log.retention.hours=24, 3, 'broker 2 has retention.ms=86400000, while broker 1 has retention.ms=604800000'",
    "log.retention.hours=24, log.retention.hours=24, 0, foo-0: consistent"
  })
  void aBrokersOwnSettingsDoNotExcuseItsShortLog(
      String ofOthers, String ofShort, int status, String words) throws IOException {
    List<Object> arguments =
        new ArrayList<>(
            List.of(
                "-p",
                "foo-0",
                "--config",
                Files.writeString(
                    folder.resolve("topics.txt"), "Dynamic configs for topic foo are:\n")));
    for (int node = 1; node <= 3; node++) {
      arguments.add(broker(node, "foo-0", node == 2 ? 2 : 0, NOW_MS));
      arguments.add("--config");
      arguments.add(properties(node, node == 2 ? ofShort : ofOthers));
    }
    String text = run(status, arguments.toArray());
    assertTrue(text.contains(words), text);
    int correction = text.indexOf("Give all brokers the same cleanup.policy");
    assertEquals(status != 0, correction >= 0 && correction < text.indexOf("ebuild foo-0"), text);
  }

  @Test
  void aRebuildWaitsForTheSettingsOfABrokerWhoseFileWasNotGiven() throws IOException {
    String text =
        run(
            1,
            broker(1, "foo-0", 0, NOW_MS),
            broker(2, "foo-0", 2, NOW_MS),
            "--plan",
            "--config",
            Files.writeString(folder.resolve("topics.txt"), "Dynamic configs for topic foo are:\n"),
            "--config",
            properties(1, "log.cleanup.policy=compact"));
    assertTrue(text.contains("the properties file of broker 2 was not given"), text);
  }

  @Test
  void aShortLogOfATopicThatTheCleanerHasCompactedIsNotConsistent() throws IOException {
    Path topics =
        Files.writeString(folder.resolve("topics.txt"), "Dynamic configs for topic foo are:\n");
    List<Object> arguments = new ArrayList<>(List.of("--config", topics));
    for (int node = 1; node <= 3; node++) {
      Path logDir = broker(node, "foo-0", node == 2 ? 2 : 0, NOW_MS);
      Files.writeString(logDir.resolve("cleaner-offset-checkpoint"), "0\n1\nfoo 0 2\n");
      arguments.add(logDir);
    }
    String text = run(3, arguments.toArray());
    assertTrue(text.contains("offsets 0-1 (broker 2)"), text);
  }

  @Test
  void startObjectsToASettingThatOnlyThisBrokerHas() throws IOException {
    Path logDir = broker(2, "foo-0", 0, NOW_MS);
    String text =
        run(
            3,
            "start",
            logDir,
            "--config",
            properties(2, "log.retention.hours=24"),
            "--config",
            properties(1, "log.cleanup.policy=compact"),
            "--config",
            Files.writeString(
                folder.resolve("topics.txt"), "Dynamic configs for topic foo are:\n"));
    assertTrue(text.contains("has cleanup.policy=delete, while broker 1 has"), text);
  }

  @Test
  void startNamesTheDateOfRecordsFrom1970() throws IOException {
    String text =
        run(
            3,
            "start",
            broker(1, "foo-0", 0, 20 * DAY_MS),
            "-c",
            "cleanup.policy=delete",
            "-c",
            "retention.ms=7d");
    assertTrue(text.contains("their timestamps are from 1970-01-18"), text);
  }

  @ParameterizedTest
  @CsvSource({
    "__consumer_offsets, true",
    "__transaction_state, true",
    "__share_group_state, false"
  })
  void retentionInACoordinatorsTopicIsNamed(String topic, boolean warns) throws IOException {
    Path logDir = broker(1, topic + "-0", 2, NOW_MS);
    TestConsole test = TestConsole.screen();
    Program.run(test.console, "check", logDir.toString(), "-c", "cleanup.policy=delete");
    assertEquals(warns, test.out().contains("state-topic-not-compacted"), test.out());
  }

  @Test
  void aFollowerThatCannotAppendItsFetchIsNamed() {
    Path sample = Samples.named("behind").directory();
    TestConsole test = TestConsole.screen();
    Program.run(test.console, sample.toString(), "-p", "foo-0", "-c", "segment.bytes=14");
    assertTrue(test.out().contains("follower-cannot-catch-up"), test.out());
    test = TestConsole.screen();
    Program.run(test.console, sample.toString(), "-p", "foo-0");
    assertFalse(test.out().contains("follower-cannot-catch-up"), test.out());
  }

  @Test
  void theComparisonNoticesAMissingLeaderEpoch() throws IOException {
    Sample sample = Samples.named("healthy-after-outage").copyTo(folder);
    Path file = sample.broker("kafka2").resolve("foo-0/leader-epoch-checkpoint");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.remove(3);
    lines.set(1, Integer.toString(lines.size() - 2));
    Files.write(file, lines);
    assertTrue(run(3, folder, "-p", "foo-0").contains("leader-epoch-checkpoint (broker 2)"));
  }

  @Test
  void anExportAfterALongOutageIsInDoubt() {
    Path logDir = Samples.named("lost-tombstone").broker("kafka2");
    String text = run(3, "export", logDir, "-p", "foo-0", "--out", folder.resolve("out.jsonl"));
    assertTrue(text.contains("records may be missing or surplus"), text);
  }

  @Test
  void aQuickCheckSaysWhatItLeavesOut() {
    assertTrue(
        run(0, "check", "--quick", Samples.named("healthy").broker("kafka1"))
            .contains("values that outlive their tombstones"));
  }

  @Test
  void aListingTellsKeysApartWithoutTheirPlainHash() {
    Path directory = Samples.named("lost-tombstone").broker("kafka2").resolve("foo-0");
    String plain = DigestUtils.sha256Hex("user-17").substring(0, 8);
    for (List<String> form :
        List.<List<String>>of(List.of(), List.of("--long"), List.of("--json", "-"))) {
      TestConsole test = TestConsole.screen();
      Program.run(
          test.console,
          Stream.concat(Stream.of("inspect", directory.toString()), form.stream())
              .toArray(String[]::new));
      assertFalse(test.out().contains("sha256:"), test.out());
    }
    assertFalse(ListingDigest.of(Bytes.ofUtf8("user-17")).contains(plain));
    assertEquals(ListingDigest.of(Bytes.ofUtf8("a")), ListingDigest.of(Bytes.ofUtf8("a")));
    assertNotEquals(ListingDigest.of(Bytes.ofUtf8("a")), ListingDigest.of(Bytes.ofUtf8("b")));
  }

  @Test
  void aSummaryCountsTheHeaders() throws IOException {
    Path directory = Files.createDirectory(folder.resolve("traces-0"));
    Header[] headers = {new RecordHeader("trace", new byte[100])};
    write(directory, 0, new SimpleRecord(NOW_MS, new byte[1], new byte[1], headers));
    assertTrue(run(0, "inspect", directory, "--summary").contains("headers 108 B"));
    assertTrue(
        run(0, "inspect", directory, "--summary", "--offsets", "0..0").contains("headers 108 B"));
  }

  @Test
  void aCopyThatEndsBeforeAMarkerIsNoBrokenTransaction() throws IOException {
    for (int node = 1; node <= 2; node++) {
      Path directory = Files.createDirectories(folder.resolve("kafka" + node + "/foo-0"));
      Files.writeString(
          directory.resolveSibling("meta.properties"),
          "version=1\ncluster.id=c\nnode.id=" + node + "\n");
      write(
          directory,
          0,
          MemoryRecords.withTransactionalRecords(
              0,
              Compression.NONE,
              7,
              (short) 0,
              0,
              0,
              new SimpleRecord(NOW_MS, new byte[1], new byte[1])));
      if (node == 1) {
        write(
            directory,
            1,
            MemoryRecords.withEndTransactionMarker(
                1,
                NOW_MS + 1,
                0,
                7,
                (short) 0,
                new EndTransactionMarker(ControlRecordType.COMMIT, 0)));
      }
    }
    String text =
        run(0, "txns", folder.resolve("kafka1"), folder.resolve("kafka2"), "--producer", 7);
    assertTrue(text.contains("1 is still open in a log that may end before the marker"), text);
    assertFalse(text.toLowerCase(Locale.ROOT).contains("not atomic"), text);
  }

  /** Four segments of one record each, a day apart, of which the last is from {@code lastMs}. */
  private Path broker(int node, String partition, int logStart, long lastMs) throws IOException {
    Path logDir = folder.resolve("kafka" + node);
    Path directory = Files.createDirectories(logDir.resolve(partition));
    Files.writeString(
        logDir.resolve("meta.properties"), "version=0\ncluster.id=c\nbroker.id=" + node + "\n");
    Files.writeString(directory.resolve("leader-epoch-checkpoint"), "0\n1\n0 " + logStart + "\n");
    for (int offset = logStart; offset < 4; offset++) {
      write(
          directory,
          offset,
          new SimpleRecord(
              lastMs - (3 - offset) * DAY_MS, new byte[] {(byte) offset}, new byte[1]));
    }
    return logDir;
  }

  private Path properties(int node, String setting) throws IOException {
    return Files.writeString(
        folder.resolve(node + ".properties"),
        "broker.id=%d%nzookeeper.connect=localhost:2181%n%s%n".formatted(node, setting));
  }

  private static void write(Path directory, long offset, SimpleRecord record) throws IOException {
    write(directory, offset, MemoryRecords.withRecords(offset, Compression.NONE, 0, record));
  }

  private static void write(Path directory, long offset, MemoryRecords records) throws IOException {
    ByteBuffer batch = records.buffer();
    Files.write(
        directory.resolve("%020d.log".formatted(offset)),
        Arrays.copyOf(batch.array(), batch.limit()));
  }

  private static String run(int status, Object... arguments) {
    TestConsole test = TestConsole.screen();
    int actual =
        Program.run(
            test.console, Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    String text = (test.out() + test.err()).replaceAll("\\s+", " ");
    assertEquals(status, actual, text);
    return text;
  }
}
