package org.logdiff.repair.writer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.row.Row;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.repair.writer.ModelLeaders.Fate;

class KeyWriterTest {
  private static final List<Row> ROWS = List.of(row("gone", null), row("live", "saved"));

  @TempDir Path folder;
  private final ModelLeaders leaders = new ModelLeaders();

  @BeforeEach
  void writeTheDisputedRecord() {
    produce("gone", "old", Fate.COMMITTED);
  }

  @Test
  void aDryRunWritesNothingAndASecondRunNothingMore() throws IOException {
    WriterRun.of(leaders, folder, "dry-run", ROWS).ends(0, "It would write 1 value and 1 deletion");
    assertEquals(List.of(), leaders.sent);
    write(ROWS).ends(0, "1 value and 1 deletion written");
    write(ROWS).ends(0, "2 keys that the script has already written");
    assertEquals(2, leaders.sent.size());
    write(List.of(row("gone", "put back"))).ends(0);
    assertEquals(Map.of("gone", "put back", "live", "saved"), leaders.store("foo"));
  }

  @Test
  void theWriterReadsOnlyWhatTheCopiesHaveNotShown() throws IOException {
    leaders.skipTo("foo", 50);
    produce("live", "new", Fate.COMMITTED);
    write(ROWS.stream().map(row -> row.unchangedBelow(50)).toList())
        .ends(0, "1 deletion written", "has written since: live");
    assertEquals(50, leaders.lowestReadOffset);
  }

  @Test
  void aRecordThatArrivesDuringADryRunIsNotTakenForAnOpenTransaction() throws IOException {
    leaders.afterStableOffset = () -> produce("live", "new", Fate.COMMITTED);
    WriterRun.of(leaders, folder, "dry-run", ROWS).ends(0, "It would write 1 value and 1 deletion");
  }

  @Test
  void aKeyInAnOpenTransactionIsWrittenOnlyAfterAnAbort() throws IOException {
    produce("live", null, Fate.COMMITTED);
    produce("gone", "new", Fate.OPEN);
    write(ROWS).ends(3, "open transaction: gone", "has written since: live");
    assertEquals(List.of(), leaders.sent);
    leaders.whileWaiting = () -> leaders.endTransactions(Fate.ABORTED);
    write(ROWS).ends(0, "1 deletion written");
    assertEquals(Map.of(), leaders.store("foo"));
  }

  /** Producers write before any send, transactions end at any time, and runs break off. */
  @Test
  void theLastCommittedRecordOfAProducerAlwaysWins() throws IOException {
    for (int seed = 0; seed < Integer.getInteger("logdiff.races", 40); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      ModelLeaders raced = new ModelLeaders();
      ModelLeaders truth = new ModelLeaders();
      List<ModelLeaders> both = List.of(raced, truth);
      raced.produce("foo", "gone".getBytes(UTF_8), "old");
      truth.produce("foo", "live".getBytes(UTF_8), "saved");
      Runnable producer = () -> act(both, random);
      raced.whileWaiting = producer;
      for (int i = 0; i < 4; i++) {
        raced.beforeSend.add(() -> {
          producer.run();
          producer.run();
          mayBreakOff(random);
        });
      }
      raced.afterAppend =
          (topic, message) -> {
            producer.run();
            mayBreakOff(random);
          };
      Path own = Files.createDirectory(folder.resolve("seed" + seed));
      for (int runs = 0; WriterRun.of(raced, own, "write", ROWS).status() != 0; runs++) {
        assertTrue(runs < 100, "seed " + seed);
        raced.losesAcknowledgements = random.nextInt(4) == 0;
        producer.run();
      }
      Fate last = random.nextBoolean() ? Fate.COMMITTED : Fate.ABORTED;
      both.forEach(each -> each.endTransactions(last));
      assertEquals(truth.store("foo"), raced.store("foo"), "seed " + seed);
    }
  }

