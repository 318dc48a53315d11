package org.logdiff.analysis.diagnosis.cleaner;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.logdiff.format.TopicPartition;

/**
 * A random log of messages of magic 0 and 1 and batches of magic 2, without producers: plain, of
 * all codecs, of both timestamp types, sets with messages of the other magic inside (KAFKA-4298);
 * several segments, whose files are of different ages.
 */
final class OldFormatLog {
  private static final int KEYS = 5;
  private static final int LARGEST_SEGMENTS = 4;
  private static final int LARGEST_BATCHES = 6;
  private static final int LARGEST_RECORDS = 6;
  private static final int LARGEST_AGE_MS = 4000;
  private static final int INDEX_BYTES = 65536;
  private static final int BUFFER_BYTES = 512;
  private static final int GZIP_ID = 1;

  private final SplittableRandom random;
  private final TopicPartition partition;
  private final Path logDir;
  private final long nowMs;
  private final List<Long> bases = new ArrayList<>();
  private final int keylessOneIn;
  private long nextOffset;

  private OldFormatLog(Path logDir, TopicPartition partition, SplittableRandom random, long nowMs) {
    this.logDir = logDir;
    this.partition = partition;
    this.random = random;
    this.nowMs = nowMs;
    keylessOneIn = random.nextInt(4) == 0 ? 2 : 20;
  }

  private record Message(long offset, long timestampMs, byte[] key, byte[] value) {}

  /** Writes a log dir with the partition, as it is at a time. */
  static void write(Path logDir, TopicPartition partition, SplittableRandom random, long nowMs)
      throws IOException {
    new OldFormatLog(logDir, partition, random, nowMs).write();
  }

  private void write() throws IOException {
    Path directory = Files.createDirectories(logDir.resolve(partition.toString()));
    int segments = random.nextInt(1, LARGEST_SEGMENTS + 1);
    for (int i = 0; i < segments; i++) {
      segment(directory, random.nextInt(1, LARGEST_BATCHES + 1));
    }
    segment(directory, 0);
    String entry =
        partition.topic() + " " + partition.partition() + " " + bases.get(random.nextInt(segments));
    Files.writeString(
        logDir.resolve("cleaner-offset-checkpoint"),
        random.nextInt(3) == 0 ? "" : "0\n1\n" + entry + "\n");
  }

  private void segment(Path directory, int batches) throws IOException {
    long base = nextOffset;
    bases.add(base);
    LogConfig config = new LogConfig(Map.of("segment.index.bytes", "" + INDEX_BYTES));
    try (LogSegment segment =
        LogSegment.open(directory.toFile(), base, config, Time.SYSTEM, INDEX_BYTES, false)) {
      for (int i = 0; i < batches; i++) {
        byte[] batch = batch();
        segment.append(nextOffset - 1, MemoryRecords.readableRecords(ByteBuffer.wrap(batch)));
        nextOffset += i + 1 < batches ? random.nextInt(3) : 0;
      }
      segment.onBecomeInactiveSegment();
    }
    Files.setLastModifiedTime(
        LogFileUtils.logFile(directory.toFile(), base).toPath(),
        FileTime.fromMillis(nowMs - random.nextInt(LARGEST_AGE_MS)));
  }

  private byte[] batch() throws IOException {
    byte magic = (byte) random.nextInt(3);
    String codec = codec(magic);
    boolean isSet = magic == 2 || !codec.equals("none");
    List<Message> messages = new ArrayList<>();
    for (int i = isSet ? random.nextInt(1, LARGEST_RECORDS + 1) : 1; i > 0; i--) {
      messages.add(message());
    }
    TimestampType type =
        magic == 0
            ? TimestampType.NO_TIMESTAMP_TYPE
            : random.nextInt(4) == 0 ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
    return codec.equals("gzip") && magic < 2 && random.nextBoolean()
        ? mixed(magic, type, messages)
        : built(magic, codec, type, messages.get(0).offset, messages);
  }

  private String codec(byte magic) {
    List<String> codecs = List.of("none", "gzip", "snappy", "lz4", "zstd");
    return codecs.get(random.nextInt(magic == 2 ? codecs.size() : codecs.size() - 1));
  }

  private Message message() {
    byte[] key = random.nextInt(keylessOneIn) == 0 ? null : bytes("key" + random.nextInt(KEYS));
    byte[] value = random.nextInt(3) == 0 ? null : bytes("value " + random.nextInt());
    Message message =
        new Message(nextOffset, nowMs - LARGEST_AGE_MS - random.nextInt(1000), key, value);
    nextOffset += random.nextInt(1, 3);
    return message;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private byte[] built(
      byte magic, String codec, TimestampType type, long baseOffset, List<Message> messages) {
    try (MemoryRecordsBuilder builder =
        new MemoryRecordsBuilder(
            new ByteBufferOutputStream(BUFFER_BYTES),
            magic,
            Compression.of(codec).build(),
            type,
            baseOffset,
            nowMs - LARGEST_AGE_MS,
            RecordBatch.NO_PRODUCER_ID,
            RecordBatch.NO_PRODUCER_EPOCH,
            RecordBatch.NO_SEQUENCE,
            false,
            false,
            magic == 2 ? 0 : RecordBatch.NO_PARTITION_LEADER_EPOCH,
            Integer.MAX_VALUE)) {
      for (Message message : messages) {
        builder.appendWithOffset(
            message.offset,
            magic == 0 ? RecordBatch.NO_TIMESTAMP : message.timestampMs,
            message.key,
            message.value);
      }
      ByteBuffer written = builder.build().buffer();
      byte[] bytes = new byte[written.remaining()];
      written.get(bytes);
      return bytes;
    }
  }

  /** A set of messages of both magics. */
  private byte[] mixed(byte magic, TimestampType type, List<Message> messages) throws IOException {
    long first = magic == 0 ? 0 : messages.get(0).offset;
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    try (OutputStream set = new GZIPOutputStream(value)) {
      for (Message each : messages) {
        byte inside = (byte) random.nextInt(2);
        Message relative = new Message(each.offset - first, each.timestampMs, each.key, each.value);
        set.write(
            built(
                inside,
                "none",
                inside == 0 ? TimestampType.NO_TIMESTAMP_TYPE : TimestampType.CREATE_TIME,
                relative.offset,
                List.of(relative)));
      }
    }
    return wrapper(magic, type, messages.get(messages.size() - 1), value.toByteArray());
  }

  private static byte[] wrapper(byte magic, TimestampType type, Message last, byte[] value) {
    int messageSize = (magic == 0 ? 14 : 22) + value.length;
    ByteBuffer message = ByteBuffer.allocate(12 + messageSize);
    message.putLong(last.offset).putInt(messageSize).putInt(0).put(magic);
    message.put((byte) (GZIP_ID | (type == TimestampType.LOG_APPEND_TIME ? 8 : 0)));
    if (magic == 1) {
      message.putLong(last.timestampMs);
    }
    message.putInt(-1).putInt(value.length).put(value);
    CRC32 crc = new CRC32();
    crc.update(message.array(), 16, message.capacity() - 16);
    message.putInt(12, (int) crc.getValue());
    return message.array();
  }
}
