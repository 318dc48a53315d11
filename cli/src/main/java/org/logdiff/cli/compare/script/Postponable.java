package org.logdiff.cli.compare.script;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.Assessment;

/** What logdiff-repair needs to know of a plan, to leave some partitions for a later round. */
record Postponable(Plan plan) {
  /** The partitions that the plan does not finish, because it ends with a question. */
  Set<Assessment> waitingForAnswer() {
    boolean asks = plan.actions().stream().anyMatch(action -> action.phase().needsAnotherRun());
    Set<Assessment> waiting = partitions(action -> asks && action.type() instanceof ClusterAction);
    waiting.removeAll(partitions(action -> action.phase() == Phase.FINISH));
    return waiting;
  }

  /**
   * A partition for which the plan starts a broker is never postponed: the start relies on its
   * steps.
   */
  Set<Assessment> needingAllBrokers() {
    Set<Assessment> needing =
        partitions(action ->
            action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT
                || action.type() == ClusterAction.SAVE_DISPUTED_VALUES);
    needing.removeAll(partitions(Postponable::startsBroker));
    return needing;
  }

  /** The node ids of the brokers that the script has started by the time it reassigns replicas. */
  List<Integer> startedBrokers() {
    return plan.actions().stream()
        .filter(action -> startsBroker(action) && action.phase().compareTo(Phase.REBUILD) <= 0)
        .map(action -> action.broker().nodeId())
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  private static boolean startsBroker(Action action) {
    return action.broker() != null
        && action.operations().stream().anyMatch(each -> each.type() == Operation.Type.START);
  }

  private Set<Assessment> partitions(Predicate<Action> which) {
    return plan.actions().stream()
        .filter(which)
        .flatMap(action -> Scripted.targetsOfTopics(action).stream())
        .map(Target::assessment)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
