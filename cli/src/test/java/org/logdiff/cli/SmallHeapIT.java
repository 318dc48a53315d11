package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;

/** The heap that a loss needs does not grow with its keys, and the answer does not depend on it. */
@Tag(Effort.SLOW)
class SmallHeapIT {
  @TempDir Path cluster;
  @TempDir Path results;

  @Test
  void aChangelogOfTheOlderProtocolHasTheSameAnswerInAnyHeap() throws Exception {
    generate(
        "--shape outage --records 400000 --partitions 1 --records-per-batch 1 --value-bytes 8 --old-protocol");
    assertSameInAnyHeap("Most likely, broker 2 is wrong", "-t", "store-changelog");
  }

  @Test
  void thousandsOfLostMarkersHaveTheSameAnswerInAnyHeap() throws Exception {
    generate(
        "--shape lost-aborts --records 20000 --producers 4000 --records-per-batch 5 --value-bytes 8");
    assertSameInAnyHeap("(20,000 keys)");
  }

  @Test
  void theOffsetsOfManyDeletedGroupsHaveTheSameAnswerInAnyHeap() throws Exception {
    int groups = 40_000;
    for (int node = 1; node <= 3; node++) {
      Path partition =
          Files.createDirectories(cluster.resolve("kafka" + node + "/__consumer_offsets-0"));
      try (FileChannel log =
          FileChannel.open(
              partition.resolve("00000000000000000000.log"),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE)) {
        // Every third group lives on, so that the deleted ones do not look like a lost segment.
        for (int group = 0; group < groups * 3 / 2; group++) {
          if (node == 2 || group % 3 == 2) {
            offsetCommit(group).writeFullyTo(log);
          }
        }
        offsetCommit(3 * groups).writeFullyTo(log);
      }
    }
    assertSameInAnyHeap(
        "and 39992 more: --all", "--away", "2", "--no-unclean-election", "--verbose", "-k");
  }

  /** OffsetCommitKey of version 1, and OffsetCommitValue of version 3. */
  private static MemoryRecords offsetCommit(int offset) {
    byte[] group = ("group-" + offset).getBytes(StandardCharsets.UTF_8);
    ByteBuffer key =
        ByteBuffer.allocate(group.length + 11)
            .putShort((short) 1)
            .putShort((short) group.length)
            .put(group)
            .putShort((short) 1)
            .put((byte) 't');
    ByteBuffer value = ByteBuffer.allocate(24).putShort((short) 3).putLong(77);
    return MemoryRecords.withRecords(
        offset, Compression.NONE, 0, new SimpleRecord(offset, key.array(), value.array()));
  }

  private void generate(String options) throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            Stream.concat(Stream.of(cluster.toString()), Stream.of(options.split(" ")))
                .toArray(String[]::new)));
  }

  private void assertSameInAnyHeap(String words, String... options)
      throws IOException, InterruptedException {
    String small = answerIn("48m", "2", options);
    assertTrue(small.contains(words), small);
    // The removed values are counted among a sample of keys, which no heap changes.
    assertFalse(small.matches("(?s).*at least \\d+\\b(?! committed value).*"), small);
    assertEquals(answerIn("1g", "1", options), small);
  }

  private String answerIn(String heap, String threads, String... options)
      throws IOException, InterruptedException {
    Path answer = results.resolve(heap);
    ProcessBuilder command =
        new ProcessBuilder("bin/logdiff", cluster.toString(), "--threads", threads)
            .redirectErrorStream(true)
            .redirectOutput(answer.toFile());
    command.command().addAll(List.of(options));
    command.environment().put("LOGDIFF_OPTS", "-Xmx" + heap);
    assertEquals(1, command.start().waitFor(), Files.readString(answer));
    return Files.readString(answer)
        .replaceAll("(?m)^Found so far: .*\n", ""); // only a slow run has these
  }
}