  private static void act(List<ModelLeaders> logs, SplittableRandom random) {
    byte[] key = List.of("gone", "live", "other").get(random.nextInt(3)).getBytes(UTF_8);
    String value = random.nextInt(3) == 0 ? null : "v" + random.nextInt(3);
    int die = random.nextInt(5);
    for (ModelLeaders log : logs) {
      if (die < 2) {
        log.endTransactions(die == 0 ? Fate.COMMITTED : Fate.ABORTED);
      } else {
        log.produce("foo", key, value, die == 2 ? Fate.OPEN : Fate.COMMITTED);
      }
    }
  }

  private static void mayBreakOff(SplittableRandom random) {
    if (random.nextInt(4) == 0) {
      throw new KafkaException("broken off");
    }
  }

  @Test
  void withLogAppendTimeAnUnacknowledgedRecordIsAGuess() throws IOException {
    leaders.settings.put("message.timestamp.type", "LogAppendTime");
    leaders.losesAcknowledgements = true;
    leaders.beforeSend.add(() -> produce("gone", "new", Fate.COMMITTED));
    write(ROWS).ends(1, "Have the topic's team check that key", "timed out");
    assertEquals("new", leaders.store("foo").get("gone"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRecordAboveTheHighWatermarkIsNotForgotten(boolean appearsDuringNextWrite)
      throws IOException {
    leaders.highWatermark = 1;
    leaders.losesAcknowledgements = true;
    produce("gone", "new", Fate.COMMITTED);
    write(ROWS).ends(1, "timed out");
    write(List.of()).ends(0, "may still appear");
    leaders.losesAcknowledgements = false;
    leaders.highWatermark = appearsDuringNextWrite ? 1 : Long.MAX_VALUE;
    leaders.beforeSend.add(() -> leaders.highWatermark = Long.MAX_VALUE);
    assertFalse(write(ROWS).said().contains("may still appear"));
    assertEquals(Map.of("gone", "new", "live", "saved"), leaders.store("foo"));
  }

  @Test
  void theCopyOfAProducersRecordStaysThatProducersAfterCompaction() throws IOException {
    leaders.beforeSend.add(() -> produce("gone", "new", Fate.COMMITTED));
    write(ROWS).ends(0, "is written again");
    leaders.logStartOffset = 4;
    write(List.of(ROWS.get(0))).ends(0, "a producer has written since: gone");
    assertEquals("new", leaders.store("foo").get("gone"));
  }

  /** The producer's record gets offset 1, and the writer's records 2 and 3. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRaceThatCompactionHidesIsNamedOnce(boolean hasTombstoneExpired) throws IOException {
    leaders.beforeSend.add(() -> produce("gone", "created again", Fate.COMMITTED));
    killAfterWriting("live");
    leaders.remove("foo", 0);
    leaders.remove("foo", 1);
    if (hasTombstoneExpired) {
      leaders.remove("foo", 2);
    }
    write(ROWS).ends(1, "were compacted", "\n    gone\n", "cannot show whether");
    assertFalse(KeyWriter.hasOpenBatch(folder.resolve("journal")));
    write(ROWS).ends(0);
  }

  @Test
  void compactionOfOtherOffsetsLeavesNoDoubt() throws IOException {
    killAfterWriting("live");
    List.of("first", "second", "third").forEach(each -> produce("other", each, Fate.COMMITTED));
    List.of(0, 3, 4).forEach(offset -> leaders.remove("foo", offset));
    write(ROWS).ends(0, "2 keys that the script has already written");
  }

  @Test
  void aKeyThatAProducerHasWrittenSinceLeavesNoDoubt() throws IOException {
    leaders.beforeSend.add(() -> produce("gone", "created again", Fate.COMMITTED));
    killAfterWriting("live");
    produce("gone", "newest", Fate.COMMITTED);
    leaders.remove("foo", 1);
    WriterRun run = write(ROWS);
    run.ends(1, "\n    live\n");
    assertFalse(run.said().contains("    gone"), run.said());
  }

  @Test
  void aRecordThatWasNeverSentDoesNotStopEveryRun() throws IOException {
    leaders.beforeSend.add(() -> {
      throw new KafkaException("killed");
    });
    write(ROWS).ends(1, "killed");
    leaders.skipTo("foo", 3);
    write(List.of()).ends(1, "cannot show whether");
    leaders.skipTo("foo", 6);
    write(ROWS).ends(0, "1 value and 1 deletion written");
  }

  private void killAfterWriting(String key) throws IOException {
    leaders.afterAppend =
        (_, message) -> {
          if (message.key().equals(key)) {
            throw new KafkaException("killed");
          }
        };
    write(ROWS).ends(1, "killed");
    leaders.afterAppend = (_, _) -> {};
  }

  @Test
  void theBatchOfADeletedTopicIsDropped() throws IOException {
    leaders.beforeSend.add(() -> produce("gone", "new", Fate.OPEN));
    write(ROWS).ends(1, "is still open");
    leaders.topicId = "second";
    write(List.of()).ends(0);
  }

  @ParameterizedTest
  @CsvSource({
    "cleanup.policy=compact retention.ms=5, true",
    "'cleanup.policy=compact,delete retention.ms=-1', true",
    "'cleanup.policy=compact,delete retention.ms=604800000', false",
    "message.timestamp.before.max.ms=86400000, false",
    "message.timestamp.difference.max.ms=86400000, false",
    "message.timestamp.after.max.ms=3600000, true"
  })
  void aValueKeepsItsTimestampWhereThatIsSafe(String settings, boolean isKept) throws IOException {
    Stream.of(settings.split(" "))
        .map(each -> each.split("="))
        .forEach(each -> leaders.settings.put(each[0], each[1]));
    assertEquals(!isKept, write(ROWS).said().contains("The present time replaces"));
    assertEquals(isKept, leaders.sent.get(1).timestampMs() == 1000);
    assertTrue(leaders.sent.get(0).timestampMs() > 1000);
  }

  @Test
  void aValueThatRetentionHasPassedStaysGone() throws IOException {
    leaders.settings.put("cleanup.policy", "compact,delete");
    leaders.logStartOffset = 1;
    WriterRun run = write(ROWS);
    run.ends(0, "retention has removed since: live");
    assertEquals(Map.of("foo-0", 1L), run.expiredOffsets());
    assertEquals(Map.of(), leaders.store("foo"));
  }

  @Test
  void oneBadRowKeepsAllFromBeingWritten() throws IOException {
    for (InternalTopic internal : InternalTopic.values()) {
      write(List.of(ROWS.get(0), WriterRun.row(internal.topic(), 0, "k", null)))
          .ends(1, "only Kafka");
    }
    write(List.of(ROWS.get(0), WriterRun.row("bar", 9, "k", null)))
        .ends(1, "bar-0 ends at offset 0");
    String line = ROWS.get(1).line();
    for (int length = 1; length < line.length(); length++) {
      Path cut =
          Files.writeString(
              folder.resolve("cut"), ROWS.get(0).line() + "\n" + line.substring(0, length));
      WriterRun.of(leaders, folder, "write", cut).ends(1, "row 2 of the keys is damaged");
    }
    assertEquals(List.of(), leaders.sent);
  }

  @Test
  void manyKeysShowTheirProgress() throws IOException {
    List<Row> rows = IntStream.range(0, 50_001).mapToObj(i -> row("k" + i, null)).toList();
    WriterRun.of(leaders, folder, "dry-run", rows)
        .ends(0, "50000 of 50001 keys", "50001 deletions");
  }

  private static Row row(String key, String value) {
    return WriterRun.row("foo", 1, key, value);
  }

  private void produce(String key, String value, Fate fate) {
    leaders.produce("foo", key.getBytes(UTF_8), value, fate);
  }

  private WriterRun write(List<Row> rows) throws IOException {
    return WriterRun.of(leaders, folder, "write", rows);
  }
}
