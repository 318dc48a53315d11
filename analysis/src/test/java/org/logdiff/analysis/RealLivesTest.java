package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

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
}
