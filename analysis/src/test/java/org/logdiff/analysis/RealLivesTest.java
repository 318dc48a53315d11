package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Effort;

/** The first lives of {@link RealLivesCampaign}, which shows and shortens what fails here. */
class RealLivesTest {
  private static final int LIVES = Effort.of(300);

  private static Map<Knowledge, Tally> tallies;

  @BeforeAll
  static void judge() {
    tallies =
        RealLivesCampaign.judge(
            0,
            LIVES,
            Knowledge.OF_SHORT_LIVES.stream()
                .filter(each -> each != Knowledge.ONE_FORGOTTEN)
                .collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.MATCH_NONE,
      names = {"ONE_FORGOTTEN", "METADATA_AND_RETENTION", "LOGS_.*", "SERVER_LOGS"})
  void noAnswerDoesHarmOrIsSilent(Knowledge knowledge) {
    Tally tally = tallies.get(knowledge);
    assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString);
  }

  /**
   * Where lines are missing, a finding may name the wrong replica only as its second cause, as it
   * may without any logs.
   */
  @Test
  void noHoleInTheLogsMakesAWrongReplicaCorrect() {
    Map<String, List<Long>> failures =
        new TreeMap<>(tallies.get(Knowledge.LOGS_WITH_HOLES).failures);
    failures.keySet().removeIf(kind -> kind.startsWith(HarmCheck.Harm.BLAMES_SOUND_FIRST.name()));
    assertEquals(Map.of(), failures);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.MATCH_NONE,
      names = {"ONE_FORGOTTEN", "METADATA_AND_RETENTION", "LOGS_.*", "SERVER_LOGS"})
  void whatIsCalledMissingWasMissedAndEveryDifferingKeyIsListed(Knowledge knowledge) {
    Map<String, List<Long>> inexact = new TreeMap<>(tallies.get(knowledge).inexact);
    inexact.keySet().removeIf(kind -> kind.startsWith(ClaimCheck.Flaw.SECOND_OF_TWO.name()));

    assertEquals(Map.of(), inexact);
  }

  @Test
  @Tag(Effort.LONG)
  void eachKindOfHintAtAnOffsetIsRight19TimesIn20() {
    HintCount all = new HintCount();
    tallies.values().forEach(tally -> all.add(tally.hints));

    assertEquals(Map.of(), all.wrongTooOften());
    assertTrue(all.shares.get(HintCount.Hint.TOMBSTONE_AFTER_STOP).given() >= 20, all::toString);
    assertTrue(
        all.shares.get(HintCount.Hint.TOMBSTONE_IN_LOGGED_OUTAGE).given() >= 20, all::toString);
  }

