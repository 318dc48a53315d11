package org.logdiff.repair.produce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.Released;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.Leaders.Stored;
import org.logdiff.samples.Effort;

/** What {@code logdiff-repair produce} puts back, and what it leaves alone. */
class ReplayTest {
  @TempDir Path folder;
  private ListedLog log;

  @BeforeEach
  void createLog() {
    log = new ListedLog(folder.resolve("journal"));
  }

  @Test
  void aKeyWithANewerRecordIsSkipped() throws Exception {
    serve("0 a old", "2 b old", "5 c newer");

    assertEquals(
        List.of("a=1", "b=2", "a=null"),
        produce(file("1 a 1", "3 b 2", "4 c 3", "6 a null"), null));
    assertEquals(1000, log.records.get(3).message().timestampMs());
    assertEquals(0, log.records.get(3).message().headers().size());
  }

  @Test
  void copiesAreFoundAlsoIfTheLookupByTimeFindsNothing() throws Exception {
    log.settings = Map.of("cleanup.policy", "delete", "retention.ms", "-1");
    log.isLookupEmpty = true;
    serve("1 b 2");

    assertEquals(List.of("a=1"), produce(file("0 a 1", "1 b 2"), null));
  }

  /** The file's records are of 1970, and the key a has offset 1. */
  @ParameterizedTest
  @CsvSource({
    // the offset of the log's last record; delete.retention.ms; the answer; questions; produced
    "3, 86400000, false, 1, 'b=2 c=3 c=null'",
    "3, 86400000, true, 1, 'a=1 b=2 c=3 c=null'",
    "3, 9000000000000, false, 1, 'b=2 c=3 c=null'",
    "1, 86400000, false, 0, 'a=1 b=2 c=3 c=null'"
  })
  void aKeyWhoseTombstoneMayBeGoneIsProducedOnlyAfterAYes(
      long lastOffset, String retentionMs, boolean saysYes, int questions, String produced)
      throws Exception {
    serve("0 b old", lastOffset + " other 1");
    log.settings = Map.of("cleanup.policy", "compact", "delete.retention.ms", retentionMs);
    log.saysYes = saysYes;

    List<Message> written = log.produce(file("1 a 1", "1 b 2", "1 c 3", "2 c null"), null);

    assertEquals(List.of(produced.split(" ")), written.stream().map(ListedLog::text).toList());
    assertEquals(questions, log.questions, log.said.toString());
  }

  @ParameterizedTest
  @CsvSource({"a, 1", "b, 0"})
  void anExportOfOtherKeysIsNoUndoneFile(String key, int partition) throws Exception {
    Path other = edited(file("0 " + key + " 2"), "\"partition\":0", "\"partition\":" + partition);

    Stop stop = assertThrows(Stop.class, () -> produce(file("0 a 1"), other));

    assertTrue(stop.getMessage().contains("once for each"), stop.getMessage());
    assertEquals(List.of(), log.records);
  }

  @Test
  void theSaveOfAnotherAbortedTransactionIsNoUndoneFile() throws Exception {
    Path first = file("0 a 1", "1 shared 2");
    Path second = file("3 shared 3", "4 b 4");

    Stop stop = assertThrows(Stop.class, () -> produce(first, second));

    assertTrue(stop.getMessage().contains("once for each"), stop.getMessage());
  }

  @Test
  void aLaterExportOfThePartitionIsNoUndoneFile() throws Exception {
    serve("0 a 1", "2 b new");
    Path monday = file("0 a 1", "1 b old");
    Path tuesday = file("0 a 1", "2 b new");

    Stop stop = assertThrows(Stop.class, () -> produce(monday, tuesday));

    assertTrue(stop.getMessage().contains("is in both files"), stop.getMessage());
    assertEquals(2, log.records.size());
  }

  @Test
  void theSecondOfTwoConsecutiveExportsIsUndoneOnlyAfterAYes() throws Exception {
    serve("0 a 1", "1 a 2");
    log.meansToUndo = false;

    assertThrows(Stop.class, () -> produce(file("0 a 1"), file("1 a 2")));
    assertEquals(2, log.records.size());

    log.meansToUndo = true;
    assertEquals(List.of("a=1"), produce(file("0 a 1"), file("1 a 2")));
  }

