package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;

/** The first lives of {@link RealLivesCampaign}, which shows and shortens what fails here. */
class RealLivesTest {
  private static final int LIVES = 300;

  private static Map<Knowledge, Tally> tallies;

  @BeforeAll
  static void judge() {
    tallies = RealLivesCampaign.judge(0, LIVES, EnumSet.allOf(Knowledge.class));
  }

  @ParameterizedTest
  @EnumSource
  void noAnswerDoesHarmOrIsSilent(Knowledge knowledge) {
    Tally tally = tallies.get(knowledge);
    assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString);
  }

  /** Doubt does no harm, so it needs a bound of its own. Who lowers a count lowers its ceiling. */
  @ParameterizedTest
  @CsvSource({"METADATA, 10", "NO_METADATA, 34", "STATEMENTS, 15"})
  void deadEndsDoNotBecomeMore(Knowledge knowledge, int ceiling) {
    Tally tally = tallies.get(knowledge);
    assertTrue(tally.deadEndCount() <= ceiling, () -> tally + ": " + tally.deadEnds);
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

  /**
   * By its timestamps, the data seems to belong to another transaction of the coordinator's log.
   */
  @ParameterizedTest
  @ValueSource(longs = {20115, 74119, 79165, 92392, 97888})
  void aProducersWrongClockBlamesNoCorrectReplica(long seed) {
    Tally tally =
        RealLivesCampaign.judge(seed, 1, EnumSet.of(Knowledge.NO_METADATA))
            .get(Knowledge.NO_METADATA);
    assertEquals(List.of(), tally.failedSeeds(), tally.failures::toString);
  }
}
