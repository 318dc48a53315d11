package org.logdiff.analysis.model;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogCleanerManager;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.LogToClean;
import org.apache.kafka.storage.internals.log.PreCleanStats;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.SkimpyOffsetMap;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.utils.Throttler;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** One broker's {@code UnifiedLog} of {@code foo-0}, which follows, is cleaned and is consumed. */
final class KafkaReplica implements AutoCloseable {
  private static final TopicPartition PARTITION = ReplicaWriter.PARTITION;
  private static final int FETCH_BYTES = 1 << 16;
  private static final int DAY_MS = 86_400_000;

  final int nodeId;
  final Path logDir;
  private LogConfig config;
  private final Time time;
  private final LogDirFailureChannel failures = new LogDirFailureChannel(1);
  private final BrokerTopicStats stats = new BrokerTopicStats();

  /** Null while the broker is stopped. */
  private UnifiedLog log;

  private long recoveryPoint;
  private long logStartOffset;

  /** Kafka checkpoints the log start offset only then ({@code LogManager}). */
  private boolean startsWithinSegment;

  KafkaReplica(int nodeId, Path parent, LogConfig config, Time time) {
    this.nodeId = nodeId;
    this.logDir = parent.resolve("kafka" + nodeId);
    this.config = config;
    this.time = time;
  }

  /** The same stopped broker, on a copy of its log dir. */
  KafkaReplica copiedTo(Path parent, Time clock) {
    KafkaReplica copy = new KafkaReplica(nodeId, parent, config, clock);
    copy.recoveryPoint = recoveryPoint;
    copy.logStartOffset = logStartOffset;
    return copy;
  }

  void configure(LogConfig changed) {
    config = changed;
    log.updateConfig(changed);
  }

  /**
   * Removes the partition's directory while the broker is stopped.
   *
   * @param keepsCleanerCheckpoint false for a reassignment, after which {@code
   *     LogManager.asyncDelete} removes the partition's entry
   */
  void removeDirectory(boolean keepsCleanerCheckpoint) throws IOException {
    Utils.delete(directory().toFile());
    recoveryPoint = 0;
    logStartOffset = 0;
    if (!keepsCleanerCheckpoint) {
      new LogDirWriter(logDir, failures).checkpoint("cleaner-offset-checkpoint", Map.of());
    }
  }

  /** Replaces the partition's files, while both brokers are stopped. */
  void takeFilesOf(KafkaReplica original) throws IOException {
    Utils.delete(directory().toFile());
    Files.createDirectory(directory());
    try (Stream<Path> files = Files.list(original.directory())) {
      for (Path file : files.toList()) {
        Files.copy(file, directory().resolve(file.getFileName()));
      }
    }
    String checkpoint = "cleaner-offset-checkpoint";
    Files.copy(
        original.logDir.resolve(checkpoint),
        logDir.resolve(checkpoint),
        StandardCopyOption.REPLACE_EXISTING);
    recoveryPoint = original.recoveryPoint;
    logStartOffset = original.logStartOffset;
  }

  boolean isStuck() {
    return log.lastStableOffset() < log.logEndOffset();
  }

  Path directory() {
    return logDir.resolve(PARTITION.toString());
  }

  UnifiedLog log() {
    return log;
  }

  boolean isRunning() {
    return log != null;
  }

  /** After a clean stop. */
  void start() throws IOException {
    log =
        UnifiedLog.create(
            Files.createDirectories(directory()).toFile(),
            config,
            logStartOffset,
            recoveryPoint,
            new IdleScheduler(),
            stats,
            time,
            DAY_MS,
            new ProducerStateManagerConfig(DAY_MS, false),
            DAY_MS,
            failures,
            true,
            Optional.of(ReplicaWriter.TOPIC_ID));
    log.updateHighWatermark(log.logEndOffset());
    Files.deleteIfExists(logDir.resolve(".kafka_cleanshutdown"));
  }

  /** A clean stop. */
  @Override
  public void close() throws IOException {
    if (log != null) {
      recoveryPoint = log.logEndOffset();
      logStartOffset = log.logStartOffset();
      startsWithinSegment = logStartOffset > log.logSegments().get(0).baseOffset();
      log.prepareActiveSegmentForClose();
      log.close();
      log = null;
      writeCheckpoints(recoveryPoint).writeCleanShutdown();
    }
  }

  /** As a running broker does every few seconds. */
  void checkpoint() throws IOException {
    writeCheckpoints(log.highWatermark());
  }

