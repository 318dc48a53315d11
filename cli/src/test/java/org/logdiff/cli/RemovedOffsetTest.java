package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code key} says of a committed offset that a tombstone follows. */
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
    ByteBuffer batch =
        MemoryRecords.withRecords(
                Compression.NONE,
                new SimpleRecord(COMMITTED_MS, key, value),
                new SimpleRecord(COMMITTED_MS + tombstoneDays * DAY_MS, key, null))
            .buffer();
    Files.write(
        Files.createDirectory(folder.resolve("__consumer_offsets-0"))
            .resolve("0".repeat(20) + ".log"),
        Arrays.copyOf(batch.array(), batch.limit()));

    TestConsole test = TestConsole.pipe();
    Program.run(test.console, "key", "mailer", folder.toString(), "-t", "__consumer_offsets");
    OldCluster.assertSays(test.out() + test.err(), words, "auto.offset.reset", "--to-offset 30");
    assertFalse(test.out().contains("apply tombstones"), test::out);
  }
}