  @Test
  void aNewLeadersRecordIsNewerAlsoAtALowerOffset() throws Exception {
    serve("0 a old", "1 b kept");
    log.leaderEpoch++;
    serve("2 c newer");

    assertEquals(List.of("a=1", "b=2"), produce(file("1 b kept", "2 a 1", "3 b 2", "4 c 3"), null));
  }

  /** The file's record has offset 5 and timestamp 1000, and the log has offset 0 at epoch 0. */
  @ParameterizedTest
  @CsvSource({
    // epoch and topic in the file; offset, epoch and timestamp in the log; whether it is produced
    "1, same, 3, 2, 1000, false",
    "1, same, 3, 2, 900, false",
    "1, same, 6, 1, 900, false",
    "1, same, 3, 1, 2000, true",
    "1, same, 9, 0, 2000, true",
    "1, none, 3, 2, 900, false",
    "1, none, 3, 1, 1000, true",
    "1, none, 3, 0, 2000, false",
    "1, other, 3, 0, 2000, false",
    "1, other, 9, 0, 900, false",
    "-1, none, 3, 0, 2000, false",
    "-1, none, 3, 2, 1000, false",
    "-1, none, 3, 0, 900, true"
  })
  void epochsDecideWithinOneTopicAndOtherwiseTimestampsCountToo(
      int fileEpoch, String topic, long offset, int epoch, long timestamp, boolean isProduced)
      throws Exception {
    serve("0 b old");
    log.leaderEpoch = epoch;
    append(offset, timestamp, "a", "log");
    String id = topic.equals("same") ? ListedLog.TOPIC_ID : topic;
    String origin =
        (fileEpoch < 0 ? "" : ",\"leaderEpoch\":" + fileEpoch)
            + (topic.equals("none") ? "" : ",\"topicId\":\"" + id + "\"");

    assertEquals(
        isProduced ? List.of("a=file") : List.of(),
        produce(edited(file("5 a file"), "[]", "[]" + origin), null));
  }

  @ParameterizedTest
  @CsvSource({"after.max.ms,1,true", "after.max.ms,120,false", "difference.max.ms,120,false"})
  void aTimestampThatIsTooFarAheadIsReplaced(String setting, long minutesAhead, boolean isKept)
      throws Exception {
    long timestamp = System.currentTimeMillis() + minutesAhead * 60_000;

    log.settings = Map.of("cleanup.policy", "compact", "message.timestamp." + setting, "3600000");

    produce(edited(file("0 a 1"), ":1000", ":" + timestamp), null);

    assertEquals(isKept, log.records.get(0).message().timestampMs() == timestamp);
  }

  @Test
  void theKeysThatAWrongCommitHasCreatedAreDeletedOnRequest() throws Exception {
    serve("1 unsaved old", "5 a wrong", "6 new first", "7 new wrong", "8 unsaved wrong");
    serve("9 later wrong", "11 later newer");
    Path undone =
        file("5 a wrong", "6 new first", "7 new wrong", "8 unsaved wrong", "9 later wrong");
    log.deletesNewKeys = true;

    assertEquals(List.of("a=1", "new=null"), produce(file("0 a 1"), undone));
    assertEquals(List.of("new=found"), produce(file("0 a 1", "2 new found"), undone));
  }

  @Test
  void equalRecordsAreCountedAndOldOnesOutliveRetention() throws Exception {
    serve("0 a 1", "7 a later");
    log.settings = Map.of("cleanup.policy", "delete", "retention.ms", "604800000");

    assertEquals(List.of("a=1", "a=1"), produce(file("0 a 1", "1 a 1", "2 a 1"), null));
    assertNotEquals(1000, log.records.get(2).message().timestampMs());
  }

  @Test
  void onlyTheKeysThatAWrongCommitStillHoldsAreRestored() throws Exception {
    serve("5 a wrong", "7 c wrong", "9 e wrong", "10 c newer");
    Path undone = file("5 a wrong", "6 b null", "7 c wrong", "8 d wrong", "9 e wrong");
    log.saysYes = true; // b has no record, so the log cannot show whose tombstone was the last

    assertEquals(
        List.of("a=1", "b=2"),
        produce(file("0 a stale", "1 a 1", "2 b 2", "3 c 3", "4 d 4"), undone));
  }

