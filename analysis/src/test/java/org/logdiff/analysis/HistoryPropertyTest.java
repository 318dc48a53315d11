package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.UpgradedFormats;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.samples.Effort;

/**
 * Random histories of a partition, written as data directories and compared. The model knows what
 * each replica never received; the comparison must find what the disks show and nothing else. More
 * histories than the build runs: {@code -Dlogdiff.histories=N}, from {@code -Dlogdiff.seed=N} on.
 */
class HistoryPropertyTest {
  private static final int COUNT = Integer.getInteger("logdiff.histories", Effort.of(64, 300));
  private static final int ENOUGH_TO_PLANT = 50;
  private static final int ENOUGH_FOR_ALL_MAGICS = 120;
  private static final long SEED = Long.getLong("logdiff.seed", 0);

  /**
   * Those that are left out fail where only the metadata could tell of an unclean election or a
   * misled cleaner: {@link HistoryCampaign} counts how often.
   */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "DOES_NO_HARM_.*(?<!_METADATA)")
  void holds(HistoryProperty property) {
    int count =
        property.isPlanted() ? Math.max(COUNT / 5, Math.min(COUNT, ENOUGH_TO_PLANT)) : COUNT;
    SortedMap<String, Integer> counts = property.check(SEED, count);
    boolean mustBePlanted = property.isPlanted() && count >= ENOUGH_TO_PLANT;
    assertTrue(!mustBePlanted || counts.getOrDefault("planted", 0) > 0, counts::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "16325354, ONLY_A_DIVERGED_LOG_SHOWS_THE_LOSS",
    "16328982, ONLY_A_DIVERGED_LOG_SHOWS_THE_LOSS",
    "16326797, TWO_LOSSES_CANCEL_EACH_OTHER"
  })
  void aKnownLimitEndsWhenTheReplicasAreBack(long seed, KnownLimit limit) {
    SortedMap<String, Integer> counts =
        HistoryProperty.DOES_NO_HARM_IN_ALL_LIVES_WITH_CLUSTER_METADATA.check(seed, 1);
    assertTrue(counts.containsKey(limit.name()), counts::toString);
  }

  /** The topic had cleanup.policy=compact,delete for less than a millisecond. */
  @Test
  void whatABriefRetentionHasDeletedIsNoLoss() {
    assertDoesNotThrow(
        () -> HistoryProperty.DOES_NO_HARM_IN_ALL_LIVES_WITH_CLUSTER_METADATA.check(56560857, 1));
  }

  @Test
  @Tag(Effort.SLOW)
  void saysTheSameOfMessagesOfMagic0And1AlsoWhereTheyWereRewrittenAsMagic2() {
    int count = Math.max(COUNT, ENOUGH_FOR_ALL_MAGICS);
    int[] writtenOfMagic = new int[3];
    for (HistoryOptions options :
        List.of(
            HistoryOptions.small(),
            HistoryOptions.small().withTransactions(),
            HistoryOptions.small().withoutLoss())) {
      Histories.forEach(
          options, SEED, count / 2, history -> checkUpgraded(history, writtenOfMagic));
    }
    for (int written : writtenOfMagic) {
      assertTrue(written > count, () -> "by magic: " + Arrays.toString(writtenOfMagic));
    }
  }

  private static void checkUpgraded(History history, int[] writtenOfMagic) {
    Aftermath aftermath = history.replay();
    UpgradedFormats formats = UpgradedFormats.random(aftermath, history.text().hashCode());
    List<String> problems =
        HistoryCheck.problems(
            aftermath,
            HistoryCheck.compare(
                aftermath,
                (replica, batch) -> {
                  byte[] encoded = formats.encode(replica, batch);
                  writtenOfMagic[encoded[RecordBatchHeader.MAGIC_POSITION]]++;
                  return encoded;
                }));
    assertTrue(problems.isEmpty(), () -> String.join("\n", problems));
  }
}
