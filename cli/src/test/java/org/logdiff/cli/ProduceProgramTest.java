package org.logdiff.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;

/** What the program of {@code explain --produce-program} puts back, and what it leaves alone. */
@Tag(Effort.SLOW)
class ProduceProgramTest {
  private static final Map<String, String> COMPACTED =
      Map.of("cleanup.policy", "compact", "retention.ms", "1000");

  @TempDir static Path folder;
  private static ProduceProgram program;
  private final List<ConsumerRecord<byte[], byte[]>> log = new ArrayList<>();
  private int leaderEpoch;

  @BeforeAll
  static void compile() throws IOException {
    program = new ProduceProgram(folder);
  }

  @AfterAll
  static void close() throws IOException {
    program.close();
  }

  @BeforeEach
  void keepNewKeys() {
    program.deletesNewKeys = false;
  }

  @Test
  void aKeyWithANewerRecordIsSkipped() throws Exception {
    serve("0 a old", "2 b old", "5 c newer");

    assertEquals(
        List.of("a=1", "b=2", "a=null"),
        produce(file("1 a 1", "3 b 2", "4 c 3", "6 a null"), null, COMPACTED));
    assertEquals(1000, log.get(3).timestamp());
    assertEquals(0, log.get(3).headers().toArray().length);
  }

  @Test
  void aNewLeadersRecordIsNewerAlsoAtALowerOffset() throws Exception {
    serve("0 a old", "1 b kept");
    leaderEpoch++;
    serve("2 c newer");

    assertEquals(
        List.of("a=1", "b=2"),
        produce(file("1 b kept", "2 a 1", "3 b 2", "4 c 3"), null, COMPACTED));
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
    leaderEpoch = epoch;
    append(offset, timestamp, "a".getBytes(UTF_8), "log".getBytes(UTF_8), new RecordHeaders());
    String id = topic.equals("same") ? ProduceProgram.TOPIC_ID : topic;
    String origin =
        (fileEpoch < 0 ? "" : ",\"leaderEpoch\":" + fileEpoch)
            + (topic.equals("none") ? "" : ",\"topicId\":\"" + id + "\"");

    assertEquals(
        isProduced ? List.of("a=file") : List.of(),
        produce(edited(file("5 a file"), "[]", "[]" + origin), null, COMPACTED));
  }

  @ParameterizedTest
  @CsvSource({"after.max.ms,1,true", "after.max.ms,120,false", "difference.max.ms,120,false"})
  void aTimestampThatIsTooFarAheadIsReplaced(String setting, long minutesAhead, boolean isKept)
      throws Exception {
    long timestamp = System.currentTimeMillis() + minutesAhead * 60_000;

    produce(
        edited(file("0 a 1"), ":1000", ":" + timestamp),
        null,
        Map.of("cleanup.policy", "compact", "message.timestamp." + setting, "3600000"));

    assertEquals(isKept, log.get(0).timestamp() == timestamp);
  }

  @Test
  void theKeysThatAWrongCommitHasCreatedAreDeletedOnRequest() throws Exception {
    serve("1 unsaved old", "5 a wrong", "6 new first", "7 new wrong", "8 unsaved wrong");
    serve("9 later wrong", "11 later newer");
    Path undone =
        file("5 a wrong", "6 new first", "7 new wrong", "8 unsaved wrong", "9 later wrong");
    program.deletesNewKeys = true;

    assertEquals(List.of("a=1", "new=null"), produce(file("0 a 1"), undone, COMPACTED));
    assertEquals(List.of("new=found"), produce(file("0 a 1", "2 new found"), undone, COMPACTED));
  }

  @Test
  void equalRecordsAreCountedAndOldOnesOutliveRetention() throws Exception {
    serve("0 a 1", "7 a later");

    assertEquals(
        List.of("a=1", "a=1"),
        produce(
            file("0 a 1", "1 a 1", "2 a 1"),
            null,
            Map.of("cleanup.policy", "delete", "retention.ms", "604800000")));
    assertNotEquals(1000, log.get(2).timestamp());
  }

