package org.logdiff.analysis.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.diagnosis.assess.KeyLists;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Effort;

/**
 * Kafka's own cleaner compacts random logs with a small offset map, or under an old checkpoint. The
 * keys that logdiff names must be those that later come back, and none may after the remedy.
 */
class OutlivingValuesOracleTest {
  private static final int LIVES = Math.max(4, Effort.of(24, 200));
  private static final TopicConfig CONFIG = TopicConfig.standard().withKeysPerPass(10);

  /** KAFKA-21410 needs a pass that begins at an entry of the offset index, behind an ABORT. */
  private static final String LONG_VALUE = "v".repeat(1500);

  private static final String BUG =
      "gone=1 | p1: begin ghost=1 abort | p1: begin"
          + IntStream.range(0, 12)
              .mapToObj(key -> " f" + key + "=" + LONG_VALUE)
              .collect(Collectors.joining())
          + " gone=- commit";

  @Test
  void theNamedKeysAreThoseThatComeBackWithoutAReset() throws IOException {
    int[] harmed = new int[2];
    for (int seed = 0; seed < LIVES; seed++) {
      String life = (seed % 3 == 1 ? BUG : "first=0") + life(new Random(seed));
      boolean hasOldCheckpoint = seed % 3 == 0;
      Aftermath aftermath = History.history(life).replay();
      try (RamDirectory directory = new RamDirectory()) {
        Path kept = directory.path().resolve("kafka1");
        Path reset = directory.path().resolve("kafka2");
        write(aftermath, kept, hasOldCheckpoint);
        write(aftermath, reset, hasOldCheckpoint);

        Set<String> named = named(ComparedHistory.report(List.of(kept, reset)));

        // The first compaction of a log can meet the bug anew, which is not what is tested here.
        TopicConfig later = hasOldCheckpoint ? TopicConfig.standard() : CONFIG;
        assertEquals(returnedKeys(aftermath, later, kept, false), named, "seed " + seed);
        assertEquals(Set.of(), returnedKeys(aftermath, later, reset, true), "seed " + seed);
        harmed[hasOldCheckpoint ? 1 : 0] += named.isEmpty() ? 0 : 1;
      }
    }
    assertTrue(
        harmed[0] > 0 && harmed[1] > 0, "both causes must occur: " + Arrays.toString(harmed));
  }

  private static String life(Random random) {
    StringBuilder life = new StringBuilder();
    for (int step = random.nextInt(20, 40); step > 0; step--) {
      int producer = Math.min(1, random.nextInt(5));
      life.append(producer == 0 ? " |" : " | p" + producer + ": begin");
      for (int record = random.nextInt(1, 5); record > 0; record--) {
        life.append(
            " k" + random.nextInt(20) + "=" + (random.nextInt(3) == 0 ? "-" : LONG_VALUE + step));
      }
      life.append(producer == 0 ? "" : random.nextInt(3) == 0 ? " abort" : " commit");
    }
    return life + " | k0=- k1=- k2=again k3=again";
  }

  /** The last four records stay in the active segment, where they settle their keys. */
  private static void write(Aftermath aftermath, Path logDir, boolean hasOldCheckpoint)
      throws IOException {
    List<ModelBatch> batches = aftermath.replica(1).batches();
    List<ModelBatch> closed = batches.subList(0, batches.size() - 4);
    long checkpoint;
    try (RealLog log = new RealLog(logDir, CONFIG, 0, aftermath.nowMs())) {
      closed.forEach(log::append);
      log.roll();
      checkpoint = log.logEndOffset();
      batches.subList(closed.size(), batches.size()).forEach(log::append);
      if (!hasOldCheckpoint) {
        cleanAll(log);
      }
    }
    if (hasOldCheckpoint) {
      Files.writeString(
          logDir.resolve("cleaner-offset-checkpoint"), "0\n1\nfoo 0 " + checkpoint + "\n");
    }
    Files.writeString(logDir.resolve(".kafka_cleanshutdown"), "{\"version\":0,\"brokerEpoch\":1}");
  }

  private static void cleanAll(RealLog log) {
    OptionalLong before;
    do {
      before = log.cleanerCheckpoint();
      log.pass();
    } while (!log.cleanerCheckpoint().equals(before));
  }

  private static Set<String> named(PartitionReport report) {
    report
        .findings()
        .forEach(each -> assertEquals(FindingKind.VALUE_OUTLIVES_TOMBSTONE, each.kind()));
    Set<String> keys = new TreeSet<>();
    KeyLists.affected(report)
        .forEach(key -> keys.add(new String(key.toArray(), StandardCharsets.UTF_8)));
    return keys;
  }

  /** The delete horizons have passed before the first of these passes. */
  private static Set<String> returnedKeys(
      Aftermath aftermath, TopicConfig config, Path logDir, boolean resets) {
    Set<String> served = new TreeSet<>();
    long laterMs = aftermath.nowMs() + 2 * CONFIG.deleteRetentionMs();
    try (RealLog log = new RealLog(logDir, config, 0, laterMs)) {
      if (resets) {
        log.forgetCheckpoint();
      }
      for (int round = 1; round <= 3; round++) {
        log.append(
            History.history("z=z")
                .replay()
                .shiftOffsets(log.logEndOffset())
                .replica(1)
                .batches()
                .get(0));
        log.roll();
        cleanAll(log);
        log.setTime(laterMs + 2L * round * CONFIG.deleteRetentionMs());
      }
      for (long offset = 0; offset < log.logEndOffset(); ) {
        for (RecordBatch batch : log.fetch(offset, Integer.MAX_VALUE)) {
          offset = batch.nextOffset();
          for (Record record : batch) {
            if (!batch.isControlBatch()) {
              assertTrue(record.hasValue(), "the tombstones have expired");
              served.add(Utils.utf8(record.key()));
            }
          }
        }
      }
    }
    Set<String> live = new TreeSet<>(Set.of("z"));
    for (ModelRecord record :
        ConsumerView.of(aftermath.replica(1), IsolationLevel.READ_COMMITTED)) {
      if (record.isTombstone()) {
        live.remove(record.key());
      } else {
        live.add(record.key());
      }
    }
    served.removeAll(live);
    return served;
  }
}
