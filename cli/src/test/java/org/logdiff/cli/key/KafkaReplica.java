package org.logdiff.cli.key;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.LogCleanerManager;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogToClean;
import org.apache.kafka.storage.internals.log.PreCleanStats;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.SkimpyOffsetMap;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.utils.Throttler;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** A replica that Kafka's own log class writes, and Kafka's own cleaner compacts. */
final class KafkaReplica implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final File logDir;
  private final UnifiedLog log;
  private final LogCleanerManager manager;

  KafkaReplica(Path logDir, TopicPartition partition, long deleteRetentionMs, Scheduler scheduler)
      throws IOException {
    this.logDir = logDir.toFile();
    LogDirFailureChannel failures = new LogDirFailureChannel(1);
    log =
        UnifiedLog.create(
            Files.createDirectories(logDir.resolve(partition.toString())).toFile(),
            new LogConfig(
                Map.of(
                    "cleanup.policy", "compact",
                    "delete.retention.ms", Long.toString(deleteRetentionMs),
                    "min.cleanable.dirty.ratio", "0.0",
                    "segment.ms", Long.toString(Long.MAX_VALUE),
                    "segment.index.bytes", "1024",
                    "file.delete.delay.ms", "0")),
            0,
            0,
            scheduler,
            new BrokerTopicStats(),
            Time.SYSTEM,
            Integer.MAX_VALUE,
            new ProducerStateManagerConfig(Integer.MAX_VALUE, false),
            Integer.MAX_VALUE,
            failures,
            true,
            Optional.empty());
    manager =
        new LogCleanerManager(
            List.of(this.logDir), new ConcurrentHashMap<>(Map.of(partition, log)), failures);
  }

  long endOffset() {
    return log.logEndOffset();
  }

  long lastStableOffset() {
    return log.lastStableOffset();
  }

  void append(MemoryRecords batch) throws IOException {
    log.appendAsFollower(batch, 0);
    log.updateHighWatermark(log.logEndOffset());
  }

  void roll() throws IOException {
    if (log.activeSegment().size() > 0) {
      log.roll();
    }
  }

  /** Closes the active segment, and makes a pass if the broker would. */
  void compact() throws Exception {
    compact(BUFFER_BYTES);
  }

  void compact(int offsetMapBytes) throws Exception {
    roll();
    Optional<LogToClean> due = manager.grabFilthiestCompactedLog(Time.SYSTEM, new PreCleanStats());
    if (due.isPresent()) {
      Throttler none =
          new Throttler(Double.MAX_VALUE, Long.MAX_VALUE, "none", "bytes", Time.SYSTEM);
      Cleaner cleaner =
          new Cleaner(
              0,
              new SkimpyOffsetMap(offsetMapBytes),
              BUFFER_BYTES,
              BUFFER_BYTES,
              0.9,
              none,
              Time.SYSTEM,
              any -> {});
      manager.doneCleaning(log.topicPartition(), logDir, cleaner.clean(due.get()).getKey());
    }
  }

  /** Those that have a record. */
  Set<Long> offsets() {
    Set<Long> offsets = new HashSet<>();
    log.logSegments()
        .forEach(segment -> segment.log().records().forEach(each -> offsets.add(each.offset())));
    return offsets;
  }

  @Override
  public void close() {
    manager.removeMetrics();
    log.close();
  }
}
