package org.logdiff.analysis.advice.plan;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Presence;

/** The starts of brokers that a plan has, or cannot do without. Its alternatives do not count. */
public record NeededStarts(Plan plan) {
  private static final Set<Operation.Type> STARTS =
      EnumSet.of(
          Operation.Type.START, Operation.Type.START_IN_ORDER, Operation.Type.START_WHEN_SAFE);

  /** Whether a step starts a broker, or changes something through the running cluster. */
  public boolean mayExist() {
    return plan.actions().stream().anyMatch(NeededStarts::needsCluster);
  }

  /** Whether a step starts this broker. */
  public boolean include(Broker broker) {
    return plan.actions().stream()
        .filter(action -> !isRestart(action))
        .flatMap(action -> action.operations().stream())
        .filter(operation -> STARTS.contains(operation.type()))
        .anyMatch(operation -> operation.nodes().brokers().stream().anyMatch(broker::isSame));
  }

  /**
   * The broker is not known to be down, so it will start with other files than the given ones. The
   * step simulates that start after its stop.
   */
  private static boolean isRestart(Action action) {
    return action.type() == FileAction.RESET_CLEANER_CHECKPOINT && action.phase() == Phase.WRITE;
  }

  /** Whether some step cannot be done while this broker is down. */
  public boolean includeIfDown(Broker broker) {
    return !WholeBrokerPlanner.has(plan, Set.of(ClusterAction.KEEP_STOPPED), broker)
        && plan.actions().stream()
            .filter(NeededStarts::needsCluster)
            .anyMatch(action -> needs(action, broker));
  }

  /**
   * The brokers that some step needs, and that may be down. The plan does not start them, so their
   * start is not simulated.
   */
  public List<Broker> leftToOperator() {
    return plan.actions().stream()
        .filter(NeededStarts::takesBrokersForRunning)
        .flatMap(action -> action.assessments().stream())
        .distinct()
        .flatMap(NeededStarts::mayBeDownIn)
        .distinct()
        .filter(broker -> includeIfDown(broker) && !include(broker))
        .toList();
  }

  private static Stream<Broker> mayBeDownIn(Assessment partition) {
    return partition.replicas().stream()
        .filter(replica -> !partition.isAboutToStart(replica))
        .map(AssessedReplica::broker)
        .filter(broker ->
            partition.mayClusterBeDown()
                || partition.placement().presenceOf(broker) == Presence.UNKNOWN);
  }

  /**
   * Whether an action needs running brokers and starts none, so that the operator starts them if
   * they are down. The last steps of a plan follow a repair, for which they have been running.
   */
  static boolean takesBrokersForRunning(Action action) {
    return needsCluster(action)
        && action.phase() != Phase.FINISH
        && !action.preconditions().contains(Precondition.BROKER_STOPPED)
        && action.operations().stream().noneMatch(Operation::starts);
  }

  private static boolean needsCluster(Action action) {
    return action.type() instanceof ClusterAction
        && action.type().effect() != ActionType.Effect.NONE;
  }

  private static boolean needs(Action action, Broker broker) {
    boolean needsAll =
        action.type() == ClusterAction.WIDEN_ISR
            || action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT
            || action.preconditions().contains(Precondition.ALL_REPLICAS_IN_ISR);
    return action.assessments().stream()
        .filter(partition -> holds(broker, partition))
        .map(Assessment::placement)
        .anyMatch(placement -> needsAll || placement.leader() < 0 || !placement.isOutOfIsr(broker));
  }

  private static boolean holds(Broker broker, Assessment partition) {
    Placement placement = partition.placement();
    return (broker.nodeId() != null && placement.replicas().contains(broker.nodeId()))
        || partition.replicas().stream().anyMatch(replica -> broker.isSame(replica.broker()));
  }
}
