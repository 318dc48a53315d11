package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import org.w3c.dom.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** From thousands of keys to hundreds of partitions, in all forms. */
@Tag(Effort.SLOW)
class ManyFindingsTest {
  private static final long WRITTEN_MS = 1_790_000_000_000L;

  @TempDir Path cluster;
  @TempDir Path results;

  @Test
  @Tag(Effort.LONG)
  void everyKeyIsFoundAndHealedAndToldOnce() throws IOException {
    write(cluster, "foo-0", 3000);
    String text =
        run(1, "--json", results.resolve("json"), "--remedy-script", results.resolve("script"));
    // Where a command with the directories is broken depends on the length of their path.
    Golden.check(
        "text/many-keys.txt",
        text.replace(cluster.toString(), "CLUSTER").replaceAll("\\\\\n +(?=CLUSTER|-p foo-0)", ""));
    JsonNode partition =
        new ObjectMapper().readTree(results.resolve("json").toFile()).at("/partitions/0");
    assertEquals(3000, Set.copyOf(partition.findValuesAsString("fingerprint")).size());
    assertEquals(3000, partition.at("/groups/0/fingerprints").size());
    assertEquals(
        3000,
        Pattern.compile("key-\\d+")
            .matcher(Files.readString(results.resolve("script.keys")))
            .results()
            .map(MatchResult::group)
            .distinct()
            .count());
    Path known = known(text);
    run(0, "--known", known);
    write(cluster, "foo-0", 3001);
    run(1, "--known", known);
  }

  @Test
  void whatIsBeyondTheLimitIsCounted() throws IOException {
    write(cluster, "foo-0", 30);
    assertEquals(
        20, JsonRun.of(cluster, "--max-keys", 10).at("/partitions/0/findingsNotListed").asInt());
  }

  @Test
  void aFleetBeginsWithWhatMatters() throws Exception {
    for (int i = 0; i < 300; i++) {
      write(cluster, "topic_" + i / 10 + "-" + i % 10, i % 4 == 0 ? 1 + i % 7 : 0);
    }
    String text =
        run(
            1,
            "--metrics",
            results.resolve("prom"),
            "--markdown",
            results.resolve("md"),
            "--junit",
            results.resolve("xml"));
    Golden.check(
        "text/fleet-first-screen.txt",
        text.lines().limit(24).collect(Collectors.joining("\n", "", "\n")));
    assertEquals(1, text.lines().filter(line -> line.contains(". Pause compaction")).count());
    assertTrue(text.contains("225 partitions are consistent"));
    run(0, "--known", known(text));
    Golden.check("text/fleet-markdown.txt", Files.readString(results.resolve("md")));
    assertTrue(
        Files.readAllLines(results.resolve("prom"))
            .contains(
                "logdiff_partitions{cluster_id=\"c\",run=\"prom\",verdict=\"inconsistent\"} 75"));
    Element suite =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(results.resolve("xml").toFile())
            .getDocumentElement();
    assertEquals(301, suite.getElementsByTagName("testcase").getLength());
    assertEquals(75, suite.getElementsByTagName("failure").getLength());
  }

  @Test
  void manyPartitionsGetOneAccountAndThenThePlan() throws IOException {
    for (int i = 0; i < 12; i++) {
      write(cluster, "topic_" + i / 3 + "-" + i % 3, i % 2 * 3);
    }
    TestConsole test = TestConsole.screen();
    assertEquals(1, Program.run(test.console, cluster.toString()));
    assertTrue(test.out().contains("deleted keys again in 6 partitions of topic_1"), test::out);
    assertTrue(test.out().lines().count() <= 24, test::out);
    assertTrue(run(1).replaceAll("\\s+", " ").contains("missed 18 tombstones."));
  }

