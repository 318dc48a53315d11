package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.LogCleanerManager;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.LogToClean;
import org.apache.kafka.storage.internals.log.PreCleanStats;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.SkimpyOffsetMap;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.internals.utils.Throttler;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.logdiff.analysis.model.IdleScheduler;

/**
 * A random history of {@code foo-0} on Kafka's own log and cleaner, in which every transaction
 * ends.
 */
final class KafkaWrittenLog implements Time {
  private static final TopicPartition FOO = new TopicPartition("foo", 0);
  private static final int HOUR_MS = 3_600_000;

  private final SplittableRandom random;
  private final Path logDir;
  private UnifiedLog log;
  private long nowMs = 1_790_000_000_000L;
  private int leaderEpoch;
  private long nextProducerId;

  private final class Producer {
    final long id = nextProducerId++;

    /** 0 for a producer that is only idempotent. */
    final short transactionVersion = (short) random.nextInt(3);

    short epoch;
    int sequence;
    boolean isOpen;
  }

  KafkaWrittenLog(long seed, Path logDir) {
    random = new SplittableRandom(seed);
    this.logDir = logDir;
  }

  void write() throws Exception {
    LogConfig config =
        new LogConfig(
            Map.of(
                "cleanup.policy",
                "compact,delete",
                "delete.retention.ms",
                "" + random.nextInt(2) * HOUR_MS,
                "retention.ms",
                "" + 8 * HOUR_MS,
                "min.cleanable.dirty.ratio",
                "0",
                "internal.segment.bytes",
                random.nextBoolean() ? "1500" : "100000",
                "segment.index.bytes",
                "4096",
                "index.interval.bytes",
                "200"));
    log =
        UnifiedLog.create(
            Files.createDirectories(logDir.resolve("foo-0")).toFile(),
            config,
            0,
            0,
            new IdleScheduler(),
            new BrokerTopicStats(),
            this,
            HOUR_MS,
            new ProducerStateManagerConfig(2 * HOUR_MS, false),
            HOUR_MS,
            new LogDirFailureChannel(1),
            true,
            Optional.of(new Uuid(7, 7)));
    try {
      play();
      // A new epoch writes the checkpoint, which the idle scheduler has not done.
      log.assignEpochStartOffset(++leaderEpoch, log.logEndOffset());
      checkpoint("log-start-offset-checkpoint", log.logStartOffset());
      checkpoint("replication-offset-checkpoint", log.logEndOffset());
      checkpoint("recovery-point-offset-checkpoint", log.logEndOffset());
    } finally {
      log.close();
    }
    Files.writeString(logDir.resolve("meta.properties"), "version=0\nbroker.id=1\n");
    Files.createFile(logDir.resolve(".kafka_cleanshutdown"));
  }

  private void play() throws Exception {
    Producer[] producers = {new Producer(), new Producer(), new Producer(), new Producer()};
    int keys = random.nextBoolean() ? 4 : 60;
    for (int step = random.nextInt(40, 160); step > 0; step--) {
      nowMs += random.nextInt(30) == 0 ? HOUR_MS : 1000;
      int p = random.nextInt(producers.length);
      switch (random.nextInt(20)) {
        case 0, 1, 2, 3 -> end(producers[p]);
        case 4, 5 -> roll();
        case 6, 7, 8 -> clean();
        case 9 -> {
          end(producers[p]);
          producers[p] = new Producer();
        }
        case 10 ->
            log.maybeIncrementLogStartOffset(
                random.nextLong(log.highWatermark() + 1),
                LogStartOffsetIncrementReason.ClientRecordDeletion);
        case 11 -> log.deleteOldSegments();
        case 12 -> log.assignEpochStartOffset(++leaderEpoch, log.logEndOffset());
        default -> append(producers[p], keys);
      }
      log.updateHighWatermark(log.logEndOffset());
    }
    for (Producer producer : producers) {
      end(producer);
    }
  }

  private void roll() throws IOException {
    if (log.activeSegment().size() > 0) {
      log.roll();
    }
  }

  private void append(Producer producer, int keys) throws IOException {
    if (producer.sequence > 0 && log.producerStateManager().lastEntry(producer.id).isEmpty()) {
      producer.epoch++;
      producer.sequence = 0;
    }
    SimpleRecord[] records = new SimpleRecord[random.nextInt(1, 5)];
    for (int i = 0; i < records.length; i++) {
      records[i] =
          new SimpleRecord(
              nowMs,
              new byte[] {(byte) random.nextInt(keys)},
              random.nextInt(5) == 0 ? null : new byte[random.nextInt(40)]);
    }
    producer.isOpen = producer.transactionVersion > 0;
    log.appendAsLeader(
        producer.isOpen
            ? MemoryRecords.withTransactionalRecords(
                Compression.NONE, producer.id, producer.epoch, producer.sequence, records)
            : MemoryRecords.withIdempotentRecords(
                Compression.NONE, producer.id, producer.epoch, producer.sequence, records),
        leaderEpoch);
    producer.sequence += records.length;
  }

  private void end(Producer producer) throws IOException {
    if (!producer.isOpen) {
      return;
    }
    if (producer.transactionVersion == 2) {
      producer.epoch++;
      producer.sequence = 0;
    }
    EndTransactionMarker marker =
        new EndTransactionMarker(
            random.nextBoolean() ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
    log.appendAsLeader(
        MemoryRecords.withEndTransactionMarker(nowMs, producer.id, producer.epoch, marker),
        leaderEpoch,
        AppendOrigin.COORDINATOR,
        RequestLocal.noCaching(),
        VerificationGuard.SENTINEL,
        producer.transactionVersion);
    producer.isOpen = false;
  }

  private void clean() throws Exception {
    log.removeExpiredProducers(nowMs);
    LogCleanerManager manager =
        new LogCleanerManager(
            List.of(logDir.toFile()),
            new ConcurrentHashMap<>(Map.of(FOO, log)),
            new LogDirFailureChannel(1));
    manager.removeMetrics();
    Optional<LogToClean> dirty = manager.grabFilthiestCompactedLog(this, new PreCleanStats());
    if (dirty.isPresent()) {
      Cleaner cleaner =
          new Cleaner(
              0,
              new SkimpyOffsetMap(1 << 14),
              1 << 14,
              1 << 20,
              0.9,
              new Throttler(Double.MAX_VALUE, Long.MAX_VALUE, "throttler", "entries", this),
              this,
              each -> {});
      manager.doneCleaning(FOO, logDir.toFile(), cleaner.clean(dirty.get()).getKey());
    }
  }

  private void checkpoint(String name, long offset) throws IOException {
    Files.writeString(logDir.resolve(name), "0\n1\nfoo 0 " + offset + "\n");
  }

  @Override
  public long milliseconds() {
    return nowMs;
  }

  @Override
  public long nanoseconds() {
    return nowMs * 1_000_000;
  }

  @Override
  public void sleep(long ms) {
    nowMs += ms;
  }
}
