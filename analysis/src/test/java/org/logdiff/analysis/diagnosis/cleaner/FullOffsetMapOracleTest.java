package org.logdiff.analysis.diagnosis.cleaner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.CleaningReplay;
import org.logdiff.analysis.CleaningRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingValues.ReturningKey;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.KafkaPartition;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.UncleanedTransactions;
import org.logdiff.format.TopicPartition;
import org.logdiff.samples.Effort;

/**
 * The replay against the cleaners of four versions of Kafka, while the offset map fills up in pass
 * after pass over aborted and committed transactions. Every version must meet KAFKA-21410.
 */
@Tag(Effort.SLOW)
class FullOffsetMapOracleTest {
  private static final int LOGS = Integer.getInteger("logdiff.cleaner.logs", Effort.of(160, 1000));
  private static final long FIRST_SEED = Long.getLong("logdiff.seed", 1);
  private static final int PASSES = 10;
  private static final int ALL_PASSES = 60;
  private static final TopicPartition PARTITION = new TopicPartition("foo", 0);

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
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

  /** The forecast from the uncleaned log, against what Kafka serves a day after its passes. */
  @Test
  void namesExactlyTheKeysThatComeBack() throws Exception {
    int returning = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + LOGS; seed++) {
      int mapBytes = (12 + (int) (seed % 30)) * CleanerConfig.BYTES_PER_SLOT;
      try (RamDirectory directory = new RamDirectory()) {
        Path ours = directory.path().resolve("ours");
        long nowMs = UncleanedTransactions.writtenTo(ours, new SplittableRandom(seed)).nowMs();
        Set<String> expected =
            UncleanedTransactions.keysThatComeBack(
                directory.path().resolve("theirs"),
                new SplittableRandom(seed),
                mapBytes,
                ALL_PASSES);

        CleaningReport report = replay(ours, mapBytes, nowMs);

        assertEquals(List.of(), report.failures());
        assertFalse(report.passes().get(report.passes().size() - 1).isPass(), "too few passes");
        List<ReturningKey> keys =
            report.returningKeys().map(ReturningKeys::listed).orElse(List.of());
        assertEquals(
            expected,
            keys.stream().map(key -> new String(key.key().toArray(), UTF_8)).collect(toSet()),
            "seed " + seed);
        for (ReturningKey key : keys) {
          assertEquals(
              OptionalLong.of(nowMs + KafkaPartition.DELETE_RETENTION_MS), key.deleteHorizonMs());
        }
        returning += expected.size();
      }
    }
    assertTrue(returning > 0, "no key has come back");
  }

  private static CleaningReport replay(Path parent, int mapBytes, long nowMs) throws Exception {
    GivenConfig config =
        GivenConfig.of(
            List.of(
                "cleanup.policy=compact",
                "min.cleanable.dirty.ratio=0",
                "index.interval.bytes=300",
                "segment.index.bytes=1024",
                "log.cleaner.dedupe.buffer.size=" + mapBytes));
    return CleaningReplay.run(
        new CleaningRequest(
            List.of(parent.resolve("kafka1")),
            Optional.of(PARTITION.toString()),
            nowMs,
            ALL_PASSES,
            Optional.empty(),
            config,
            0,
            OptionalLong.empty(),
            false),
        new CleaningReplay.Outputs() {
          @Override
          public CleanedOutput of(int pass, boolean isLast) throws IOException {
            return new SegmentFilesOutput(Files.createDirectory(directory(pass)));
          }

          @Override
          public Path directory(int pass) {
            return parent.resolve("pass" + pass);
          }
        },
        Progress.NONE);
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
