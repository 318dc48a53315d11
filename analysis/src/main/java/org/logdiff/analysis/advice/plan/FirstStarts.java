package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.ClusterAction.KEEP_STOPPED;
import static org.logdiff.analysis.advice.plan.ClusterAction.MOVE_LEADERSHIP;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_BY_REASSIGNMENT;
import static org.logdiff.analysis.advice.plan.ClusterAction.START_BROKER;
import static org.logdiff.analysis.advice.plan.ClusterAction.START_IN_ORDER;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;

/**
 * Decides which brokers start before the leadership moves, and which stay stopped for their repair.
 * A broker starts with all its partitions, so this is decided for the whole plan.
 */
final class FirstStarts {
  private final List<Action> actions;

  /** The partitions whose next leader has to start or catch up. */
  private final List<Target> waiting;

  /** By name, the brokers that are stopped, or have to be for some of their files. */
  private final Set<String> held = new HashSet<>();

  /** By name, the brokers that stay stopped only because nothing needs their wrong replicas. */
  private final Set<String> spared = new HashSet<>();

  /** By name, the brokers without which the leadership cannot move. */
  private final Set<String> needed = new HashSet<>();

  private final List<Broker> startedInOrder;

  /**
   * @param actions merged over all partitions
   */
  FirstStarts(List<Action> actions) {
    this.actions = actions;
    waiting =
        actions(MOVE_LEADERSHIP)
            .flatMap(action -> action.targets().stream())
            .filter(target -> !target.leaders().awaited().isEmpty())
            .toList();
    startedInOrder =
        actions(START_IN_ORDER)
            .flatMap(action -> StartOrder.advised(action.assessments()).stream())
            .toList();
    Stream.concat(actions(START_BROKER), actions(KEEP_STOPPED))
        .forEach(action -> held.add(action.broker().name()));
    for (Action rebuild : actions(REBUILD_BY_REASSIGNMENT).toList()) {
      if (rebuild.targets().stream()
          .anyMatch(each -> each.assessment().isStopped(each.replica()))) {
        held.add(rebuild.broker().name());
      } else if (rebuild.assessments().stream()
              .allMatch(each -> each.isCompared() && each.placement().isOffline())
          && !rebuild.isOnRunningBroker()
          && !startedInOrder.contains(rebuild.broker())) {
        spared.add(rebuild.broker().name());
      }
    }
    waiting.forEach(target -> target.leaders().awaited().forEach(next -> need(next.broker())));
    for (Target target : waiting) {
      List<Broker> electable = target.leaders().electable();
      if (electable.stream().allMatch(this::staysStopped)) {
        electable.stream().filter(this::mayStartAsItIs).findFirst().ifPresent(this::need);
      }
    }
  }

  private Stream<Action> actions(ClusterAction type) {
    return actions.stream().filter(action -> action.type() == type);
  }

  private void need(Broker broker) {
    if (mayStartAsItIs(broker)) {
      needed.add(broker.name());
    }
  }

  /** Whether its start destroys nothing, and at worst lets a wrong replica lead for a while. */
  private boolean mayStartAsItIs(Broker broker) {
    return actions(START_BROKER).noneMatch(action -> broker.isSame(action.broker()))
        && actions(KEEP_STOPPED)
            .filter(action -> broker.isSame(action.broker()))
            .flatMap(action -> action.targets().stream())
            .flatMap(target -> target.findings().stream())
            .allMatch(finding -> KindMeaning.of(finding) == KindMeaning.MISSED);
  }

  /** Whether the broker is still stopped when its repair begins; false for null. */
  boolean staysStopped(Broker broker) {
    return broker != null
        && !needed.contains(broker.name())
        && (held.contains(broker.name()) || spared.contains(broker.name()));
  }

  /**
   * Whether no step forbids the start of the broker, so that it may run by the time of its repair.
   */
  boolean mayRun(Broker broker) {
    return needed.contains(broker.name()) || !held.contains(broker.name());
  }

  /** The brokers that the move of the leadership starts, by node id. */
  List<Broker> started() {
    Map<Integer, Broker> byId = new TreeMap<>();
    waiting.stream()
        .flatMap(target -> target.leaders().stopped().stream())
        .forEach(broker -> byId.putIfAbsent(broker.nodeId(), broker));
    // One partition may have been given without a broker that another partition has a name for.
    actions.stream()
        .map(Action::broker)
        .filter(broker -> broker != null && broker.nodeId() != null)
        .forEach(broker -> byId.replace(broker.nodeId(), broker));
    return byId.values().stream()
        .filter(
            broker -> !staysStopped(broker) && startedInOrder.stream().noneMatch(broker::isSame))
        .toList();
  }

  /** The brokers that stay stopped although they have a replica of a partition that waits. */
  List<Broker> leftStopped() {
    return waiting.stream()
        .flatMap(target -> target.leaders().stopped().stream())
        .filter(this::staysStopped)
        .distinct()
        .toList();
  }
}
