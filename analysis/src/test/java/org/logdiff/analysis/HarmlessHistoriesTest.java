package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.OldCleanerBug;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentScanner;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Effort;

/**
 * Lives after which a sound replica is easily blamed, or a wrong one trusted. {@link
 * HistoryCampaign} found and shortened them.
 */
class HarmlessHistoriesTest {
  /** Paragraphs of a title, a property or a {@link Knowledge} with the seed, and a history. */
  static Stream<Arguments> shortestHistories() throws IOException {
    try (InputStream in =
        HarmlessHistoriesTest.class.getResourceAsStream("shortest-histories.txt")) {
      return Pattern.compile("(.+)\\n(\\w+) (\\d+)\\n((?:.+\\n)+)")
          .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .results()
          .map(found ->
              Arguments.of(found.group(1), found.group(2), found.group(3), found.group(4)));
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("shortestHistories")
  @Tag(Effort.SLOW)
  void holds(String title, String property, long seed, String history) {
    if (Stream.of(Knowledge.values()).anyMatch(knowledge -> knowledge.name().equals(property))) {
      RealLife life = new RealLife(History.history(history), seed);
      ComparisonReport report = life.compare(Knowledge.valueOf(property));
      assertEquals(List.of(), new HarmCheck(life.aftermath()).problems(report), title);
    } else {
      assertEquals(List.of(), HistoryProperty.valueOf(property).problemsOf(history, seed), title);
    }
  }

  @Test
  void aValueIsFoundBehindManyLaterRecordsOfItsKey() {
    assertEquals(
        List.of("lost-tombstone on kafka2 at 301"),
        ComparedHistory.findings(
            ComparedHistory.report(
                "k=1 | kill 2 | " + "k=2 ".repeat(300) + "k=- j=1 | clean 1 | back 2")));
  }

  /** The tail has the key where the log that counts has another. */
  @ParameterizedTest
  @CsvSource({"1, 2, 3", "2, 3, 1", "3, 1, 2"})
  void aTailHidesNoLostTombstoneOfTheOthers(int withTail, int late, int sound) {
    String text =
        "leader %1$d | k=1 | kill %2$d | k=- j=1 | clean | back %2$d | kill %2$d | kill %3$d | k=2 | unclean %3$d | i=1 | back %2$d | away %2$d | back %2$d"
            .formatted(withTail, late, sound);
    assertEquals(
        Set.of(
            "lost-tombstone on kafka" + late + " at 1",
            "conflicting-record on kafka" + withTail + " at 3"),
        Set.copyOf(ComparedHistory.findings(ComparedHistory.report(text))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // A value that went with a tail says nothing of how its transaction ended.
        "p1: protocol 1 | kill 1 | unclean 1 | back 2 | back 3 | p1: begin | p1: k2=v24 | p3: k3=v25 | p3: k3=v26 | k3=v27"
            + " | rollnext 3 | p1: commit | away 3 | [k2=v32 k3=v33]lz4 | roll 2 | pass 2 | unclean 3 | back 1 | back 2"
            + " | p1: begin | p1: k3=v34 | p3: k4=- | p1: abort | roll 1 | pass 1 | roll 2 | pass 2 | pass 3",
        // One lacks the value for its tail, another for a tombstone that the holder has missed.
        "k1=v8 | reassign 3 4 | reassign 1 3 | away 3 | [k1=v14 k7=-] | roll 2 | fullpass 2 | unclean 3 | [k3=v14 k6=- k2=v16]"
            + " | back 2 | kill 2 | copy 4 below 25 | p2: [k4=- k1=- k7=v27] | roll 3 | pass 3 | wait 1000 | fullpass 3 | back 4",
        // The holder of the older value has lost the later one.
        "j=4 | away 2 | j=1 | cut 1 | j=5 | roll 3 | pass 3 | unclean 1 | k=9 | back 3 | cut 3 | unclean 3 | back 1 | back 2",
        // Both have lost it, and only the longer log has a place for a tombstone.
        "j=1 | p3: commit | kill 1 | j=2 | roll 3 | pass 3 | unclean 1 | back 2 | back 3 | replace 1 from 3 | cut 1 | kill 2"
            + " | k=1 | k=- | roll 3 | fullpass 3"
      })
  void afterAnUncleanElection(String text) {
    assertHarmless(History.history(text), "nobody", logDirs -> {});
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        // The others' cleaners have rewritten the batch.
        "[a=1 b=1 c=1] | kill 3 | [x=- x=- x=- x=- x=-] | a=2 | j=1 | clean 1 2; kafka3; 0; 4",
        // It overlaps the batch before it, which looks like the damaged one.
        "p1: k0=- | k1=- | p1: k3=v2 | p1: [k2=v3 k2=v4 k1=-] | k1=- | p3: begin | p3: k3=v7 | p3: abort | roll 1 | pass 1"
            + " | wait 1000 | j=1 | roll 1 | pass 1 | rebuild 3 from 1 | p1: k2=v11 | p3: begin | p3: =v12 | replace 2 from 1"
            + " | away 1 | kill 2 | k2=- | back 2; kafka2; 1; 1",
        // It seems to be a tail, far beyond an election.
        "k5=- | away 2 | k2=v5 | p1: k5=- | p3: k0=- | roll 1 | fullpass 1 | wait 1000 | fullpass 1 | rebuild 3 from 1"
            + " | k1=- | p3: k0=- | kill 1 | j=1; kafka2; 0; 128"
      })
  void withAFlippedBaseOffset(String text, String replica, int batch, int bit) {
    assertHarmless(
        History.history(text),
        replica,
        logDirs -> {
          Path log =
              logDirs.get(0).resolveSibling(replica).resolve("foo-0/00000000000000000000.log");
          byte[] bytes = Files.readAllBytes(log);
          try (ReadOnlyFile file = ReadOnlyFile.open(log)) {
            bytes[(int) SegmentScanner.scan(file, 0).get(batch).position() + Long.BYTES - 1] ^=
                (byte) bit;
          }
          Files.write(log, bytes);
        });
  }

  @Test
  void aKeyIsNotDeletedAgainForATombstoneThatMayHaveBeenAborted() {
    History history =
        History.history(
            "filler=v3 | p1: [k2=v15 k0=v16 k0=v17] | away 1 | p2: begin | p2: [k2=- k1=- k1=v20] | p2: abort"
                + " | roll 2 | fullpass 2 | roll 3 | fullpass 3 | wait 1000 | pass 2 | pass 3 | back 1");
    assertHarmless(
        new History(
            history
                .config()
                .withSegmentBytes(400)
                .withKeysPerPass(3)
                .withBug(OldCleanerBug.KAFKA_13727),
            history.replicas(),
            history.events()),
        "nobody",
        logDirs -> {});
  }

  private static void assertHarmless(
      History history, String damaged, ComparedHistory.Change damage) {
    Aftermath aftermath = history.replay();
    HarmCheck harm = new HarmCheck(aftermath);
    harm.alsoWrong(damaged);
    ComparisonReport report =
        ComparedHistory.compare(
            aftermath,
            logDirs -> {
              NotedHistory.noted(history).apply(logDirs);
              damage.apply(logDirs);
            });
    assertEquals(List.of(), harm.problems(report));
    assertFalse(report.partitions().get(0).findings().isEmpty());
  }

  /** Under the older protocol an ABORT can hide in the gap between each value and its COMMIT. */
  @Test
  void oneAbsenceLosesManyTombstonesAndOneAbort() {
    String text =
        "p1: protocol 1 | "
            + Stream.of("a", "b", "c")
                .map("p1: begin %1$s=1 | f=1 | p1: commit | %1$s-stays=1 | "::formatted)
                .collect(Collectors.joining())
            + "f=2 | clean | p1: begin x=1 y=1 z=1 | kill 2 | p1: abort | a=- b=- c=- | p1: begin j=1 commit | clean 1 3 | back 2";
    assertEquals(
        Map.of(FindingKind.LOST_TOMBSTONE, 3L, FindingKind.LOST_ABORT_MARKER, 1L),
        ComparedHistory.report(text).findings().stream()
            .collect(Collectors.groupingBy(Finding::kind, Collectors.counting())));
  }

  @Test
  void shortRestartsDisputeNothingWhileOneIsStillAway() {
    History history =
        History.history(
            "k=1 | T | away 1 | back 1 | away 3 | back 3 | T | T | clean | kill 2 | k=- | T | clean 1 3"
                .replace("T", "p1: begin b commit"));
    assertEquals(
        List.of(FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP),
        ComparedHistory.report(history.replay(), NotedHistory.noted(history)).findings().stream()
            .map(Finding::kind)
            .toList());
  }

  /** As a group coordinator writes the offsets that a producer of the older protocol commits. */
  @Test
  void batchesThatAllHaveBaseSequence0AreNotOneBatch() {
    Aftermath aftermath =
        History.history(
                "p1: protocol 1 | p1: begin k=1 commit | away 2 | p1: begin k=2 commit | p1: begin k=3 commit | clean 1 3")
            .replay();
    ComparisonReport report =
        HistoryCheck.compare(
            aftermath,
            (replica, batch) ->
                batch.isTransactionalData() ? withBaseSequence0(batch.encoded()) : batch.encoded());
    assertEquals(List.of(), report.partitions().get(0).findings());
  }

  private static byte[] withBaseSequence0(byte[] batch) {
    ByteBuffer changed =
        ByteBuffer.wrap(batch.clone()).putInt(RecordBatchHeader.SIZE_BYTES - 2 * Integer.BYTES, 0);
    int checkedFrom = RecordBatchHeader.CRC_POSITION + Integer.BYTES;
    CRC32C crc = new CRC32C();
    crc.update(changed.array(), checkedFrom, batch.length - checkedFrom);
    return changed.putInt(RecordBatchHeader.CRC_POSITION, (int) crc.getValue()).array();
  }
}
