package org.logdiff.analysis.diagnosis.cleaner;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.model.KafkaPartition;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.UncleanedTransactions;
import org.logdiff.format.TopicPartition;
import org.logdiff.samples.Effort;

/**
 * The replay against the cleaners of four versions of Kafka, while the offset map fills up in pass
 * after pass over aborted and committed transactions. Every version must meet KAFKA-21410.
 */
@Tag(Effort.LONG)
class FullOffsetMapOracleTest {
  private static final int LOGS = Integer.getInteger("logdiff.cleaner.logs", Effort.of(160, 1000));
  private static final long FIRST_SEED = Long.getLong("logdiff.seed", 1);
  private static final int PASSES = 10;
  private static final TopicPartition PARTITION = new TopicPartition("foo", 0);

  @ParameterizedTest
  @EnumSource
  @Execution(ExecutionMode.CONCURRENT)
  void leavesTheSameBytes(BrokerVersion version) throws Exception {
    int skipped = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + LOGS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      try (RamDirectory directory = new RamDirectory()) {
        long nowMs = UncleanedTransactions.writtenTo(directory.path(), random).nowMs();
        CleanerConfig config = config(random);
        long stepMs = KafkaPartition.DELETE_RETENTION_MS / (random.nextBoolean() ? 3 : 100);
        ComparedPasses passes = new ComparedPasses(version, config, new MetCases());
        passes.compare(
            "seed " + seed + ", " + config,
            directory.path().resolve("kafka1"),
            PARTITION,
            LongStream.range(0, PASSES).map(pass -> nowMs + pass * stepMs).toArray());
        skipped += passes.unmappedTombstones();
      }
    }
    assertTrue(skipped > 0, "no pass has left a committed tombstone out of its offset map");
  }

  private static CleanerConfig config(SplittableRandom random) {
    return new CleanerConfig(
        true,
        KafkaPartition.DELETE_RETENTION_MS,
        0,
        0,
        Long.MAX_VALUE,
        List.of(1500, 6000, 1 << 30).get(random.nextInt(3)),
        65536,
        List.of(0, 300, 4096).get(random.nextInt(3)),
        86_400_000L,
        random.nextLong(12, 50) * CleanerConfig.BYTES_PER_SLOT,
        random.nextBoolean() ? 0.9 : 0.75,
        RecordLimit.NONE.bytes());
  }
}
