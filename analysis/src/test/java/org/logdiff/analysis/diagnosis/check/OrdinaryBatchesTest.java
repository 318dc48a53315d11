package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.check.core.BatchCheck;
import org.logdiff.analysis.diagnosis.check.core.OffsetIndexCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.TimeIndexCheck;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.Finding;
import org.logdiff.samples.Effort;

/**
 * Checks find the same, word for word, whether they are told of each batch or of stretches: in
 * replicas of random histories, and again after one of their files was damaged or cut short.
 */
class OrdinaryBatchesTest {
  private static final int COUNT =
      Integer.getInteger("logdiff.histories", Math.max(12, Effort.of(100, 300)));
  private static final long SEED = Long.getLong("logdiff.seed", 0);

  /** Entries of both offset and time indexes end at multiples of it. */
  private static final int ENTRY = 24;

  private static final ConfigValue INTERVAL =
      TopicConfiguration.of(GivenConfig.NONE)
          .last(Optional.empty())
          .value(ConfigKey.INDEX_INTERVAL_BYTES);

  private int each;
  private int some;
  private int findings;

  @Test
  void hideNothing() {
    Histories.forEach(
        HistoryOptions.small().withTransactions(),
        SEED,
        COUNT,
        history -> {
          try (RamDirectory directory = new RamDirectory()) {
            for (Path logDir : ReplicaWriter.write(history.replay(), directory.path())) {
              compare(logDir);
              damage(logDir.resolve("foo-0"), new Random(each));
              compare(logDir);
            }
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    assertTrue(some < each * 9 / 10, () -> some + " of " + each + " batches were told");
    assertTrue(findings > COUNT, () -> findings + " findings");
  }

  private void compare(Path logDir) {
    Counter all = new Counter(true);
    Counter wanted = new Counter(false);
    List<Finding> expected = findings(logDir, all);
    assertEquals(expected, findings(logDir, wanted), logDir::toString);
    each += all.batches;
    some += wanted.batches;
    findings += expected.size();
  }

  private static void damage(Path partition, Random random) throws IOException {
    List<Path> files;
    try (Stream<Path> listed = Files.list(partition)) {
      files = listed.filter(file -> file.toFile().length() > 0).sorted().toList();
    }
    Path file = files.get(random.nextInt(files.size()));
    byte[] bytes = Files.readAllBytes(file);
    int at = random.nextInt(bytes.length);
    bytes[at] = (byte) random.nextInt();
    Files.write(file, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, at / ENTRY * ENTRY));
  }

  private static List<Finding> findings(Path logDir, Counter counter) {
    return CheckedReplica.findings(
        logDir,
        "foo-0",
        (findings, partition) -> {
          List<ReplicaCheck> checks =
              new ArrayList<>(TransactionChecks.of(findings, (open, replay) -> List.of()));
          checks.add(new LeaderEpochCheck(findings));
          checks.add(new OffsetIndexCheck(findings));
          checks.add(new TimeIndexCheck(findings));
          checks.add(new IndexDensityCheck(findings, INTERVAL));
          checks.add(counter);
          return checks;
        });
  }

  /** Counts batches, and may want each of them. */
  private static final class Counter implements BatchCheck {
    private final boolean wantsAll;
    private int batches;

    Counter(boolean wantsAll) {
      this.wantsAll = wantsAll;
    }

    @Override
    public void batch(WalkedBatch batch, WalkedLog before) {
      batches++;
    }

    @Override
    public long wantedPosition() {
      return wantsAll ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
  }
}
