package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanOutline;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.plan.words.SaveWords;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.StatedPartition;
import org.logdiff.analysis.report.FindingKind;

/** The review is given steps that no diagnosis has chosen. */
class PlanReviewTest {
  @Test
  void eachStepThatDestroysHasAStakeOrAnException() {
    Stream.of(ActionType.class.getPermittedSubclasses())
        .flatMap(family -> Stream.of(family.getEnumConstants()))
        .map(ActionType.class::cast)
        .filter(type -> !(type instanceof FileAction || type instanceof SpaceAction))
        .forEach(type ->
            assertEquals(
                type.effect() == ActionType.Effect.DESTROYS,
                Stake.isListed(type) || SaveException.covers(type),
                type.id()));
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "HOLD_PRODUCER",
        "STOP_PRODUCER",
        "RESTORE_ISR",
        "WAIT_FOR_TRANSACTION",
        "KEEP_COMMITTED_TRANSACTION",
        "ASK_COORDINATOR",
        "RELEASE_CONSUMERS"
      })
  void oneCommandSavesTheOpenRecordsOfAllPartitions(Note type) {
    Plan plan = planOf(type, open(), open().named("bar-1"));
    Action save = plan.actions().get(0);

    assertEquals(
        List.of("--transaction foo-0:7:5", "--transaction bar-1:7:5"), SaveWords.selection(save));
    assertEquals(
        1,
        PlanWords.of(save).instructions().stream().mapToInt(each -> each.commands().size()).sum());
    assertFalse(PlanWords.of(save).undo().isEmpty());
    assertEquals(type, plan.steps().get(0).actions().get(0).type());
    PlanOutline.Line first = PlanOutline.of(plan.steps()).get(0);
    assertTrue(
        first.title().startsWith("Save the open records")
            || first
                .caution()
                .startsWith("First save the open records and log tails, and pause compaction."),
        first.title() + ". " + first.caution());
  }

  @Test
  void aMarkerByHandPausesCompactionAndLeavesAnEarlierPauseAlone() {
    assertEquals(
        "save-open-records keep-uncommitted-tail pause-compaction release-consumers resume-compaction",
        ids(planOf(Note.RELEASE_CONSUMERS, open())));
    assertEquals(
        "save-open-records release-consumers",
        ids(
            planOf(
                Note.RELEASE_CONSUMERS,
                open().withSetting("min.compaction.lag.ms", "99999999999999"))));
  }

  /** Broker 2 is started. */
  @ParameterizedTest
  @CsvSource({
    "0-20 0-15 0-9, 1, ''",
    "0-20 0-20 0-20, -1, ''",
    "0-15 0-20 0-20, 1, --tails --tail foo-0:15",
    "0-20 0-15 0-20, -1, --tails --tail foo-0:15"
  })
  void aStartSavesTheTailsUnlessEveryPossibleLeaderHasThem(
      String logs, int leader, String options) {
    Plan plan =
        planOf(ClusterAction.CATCH_UP, new StatedPartition().logs(logs).ledBy(leader, 1, 2, 3));

    assertEquals(
        options,
        plan.steps().get(0).precautions().stream()
            .flatMap(each -> SaveWords.selection(each).stream())
            .collect(Collectors.joining(" ")));
  }

  @Test
  void aBrokerWhoseLeaderWasNotReadSavesItsTails() {
    assertEquals(
        "keep-uncommitted-tail start-broker",
        ids(
            planOf(
                ClusterAction.START_BROKER, new StatedPartition().ledBy(3, 3).logs("0-20 0-20"))));
  }

  @Test
  void eachBrokerSavesItsTailsBeforeItsOwnFirstStart() {
    Assessment partition = new StatedPartition().logs("0-15 0-20 0-20").ledBy(1, 1).assess();
    ActionType type = ClusterAction.CATCH_UP;
    List<Plan.Step> starts =
        Stream.of(1, 2, 1)
            .map(partition.replicas()::get)
            .map(each ->
                new Target(partition, each, List.of(), List.of(), List.of(), type.preconditions()))
            .map(each -> new Action(type, type.phase(), each.replica().broker(), List.of(each)))
            .map(each -> new Plan.Step(List.of(each), List.of()))
            .toList();

    assertEquals(
        List.of(List.of(2), List.of(3), List.of()),
        Plan.of(starts, List.of()).steps().stream()
            .map(step -> step.precautions().stream().map(each -> each.broker().nodeId()).toList())
            .toList());
  }

  @Test
  void aRebuildGetsItsBackupAndAResetTheOffsets() {
    StatedPartition wrong = new StatedPartition(finding(FindingKind.LOST_COMMIT_MARKER, "k2"));

    assertEquals(
        "keep-uncommitted-tail save-copies rebuild-by-reassignment",
        ids(planOf(ClusterAction.REBUILD_BY_REASSIGNMENT, wrong)));
    assertEquals(
        "check-group-offsets commit-offsets-again", ids(planOf(Note.COMMIT_OFFSETS_AGAIN, wrong)));
  }

  @Test
  void damagePausesCompactionUntilTheComparisonIsClean() {
    StatedPartition damaged =
        new StatedPartition(finding(FindingKind.DAMAGED_BATCH, "k2")).ledBy(1, 1, 2, 3);

    assertEquals(
        "keep-uncommitted-tail pause-compaction save-copies rebuild-by-reassignment compare resume-compaction check-disk",
        ids(Planner.resultOf(damaged.assess().facts()).plan()));
  }

  /** Each operation is a type and its broker's id, and the command runs on broker 2. */
  @ParameterizedTest
  @CsvSource({
    "STOP:2, true",
    "STOP:2 SIMULATE_START:2, true",
    "START:2 STOP:2, true",
    "KEEP_STOPPED:2, false",
    "STOP:1, false",
    "STOP:2 START:2, false",
    "STOP:2 START_WHEN_SAFE:2, false"
  })
  void aCommandChangesFilesOnlyBetweenAStopAndTheNextStart(String operations, boolean isAllowed) {
    List<Operation> before =
        Stream.of(operations.split(" ", -1))
            .map(each -> each.split(":", -1))
            .map(each -> Operation.Type.valueOf(each[0]).of(broker(Integer.parseInt(each[1]))))
            .toList();
    Executable review = () -> PlanReview.requireStopped("move", before, broker(2));

    if (isAllowed) {
      assertDoesNotThrow(review);
    } else {
      assertThrows(IllegalStateException.class, review);
    }
  }

  @Test
  void aMoveIsRefusedBeforeItsStopAndOnOtherBrokers() {
    Assessment partition = open().assess();
    Target target =
        new Target(
            partition,
            partition.replicas().get(1),
            partition.findings(),
            List.of(),
            List.of("foo-0"),
            List.of(Precondition.BROKER_STOPPED));
    Action move =
        new Action(
            FileAction.MOVE_FUTURE_DIRECTORY,
            Phase.REPAIR_FILES,
            target.replica().broker(),
            List.of(target));

    assertTrue(
        PlanWords.of(move).instructions().stream()
            .flatMap(each -> each.commands().stream())
            .anyMatch(Command::changesFiles));
    assertThrows(
        IllegalStateException.class, () -> PlanReview.requireStopped(move, List.of(), null));
    assertThrows(
        IllegalStateException.class,
        () -> PlanReview.requireStopped(move, move.operations(), Nodes.RUNNING));
    assertThrows(
        IllegalStateException.class,
        () -> PlanReview.requireStopped("move", List.of(), Nodes.STOPPED));
  }

  private static Nodes broker(int nodeId) {
    return Nodes.of(new Broker("k" + nodeId, nodeId));
  }

  private static StatedPartition open() {
    return new StatedPartition(finding(FindingKind.OPEN_ON_ALL_REPLICAS, null).producerId(7L));
  }

  private static Plan planOf(ActionType type, StatedPartition... partitions) {
    List<Target> targets =
        Stream.of(partitions)
            .map(StatedPartition::assess)
            .map(each ->
                new Target(
                    each,
                    each.replicas().get(1),
                    each.findings(),
                    List.of(),
                    List.of(),
                    type.preconditions()))
            .toList();
    Action action = new Action(type, type.phase(), targets.get(0).replica().broker(), targets);
    return Plan.of(List.of(new Plan.Step(List.of(action), List.of())), List.of());
  }

  private static String ids(Plan plan) {
    return plan.actions().stream()
        .map(action -> action.type().id())
        .collect(Collectors.joining(" "));
  }
}
