package org.logdiff.analysis.advice.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.replica.BrokerCopy;

/**
 * Row "open question" of docs/reference/plan.md: while a question waits for its answer, a plan has
 * only what is safe under every answer. The plan that the answer gives has the rest. The same holds
 * while a replica cannot be read, or was not given. {@link WaitingRepairs} names what is left out.
 */
final class UntilAnswered {
  /** The partitions whose repair waits. */
  private final Set<String> partitions = new HashSet<>();

  /**
   * The brokers that must not start or restart, since that would change a replica that is in
   * question.
   */
  private final Set<String> brokers = new HashSet<>();

  /** The brokers that are down, or that a step keeps stopped. A rebuild there ends with a start. */
  private final Set<String> stopped;

  /** The topics whose compaction stays paused. */
  private final Set<String> topics;

  private UntilAnswered(List<Action> actions) {
    targets(actions, action -> action.phase().needsAnotherRun())
        .forEach(target -> partitions.add(target.partition()));
    stopped =
        targets(actions, UntilAnswered::isOnStoppedBroker)
            .map(target -> target.replica().name())
            .collect(Collectors.toSet());
    // A partition that waits can hold another broker, and with that further partitions.
    List<String> waiting;
    do {
      targets(
              actions,
              action ->
                  action.type() == ClusterAction.KEEP_STOPPED
                      || action.type() == ClusterAction.START_BROKER)
          .filter(target -> partitions.contains(target.partition()))
          .forEach(target -> brokers.add(target.replica().name()));
      waiting = targets(actions, this::needsStoppedBroker).map(Target::partition).toList();
    } while (partitions.addAll(waiting));
    topics =
        targets(actions, action -> true)
            .filter(target -> partitions.contains(target.partition()))
            .map(target -> target.assessment().topic())
            .collect(Collectors.toSet());
  }

  /**
   * @param actions each for one partition
   */
  static List<Action> of(List<Action> actions) {
    UntilAnswered waiting = new UntilAnswered(actions);
    return actions.stream().filter(waiting::isSafe).toList();
  }

  private static Stream<Target> targets(List<Action> actions, Predicate<Action> which) {
    return actions.stream().filter(which).flatMap(action -> action.targets().stream());
  }

  private static boolean isOnStoppedBroker(Action action) {
    Target target = action.targets().get(0);
    Assessment partition = target.assessment();
    return target.replica() != null
        && (action.type() == ClusterAction.KEEP_STOPPED
            || partition.isStopped(target.replica())
            || (!partition.isRunning(target.replica()) && partition.placement().isOffline())
            || partition.placement().presenceOf(action.broker()) == BrokerCopy.Presence.DOWN);
  }

  /**
   * A broker starts with all its partitions. A reassignment on a broker that runs starts nothing,
   * and touches no other partition.
   */
  private boolean needsStoppedBroker(Action action) {
    return action.broker() != null
        && brokers.contains(action.broker().name())
        && (action.type() == ClusterAction.START_BROKER
            || (action.type() == ClusterAction.CATCH_UP && !action.isOnRunningBroker())
            || (action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT
                && stopped.contains(action.broker().name())));
  }

  private boolean isSafe(Action action) {
    Target target = action.targets().get(0);
    if (needsStoppedBroker(action)) {
      return false;
    }
    if (target.assessment().hasUnreadableReplica()) {
      return action.phase().compareTo(Phase.KEEP_STOPPED) <= 0
          || action.phase() == Phase.PAUSE_OPERATOR
          || action.phase() == Phase.PRESERVE
          || (action.type() instanceof Note && action.phase() != Phase.WRITE);
    }
    // Its steps start every stopped broker.
    if (action.type() == FileAction.RECREATE_TOPICS) {
      return partitions.isEmpty();
    }
    if (action.type() == ClusterAction.RESUME_COMPACTION
        || action.type() == ClusterAction.RESUME_RECONCILIATION) {
      return !topics.contains(target.assessment().topic());
    }
    return !partitions.contains(target.partition())
        || target.assessment().isLogDir()
        || action.phase().isUrgent()
        || action.type() instanceof Note
        || action.type() == ClusterAction.CATCH_UP
        || action.type() == ClusterAction.DECIDE;
  }
}
