package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.StatedPartition;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Reason;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.samples.Effort;

/** A repair that a partition gets alone is in the plan for several too, or is said to wait. */
class WaitingRepairsLawTest {
  private static final List<FindingKind> KINDS =
      List.of(
          FindingKind.LOST_TOMBSTONE,
          FindingKind.LOST_ABORT_MARKER,
          FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP,
          FindingKind.DAMAGED_BATCH,
          FindingKind.DAMAGED_INDEX,
          FindingKind.TRANSACTION_INDEX_MISSING_ENTRY,
          FindingKind.CONFLICTING_RECORD,
          FindingKind.UNEXPLAINED_LOSS);
  private static final Set<Phase> OF_REPAIRS =
      Set.of(Phase.REPAIR_FILES, Phase.REBUILD, Phase.WRITE);

  @Test
  void noRepairLeavesAPlanWithoutAWord() {
    int waiting = 0;
    for (int seed = 0; seed < Effort.of(2400, 20_000); seed++) {
      List<PartitionResult> partitions = cluster(new SplittableRandom(seed));
      List<Action> all = Planner.of(partitions).actions();
      for (PartitionResult alone : partitions) {
        String name = alone.assessment().partition();
        List<Action> own = all.stream().filter(action -> concerns(action, name)).toList();
        boolean waits = own.stream().anyMatch(action -> saysThatItWaits(action, name));
        waiting += waits ? 1 : 0;
        for (Action repair : alone.plan().actions()) {
          assertTrue(
              !OF_REPAIRS.contains(repair.phase())
                  || waits
                  || own.stream().anyMatch(each -> isSameRepair(each, repair)),
              "seed " + seed + ": " + repair.type() + " of " + name);
        }
      }
    }
    assertTrue(waiting > 0);
  }

  @Test
  void aReassignmentOnARunningBrokerDoesNotWaitForDamageInAnotherPartition() {
    List<ActionType> types = typesOf(besideDamage(Reason.READ_IN_PLACE));
    assertTrue(types.contains(ClusterAction.REBUILD_BY_REASSIGNMENT), types::toString);
    assertFalse(types.contains(Note.REPAIR_WITH_NEXT_PLAN));
  }

  @Test
  void aRebuildThatWouldStartTheBrokerSaysWhatItWaitsFor() {
    Plan plan = besideDamage(Reason.CLEAN_SHUTDOWN_FILE);
    assertFalse(plan.actions().stream().anyMatch(each -> each.phase() == Phase.REBUILD));
    assertEquals(
        List.of("Leave the repair of foo-0 to the next plan; it waits for bar-0"),
        plan.actions().stream()
            .filter(each -> each.type() == Note.REPAIR_WITH_NEXT_PLAN)
            .map(each -> PlanWords.of(each).title())
            .toList());
  }

  private static Plan besideDamage(Reason copy) {
    StatedPartition rebuilt = withFault(FindingKind.TRANSACTION_INDEX_MISSING_ENTRY, 2);
    StatedPartition damaged = withFault(FindingKind.DAMAGED_BATCH, 2).named("bar-0").undecided();
    return Planner.of(
        Stream.of(rebuilt, damaged)
            .map(each -> resultOf(each.ledBy(1, 1, 2, 3).copied(2, copy)))
            .toList());
  }

  private static List<PartitionResult> cluster(SplittableRandom random) {
    int stopped = random.nextInt(4);
    List<PartitionResult> partitions = new ArrayList<>();
    for (int number = 1 + random.nextInt(3); number >= 0; number--) {
      StatedPartition partition =
          withFault(KINDS.get(random.nextInt(KINDS.size())), 1 + random.nextInt(3))
              .named("foo-" + number);
      Integer[] isr = Stream.of(1, 2, 3).filter(node -> node != stopped).toArray(Integer[]::new);
      partition.ledBy(isr[random.nextInt(isr.length)], isr);
      partitions.add(resultOf(random.nextInt(3) == 0 ? partition.undecided() : partition));
    }
    return partitions;
  }

  private static boolean saysThatItWaits(Action action, String partition) {
    Advice advice = PlanWords.of(action);
    return action.phase().needsAnotherRun()
        || (action.type() == Note.REPAIR_WITH_NEXT_PLAN && !action.awaited().isEmpty())
        || advice.instructions().stream()
            .map(Advice.Instruction::text)
            .anyMatch(
                text -> text.contains("neither moves nor rebuilds") && text.contains(partition));
  }

  /** Another partition can decide whether a replica is rebuilt on disk or by reassignment. */
  private static boolean isSameRepair(Action one, Action other) {
    return other.phase() == Phase.REBUILD
        ? one.phase() == Phase.REBUILD && one.broker().equals(other.broker())
        : one.type() == other.type();
  }

  private static boolean concerns(Action action, String partition) {
    return action.targets().stream().anyMatch(target -> target.partition().equals(partition));
  }

  private static List<ActionType> typesOf(Plan plan) {
    return plan.actions().stream().map(Action::type).toList();
  }

  private static StatedPartition withFault(FindingKind kind, int node) {
    return new StatedPartition(StatedPartition.finding(kind, "k" + node));
  }

  private static PartitionResult resultOf(StatedPartition partition) {
    return Planner.resultOf(partition.assess().facts());
  }
}