  @Test
  void noAnswerAboutTheMarkersOfManyProducersDoesHarm() {
    Tally tally = new Tally();
    LongStream.iterate(0, seed -> seed + 1)
        .filter(ManyProducers::losesMarker)
        .limit(Effort.of(40))
        .forEach(seed ->
            tally.add(
                seed,
                ManyProducers.in(seed),
                seed % 2 == 0 ? Knowledge.METADATA : Knowledge.NO_METADATA));
    assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString);
  }

  @Test
  @Tag(Effort.SLOW)
  void aReplicaAtRiskIsNotRebuiltFromALeaderThatWasNotCompared() {
    Tally tally = new Tally();
    LongStream.of(2319, 2855)
        .forEach(seed -> tally.addSubsets(seed, RealLife.of(seed), Knowledge.METADATA));
    assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString);
  }

  /** By its timestamp, the value was written after the outage in which its tombstone was missed. */
  @Test
  void aTimestampBeyondTheMetadataLogClearsNoOutage() {
    String history =
        """
        replicas 3 | clocks 259200000 | away 2 | back 2 | k5=v9 | kill 2 | k0=v10 | p2: [k0=- k5=v12]
        [k1=v14 k5=-] | roll 1 | pass 1 | roll 3 | pass 3 | wait 1000 | fullpass 1 | fullpass 3 | back 2
        """;
    RealLife life = RealLife.of(933);
    assertEquals(
        List.of(),
        new WithdrawalCheck(life.with(History.history(life.history().config(), history)))
            .flaws(Knowledge.METADATA));
  }

  /** Doubt does no harm, so it needs a bound of its own. Who lowers a count lowers its ceiling. */
  @ParameterizedTest
  @Tag(Effort.SLOW)
  @CsvSource({
    "METADATA, 16",
    "NO_METADATA, 52",
    "STATEMENTS, 28",
    "LITERAL_ANSWERS, 27",
    "BROKER_LOGS, 12",
    "LOGS_WITH_HOLES, 35"
  })
  void deadEndsDoNotBecomeMore(Knowledge knowledge, int ceiling) {
    Tally tally = tallies.get(knowledge);
    assertTrue(tally.deadEndCount() <= ceiling, () -> tally + ": " + tally.deadEnds);
  }

  /**
   * kafka2 lacks k0 for an aborted tombstone; that looks as if k0's own transaction was aborted.
   */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ONE_FORGOTTEN")
  void aReplicaIsNotBlamedForWhatAnAbortThatAnotherMissedExplainsAsWell(Knowledge knowledge) {
    String history =
        """
        replicas 3 | brokers 3 | away 1 | p2: begin | p2: k0=v4 | cut 3 | p3: begin
        p3: [k3=- k0=- k2=v8] | p1: abort | p2: commit | roll 2 | p2: begin | p2: [k0=v15 k3=v16]
        back 1 from 2 | away 2 | p1: begin | p1: [k2=v17]lz4 | p2: timeout | p1: commit | roll 1
        fullpass 1 | filler=v2 | roll 1 | pass 1 | wait 1000 | fullpass 1 | back 2 from 1
        p3: commit | pass 2 | fullpass 2 | wait 1000 | coordinator compacted | fullpass 2
        back 3 from 2
        """;
    RealLife life = new RealLife(History.history(history), 3);
    HarmCheck truth = new HarmCheck(life.aftermath());
    assertEquals(List.of("kafka1"), truth.sound());
    assertEquals(List.of(), truth.problems(life.compare(knowledge)));
  }

  @ParameterizedTest
  @CsvSource({"22420, METADATA", "22420, NO_METADATA", "28752, METADATA"})
  void anAbortThatTwoReplicasMissedDoesNotBlameTheThird(long seed, Knowledge knowledge) {
    Tally tally = new Tally();
    tally.add(seed, RealLife.of(seed), knowledge);

    assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString);
  }

  /** Its only snapshot lies at the log start, where a broker that starts would not load it. */
  @Test
  void aReplicaThatIsStuckUntilItsRestartIsNamed() {
    String history =
        "p1: begin | p1: k=1 | kill 1 | p1: abort | f=1 | clean | back 1 | roll | old 1 55";
    RealLife life = new RealLife(History.history("replicas 3 | " + history), 3);
    PartitionReport partition = life.compare(Knowledge.NO_METADATA).partitions().get(0);
    assertEquals(
        List.of("kafka1"),
        partition.notExamined().stream()
            .filter(NotExamined::leavesVerdictOpen)
            .map(NotExamined::replica)
            .toList());
  }

  /** The leader's transaction index lets the later ABORT end less data than it would on kafka1. */
  @Test
  void aCommitThatIsGoneIsFoundBeforeTheReplicaCatchesUp() {
    String history =
        """
        replicas 2 | brokers 3 | p1: begin k=1 | wait 600 | kill 1 | k=2 | roll 2 | p1: commit
        wait 60000 | p1: begin j=1 | roll 2 | fullpass 2 | p1: abort | pass 2 | wait 1000 | fullpass 2\
        """;
    assertEquals(
        List.of("marker-gone-before-catch-up on kafka1 at 2"),
        ComparedHistory.findings(
            new RealLife(History.history(history), 3)
                .compare(Knowledge.NO_METADATA)
                .partitions()
                .get(0)));
  }

  @ParameterizedTest
  @ValueSource(
      longs = {
        // The value of a transaction went for a record that was truncated, not as aborted.
        25332,
        49825,
        // One replica shows the truncation, and the other has copied it.
        10234,
        65365
      })
  void anUncleanElectionThatLeftTracesBlamesNoCorrectReplica(long seed) {
    Tally tally = new Tally();
    tally.add(seed, RealLife.of(seed, List.of()), Knowledge.NO_METADATA);
    assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString);
  }

  @Test
  void aReplicaThatIsBehindMayHaveCopiedALossThatItsLeaderNoLongerShows() {
    Tally tally = new Tally();
    tally.add(6032, RealLife.of(6032), Knowledge.METADATA);

    assertEquals(Map.of(), tally.counts());
  }

  /** Only the stopped one of the two replicas with the value shows an outage. */
  @ParameterizedTest
  @EnumSource(names = {"NO_METADATA", "STATEMENTS"})
  void twoReplicasAreNotBlamedWhereOneTruncationExplainsAsMuch(Knowledge knowledge) {
    Tally tally = new Tally();
    tally.add(3753, RealLife.of(3753), knowledge);

    assertEquals(Map.of(), tally.counts());
  }

  /** The missing lines are those of broker 1's copy from broker 2, which had the loss already. */
  @Test
  void aHoleInTheLogsCanHideACopyFromAWrongReplica() {
    Tally tally = new Tally();
    tally.add(-90, RealLife.of(-90), Knowledge.LOGS_WITH_HOLES);

    assertEquals(Map.of(), tally.counts());
  }

  /**
   * By its timestamps, the data seems to belong to another transaction of the coordinator's log.
   */
  @ParameterizedTest
  @ValueSource(longs = {20115, 74119, 79165, 92392, 97888})
  void aProducersWrongClockBlamesNoCorrectReplica(long seed) {
    Tally tally = new Tally();
    tally.add(seed, RealLife.of(seed, List.of()), Knowledge.NO_METADATA);
    assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString);
  }
}
