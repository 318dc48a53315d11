package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * Kafka can carry a plan out on the logs that it is for, and healthy logs get none. {@code
 * -Dlogdiff.seed} chooses the offsets.
 */
class FeasiblePlanTest {
  private static final long WRITTEN_MS = System.currentTimeMillis();
  private static final int END = 12;

  @TempDir Path folder;

  private final Random random = new Random(Long.getLong("logdiff.seed", 1));

  private IntFunction<byte[]> keyAt = offset -> new byte[] {(byte) offset};

  private Path broker(int node) throws IOException {
    Path logDir = Files.createDirectories(folder.resolve("kafka" + node));
    Files.writeString(logDir.resolve("meta.properties"), "version=0\nbroker.id=" + node + "\n");
    Files.writeString(logDir.resolve(".kafka_cleanshutdown"), "");
    return logDir;
  }

  /** Writes one record for each offset, all of one size. Its value depends on its leader epoch. */
  private Path log(int node, String name, int end, IntUnaryOperator epochAt) throws IOException {
    Path directory = Files.createDirectories(broker(node).resolve(name));
    Path segment = directory.resolve("%020d.log".formatted(0));
    Files.writeString(directory.resolve("%020d.index".formatted(0)), "");
    Map<Integer, String> epochs = new TreeMap<>();
    try (OutputStream out = Files.newOutputStream(segment)) {
      for (int offset = 0; offset <= end; offset++) {
        int epoch = epochAt.applyAsInt(offset);
        epochs.putIfAbsent(epoch, epoch + " " + offset + "\n");
        if (offset < end) {
          SimpleRecord record =
              new SimpleRecord(WRITTEN_MS, keyAt.apply(offset), new byte[] {(byte) epoch});
          out.write(
              Utils.toArray(
                  MemoryRecords.withRecords(offset, Compression.NONE, epoch, record).buffer()));
        }
      }
    }
    Files.writeString(
        directory.resolve("leader-epoch-checkpoint"),
        "0\n" + epochs.size() + "\n" + String.join("", epochs.values()));
    return segment;
  }

  private void checkpoint(int node, String kind, int offset) throws IOException {
    Files.writeString(
        broker(node).resolve(kind + "-offset-checkpoint"), "0\n1\nfoo 0 " + offset + "\n");
  }

  private static List<String> steps(Object... words) throws IOException {
    return JsonRun.of(words)
        .at("/plan/steps")
        .valueStream()
        .flatMap(step -> step.path("actions").valueStream())
        .map(action -> action.path("type").asString())
        .toList();
  }

  @Test
  @Tag(Effort.SLOW)
  void aDamagedReplicaIsRebuiltOnlyFromOneThatCanGetAllItsRecords() throws IOException {
    int damaged = 1 + random.nextInt(END - 2);
    Path segment = log(1, "foo-0", END, offset -> 0);
    byte[] bytes = Files.readAllBytes(segment);
    bytes[(damaged + 1) * (bytes.length / END) - 2] ^= 1;
    Files.write(segment, bytes);
    checkpoint(1, "replication", END);
    for (int end = 0; end <= END; end++) {
      log(2, "foo-0", end, offset -> 0);
      List<String> steps = steps(broker(1), broker(2));
      assertEquals(end <= damaged, steps.contains("salvage"), end + " " + steps);
      assertEquals(
          end <= damaged,
          Collections.disjoint(
              steps,
              List.of(
                  "rebuild-by-reassignment",
                  "rebuild-on-disk",
                  "move-leadership",
                  "catch-up",
                  "start-in-order")),
          end + " " + steps);

      // A broker that stays stopped cannot serve even the records after the damage.
      steps = steps("start", broker(1), "--beside", broker(2));
      assertEquals(end < END, steps.contains("salvage"), end + " " + steps);
      assertEquals(end == END, steps.contains("rebuild-on-disk"), end + " " + steps);
    }
  }

  @Test
  void theCommandForDamageOnSeveralReplicasFillsTheHolesFromTheOthers() throws IOException {
    for (int node = 1; node <= 2; node++) {
      Path segment = log(node, "foo-0", END, offset -> 0);
      byte[] bytes = Files.readAllBytes(segment);
      bytes[4 * node * (bytes.length / END) - 2] ^= 1;
      Files.write(segment, bytes);
      checkpoint(node, "replication", END);
    }
    List<String> commands =
        JsonRun.of(broker(1), broker(2)).at("/plan/steps").findValues("commands").stream()
            .flatMap(each -> each.valueStream())
            .map(each -> each.asString())
            .filter(each -> each.startsWith("logdiff salvage"))
            .toList();
    assertEquals(
        List.of(true),
        commands.stream()
            .map(each -> each.endsWith(" --beside ${OTHER_LOG_DIRS:?}"))
            .distinct()
            .toList(),
        commands.toString());
  }

