package org.logdiff.analysis.diagnosis.cleaner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.BatchEncoding;
import org.logdiff.analysis.model.HistoryGenerator;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.model.UpgradedFormats;
import org.logdiff.format.TopicPartition;
import org.logdiff.samples.Effort;

/**
 * The replay against the cleaners of four versions of Kafka, over random logs: keys, tombstones,
 * transactions, producers that expire, empty batches, several segments, maps that fill, all codecs,
 * old message formats; three passes each. Every version meets every row of the cleaner's tables.
 * With {@code -Dlogdiff.cleaner.logs=N} there are N logs, and every version cleans them all.
 */
@Tag(Effort.SLOW)
class GeneratedLogsOracleTest {
  private static final String LOGS_PROPERTY = "logdiff.cleaner.logs";
  private static final int LOGS = Integer.getInteger(LOGS_PROPERTY, 1020);

  /** Below the thorough tier, each log is cleaned by two versions, and each version has half. */
  private static final int SHARES = System.getProperty(LOGS_PROPERTY) == null ? 2 : 1;

  private static final long FIRST_SEED = Long.getLong("logdiff.seed", 1);
  private static final int ENOUGH_TO_MEET_ALL = 1000;
  private static final int REPLICAS = 3;
  private static final long NOW_MS = 1_800_000_000_000L;
  private static final TopicPartition PARTITION = new TopicPartition("foo", 0);

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  @Execution(ExecutionMode.CONCURRENT)
  void leavesTheSameBytes(BrokerVersion version) throws Exception {
    MetCases met = new MetCases();
    int old = LOGS / 4;
    int first = version.ordinal() % SHARES;
    for (int i = first; i < old; i += SHARES) {
      compareOldFormats(version, FIRST_SEED + i, met);
    }
    for (int i = first; i < (LOGS - old) / REPLICAS; i += SHARES) {
      compareHistory(version, FIRST_SEED + i, met);
    }
    if (LOGS >= ENOUGH_TO_MEET_ALL) {
      assertEquals(Set.of(), met.missing(version.profile), met::toString);
    }
  }

  /** Each format has a limit at which the broker's pass fails, and passes with one byte more. */
  @ParameterizedTest
  @CsvSource({"0, gzip, 115", "1, gzip, 123", "2, gzip, 108", "2, none, 108"})
  void failsAtTheSameDecompressedSize(byte magic, String codec, int bodyBytes, @TempDir Path logDir)
      throws Exception {
    Path directory = Files.createDirectory(logDir.resolve(PARTITION.toString()));
    for (long offset = 0; offset < 3; offset++) {
      ByteBuffer batch =
          MemoryRecords.withRecords(
                  magic,
                  offset,
                  Compression.of(codec).build(),
                  TimestampType.CREATE_TIME,
                  new SimpleRecord(NOW_MS, new byte[1], new byte[100]))
              .buffer();
      Files.write(
          directory.resolve("%020d.log".formatted(offset)),
          Arrays.copyOf(batch.array(), batch.limit()));
    }
    for (int limitBytes : List.of(bodyBytes - 1, bodyBytes)) {
      CleanerConfig config =
          new CleanerConfig(
              true, 0, 0, 0, Long.MAX_VALUE, 1 << 30, 1024, 4096, 1000, 4096, 1.0, limitBytes);
      ComparedPasses passes = new ComparedPasses(BrokerVersion.KAFKA_4_4, config, new MetCases());
      passes.compare("limit " + limitBytes, logDir, PARTITION, NOW_MS + 1);
      assertEquals(limitBytes < bodyBytes && codec.equals("gzip") ? 0 : 1, passes.passes());
    }
  }

  private static void compareHistory(BrokerVersion version, long seed, MetCases met)
      throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    HistoryOptions options = HistoryOptions.small().withReplicas(REPLICAS);
    Aftermath aftermath =
        HistoryGenerator.generate(
                random.nextInt(5) == 0 ? options : options.withTransactions(), seed)
            .replay();
    try (RamDirectory directory = new RamDirectory()) {
      BatchEncoding encoding =
          random.nextInt(5) == 0 ? UpgradedFormats.random(aftermath, seed) : BatchEncoding.MAGIC_2;
      for (Path logDir : ReplicaWriter.write(aftermath, directory.path(), encoding)) {
        if (random.nextInt(3) > 0) {
          forgetCheckpoint(logDir);
        }
        compare(version, seed, random, logDir, aftermath.nowMs(), met);
      }
    }
  }

  private static void compareOldFormats(BrokerVersion version, long seed, MetCases met)
      throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    try (RamDirectory directory = new RamDirectory()) {
      Path logDir = directory.path().resolve("old");
      OldFormatLog.write(logDir, PARTITION, random, NOW_MS);
      compare(version, seed, random, logDir, NOW_MS, met);
    }
  }

  private static void compare(
      BrokerVersion version,
      long seed,
      SplittableRandom random,
      Path logDir,
      long nowMs,
      MetCases met)
      throws Exception {
    CleanerConfig config = config(random);
    long firstMs = nowMs + random.nextInt(3000);
    new ComparedPasses(version, config, met)
        .compare(
            "seed " + seed + ", " + logDir.getFileName() + ", " + config,
            logDir,
            PARTITION,
            firstMs,
            firstMs + 1 + random.nextInt(1500),
            firstMs + 3000);
  }

  private static void forgetCheckpoint(Path logDir) throws IOException {
    Files.write(logDir.resolve("cleaner-offset-checkpoint"), new byte[0]);
  }

  private static CleanerConfig config(SplittableRandom random) {
    int slots = random.nextInt(3) == 0 ? random.nextInt(2, 8) : 4096;
    return new CleanerConfig(
        true,
        pick(random, 0L, 1000L, 1000L),
        pick(random, 0.0, 0.0, 0.0, 0.3, 0.5),
        pick(random, 0L, 0L, 0L, 30L),
        pick(random, Long.MAX_VALUE, Long.MAX_VALUE, 20L),
        pick(random, 1 << 30, 1 << 30, 300, 700, 1500),
        pick(random, 65536, 65536, 1024),
        pick(random, 0, 100, 4096),
        pick(random, 86_400_000L, 86_400_000L, 10L, 1500L),
        slots * (long) CleanerConfig.BYTES_PER_SLOT,
        1.0,
        RecordLimit.NONE.bytes());
  }

  @SafeVarargs
  private static <T> T pick(SplittableRandom random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