  @ParameterizedTest
  @CsvSource({"2999-01-01, 0", "2020-01-01, 1", "soon, 2"})
  void aKnownFindingHoldsUntilItsDay(String day, int status) throws IOException {
    write(cluster, "foo-0", 1);
    Path known = known(run(1));
    run(
        status,
        "--known",
        Files.writeString(
            known, Files.readString(known).strip() + " until " + day + " # ticket 12"));
  }

  @Test
  void aDocumentWithoutTopicsHolds() throws IOException {
    write(cluster, "foo-0", 1);
    Path salt = Files.writeString(results.resolve("salt"), "sixteen bytes or more");
    run(1, "--redact", salt, "--redact-topics", "--manifest", "--json", results.resolve("json"));
    TestConsole test = new TestConsole();
    assertEquals(
        0,
        Program.run(
            test.console,
            "verify-evidence",
            results.resolve("json").toString(),
            cluster.toString(),
            "--redact",
            salt.toString()),
        test::out);
  }

  /** As the README collects them. */
  private Path known(String text) throws IOException {
    return Files.write(
        results.resolve("known"),
        Pattern.compile("(?m)^  Fingerprint: (.*)")
            .matcher(text)
            .results()
            .map(found -> found.group(1))
            .toList());
  }

  private String run(int status, Object... options) {
    TestConsole test = new TestConsole();
    assertEquals(
        status,
        Program.run(
            test.console,
            Stream.concat(
                    Stream.of("kafka1", "kafka2", "kafka3").map(cluster::resolve),
                    Stream.of(options))
                .map(Object::toString)
                .toArray(String[]::new)),
        test::err);
    // Paths differ from run to run, and so do the places where their lines are broken.
    return test.out()
        .replaceAll("(?s)\n  Evidence\n.*?\n\n", "\n")
        .replaceAll("(?s)mv .*?BACKUP_DIR/", "mv ...");
  }

  /** Broker 2 still has values that the others have removed, together with their tombstones. */
  static void write(Path cluster, String partition, int lostKeys) throws IOException {
    for (int node = 1; node <= 3; node++) {
      Path directory = Files.createDirectories(cluster.resolve("kafka" + node).resolve(partition));
      Files.writeString(
          directory.resolveSibling("meta.properties"),
          "version=1\ncluster.id=c\nnode.id=" + node + "\n");
      Files.writeString(directory.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
      ByteArrayOutputStream log = new ByteArrayOutputStream();
      for (int key = 0; node == 2 && key < lostKeys; key++) {
        append(log, key, "key-" + key);
      }
      if (node != 2 && lostKeys > 0) {
        appendEmptied(log, lostKeys - 1);
      }
      for (int key = 0; key <= lostKeys; key++) {
        append(log, lostKeys + 2L * key, "alive-" + key);
      }
      Files.write(directory.resolve("00000000000000000000.log"), log.toByteArray());
    }
  }

  /** The cleaner keeps a producer's last batch, which shows that no segment was lost there. */
  private static void appendEmptied(ByteArrayOutputStream log, long lastOffset) {
    ByteBuffer batch = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
    DefaultRecordBatch.writeEmptyHeader(
        batch,
        RecordBatch.CURRENT_MAGIC_VALUE,
        RecordBatch.NO_PRODUCER_ID,
        RecordBatch.NO_PRODUCER_EPOCH,
        RecordBatch.NO_SEQUENCE,
        0,
        lastOffset,
        0,
        TimestampType.CREATE_TIME,
        WRITTEN_MS + lastOffset,
        false,
        false);
    log.writeBytes(batch.array());
  }

  static void append(ByteArrayOutputStream log, long offset, String key) {
    ByteBuffer batch =
        MemoryRecords.withRecords(
                offset,
                Compression.NONE,
                0,
                new SimpleRecord(
                    WRITTEN_MS + offset, key.getBytes(StandardCharsets.UTF_8), new byte[1]))
            .buffer();
    log.write(batch.array(), batch.arrayOffset(), batch.limit());
  }
}
