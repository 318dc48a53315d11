package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.ClusterAction.CATCH_UP;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_BY_REASSIGNMENT;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_ON_DISK;
import static org.logdiff.analysis.advice.plan.ClusterAction.START_BROKER;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;

/**
 * Joins the plan for the partitions that a command has examined with what the other partitions of
 * its brokers need before those brokers start.
 */
public final class WholeBrokerPlanner {
  private static final Set<ActionType> STARTS = Set.of(START_BROKER, REBUILD_ON_DISK, CATCH_UP);

  private WholeBrokerPlanner() {}

  /**
   * @param own the plan for the examined partitions alone
   * @param ofStarts what else goes wrong when the brokers start, each of one broker
   */
  static Plan of(Plan own, List<PartitionResult> examined, List<PartitionFacts> ofStarts) {
    return ofStarts.isEmpty() || !new NeededStarts(own).mayExist()
        ? own
        : withRepairs(own, examined, ofStarts);
  }

  private static Plan withRepairs(
      Plan own, List<PartitionResult> examined, List<PartitionFacts> ofStarts) {
    List<PartitionResult> all =
        ofStarts.stream()
            .map(each -> Planner.resultOf(each.withAboutToStart(List.of(each.firstBroker()))))
            .toList();
    // No broker is ready beforehand while the logs still have to be completed.
    List<PartitionResult> both = Stream.concat(examined.stream(), all.stream()).toList();
    if (both.stream()
        .flatMap(each -> each.actions().stream())
        .anyMatch(action -> action.type() == ClusterAction.ELECT_COMPLETE_REPLICA)) {
      Plan whole = Planner.of(both);
      if (whole.steps().stream().anyMatch(step -> step.phase() == Phase.COPY_LOG_TAILS)) {
        return whole;
      }
    }
    Plan ofAll = Planner.of(all);
    List<PartitionResult> together = new ArrayList<>(examined);
    List<PartitionResult> beforehand = new ArrayList<>();
    for (PartitionResult partition : all) {
      Broker broker = partition.assessment().facts().firstBroker();
      boolean waitsForRepair =
          isRepaired(own, broker) || has(ofAll, Set.of(REBUILD_ON_DISK), broker);
      (waitsForRepair ? together : beforehand).add(partition);
    }
    return joined(Planner.of(beforehand), Planner.of(together));
  }

  /** The brokers that the repair only needs to be running are made ready and started first. */
  private static Plan joined(Plan beforehand, Plan repair) {
    boolean startsCluster =
        repair.draft().stream().anyMatch(step -> step.phase() == Phase.START_CLUSTER);
    List<Plan.Step> steps = new ArrayList<>();
    repair.draft().stream().filter(step -> step.phase() == Phase.KEEP_STOPPED).forEach(steps::add);
    beforehand.draft().stream()
        .filter(step -> step.phase() != Phase.REMARKS)
        .filter(step -> step.phase() != Phase.START || !startsCluster)
        .forEach(steps::add);
    repair.draft().stream().filter(step -> step.phase() != Phase.KEEP_STOPPED).forEach(steps::add);
    beforehand.draft().stream().filter(step -> step.phase() == Phase.REMARKS).forEach(steps::add);
    steps.sort(Comparator.comparing(step -> step.phase() != Phase.CHECK_FIRST));
    return Plan.of(steps, List.of());
  }

  /** Whether the plan starts a broker or rebuilds one of its replicas. */
  private static boolean isRepaired(Plan plan, Broker broker) {
    return has(plan, STARTS, broker) || has(plan, Set.of(REBUILD_BY_REASSIGNMENT), broker);
  }

  static boolean has(Plan plan, Set<ActionType> types, Broker broker) {
    return plan.actions().stream()
        .anyMatch(action -> types.contains(action.type()) && broker.isSame(action.broker()));
  }
}
