package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.logdiff.samples.Effort;

/** Running brokers are copied file by file, in any order, while Kafka's own cleaner works. */
class RunningCopyLawTest {
  private final RunningCopyCampaign campaign = new RunningCopyCampaign();

  @Test
  void noHealthyReplicaIsCalledWrongAndEachDoubtNamesTheCopy() {
    // In these seeds, a segment is cleaned after the directory was listed, and no checkpoint shows
    // it.
    LongStream.of(112, 135, 180, 365, 381, 385, 219_093, 219_142, 219_258, 220_150, 220_262)
        .forEach(campaign::judgeHealthy);
    LongStream.of(221_041, 221_051, 221_055, 221_078, 221_109, 221_121)
        .forEach(campaign::judgeHealthy);
    campaign.counts.clear(); // the seeds above are chosen for their torn copies
    LongStream.range(0, Effort.of(40)).forEach(campaign::judgeHealthy);

    assertEquals(List.of(), campaign.violations);
    assertTrue(campaign.counts.containsKey("healthy: UNDETERMINED"), "no copy was torn");
    int answers = campaign.counts.values().stream().mapToInt(Integer::intValue).sum();
    assertTrue(
        10 * campaign.counts.getOrDefault("healthy: INCONSISTENT", 0) < answers,
        campaign.counts::toString);
  }

  /** In these seeds, several passes tear the copies so that they look like a true loss. */
  @Test
  void anErrorThatOnlyTheCopyCausesNamesItsAssumption() {
    LongStream.of(222_104, 222_161).forEach(campaign::judgeHealthy);

    assertEquals(
        List.of(),
        campaign.violations.stream()
            .filter(each -> each.contains(RunningCopyCampaign.UNSTATED))
            .toList());
  }

  @Test
  void aTransactionThatTheCleanerPassedDuringTheCopyIsNotCalledStuckForCertain() {
    campaign.judgeHealthy(222_104);

    List<String> open =
        campaign.violations.stream().filter(each -> each.contains("on all replicas")).toList();
    assertFalse(open.isEmpty(), "the copy is no longer torn");
    open.forEach(each -> assertTrue(each.contains("unless the copy has skipped"), each));
  }

  @Test
  void afterATrueLossThePlanForTheSecondCopyHasARepair() {
    // In this seed, one answer of the operator leaves only an ABORT of which no file has a trace.
    campaign.judgeFaulty(221_153);
    LongStream.range(0, Effort.of(48)).forEach(campaign::judgeFaulty);

    assertEquals(List.of(), campaign.violations);
    assertFalse(campaign.counts.isEmpty(), "no fault has changed what Kafka serves");
  }
}