  @Test
  void theValueWithTheHighestOffsetIsRestoredFromJoinedFiles() throws Exception {
    serve("50 a wrong");

    assertEquals(List.of("a=newer"), produce(file("42 a newer", "39 a older"), file("50 a wrong")));
  }

  @Test
  void anAppendedTransactionRestoresOnlyTheKeysThatAWrongCommitHolds() throws Exception {
    serve("14 b appended", "16 a wrong", "17 c wrong", "18 c appended");
    Path joined =
        file(
            "10 a old",
            "11 c old",
            "14 b appended",
            "15 a appended",
            "18 c appended",
            "19 deleted appended");

    assertEquals(List.of("a=appended"), produce(joined, file("16 a wrong", "17 c wrong")));
  }

  @Test
  void bytesAndHeadersAreExact() throws Exception {
    Path file =
        edited(
            edited(file("0 a 1"), "\"1\"", "{\"base64\":\"/wA=\"}"),
            "[]",
            "[{\"key\":\"h\",\"value\":null}]");

    produce(file, null);

    assertArrayEquals(new byte[] {-1, 0}, log.records.get(0).message().value());
    assertEquals(List.of(new RecordHeader("h", null)), log.records.get(0).message().headers());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          foo | __consumer_offsets | internal topic
          "value" | "other" | lacks the field "value"
          "1" | 100 | the field "value" of line 1
          "1" | {"base64":"?"} | not valid base64
          "offset":0 | "offset":"x" | the field "offset" of line 1
          [] | {} | the field "headers" of line 1
          [] | [{"value":null}] | a header in line 1
          []} | [ | not a whole JSON object
          {"topic" | [{"topic" | JSON array
          """)
  void anUnfitFileIsRefused(String old, String changed, String reason) throws IOException {
    assertRefused(edited(file("0 a 1"), old, changed), reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", ",", "\uFEFF"})
  void twoRecordsOnOneLineAreRefused(String between) throws IOException {
    List<String> lines = Files.readAllLines(file("0 a 1", "1 b 2", "2 c 3"));
    Path joined =
        Files.writeString(file(), lines.get(0) + "\n" + lines.get(1) + between + lines.get(2));

    assertRefused(joined, "line 2 of " + joined + " goes on after its first record");
  }

  @ParameterizedTest
  @CsvSource({"UTF-16,UTF-16", "UTF-16LE,UTF-16", "ISO-8859-1,line 2"})
  void anotherEncodingIsNamed(String encoding, String reason) throws IOException {
    Path file = file("0 a 1", "1 b größe");
    Files.writeString(file, Files.readString(file), Charset.forName(encoding));

    assertRefused(file, reason);
    assertRefused(file, "Save the file as UTF-8");
  }

  @Test
  @Tag(Effort.SLOW)
  void byteOrderMarksAndLongLinesAreRead() throws Exception {
    String large = "x".repeat(20_000_001);
    Path file = edited(file("0 a 1", "1 b " + large), "{\"topic", "\uFEFF{\"topic");

    assertTrue(List.of("a=1", "b=" + large).equals(produce(file, null)));
  }

  @Test
  void aProducersRecordBetweenTheCheckAndTheWriteStaysTheLast() throws Exception {
    log.beforeSend =
        () -> {
          log.beforeSend = () -> {};
          log.append(message("a", "theirs", 2000));
        };

    assertEquals(
        List.of("a=theirs", "a=1", "b=2", "a=theirs"), produce(file("0 a 1", "1 b 2"), null));
  }

  @Test
  void aRunThatWasKilledIsCompletedFirst() throws Exception {
    Path file = file("100 a 1", "101 b 2");
    serve("99 other 1"); // the new records follow it without a gap, which would look compacted
    log.beforeSend = () -> log.append(message("a", "theirs", 2000));
    log.afterSend =
        () -> {
          throw new IllegalStateException("killed");
        };
    assertThrows(IllegalStateException.class, () -> log.produce(file, null));
    log.beforeSend = () -> {};
    log.afterSend = () -> {};

    assertEquals(List.of("a=theirs"), produce(file, null));
  }

  /** The first batch has 5,000 records. */
  @Test
  void aLaterBatchSkipsOnlyTheKeysThatAProducerHasWritten() throws Exception {
    Path file =
        file(
            IntStream.range(0, 5004)
                .mapToObj(i -> i + " k" + i % 2 + " " + i / 2 % 2)
                .toArray(String[]::new));
    log.afterSend =
        () -> {
          log.afterSend = () -> {};
          log.append(message("k1", "theirs", 2000));
        };

    assertEquals(
        List.of("k1=1", "k1=theirs", "k0=0", "k0=1"), produce(file, null).subList(4999, 5003));
    assertTrue(
        log.said.contains(
            "Records produced: 5002. Already in the log: 0. Skipped for a newer record: 2."));
  }

  @Test
  void onlyATopicWithoutCompactionTakesARecordWithoutAKey() throws Exception {
    Path file = file("0 null 1");
    assertRefused(file, "line 1 of " + file + " has no key");
    log.settings = Map.of("cleanup.policy", "delete", "retention.ms", "-1");

    assertEquals(List.of("null=1"), produce(file, null));
    assertThrows(Stop.class, () -> produce(file, file));
  }

  static List<Path> savedTransactions() throws IOException {
    try (Stream<Path> all = Files.walk(Released.folder())) {
      return all.filter(file -> file.endsWith("saves/transaction/foo-0.1000-2.jsonl")).toList();
    }
  }

  /** Once the cleaner has run, such a save is the only copy of what a wrong marker has cost. */
  @ParameterizedTest
  @MethodSource("savedTransactions")
  void anEarlierReleasesSaveUndoesEitherWrongMarker(Path saved) throws Exception {
    Path replaced = saved.resolveSibling("foo-0.1000-2.replaced.jsonl");
    serveOnly(replaced);
    assertEquals(
        List.of("ghost=never committed", "balance=999", "address=null", "order-7=paid"),
        produce(saved, null));
    serveOnly(saved);
    assertEquals(List.of("balance=100", "address=Main Street 1"), produce(replaced, saved));
  }

  private void serveOnly(Path export) throws IOException {
    log = new ListedLog(Files.createTempDirectory(folder, "journal"));
    new ExportFile(export)
        .forEach(each -> log.records.add(new Stored(each.offset(), 0, each.message())));
  }

  private void assertRefused(Path file, String reason) {
    String message = assertThrows(Stop.class, () -> produce(file, null)).getMessage();

    assertTrue(message.contains(reason), message);
    assertEquals(List.of(), log.records);
  }

  /** Also checks that a second run produces nothing. */
  private List<String> produce(Path file, Path undone) throws IOException {
    List<String> produced = log.produce(file, undone).stream().map(ListedLog::text).toList();
    assertEquals(List.of(), log.produce(file, undone));
    return produced;
  }

  /** Each record is "OFFSET KEY VALUE". All have the same timestamp. */
  private void serve(String... records) {
    for (String record : records) {
      String[] parts = record.split(" ", -1);
      append(Long.parseLong(parts[0]), 1000, parts[1], parts[2]);
    }
  }

  private void append(long offset, long timestamp, String key, String value) {
    log.records.add(new Stored(offset, log.leaderEpoch, message(key, value, timestamp)));
  }

  private static Message message(String key, String value, long timestamp) {
    return new Message(key, value.getBytes(UTF_8), List.of(), timestamp);
  }

  private Path file(String... records) throws IOException {
    String json =
        "{\"topic\":\"foo\",\"partition\":0,\"offset\":$1,\"timestamp\":1000,\"key\":\"$2\",\"value\":\"$3\",\"headers\":[]}";
    return Files.write(
        Files.createTempFile(folder, "saved", ".jsonl"),
        Stream.of(records)
            .map(each -> each.replaceFirst("(\\S+) (\\S+) (.+)", json).replace("\"null\"", "null"))
            .toList());
  }

  private static Path edited(Path file, String old, String changed) throws IOException {
    return Files.writeString(file, Files.readString(file).replace(old, changed));
  }
}
