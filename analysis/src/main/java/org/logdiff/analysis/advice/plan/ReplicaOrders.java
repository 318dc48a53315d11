package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which partitions keep the order of their replicas. If a start elects the correct replica and the
 * wrong ones are rebuilt on disk, no step reassigns the partition.
 */
final class ReplicaOrders {
  private ReplicaOrders() {}

  /** The same action, which knows what is left to restore after these steps. */
  static Action after(List<Plan.Step> earlier, Action action) {
    if (action.type() != ClusterAction.RESTORE_PREFERRED_LEADERS) {
      return action;
    }
    Set<String> reordered =
        earlier.stream()
            .flatMap(step -> step.actions().stream())
            .flatMap(each -> reorderedBy(each).stream())
            .map(Target::partition)
            .collect(Collectors.toSet());
    return action.findingOldOrderIn(
        action.targets().stream()
            .map(Target::partition)
            .filter(partition -> !reordered.contains(partition))
            .collect(Collectors.toSet()));
  }

  private static List<Target> reorderedBy(Action action) {
    if (action.type() == ClusterAction.MOVE_LEADERSHIP) {
      List<Target> elected = action.targets(Provision.ELECTED_BY_START);
      return action.targets().stream().filter(each -> !elected.contains(each)).toList();
    }
    return action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT ? action.targets() : List.of();
  }
}
