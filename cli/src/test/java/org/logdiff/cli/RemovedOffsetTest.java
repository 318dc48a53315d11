package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code key} says of a committed offset that was removed or reset. */
class RemovedOffsetTest {
  private static final long COMMITTED_MS = 1_790_000_000_000L;
  private static final long DAY_MS = 86_400_000;

  @ParameterizedTest
  @CsvSource({
    "1, 2, 30 expired at",
    "3, 2, 30 was probably deleted",
    "-1, 8, 30 probably expired",
    "-1, 2, 30 expired or was deleted"
  })
  void theTimesTellAnExpiryFromADeletion(
      int expiryDays, int tombstoneDays, String words, @TempDir Path folder) throws IOException {
    byte[] key =
        MessageUtil.toVersionPrefixedBytes(
            (short) 1, new OffsetCommitKey().setGroup("mailer").setTopic("rides"));
    byte[] value =
        MessageUtil.toVersionPrefixedBytes(
            (short) (expiryDays < 0 ? 3 : 1),
            new OffsetCommitValue()
                .setOffset(30)
                .setCommitTimestamp(COMMITTED_MS)
                .setExpireTimestamp(expiryDays < 0 ? -1 : COMMITTED_MS + expiryDays * DAY_MS));
    write(
        folder.resolve("__consumer_offsets-0"),
        0,
        List.of(
            new SimpleRecord(COMMITTED_MS, key, value),
            new SimpleRecord(COMMITTED_MS + tombstoneDays * DAY_MS, key, null)));
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, "key", "mailer", folder.toString(), "-t", "__consumer_offsets");
    OldCluster.assertSays(
        test.out() + test.err(), words, "auto.offset.reset", "whether the topic was created again");
    assertFalse(test.out().contains("--to-offset"), test::out);
    assertFalse(test.out().contains("apply tombstones"), test::out);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "20 - 60; 0; and its next commit was offset 60",
        "50 60 10; 0; went back from 60 to 10",
        "30 80; 60; offsets 60 to 79 can still be read",
        "3; 60; is below the log start offset 60",
        "10 59 61; 60; because no tombstone follows it"
      })
  void aResetIsShownAfterManyLaterCommits(
      String commits, long logStart, String words, @TempDir Path folder) throws IOException {
    byte[] key =
        MessageUtil.toVersionPrefixedBytes(
            (short) 1, new OffsetCommitKey().setGroup("mailer").setTopic("rides"));
    List<String> offsets = new ArrayList<>(List.of(commits.split(" ")));
    long last = Long.parseLong(offsets.get(offsets.size() - 1));
    LongStream.range(1, 40).forEach(later -> offsets.add(Long.toString(last + later)));
    List<SimpleRecord> records = new ArrayList<>();
    for (String offset : offsets) {
      long atMs = COMMITTED_MS + records.size();
      records.add(
          new SimpleRecord(
              atMs,
              key,
              offset.equals("-")
                  ? null
                  : MessageUtil.toVersionPrefixedBytes(
                      (short) 3,
                      new OffsetCommitValue()
                          .setOffset(Long.parseLong(offset))
                          .setCommitTimestamp(atMs))));
    }
    write(folder.resolve("__consumer_offsets-0"), 0, records);
    write(folder.resolve("rides-0"), logStart, List.of(new SimpleRecord(new byte[1])));
    TestConsole test = TestConsole.pipe();

    Program.run(test.console, "key", "mailer", folder.toString(), "-t", "__consumer_offsets");

    OldCluster.assertSays(test.out() + test.err(), words);
  }

  @Test
  void theOffsetsAreSavedBeforeAReset(@TempDir Path folder) throws IOException {
    byte[] key =
        MessageUtil.toVersionPrefixedBytes(
            (short) 1, new OffsetCommitKey().setGroup("mailer").setTopic("rides"));
    write(
        folder.resolve("__consumer_offsets-0"),
        0,
        List.of(new SimpleRecord(COMMITTED_MS, key, null)));
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, "key", "mailer", folder.toString(), "-t", "__consumer_offsets");
    OldCluster.assertSays(
        test.out(),
        "save the output of kafka-consumer-groups.sh --describe, and run that tool with --reset-offsets");
  }

  static void write(Path partition, long baseOffset, List<SimpleRecord> records)
      throws IOException {
    ByteBuffer batch =
        MemoryRecords.withRecords(
                baseOffset, Compression.NONE, records.toArray(SimpleRecord[]::new))
            .buffer();
    Files.write(
        Files.createDirectory(partition).resolve("%020d.log".formatted(baseOffset)),
        Arrays.copyOf(batch.array(), batch.limit()));
  }
}
