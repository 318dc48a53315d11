package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.analysis.advice.plan.ClusterAction.CATCH_UP;
import static org.logdiff.analysis.advice.plan.ClusterAction.COMPARE;
import static org.logdiff.analysis.advice.plan.ClusterAction.KEEP_STOPPED;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_ON_DISK;
import static org.logdiff.analysis.advice.plan.ClusterAction.SAVE_COPIES;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Coverage;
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

  /** Whoever has fetched the replicas may have no access to the brokers' hosts. */
  @Test
  void fetchedReplicasAreBackedUpAndComparedThroughTheCluster() {
    PartitionFacts copied = compared("k=1 | away 2 | k=- | clean 1 3 | back 2");
    PartitionFacts.OfComparison of = copied.comparison();
    Coverage.UnknownEvidence borders =
        new Coverage.UnknownEvidence("segment-borders", "", false, List.of("kafka1"));
    PartitionFacts fetched =
        new PartitionFacts(
            copied.partition(),
            copied.topicId(),
            copied.replicas(),
            copied.placement(),
            copied.findings(),
            copied.knownFindings(),
            copied.verdict(),
            new PartitionFacts.OfComparison(
                of.clusterId(),
                false,
                of.notExamined(),
                new Coverage(3, 0, List.of(), false, List.of(borders), false),
                List.of(),
                of.premises()),
            copied.command(),
            copied.copies());

    assertEquals(
        List.of("(cd", "logdiff"),
        firstCommands(copied).stream().map(each -> each.split(" ")[0]).toList());
    String cluster =
        " --bootstrap-server \"$BOOTSTRAP_SERVER\" --command-config \"${COMMAND_CONFIG:-/dev/null}\"";
    assertEquals(
        List.of(
            "logdiff collect --whole"
                + cluster
                + " -p foo-0 --to \"$(mktemp -d \"${BACKUP_DIR:?}\"/fetched.XXXXXX)\"",
            "logdiff" + cluster + " -t foo"),
        firstCommands(fetched));
  }

  /** Those of the backup and of the last comparison. */
  private static List<String> firstCommands(PartitionFacts partition) {
    return Planner.resultOf(partition).plan().actions().stream()
        .filter(action -> action.type() == SAVE_COPIES || action.type() == COMPARE)
        .map(action -> PlanWords.of(action).instructions().get(0).commands().get(0).text())
        .toList();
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
