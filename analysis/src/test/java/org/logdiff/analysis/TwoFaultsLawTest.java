package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.TwoFaultsCampaign.Count;
import org.logdiff.samples.Effort;

/**
 * After two faults, and whichever replicas are given: if the owner answers truly, each key that was
 * right on some given replica is right in the topic after the plan. A save does not count.
 */
class TwoFaultsLawTest {
  /** Every 16 seeds have each of the known harms once. */
  private static final int SEEDS = Effort.of(128);

  @Test
  void eachKeyThatWasRightSomewhereIsRightAfterThePlan() {
    TwoFaultsCampaign campaign = new TwoFaultsCampaign(LongStream.range(0, SEEDS));

    assertEquals(List.of(), campaign.violations());
    assertFalse(campaign.of(Count.REPAIRED).isEmpty());
  }

  @Test
  void thatDoesNotDependOnTheListOfCauses() {
    assertEquals(List.of(), WithFewerCauses.violationsOf(0, SEEDS, false));
  }
}