  private LogDirWriter writeCheckpoints(long highWatermark) throws IOException {
    LogDirWriter files = new LogDirWriter(logDir, failures);
    files.writeMetaProperties(nodeId);
    files.checkpoint("replication-offset-checkpoint", Map.of(PARTITION, highWatermark));
    files.checkpoint("recovery-point-offset-checkpoint", Map.of(PARTITION, recoveryPoint));
    files.checkpoint(
        "log-start-offset-checkpoint",
        startsWithinSegment ? Map.of(PARTITION, logStartOffset) : Map.of());
    if (!Files.exists(logDir.resolve("cleaner-offset-checkpoint"))) {
      files.checkpoint("cleaner-offset-checkpoint", Map.of());
    }
    return files;
  }

  /**
   * Fetches all that a leader has beyond this log's end, and takes over the leader's log start
   * offset ({@code ReplicaFetcherThread.processPartitionData}).
   */
  void follow(KafkaReplica leader, int leaderEpoch) throws IOException {
    long leaderStart = leader.log.logStartOffset();
    if (log.logEndOffset() < leaderStart) {
      log.truncateFullyAndStartAt(leaderStart, Optional.empty());
    }
    while (log.logEndOffset() < leader.log.logEndOffset()) {
      ByteBuffer fetched = ByteBuffer.allocate(FETCH_BYTES);
      for (RecordBatch batch :
          leader
              .log
              .read(log.logEndOffset(), 500, FetchIsolation.LOG_END, true)
              .records
              .batches()) {
        batch.writeTo(fetched);
      }
      if (fetched.position() == 0) {
        break; // The leader has lost its last batches, so the follower waits for the next one.
      }
      log.appendAsFollower(MemoryRecords.readableRecords(fetched.flip()), leaderEpoch);
    }
    log.updateHighWatermark(log.logEndOffset());
    if (log.maybeIncrementLogStartOffset(
        leaderStart, LogStartOffsetIncrementReason.LeaderOffsetIncremented)) {
      log.deleteOldSegments();
    }
  }

  /** A pass, if the broker would make one. */
  void clean() throws IOException, GeneralSecurityException {
    clean(1 << 14, 1 << 14);
  }

  /** The same with buffers of other sizes. A key takes 24 bytes of the offset map. */
  void clean(int offsetMapBytes, int ioBufferBytes) throws IOException, GeneralSecurityException {
    log.removeExpiredProducers(time.milliseconds());
    LogCleanerManager manager =
        new LogCleanerManager(
            List.of(logDir.toFile()), new ConcurrentHashMap<>(Map.of(PARTITION, log)), failures);
    manager.removeMetrics();
    Optional<LogToClean> dirty = manager.grabFilthiestCompactedLog(time, new PreCleanStats());
    if (dirty.isPresent()) {
      Cleaner cleaner =
          new Cleaner(
              0,
              new SkimpyOffsetMap(offsetMapBytes),
              ioBufferBytes,
              1 << 20,
              0.9,
              new Throttler(Double.MAX_VALUE, Long.MAX_VALUE, "throttler", "entries", time),
              time,
              each -> {});
      manager.doneCleaning(PARTITION, logDir.toFile(), cleaner.clean(dirty.get()).getKey());
    }
  }

  /**
   * The records that a read_committed consumer gets. Source: {@code
   * CompletedFetch.nextFetchedRecord}, Kafka 4.4.0.
   */
  List<Record> consume() throws IOException {
    List<Record> records = new ArrayList<>();
    long position = log.logStartOffset();
    for (long from = -1; from < position && position < log.lastStableOffset(); ) {
      from = position;
      FetchDataInfo fetch = log.read(from, FETCH_BYTES, FetchIsolation.TXN_COMMITTED, true);
      PriorityQueue<FetchResponseData.AbortedTransaction> coming =
          new PriorityQueue<>(
              Comparator.comparingLong(FetchResponseData.AbortedTransaction::firstOffset));
      fetch.abortedTransactions.ifPresent(coming::addAll);
      Set<Long> aborting = new HashSet<>();
      for (RecordBatch batch : fetch.records.batches()) {
        while (!coming.isEmpty() && coming.peek().firstOffset() <= batch.lastOffset()) {
          aborting.add(coming.remove().producerId());
        }
        for (Record record : batch) {
          if (batch.isControlBatch()) {
            if (ControlRecordType.parse(record.key()) == ControlRecordType.ABORT) {
              aborting.remove(batch.producerId());
            }
          } else if (!(batch.isTransactional() && aborting.contains(batch.producerId()))) {
            records.add(record);
          }
        }
        position = batch.nextOffset();
      }
    }
    return records;
  }
}
