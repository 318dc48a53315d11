package org.logdiff.analysis.advice.plan;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Broker;

/**
 * Fits the steps that start brokers before any repair to the rest of the plan. A broker starts with
 * all its partitions, also with those for which another step keeps it stopped.
 */
final class EarlyStarts {
  private final List<Action> actions;

  private EarlyStarts(List<Action> actions) {
    this.actions = actions;
  }

  /**
   * @param actions merged over all partitions
   */
  static List<Action> fitted(List<Action> actions) {
    EarlyStarts starts = new EarlyStarts(actions);
    return actions.stream().map(starts::withAllowedOrder).toList();
  }

  /**
   * A skipped marker can be written again, and truncated records cannot. So the order that keeps
   * the markers is given only if no other step contradicts it.
   */
  private Action withAllowedOrder(Action action) {
    if (action.type() != Note.START_LEADERS_FIRST) {
      return action;
    }
    List<Integer> order =
        action.targets().get(0).shortIsrs().stream()
            .flatMap(each -> each.awaited().stream())
            .toList();
    return actions.stream().anyMatch(other -> contradicts(other, order))
        ? action
        : action.after(
            order.stream().map(node -> new Broker("broker " + node, node)).toList(), List.of());
  }

  private static boolean contradicts(Action action, List<Integer> order) {
    if (action.type() == ClusterAction.START_IN_ORDER) {
      return !StartOrder.advised(action.assessments()).stream()
          .map(Broker::nodeId)
          .limit(order.size())
          .toList()
          .equals(order);
    }
    return action.type() == ClusterAction.ELECT_COMPLETE_REPLICA
        || action.type() == ClusterAction.COPY_LOG_TAILS
        || (action.type() == ClusterAction.KEEP_STOPPED
            && order.contains(action.broker().nodeId()));
  }
}
