package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.OpenFacts;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.assess.StatedPartition;
import org.logdiff.analysis.report.FindingKind;

/** No step starts a broker to fill an ISR while another step keeps that broker stopped. */
class RestoreIsrTest {
  @Test
  void aRebuildWaitsForTheBrokerThatItsOwnRebuildStarts() {
    List<String> steps =
        besideBroker3(FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP).stream()
            .map(Action::toString)
            .filter(each -> each.matches("(widen|rebuild).*"))
            .toList();
    assertEquals(
        List.of("rebuild-on-disk k3 [bar-0]", "rebuild-by-reassignment k2 [foo-0]"), steps);
  }

  @Test
  void noIsrIsWidenedWithABrokerThatIsRepairedLater() {
    List<Action> actions = besideBroker3(FindingKind.LOG_START_BEYOND_LOG_END);
    String words =
        actions.stream()
            .filter(each -> each.type() == ClusterAction.WIDEN_ISR)
            .map(each -> PlanWords.of(each).toString())
            .findFirst()
            .orElse(actions.toString());
    assertTrue(words.matches("(?s).*Do not start [a-z ]*3 for this.*"), words);
  }

  /** Broker 2 is wrong in foo-0, and the stopped broker 3 has a fault in bar-0. */
  private static List<Action> besideBroker3(FindingKind fault) {
    return Planner.of(
            Stream.of(
                    new StatedPartition(finding(FindingKind.LOST_COMMIT_MARKER, "k2")),
                    new StatedPartition(finding(fault, "k3")).named("bar-0"))
                .map(each -> each.ledBy(1, 1, 2).withSetting("min.insync.replicas", "2"))
                .map(each -> Planner.resultOf(each.assess().facts()))
                .toList())
        .actions();
  }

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
              .anyMatch(each ->
                  PlanWords.of(each).title().matches(".*producers stopped.* Bring broker 3 .*")));
    }
  }

  private static List<ActionType> stepsAwaiting(int nodeId) {
    return actionsAwaiting(nodeId, List.of(1)).stream().map(Action::type).toList();
  }

  private static List<Action> actionsAwaiting(int nodeId, List<Integer> isr) {
    FindingDetail waiting =
        FindingDetail.of(
                it -> {
                  it.open.wasOutcomeSought = true;
                  it.open.state = OpenFacts.State.WAITS_FOR_ISR;
                })
            .withShortIsrs(List.of(new ShortIsr(null, isr, List.of(nodeId), 2, null)));
    StatedPartition partition =
        new StatedPartition(
            finding(FindingKind.LOG_START_BEYOND_LOG_END, "k2"),
            finding(FindingKind.OPEN_ON_ALL_REPLICAS, null).producerId(7L).detail(waiting));
    return Planner.of(List.of(Planner.resultOf(partition.assess().facts()))).actions();
  }
}
