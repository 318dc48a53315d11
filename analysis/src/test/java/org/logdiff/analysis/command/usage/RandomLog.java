package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.log.remote.metadata.storage.serialization.RemoteLogMetadataSerde;
import org.apache.kafka.server.log.remote.storage.RemoteLogMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadataUpdate;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentState;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.logdiff.analysis.model.IdleScheduler;

/**
 * A log dir whose {@code foo-0} Kafka's own log has written: timestamps in order, late, in the
 * future or missing, an open transaction now and then, and as stopped cleanly or as while the
 * broker runs.
 */
final class RandomLog {
  static final long NOW_MS = 1_800_000_000_000L;
  static final long HOUR_MS = 3_600_000;
  private static final Uuid TOPIC_ID = new Uuid(7, 7);

  final Path logDir;
  final List<Long> baseOffsets = new ArrayList<>();
  long uploadedEndOffset;
  boolean hasOpenTransaction;

  private final SplittableRandom random;

  RandomLog(SplittableRandom random, Path scratch) throws IOException {
    this.random = random;
    logDir = scratch.resolve("data");
    Path written = Files.createDirectories(scratch.resolve("written/foo-0"));
    boolean isRunning = random.nextInt(3) == 0;
    UnifiedLog log =
        UnifiedLog.create(
            written.toFile(),
            new LogConfig(
                Map.of(
                    "segment.index.bytes",
                    "4096",
                    "index.interval.bytes",
                    "200",
                    "segment.ms",
                    "" + Long.MAX_VALUE,
                    "message.timestamp.after.max.ms",
                    "" + Long.MAX_VALUE)),
            0,
            0,
            new IdleScheduler(),
            new BrokerTopicStats(),
            Time.SYSTEM,
            Integer.MAX_VALUE,
            new ProducerStateManagerConfig(Integer.MAX_VALUE, false),
            Integer.MAX_VALUE,
            new LogDirFailureChannel(1),
            true,
            Optional.of(TOPIC_ID));
    write(log);
    long end = log.logEndOffset();
    if (!isRunning) {
      log.close();
    }
    KafkaLog.copy(written, logDir.resolve("foo-0"));
    if (isRunning) {
      log.close();
    }
    for (long base : baseOffsets) {
      Files.setLastModifiedTime(
          logDir.resolve("foo-0/%020d.log".formatted(base)),
          FileTime.fromMillis(NOW_MS - (end - base) * 10 * HOUR_MS / Math.max(1, end)));
    }
    checkpoint(
        "log-start-offset-checkpoint",
        random.nextInt(5) == 0 && !hasOpenTransaction ? random.nextLong(end + 1) : 0);
    checkpoint("cleaner-offset-checkpoint", anyBaseOffset());
    checkpoint("replication-offset-checkpoint", end);
    checkpoint("recovery-point-offset-checkpoint", baseOffsets.get(baseOffsets.size() - 1));
    Files.writeString(logDir.resolve("meta.properties"), "version=0\nbroker.id=1\n");
    if (!isRunning) {
      Files.createFile(logDir.resolve(".kafka_cleanshutdown"));
    }
    upload();
  }

  private void write(UnifiedLog log) throws IOException {
    baseOffsets.add(0L);
    int batches = random.nextInt(1, 60);
    int keys = random.nextBoolean() ? 8 : 500;
    int disorder = random.nextInt(3) == 0 ? 0 : 25;
    int open = random.nextInt(6) == 0 ? random.nextInt(batches) : -1;
    boolean hasTimestamps = random.nextInt(12) > 0;
    for (int batch = 0; batch < batches; batch++) {
      SimpleRecord[] records = new SimpleRecord[random.nextInt(1, 4)];
      long timeMs = NOW_MS - 10 * HOUR_MS * (batches - batch) / batches;
      if (disorder > 0 && random.nextInt(disorder) == 0) {
        timeMs +=
            random.nextLong(-10 * HOUR_MS, random.nextBoolean() ? 10 * HOUR_MS : 1000 * HOUR_MS);
      }
      for (int i = 0; i < records.length; i++) {
        records[i] =
            new SimpleRecord(
                hasTimestamps ? timeMs + i : -1,
                ("key" + random.nextInt(keys)).getBytes(StandardCharsets.UTF_8),
                random.nextInt(8) == 0 ? null : new byte[random.nextInt(100)]);
      }
      hasOpenTransaction |= batch == open;
      log.appendAsLeader(
          batch == open
              ? MemoryRecords.withTransactionalRecords(Compression.NONE, 9, (short) 0, 0, records)
              : MemoryRecords.withRecords(Compression.NONE, records),
          0);
      if (random.nextInt(7) == 0) {
        baseOffsets.add(log.roll().baseOffset());
      }
    }
  }

  private long anyBaseOffset() {
    return baseOffsets.get(random.nextInt(baseOffsets.size()));
  }

  private void checkpoint(String name, long offset) throws IOException {
    Files.writeString(logDir.resolve(name), "0\n1\nfoo 0 " + offset + "\n");
  }

  /**
   * The entries that count if the topic is tiered: some uploads have ended, and the next may have
   * begun.
   */
  private void upload() throws IOException {
    uploadedEndOffset = anyBaseOffset();
    List<RemoteLogMetadata> entries = new ArrayList<>();
    for (int s = 0;
        s + 1 < baseOffsets.size()
            && (baseOffsets.get(s) < uploadedEndOffset
                || (baseOffsets.get(s) == uploadedEndOffset && random.nextBoolean()));
        s++) {
      RemoteLogSegmentId id =
          new RemoteLogSegmentId(new TopicIdPartition(TOPIC_ID, 0, "foo"), new Uuid(1, s));
      entries.add(
          new RemoteLogSegmentMetadata(
              id,
              baseOffsets.get(s),
              baseOffsets.get(s + 1) - 1,
              NOW_MS,
              1,
              NOW_MS - 1000,
              1,
              Map.of(0, baseOffsets.get(s))));
      if (baseOffsets.get(s) < uploadedEndOffset) {
        entries.add(
            new RemoteLogSegmentMetadataUpdate(
                id,
                NOW_MS - 1000,
                Optional.empty(),
                RemoteLogSegmentState.COPY_SEGMENT_FINISHED,
                1));
      }
    }
    RemoteLogMetadataSerde serde = new RemoteLogMetadataSerde();
    ByteBuffer bytes =
        MemoryRecords.withRecords(
                Compression.NONE,
                entries.stream()
                    .map(entry -> new SimpleRecord(NOW_MS, serde.serialize(entry)))
                    .toArray(SimpleRecord[]::new))
            .buffer();
    byte[] file = new byte[bytes.remaining()];
    bytes.get(file);
    Files.write(
        Files.createDirectory(logDir.resolve("__remote_log_metadata-0"))
            .resolve("0".repeat(20) + ".log"),
        file);
  }
}