  @Test
  void onlyTheKeysThatAWrongCommitStillHoldsAreRestored() throws Exception {
    serve("5 a wrong", "7 c wrong", "9 e wrong", "10 c newer");
    Path undone = file("5 a wrong", "6 b null", "7 c wrong", "8 d wrong", "9 e wrong");

    assertEquals(
        List.of("a=1", "b=2"),
        produce(file("0 a stale", "1 a 1", "2 b 2", "3 c 3", "4 d 4"), undone, COMPACTED));
  }

  @Test
  void theValueWithTheHighestOffsetIsRestoredFromJoinedFiles() throws Exception {
    serve("50 a wrong");

    assertEquals(
        List.of("a=newer"),
        produce(file("42 a newer", "39 a older"), file("50 a wrong"), COMPACTED));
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

    assertEquals(
        List.of("a=appended"), produce(joined, file("16 a wrong", "17 c wrong"), COMPACTED));
  }

  @Test
  void bytesAndHeadersAreExact() throws Exception {
    Path file =
        edited(
            edited(file("0 a 1"), "\"1\"", "{\"base64\":\"/wA=\"}"),
            "[]",
            "[{\"key\":\"h\",\"value\":null}]");

    produce(file, null, COMPACTED);

    assertArrayEquals(new byte[] {-1, 0}, log.get(0).value());
    assertEquals(new RecordHeaders().add("h", null), log.get(0).headers());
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
  void byteOrderMarksAndLongLinesAreRead() throws Exception {
    String large = "x".repeat(100_000);
    Path file = edited(file("0 a 1", "1 b " + large), "{\"topic", "\uFEFF{\"topic");

    assertEquals(List.of("a=1", "b=" + large), produce(file, null, COMPACTED));
  }

  private void assertRefused(Path file, String reason) {
    String message =
        assertThrows(InvocationTargetException.class, () -> produce(file, null, COMPACTED))
            .getCause()
            .getMessage();

    assertTrue(message.contains(reason), message);
  }

  /** Also checks that a second run produces nothing. */
  private List<String> produce(Path file, Path undone, Map<String, String> config)
      throws Exception {
    List<String> produced = new ArrayList<>();
    for (ProducerRecord<byte[], byte[]> each : program.run(file, undone, config, log)) {
      append(
          100L + log.size(),
          Objects.requireNonNullElse(each.timestamp(), System.currentTimeMillis()),
          each.key(),
          each.value(),
          each.headers());
      produced.add(
          new String(each.key(), UTF_8)
              + "="
              + (each.value() == null ? null : new String(each.value(), UTF_8)));
    }
    assertEquals(List.of(), program.run(file, undone, config, log));
    return produced;
  }

  /** Each record is "OFFSET KEY VALUE". All have the same timestamp. */
  private void serve(String... records) {
    for (String record : records) {
      String[] parts = record.split(" ", -1);
      append(
          Long.parseLong(parts[0]),
          1000,
          parts[1].getBytes(UTF_8),
          parts[2].getBytes(UTF_8),
          new RecordHeaders());
    }
  }

  private void append(long offset, long timestamp, byte[] key, byte[] value, Headers headers) {
    log.add(
        new ConsumerRecord<>(
            "foo",
            0,
            offset,
            timestamp,
            TimestampType.CREATE_TIME,
            0,
            0,
            key,
            value,
            headers,
            Optional.of(leaderEpoch)));
  }

  private static Path file(String... records) throws IOException {
    String json =
        "{\"topic\":\"foo\",\"partition\":0,\"offset\":$1,\"timestamp\":1000,\"key\":\"$2\",\"value\":\"$3\",\"headers\":[]}";
    return Files.write(
        Files.createTempFile(folder, "saved", ".jsonl"),
        Stream.of(records)
            .map(each -> each.replaceFirst("(.+) (.+) (.+)", json).replace("\"null\"", "null"))
            .toList());
  }

  private static Path edited(Path file, String old, String changed) throws IOException {
    return Files.writeString(file, Files.readString(file).replace(old, changed));
  }
}
