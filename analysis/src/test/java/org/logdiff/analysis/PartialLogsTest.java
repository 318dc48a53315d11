package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/** Text logs that begin late or lack a file, as those of an old cluster do. */
class PartialLogsTest {
  private static final String TWO_OUTAGES =
      "brokers 4 | k=1 j=1 | kill 2 | k=- a=1 | clean 1 3 | back 2 | b=1 | wait 5000 | kill 2 | a=2 a=3 | clean 1 3 | wait 90000 | back 2 | c=1";

  @Test
  @Tag(Effort.SLOW)
  void inOrdinaryLivesNoCutMisleadsAndTheLogsThatTheQuestionAsksForDecideMost() {
    Map<Knowledge, Tally> tallies =
        RealLivesCampaign.judge(
            RealLife::ordinary, 0, 40, EnumSet.range(Knowledge.BROKER_LOGS, Knowledge.SERVER_LOGS));

    tallies.forEach((knowledge, tally) -> {
      Map<String, Integer> flaws = tally.counts();
      // Such a finding names the true cause, only as the second of two.
      flaws.keySet().removeIf(kind -> kind.startsWith(ClaimCheck.Flaw.SECOND_OF_TWO.name()));
      assertEquals(Map.of(), flaws, knowledge::name);
    });
    int withAll = tallies.get(Knowledge.BROKER_LOGS).deadEndCount();
    assertEquals(withAll, tallies.get(Knowledge.LOGS_AS_ASKED).deadEndCount());
    assertTrue(withAll < tallies.get(Knowledge.LOGS_OF_7_DAYS).deadEndCount());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"brokers 3", "brokers 4", "replicas 2 | brokers 3", "replicas 2 | brokers 4"})
  void logsThatBeginWithTheOutageDecide(String cluster) {
    RealLife life =
        life(
            cluster
                + " | away 2 | back 2 | k=1 j=1 | kill 2 | k=- a=1 | clean | back 2 | b=1 | away 1 | back 1 | c=1");

    assertEquals(List.of(), Trust.of(compare(life, Map.of())).right());
    assertEquals(
        new HarmCheck(life.aftermath()).sound(),
        Trust.of(compare(life, sinceAbsence(life, 1))).right());
  }

  /** The most likely cause is a lost COMMIT, but an unclean election since the value fits too. */
  @Test
  void theQuestionReachesBackToAValueThatIsOlderThanTheTransaction() {
    RealLife life = RealLife.ordinary(37);
    ComparisonReport report = life.compare(Knowledge.NO_METADATA);
    Finding finding = report.partitions().get(0).findings().get(0);
    long valueOffset = finding.effects().get(0).seen().offset();
    long writtenMs =
        life.witnessed().written().stream()
            .filter(batch -> batch.baseOffset() <= valueOffset)
            .flatMap(batch -> batch.records().stream())
            .mapToLong(ModelRecord::timestampMs)
            .max()
            .orElseThrow();

    assertEquals(FindingKind.LOST_COMMIT_MARKER, finding.kind());
    assertTrue(
        report.partitions().get(0).background().premises().question().inquiry().sinceMs()
            <= writtenMs);
  }

  @Test
  void ofTwoOutagesThatFitTheLongerIsNotCalledTheCause() {
    RealLife life = life(TWO_OUTAGES);
    PartitionReport report = compare(life, life.textLogs(Knowledge.BROKER_LOGS));

    assertEquals(2, OutageCheck.outages(report.findings().get(0)).size());
  }

  @Test
  void anOutageBeforeTheFirstLineKeepsItsOffsetsAmongTheCandidates() {
    RealLife life = life(TWO_OUTAGES);
    Finding finding = compare(life, sinceAbsence(life, 1)).findings().get(0);

    assertTrue(finding.candidateOffsets().stream().anyMatch(range -> range.contains(2)));
    assertTrue(finding.detail().outage().mayBeOther());
  }

  @Test
  void aRestartIsNotNamedForAnOutageBeforeTheFirstLine() {
    RealLife life =
        life(
            "brokers 4 | properties | k=1 j=1 | kill 2 | k=- a=1 | clean 1 3 | back 2 | b=1 | away 2 | a=2 a=3 | back 2 | clean");

    assertEquals(
        List.of(), OutageCheck.outages(compare(life, sinceAbsence(life, 1)).findings().get(0)));
  }

  @Test
  void restartsAloneDoNotRankTheReplicaWithTheValueFirst() {
    RealLife life =
        life(
            """
            replicas 2 | brokers 4 | properties | k=1 | p1: begin k=- | kill 2 | p1: abort | f=1 | clean | back 2
            p1: begin f=2 commit | clean | away 2 | f=3 | wait 100 | back 2 | away 1 | f=4 | wait 100 | back 1 | f=5 | clean
            """);

    assertEquals(
        FindingKind.DISPUTED_VALUE, compare(life, sinceAbsence(life, 1)).findings().get(0).kind());
  }

  @Test
  void serverLogsAloneDecideWhereTheLeaderHasStayed() {
    RealLife life = life("replicas 2 | brokers 3 | k=1 j=1 | kill 2 | k=- a=1 | clean 1 | back 2");

    assertEquals(List.of(), Trust.of(compare(life, Map.of())).right());
    assertEquals(
        List.of("kafka1"), Trust.of(compare(life, life.textLogs(Knowledge.SERVER_LOGS))).right());
  }

  @Test
  void anUncleanElectionIsFoundWithTheNewestLineFirst() {
    RealLife life =
        life("brokers 4 | k=1 | kill 3 | k=2 | clean 1 2 | unclean 3 | j=1 | back 1 | back 2");
    List<String> lines =
        new ArrayList<>(
            String.join("", life.textLogs(Knowledge.BROKER_LOGS).values()).lines().toList());
    lines.removeIf(line -> line.contains("Skipped"));
    Collections.reverse(lines);

    assertTrue(
        compare(life, Map.of("all", String.join("\n", lines))).findings().stream()
            .anyMatch(finding -> finding.kind() == FindingKind.UNCLEAN_ELECTION));
  }

  /** The lines do not show the clock of broker 2, which is minutes behind those of the others. */
  @Test
  void aClockThatTheLinesDoNotShowRulesNoCauseOut() {
    assertEquals(List.of(), new WithdrawalCheck(RealLife.of(2025)).flaws(Knowledge.BROKER_LOGS));
  }

  /** In these lives, a broker is out of the ISR at the last line, returns, and stops again. */
  @ParameterizedTest
  @ValueSource(longs = {104, 1731})
  void anOutageAtTheLastLineIsNotSaidToLast(long seed) {
    Tally tally = new Tally();
    tally.add(seed, RealLife.of(seed), Knowledge.LOGS_WITH_HOLES);

    assertEquals(Map.of(), tally.counts());
  }

  /**
   * A replica is removed and added again on ZooKeeper, or is rebuilt where its own lines are
   * missing.
   */
  @ParameterizedTest
  @CsvSource({"1022, BROKER_LOGS", "2411, BROKER_LOGS", "2717, LOGS_WITH_HOLES"})
  void aCopiedLossIsNotLaidToAnotherTime(long seed, Knowledge knowledge) {
    Tally tally = new Tally();
    tally.add(seed, RealLife.of(seed), knowledge);

    assertEquals(Map.of(), tally.counts());
  }

  @Test
  void moreLogsAreAskedForOnlyIfTheyHaveAGap() {
    RealLife life =
        life(
            """
            replicas 2 | brokers 4 | properties | k=1 | p1: begin f=1 | kill 1 | p1: abort | f=2 | clean | back 1
            p1: begin f=3 commit | kill 2 | k=- | f=5 | clean | wait 172800000 | back 2 | f=6 | clean
            """);
    Map<String, String> whole = new TreeMap<>(life.textLogs(Knowledge.BROKER_LOGS));
    whole.replaceAll((file, text) -> text.replace("log.cleaner.delete.retention.ms", "other.ms"));

    String withoutGap = question(life, whole);
    assertTrue(withoutGap.contains("not the delete.retention.ms of that time"), withoutGap);
    assertFalse(withoutGap.contains("--broker-logs"), withoutGap);
    String withGap = question(life, sinceAbsence(life, 1));
    assertTrue(withGap.contains("back to each broker's last start before 20"), withGap);
  }

  private static String question(RealLife life, Map<String, String> logs) {
    ComparisonReport report =
        life.compare(
            Knowledge.BROKER_LOGS, GivenConfig.NONE.withBrokerLogs(WrittenLogs.read(logs)));
    return Comparison.resultOf(new EvidenceView(), report).plan().actionsAndAlternatives().stream()
        .filter(action -> action.type() == ClusterAction.DECIDE)
        .flatMap(action -> PlanWords.of(action).instructions().stream())
        .map(Advice.Instruction::text)
        .collect(Collectors.joining(" "));
  }

  private static RealLife life(String history) {
    return new RealLife(History.history(history), 0);
  }

  private static Map<String, String> sinceAbsence(RealLife life, int number) {
    return new WrittenLogs(life.witnessed(), 0)
        .since(life.witnessed().absences().get(number).fromMs());
  }

  private static PartitionReport compare(RealLife life, Map<String, String> logs) {
    return life.compare(
            Knowledge.BROKER_LOGS, GivenConfig.NONE.withBrokerLogs(WrittenLogs.read(logs)))
        .partitions()
        .get(0);
  }
}
