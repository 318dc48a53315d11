package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.analysis.plan.ClusterAction.CATCH_UP;
import static org.logdiff.analysis.plan.ClusterAction.KEEP_STOPPED;
import static org.logdiff.analysis.plan.ClusterAction.REBUILD_ON_DISK;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.assess.PartitionFacts;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.plan.Action;
import org.logdiff.analysis.plan.ActionType;
import org.logdiff.analysis.plan.Planner;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.RecordAtRisk;

/** What is done to a broker is done to all its partitions. */
class WholePlanTest {
  @Test
  void aBrokerDoesNotCatchUpBeforeAnotherOfItsPartitionsIsRebuilt() {
    PartitionFacts tooLate = compared("k=1 | away 2 | k=- | clean 1 3");
    PartitionFacts inTime =
        compared("k=1 | away 2 | k=-")
            .withNeeded(
                List.of(
                    new RecordAtRisk(
                        FindingKind.TOMBSTONE_AT_RISK,
                        RecordAtRisk.Kind.TOMBSTONE,
                        1,
                        null,
                        null,
                        List.of(),
                        List.of(new RecordAtRisk.Need("kafka2", RecordAtRisk.Reason.BEHIND, 0)),
                        List.of(),
                        true)));
    assertEquals(List.of(CATCH_UP), doneToBroker2(inTime));
    assertEquals(List.of(KEEP_STOPPED, REBUILD_ON_DISK), doneToBroker2(inTime, tooLate));
  }

  @Test
  void aWrongReplicaIsRebuiltBeforeItsBrokerIsStarted() {
    PartitionFacts wrong = compared("k=1 | away 2 | k=- | clean 1 3 | back 2");
    assertEquals(
        List.of(KEEP_STOPPED, REBUILD_ON_DISK),
        doneToBroker2(wrong.withAboutToStart(List.of(new Broker("kafka2", 2)))));
  }

  private static PartitionFacts compared(String history) {
    return PartitionFacts.of(
        new RealLife(History.history(history), 0).compare(Knowledge.METADATA).partitions().get(0));
  }

  private static List<ActionType> doneToBroker2(PartitionFacts... partitions) {
    return Planner.of(Stream.of(partitions).map(Planner::resultOf).toList()).actions().stream()
        .filter(action -> action.broker() != null && action.broker().name().equals("kafka2"))
        .map(Action::type)
        .toList();
  }
}
