package org.logdiff.analysis.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.assess.StatedPartition.finding;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.ShortIsr;
import org.logdiff.analysis.assess.StatedPartition;
import org.logdiff.analysis.plan.words.PlanWords;
import org.logdiff.analysis.report.FindingKind;

/**
 * No step starts a broker for a waiting transaction while another step keeps that broker stopped.
 */
class RestoreIsrTest {
  @Test
  void onlyABrokerThatMayStartIsBroughtBack() {
    assertTrue(stepsAwaiting(3).containsAll(List.of(ClusterAction.KEEP_STOPPED, Note.RESTORE_ISR)));
    assertFalse(stepsAwaiting(2).contains(Note.RESTORE_ISR));
  }

  @Test
  void producersAreStoppedBeforeAPartitionGetsALeaderAgain() {
    for (List<Integer> isr : List.of(List.<Integer>of(), List.of(1))) {
      assertEquals(
          isr.isEmpty(),
          actionsAwaiting(3, isr).stream()
              .anyMatch(
                  each ->
                      PlanWords.of(each)
                          .title()
                          .matches(".*producers stopped.* Bring broker 3 .*")));
    }
  }

  private static List<ActionType> stepsAwaiting(int nodeId) {
    return actionsAwaiting(nodeId, List.of(1)).stream().map(Action::type).toList();
  }

  private static List<Action> actionsAwaiting(int nodeId, List<Integer> isr) {
    Detail waiting =
        Detail.of(Detail.Fact.OUTCOME_WAS_SOUGHT, Detail.Fact.WAITS_FOR_ISR)
            .withShortIsrs(List.of(new ShortIsr(null, isr, List.of(nodeId), 2, null)));
    StatedPartition partition =
        new StatedPartition(
            finding(FindingKind.LOG_START_BEYOND_LOG_END, "k2"),
            finding(FindingKind.OPEN_ON_ALL_REPLICAS, null).producerId(7L).detail(waiting));
    return Planner.of(List.of(Planner.resultOf(partition.assess().facts()))).actions();
  }
}
