package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.check.CheckLevel;

/** What Kafka's bug tracker tells of messages of magic 0 and 1. */
class OldFormatHistoriesTest {
  private static final String SEGMENT = "00000000000000000000";
  private static final int CRC = 12;
  private static final int MAGIC = 16;

  @TempDir Path temporary;

  @ParameterizedTest
  @CsvSource({"0, gzip", "1, gzip", "0, none", "1, none", "0, snappy", "1, lz4"})
  void messagesInOrderAreHealthy(byte magic, String codec) throws IOException {
    shows(write(set(magic, codec, 0, 5), set(magic, codec, 5, 5), set(magic, codec, 10, 5)));
  }

  /**
   * KAFKA-3919: a follower that was cut back to an offset within a compressed set kept all of the
   * set; what it then fetched begins at that offset, within the set before. A quick check does not
   * look into sets.
   */
  @ParameterizedTest
  @CsvSource({"0, gzip", "1, gzip", "0, snappy", "1, lz4"})
  void kafka3919_theOffsetsInsideOfTwoSetsOverlap(byte magic, String codec) throws IOException {
    Path partition =
        write(set(magic, codec, 0, 5), set(magic, codec, 3, 5), set(magic, codec, 8, 2));
    assertEquals(List.of(), lines(CheckLevel.QUICK, partition));
    assertEquals(List.of("foo-0 offset-out-of-order"), lines(CheckLevel.NORMAL, partition));
  }

  /** The overlap of the same offsets, which are then all there twice. */
  @ParameterizedTest
  @CsvSource({"0, gzip", "1, gzip", "0, none", "1, none"})
  void aSetIsThereTwice(byte magic, String codec) throws IOException {
    shows(
        write(set(magic, codec, 0, 2), set(magic, codec, 0, 2), set(magic, codec, 2, 2)),
        "foo-0 offset-out-of-order");
  }

  /** KAFKA-4298: the cleaner converted the set and not the messages in it. */
  @ParameterizedTest
  @CsvSource({"gzip", "none"})
  void kafka4298_messagesOfMagic0InASetOfMagic1AreReadAsTheyAre(String codec) throws IOException {
    byte[] inner = plain((byte) 0, 0, 3);
    byte[] wrapper = wrapped((byte) 1, inner, 2);
    shows(codec.equals("gzip") ? write(wrapper) : write(inner));
  }

  private static byte[] plain(byte magic, long base, int count) throws IOException {
    return set(magic, "none", base, count);
  }

  /** A message with a set inside, compressed; offsets inside count from 0 as in magic 1. */
  private static byte[] wrapped(byte magic, byte[] set, long lastOffset) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(compressed)) {
      gzip.write(set);
    }
    byte[] value = compressed.toByteArray();
    ByteBuffer message = ByteBuffer.allocate(34 + value.length);
    message.putLong(lastOffset).putInt(message.capacity() - 12).putInt(0);
    message.put(magic).put((byte) 1).putLong(1_700_000_000_000L);
    message.putInt(-1).putInt(value.length).put(value);
    CRC32 crc = new CRC32();
    crc.update(message.array(), MAGIC, message.capacity() - MAGIC);
    return message.putInt(CRC, (int) crc.getValue()).array();
  }

  private static byte[] set(byte magic, String codec, long base, int count) {
    MemoryRecordsBuilder builder =
        new MemoryRecordsBuilder(
            new ByteBufferOutputStream(512),
            magic,
            Compression.of(CompressionType.forName(codec)).build(),
            magic == 0 ? TimestampType.NO_TIMESTAMP_TYPE : TimestampType.CREATE_TIME,
            base,
            RecordBatch.NO_TIMESTAMP,
            RecordBatch.NO_PRODUCER_ID,
            RecordBatch.NO_PRODUCER_EPOCH,
            RecordBatch.NO_SEQUENCE,
            false,
            false,
            RecordBatch.NO_PARTITION_LEADER_EPOCH,
            Integer.MAX_VALUE);
    for (long offset = base; offset < base + count; offset++) {
      byte[] key = ("key-" + offset).getBytes(StandardCharsets.UTF_8);
      builder.appendWithOffset(offset, new SimpleRecord(1_700_000_000_000L + offset, key, key));
    }
    ByteBuffer built = builder.build().buffer();
    byte[] bytes = new byte[built.remaining()];
    built.duplicate().get(bytes);
    return bytes;
  }

  private Path write(byte[]... sets) throws IOException {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    for (byte[] set : sets) {
      log.writeBytes(set);
    }
    Path partition = Files.createDirectories(temporary.resolve("foo-0"));
    Files.write(partition.resolve(SEGMENT + ".log"), log.toByteArray());
    Files.createFile(partition.resolve(SEGMENT + ".index"));
    return partition;
  }

  private static void shows(Path partition, String... findings) {
    for (CheckLevel level : CheckLevel.values()) {
      assertEquals(List.of(findings), lines(level, partition), level::name);
    }
  }

  private static List<String> lines(CheckLevel level, Path partition) {
    return CheckedPaths.lines(CheckedPaths.report(level, partition)).stream()
        .map(line -> line.substring(line.indexOf("foo-0")))
        .toList();
  }
}
