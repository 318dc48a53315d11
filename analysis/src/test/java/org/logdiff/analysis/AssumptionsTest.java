package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/** No replica is called correct because of a default, or because a witness was set aside. */
class AssumptionsTest {
  /** With this seed, the text logs come with a metadata log that has only a snapshot. */
  private static final long SEED = 1;

  private static final List<String> CORRECT = List.of("kafka1", "kafka3");

  /**
   * Broker 2 misses a tombstone. The others are then away for a while, and the retention is 1 s.
   */
  private static RealLife withLaterOutages(long lengthMs) {

    return life(
        """
        brokers 4 | properties | p1: begin k=1 a=1 commit | kill 2 | p1: begin k=- a=2 commit
        p1: begin a=3 commit | clean 1 3 | wait 172800000 | back 2 | z=1
        away 1 | z=2 | wait %1$d | back 1 | away 3 | z=3 | wait %1$d | back 3 | z=4 | z=5 | clean | wait 5000
        """
            .formatted(lengthMs));
  }

  @Test
  @Tag(Effort.SLOW)
  void aRetentionThatOnlyThePropertiesFilesSetDoesNoHarm() {
    RealLivesCampaign.judge(-80, 80, EnumSet.of(Knowledge.METADATA, Knowledge.BROKER_LOGS))
        .values()
        .forEach(tally -> assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString));
  }

  @Test
  void theLoggedRetentionMakesARestartHarmless() {
    assertEquals(CORRECT, correct(withLaterOutages(100).compare(Knowledge.BROKER_LOGS)));
    assertEquals(List.of(), correct(withLaterOutages(5000).compare(Knowledge.BROKER_LOGS)));
  }

  @ParameterizedTest
  @CsvSource({"100, 0, true", "5000, 0, false", "100, 950, false"})
  void aDeleteHorizonThatIsStillAheadOnlyRanksTheCauses(
      long lengthMs, long copiedAfterMs, boolean isRanked) {
    // With three replicas, a rolling restart would rank the causes without any delete horizon.
    RealLife life =
        life(
            """
            replicas 2 | brokers 4 | properties | p1: begin k=1 a=1 commit | kill 2 | p1: begin k=- a=2 commit
            p1: begin a=3 commit | clean 1 | wait 172800000 | back 2 | z=1 | away 1 | z=2 | wait %d | back 1
            z=4 | z=5 | clean | z=- | y=1 | roll | fullpass | wait %d
            """
                .formatted(lengthMs, copiedAfterMs));

    assertAsksForRetention(isRanked, life.compare(Knowledge.METADATA));
  }

  @Test
  void anUnknownRetentionIsAskedFor() throws Exception {
    RealLife life = withLaterOutages(100);
    ComparisonReport open = life.compare(Knowledge.METADATA);

    assertEquals(List.of(), correct(open));
    assertTrue(
        open.partitions().get(0).background().premises().question().options().contains("--config"));
    assertEquals(
        CORRECT,
        correct(
            life.compare(Knowledge.METADATA, GivenConfig.of(List.of("delete.retention.ms=1000")))));
  }

  @Test
  void aRebuildByAStatedRetentionSavesTheValuesFirst() throws Exception {
    RealLife life = withLaterOutages(100);
    assertTrue(
        savesValues(
            life.compare(Knowledge.METADATA, GivenConfig.of(List.of("delete.retention.ms=1000")))));
    assertFalse(savesValues(life.compare(Knowledge.BROKER_LOGS)));
  }

  private static boolean savesValues(ComparisonReport report) {
    return Comparison.resultOf(EvidenceView.shared(), report).plan().actions().stream()
        .anyMatch(action -> action.type() == ClusterAction.SAVE_VALUES);
  }

  @Test
  void theLoggedRetentionBeatsAStatedOne() throws Exception {
    RealLife life = withLaterOutages(5000);
    GivenConfig stated =
        GivenConfig.of(List.of("delete.retention.ms=86400000"))
            .withBrokerLogs(WrittenLogs.read(life.textLogs(Knowledge.BROKER_LOGS)));

    assertEquals(List.of(), correct(life.compare(Knowledge.METADATA, stated)));
  }

  @ParameterizedTest
  @CsvSource({"100, true", "3600000, false"})
  void todaysPropertiesFileOnlyRanksTheCauses(long lengthMs, boolean isRanked) throws Exception {
    GivenConfig file =
        GivenConfig.of(
            List.of(), List.of("log.dirs=/data\nlog.cleaner.delete.retention.ms=86400000"));

    assertAsksForRetention(isRanked, withLaterOutages(lengthMs).compare(Knowledge.METADATA, file));
  }

  private static void assertAsksForRetention(boolean isRanked, ComparisonReport report) {
    PartitionReport partition = report.partitions().get(0);

    assertEquals(List.of(), correct(report));
    assertEquals(
        isRanked ? FindingKind.LOST_TOMBSTONE : FindingKind.DISPUTED_VALUE,
        partition.findings().get(0).kind());
    assertTrue(partition.background().premises().question().options().contains("--config"));
  }

  @ParameterizedTest
  @CsvSource({
    "away 3 | y=1 | back 3, true",
    "away 3 | y=1 | back 3 | away 3 | back 3, false",
    "rebuild 3 from 1, false"
  })
  void aLastRestartAfterWhichNothingIsMissingNeedsNoRetention(String restarts, boolean isDecided) {
    RealLife life =
        life(
            """
            replicas 3 | brokers 4 | properties | p1: begin k=1 a=1 commit | kill 2 | p1: begin k=- a=2 commit
            p1: begin a=3 commit | clean 1 3 | wait 172800000 | back 2 | w=1 | %s | leader 3 | x=1 | away 1 | v=1 | back 1 | z=1
            """
                .formatted(restarts));

    assertEquals(isDecided ? CORRECT : List.of(), correct(life.compare(Knowledge.METADATA)));
  }

  @Test
  @Tag(Effort.SLOW)
  void inOrdinaryLivesTheAskedRetentionDecidesAsMuchAsTheLoggedOne() {
    Map<Knowledge, Tally> tallies =
        RealLivesCampaign.judge(
            RealLife::ordinary,
            0,
            20,
            EnumSet.of(
                Knowledge.METADATA_AND_RETENTION, Knowledge.METADATA, Knowledge.BROKER_LOGS));
    int withLogs = tallies.get(Knowledge.BROKER_LOGS).deadEndCount();

    tallies.values().forEach(tally -> assertEquals(Map.of(), tally.counts()));
    assertTrue(tallies.get(Knowledge.METADATA_AND_RETENTION).deadEndCount() <= withLogs);
    assertTrue(withLogs < tallies.get(Knowledge.METADATA).deadEndCount());
  }

  @Test
  void anUnknownRetentionEndsWhenTheTopicSetsItsOwn() {
    RealLife life =
        life(
            """
            brokers 4 | properties | p1: begin k=1 a=1 commit | kill 2 | p1: begin k=- a=2 commit
            p1: begin a=3 commit | clean 1 3 | back 2 | retention 1000 | wait 500 | z=1
            away 1 | z=2 | back 1 | away 3 | z=3 | back 3 | z=4 | z=5 | clean
            """);

    assertEquals(CORRECT, correct(life.compare(Knowledge.METADATA)));
  }

  @Test
  void anAnswerThatHoldsForEveryRetentionIsGiven() {
    RealLife life =
        life(
            "brokers 4 | properties | k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2 | away 1 | back 1 | away 3 | back 3");

    assertEquals(CORRECT, correct(life.compare(Knowledge.METADATA)));
  }

  /**
   * Broker 2 has the files of a replica that lacks a tombstone, and the history of one that did
   * not.
   */
  @ParameterizedTest
  @EnumSource(names = {"METADATA", "BROKER_LOGS"})
  void aHistoryThatLeavesNoCauseClearsNobody(Knowledge knowledge) {
    RealLife healthy = life("brokers 4 | k=1 | kill 2 | k=- a=1 | back 2 | clean");
    Map<String, byte[]> files = healthy.files(knowledge);
    Map<String, byte[]> restored =
        life("brokers 4 | k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2").files(knowledge);
    files.keySet().removeIf(path -> path.startsWith("kafka2/foo-0/"));
    restored.keySet().removeIf(path -> !path.startsWith("kafka2/foo-0/"));
    files.putAll(restored);
    try (MemoryDirectory directory = new MemoryDirectory(files, healthy.aftermath().nowMs())) {
      ComparisonReport report =
          ComparedHistory.compare(
              healthy.logDirs(directory.path()),
              healthy.statement(knowledge),
              GivenConfig.NONE.withBrokerLogs(WrittenLogs.read(healthy.textLogs(knowledge))));
      PartitionReport partition = report.partitions().get(0);

      assertEquals(List.of(), correct(report));
      assertEquals(List.of(), Trust.of(partition).wrong());
      assertTrue(partition.findings().get(0).summary().contains("no known cause fits"));
    }
  }

  private static RealLife life(String history) {
    return new RealLife(History.history(history), SEED);
  }

  private static List<String> correct(ComparisonReport report) {
    return Trust.of(report.partitions().get(0)).right();
  }
}
