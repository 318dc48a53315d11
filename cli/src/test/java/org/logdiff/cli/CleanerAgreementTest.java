package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/** The commands that speak about the cleaner say the same of one log. */
class CleanerAgreementTest {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  @TempDir Path cluster;
  private final long startMs = System.currentTimeMillis() - 10 * DAY_MS;
  private final List<String> settings = new ArrayList<>(List.of("cleanup.policy=compact"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "min.cleanable.dirty.ratio=1",
        "min.cleanable.dirty.ratio=0.5",
        "log.cleaner.enable=false",
        "log.cleaner.backoff.ms=86400000",
        "retention.ms=1000"
      })
  @Tag(Effort.SLOW)
  void noStepHastensATopicWithDamageInAnySegment(String setting) throws IOException {
    settings.add(setting);
    write(1, "foo-1", 0);
    for (int base : List.of(0, 2, 4)) {
      write(1, "foo-0", 0);
      damage(base);
      List<String> steps = usage("--deep", "-t", "foo").get("plan").findValuesAsString("type");
      assertEquals(
          List.of(
              "keep-uncommitted-tail",
              "start-simulated",
              "pause-compaction",
              "check-damage",
              "resume-compaction",
              "comparison-clean"),
          steps);
      says(run("usage", broker(1), "--deep"), "damaged from offset " + base);
      says(run("clean", broker(1), "-p", "foo-0", "--suppose-pass"), "with a new checksum");
    }
  }

  @Test
  void keySendsDamageToCheck() throws IOException {
    write(1, "foo-0", 0);
    damage(4);
    String said = run("key", "gone", broker(1));
    says(said, "Do not hasten compaction");
    assertFalse(said.contains("logdiff usage"), said);
  }

  @Test
  void anIncompleteLastBatchIsNoDamage() throws IOException {
    write(1, "foo-0", 0);
    Files.write(
        file(1, "foo-0", 4, "log"),
        Arrays.copyOf(batch(6, 0, "late", "v"), 65),
        StandardOpenOption.APPEND);
    assertFalse(usage("--deep").findValuesAsString("id").contains("damaged-batch"));
  }

  @Test
  void aDeletedValueGetsAStepThatBeginsWithACheck() throws IOException {
    write(1, "foo-0", 0);
    settings.add("min.cleanable.dirty.ratio=1");
    JsonNode plan = usage("-p", "foo-0").get("plan");
    says(plan.toString(), "max.compaction.lag.ms=86400000");
    for (JsonNode step : plan.get("steps")) {
      says(step.findValue("commands").toString(), "logdiff check");
    }
    assertFalse(usage().toString().contains("limit-compaction-lag"));
    says(run("key", "gone", broker(1)), "max.compaction.lag.ms");
  }

  @Test
  void allSeeAStallThatOnlyTheActiveSegmentOfARunningBrokerShows() throws IOException {
    for (int day : List.of(0, 4)) {
      write(1, "foo-0", day);
      write(2, "foo-0", day);
      Files.write(file(2, "foo-0", 0, "log"), batch(1, 0, "key-1", "v"));
      Files.writeString(broker(2).resolve("cleaner-offset-checkpoint"), "0\n1\nfoo 0 4\n");
      Map.of(
              run(broker(1), broker(2)),
              "stalled-cleaner",
              run("risk", broker(1), broker(2), "--json=-"),
              "stalled-cleaner",
              usage().toString(),
              "stalled-cleaner",
              run("key", "gone", broker(1)),
              "has been due since",
              run("clean", broker(1), "-p", "foo-0"),
              "has stalled",
              run("clean", broker(1), broker(2), "-p", "foo-0", "--key=gone"),
              "Stays until")
          .forEach((said, stall) -> assertEquals(day > 0, said.contains(stall), said));
    }
  }