  @Test
  void aStartIsTheRepairOnlyIfItTruncatesTheDifference() throws IOException {
    int first = 1 + random.nextInt(END - 3);
    checkpoint(1, "replication", END);
    for (int shared : List.of(first + 1, END - 1, END + 1)) {
      for (int latest : List.of(4, 5)) {
        log(1, "foo-0", END, offset -> offset < first ? 0 : offset < shared ? 1 : 4);
        log(
            2,
            "foo-0",
            END,
            offset -> offset == END ? latest : offset < first ? 0 : offset < shared ? 2 : 4);
        List<String> steps = steps(broker(1), broker(2));
        assertEquals(shared > END, steps.contains("start-broker"), steps::toString);
        assertEquals(shared < END, steps.contains("choose-replica"), steps::toString);
      }
    }
  }

  @Test
  void aMarkerThatAllGivenReplicasLackLeadsToTheReleaseOfTheConsumers() throws IOException {
    Path stuck = Samples.named("stuck-lso-gravestone-tv2-killed").broker("kafka2").resolve("foo-0");
    for (int node : List.of(1, 2)) {
      Path copy = Files.createDirectory(broker(node).resolve("foo-0"));
      try (Stream<Path> files = Files.list(stuck)) {
        for (Path file : files.toList()) {
          Files.copy(file, copy.resolve(file.getFileName()));
        }
      }
    }
    assertEquals(
        List.of(
            "find-other-replicas",
            "save-open-records",
            "keep-uncommitted-tail",
            "pause-compaction",
            "find-outcome",
            "save-copies",
            "release-consumers",
            "compare",
            "resume-compaction"),
        steps(broker(1).resolve("foo-0"), broker(2).resolve("foo-0")).stream()
            .filter(step -> !step.equals("start-in-order"))
            .toList());
  }

  @Test
  void equalPartitionsAreNoCopiesIfTheirReplicasConfirmThem() throws IOException {
    for (int node : List.of(1, 2)) {
      log(node, "foo-0", END, offset -> 0);
      log(node, "foo-1", END, offset -> 0);
    }
    assertEquals(List.of(), steps("start", broker(1), "--beside", broker(2)));
    assertFalse(JsonRun.of("check", broker(1), broker(2)).toString().contains("byte for byte"));
    assertTrue(steps("start", broker(1)).contains("keep-stopped"));
    closeTwoPartitions();
    assertEquals(List.of(), steps("start", broker(1)));
  }

  private void closeTwoPartitions() throws IOException {
    Files.writeString(
        broker(1).resolve("recovery-point-offset-checkpoint"),
        "0\n2\nfoo 0 " + END + "\nfoo 1 " + END + "\n");
  }

  @Test
  void equalPartitionsAreNoBroadcastIfTheirKeysHashToOneOfThem() throws IOException {
    List<byte[]> keys =
        Stream.generate(() -> Utils.utf8("key" + random.nextInt()))
            .filter(key -> Utils.toPositive(Utils.murmur2(key)) % 2 == 0)
            .limit(END)
            .toList();
    keyAt = keys::get;
    requireDoubtAboutEqualPartitions();
  }

  @Test
  void equalPartitionsAreNoBroadcastIfAThirdHasOtherRecords() throws IOException {
    log(1, "foo-2", END, offset -> 1);
    requireDoubtAboutEqualPartitions();
  }

  private void requireDoubtAboutEqualPartitions() throws IOException {
    for (int node : List.of(1, 2)) {
      log(node, "foo-0", END, offset -> 0);
      log(node, "foo-1", END, offset -> 0);
    }
    closeTwoPartitions();
    assertTrue(
        JsonRun.of("start", broker(1), "--beside", broker(2)).toString().contains("byte for byte"));
    assertTrue(JsonRun.of("start", broker(1)).toString().contains("byte for byte"));
  }

  @Test
  void aTopicThatHasGoneOnElsewhereIsNotCreatedAgain() throws IOException {
    Path given = log(1, "foo-0." + "0".repeat(32) + "-delete", END, offset -> 0);
    Files.writeString(given.resolveSibling("leader-epoch-checkpoint"), "0\n0\n");
    for (int latest : List.of(0, 1)) {
      log(2, "foo-0", END, offset -> offset == END ? latest : 0);
      List<String> steps = steps("start", broker(1), "--beside", broker(2));
      assertEquals(latest == 0, steps.contains("recreate-topics"), steps::toString);
      steps = steps("check", broker(1), broker(2));
      assertEquals(latest == 0, steps.contains("recreate-topics"), steps::toString);
    }
  }

  @Test
  void everyCommandReportsALogEndThatNoBatchReaches() throws IOException {
    for (int end : List.of(END, END - 1)) {
      log(2, "foo-0", end, offset -> 0);
      Files.writeString(
          log(1, "foo-0", end, offset -> 0).resolveSibling("%020d.log".formatted(END)), "");
      checkpoint(1, "cleaner", END);
      for (List<String> steps :
          List.of(
              steps(broker(1), broker(2)), steps("check", broker(1)), steps("start", broker(1)))) {
        assertEquals(end < END, steps.contains("append-record"), steps::toString);
      }
    }
  }
}