  @Test
  void allSayWhatRetentionDeletes() throws IOException {
    write(1, "foo-0", 9);
    write(2, "foo-0", 9);
    settings.clear();
    settings.addAll(
        List.of(
            "cleanup.policy=compact,delete",
            "retention.ms=" + 5 * DAY_MS,
            "min.cleanable.dirty.ratio=1"));
    String deletes = "Retention deletes the records below offset 4";
    says(run("clean", broker(1), "-p", "foo-0"), deletes);
    says(run("clean", broker(1), "-p", "foo-0", "--explain=1"), "Its segment has expired");
    says(
        run("clean", broker(1), "-p", "foo-0", "--suppose-pass", "--records"),
        "but retention deletes it");
    says(run("clean", broker(1), broker(2), "-p", "foo-0", "--explain=1"), "deleted by retention");
    says(run("clean", broker(1), broker(2), "-p", "foo-0"), deletes);
    says(run("key", "gone", broker(1)), deletes);
    says(run("key", "key-1", broker(1)), deletes);
    says(run("usage", broker(1)), "2 segments lie beyond retention.ms");
    assertFalse(run("key", "key-4", broker(1)).contains(deletes));
    String risk = riskOfAReplicaThatIsBehind();
    says(risk, deletes);
    // A pass that comes first could merge the value's segment into a newer one.
    says(risk, "AT RISK");
    says(run("risk", broker(1), broker(3), "--json=-"), deletes);
    settings.set(0, "cleanup.policy=compact");
    assertFalse(riskOfAReplicaThatIsBehind().contains("Retention"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"working", "stalled", "off"})
  @Tag(Effort.SLOW)
  void aLaterDeletionHasATimeOnlyIfTheCleanerWorks(String cleaner) throws IOException {
    for (int node : List.of(1, 2)) {
      write(node, "foo-0", cleaner.equals("stalled") ? 4 : 0);
    }
    settings.clear();
    settings.addAll(
        List.of(
            "cleanup.policy=compact,delete",
            "retention.ms=" + 20 * DAY_MS,
            "log.cleaner.enable=" + !cleaner.equals("off")));
    for (String said :
        List.of(
            run("clean", broker(1), "-p", "foo-0"),
            riskOfAReplicaThatIsBehind(),
            run("key", "gone", broker(1)),
            run("key", "key-1", broker(1)),
            run("clean", broker(1), broker(2), "-p", "foo-0", "--key=gone"))) {
      says(
          said,
          cleaner.equals("working")
              ? "it deletes the records below offset 2 at"
              : "It deletes nothing until the cleaner works");
    }
  }

  @Test
  void usageKeepsNoValueForEverThatRetentionDeletes() throws IOException {
    writeAReplicaThatIsBehind();
    Files.write(file(3, "foo-0", 0, "log"), batch(2, 0, "gone", null), StandardOpenOption.APPEND);
    settings.addAll(List.of("retention.ms=" + 20 * DAY_MS, "segment.ms=" + 30 * DAY_MS));
    says(run("usage", broker(3), "--deep"), "can keep its deleted values for ever");

    settings.set(0, "cleanup.policy=compact,delete");
    String said = run("usage", broker(3), "--deep");
    says(said, "retention deletes all records");
    assertFalse(said.contains("for ever"), said);
  }

  @Test
  void keyTakesAShorterReplicaWithALaterLeaderEpochForDiverged() throws IOException {
    write(1, "foo-0", 0);
    writeAReplicaThatIsBehind();
    String said = run("key", "key-5", broker(1), broker(3));
    says(said, "Consumers get the value at offset 5");
    says(said, "is beyond the log end of broker 3");

    Files.writeString(broker(3).resolve("foo-0/leader-epoch-checkpoint"), "0\n2\n0 0\n1 2\n");
    says(run("key", "key-5", broker(1), broker(3)), "depends on the leader");
  }

  @Test
  void keyPromisesNoStayOfATombstoneThatRetentionCanDelete() throws IOException {
    write(1, "foo-0", 0);
    Files.write(file(1, "foo-0", 0, "log"), batch(1, 0, "key-1", "v"));
    assertFalse(run("key", "gone", broker(1)).contains("Retention"));

    settings.set(0, "cleanup.policy=compact,delete");
    says(run("key", "gone", broker(1)), "Retention can delete the tombstone sooner");
  }

  @Test
  void checkNamesTheOffsetBeyondDamageThatAStartWouldTruncate() throws IOException {
    write(1, "foo-0", 0);
    damage(4);
    Files.writeString(broker(1).resolve("replication-offset-checkpoint"), "0\n1\nfoo 0 6\n");
    Files.writeString(broker(1).resolve("recovery-point-offset-checkpoint"), "0\n1\nfoo 0 4\n");
    String said = run("check", broker(1));
    says(said, "start-loses-records");
    says(said, "consumers can go on at offset 5");
  }

  private String riskOfAReplicaThatIsBehind() throws IOException {
    writeAReplicaThatIsBehind();
    return run("risk", broker(1), broker(3));
  }

  /** Broker 3 has the value of "gone", and has not fetched its tombstone. */
  private void writeAReplicaThatIsBehind() throws IOException {
    write(3, "foo-0", 0);
    for (int base : List.of(2, 4)) {
      for (String ending : List.of("log", "index", "timeindex")) {
        Files.delete(file(3, "foo-0", base, ending));
      }
    }
  }

  /** Three segments of a running broker. The key "gone" has a value at 0 and a tombstone at 3. */
  private void write(int node, String partition, int dayOfLastWrite) throws IOException {
    Files.createDirectories(broker(node).resolve(partition));
    Files.writeString(
        broker(node).resolve("meta.properties"), "version=1\ncluster.id=c\nnode.id=" + node + "\n");
    Files.writeString(broker(node).resolve("cleaner-offset-checkpoint"), "0\n1\nfoo 0 0\n");
    Files.writeString(broker(node).resolve(partition + "/leader-epoch-checkpoint"), "0\n1\n0 0\n");
    for (int base : List.of(0, 2, 4)) {
      Path log = file(node, partition, base, "log");
      Files.write(log, batch(base, 0, base == 0 ? "gone" : "key-" + base, "v"));
      Files.write(
          log,
          base == 2
              ? batch(3, 0, "gone", null)
              : batch(base + 1, base == 4 ? dayOfLastWrite : 0, "key-" + (base + 1), "v"),
          StandardOpenOption.APPEND);
      Files.write(file(node, partition, base, "index"), new byte[base == 4 ? 80 : 0]);
      Files.write(
          file(node, partition, base, "timeindex"),
          base == 4
              ? new byte[120]
              : ByteBuffer.allocate(12).putLong(startMs + base + 1).putInt(1).array());
    }
  }

  private byte[] batch(long offset, int day, String key, String value) {
    ByteBuffer batch =
        MemoryRecords.withRecords(
                offset,
                Compression.NONE,
                0,
                new SimpleRecord(
                    startMs + day * DAY_MS + offset,
                    key.getBytes(StandardCharsets.UTF_8),
                    value == null ? null : value.getBytes(StandardCharsets.UTF_8)))
            .buffer();
    return Arrays.copyOf(batch.array(), batch.limit());
  }

  /** Flips a bit in the first key of a segment. */
  private void damage(int base) throws IOException {
    byte[] bytes = Files.readAllBytes(file(1, "foo-0", base, "log"));
    bytes[67] ^= 1;
    Files.write(file(1, "foo-0", base, "log"), bytes);
  }

  private Path file(int node, String partition, int base, String ending) {
    return broker(node).resolve("%s/%020d.%s".formatted(partition, base, ending));
  }

  private Path broker(int node) {
    return cluster.resolve("kafka" + node);
  }

  private JsonNode usage(String... options) throws IOException {
    return JsonTree.read(
        run(Stream.concat(Stream.of("usage", broker(1).toString(), "--json=-"), Stream.of(options))
                .toArray())
            .getBytes(StandardCharsets.UTF_8));
  }

  private String run(Object... arguments) {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        Stream.concat(
                Stream.of(arguments).map(Object::toString),
                settings.stream().map(each -> "--config=" + each))
            .toArray(String[]::new));
    assertFalse(test.out().isEmpty(), test::err);
    return test.out().replaceAll("\\s+", " ");
  }

  private static void says(String said, String words) {
    assertTrue(said.contains(words), said);
  }
}
