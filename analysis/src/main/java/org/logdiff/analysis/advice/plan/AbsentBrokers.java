package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;

/**
 * The brokers of a replica list that may still be stopped when another broker is rebuilt. For one
 * such broker, {@code ReassignPartitionsCommand.verifyBrokerIds} (Kafka 4.4.0) refuses the whole
 * reassignment.
 */
record AbsentBrokers(List<Action> actions, FirstStarts starts) {
  /**
   * Splits a rebuild by reassignment. First come the partitions whose brokers run, then those whose
   * brokers can be started, and last those with a broker that must stay stopped for now.
   */
  List<Action> split(Action rebuild) {
    Map<Integer, List<Target>> parts = new TreeMap<>();
    for (Target target : rebuild.targets()) {
      List<Broker> absent = absentIn(List.of(target));
      int place = absent.isEmpty() ? 0 : absent.stream().anyMatch(starts::staysStopped) ? 2 : 1;
      parts.computeIfAbsent(place, any -> new ArrayList<>()).add(target);
    }
    return parts.values().stream().map(targets -> part(rebuild, targets)).toList();
  }

  /**
   * Fits the widening of ISRs to the brokers that must stay stopped. Such a broker returns with all
   * its partitions at the end of its own rebuild, and no earlier step may start it.
   */
  Optional<Action> stillNeeded(Action widening) {
    List<Target> narrow =
        widening.targets().stream().filter(each -> !isWidenedByRebuild(each)).toList();
    return narrow.isEmpty()
        ? Optional.empty()
        : Optional.of(
            widening
                .only(narrow)
                .after(List.of(), narrow.stream().flatMap(this::heldIn).distinct().toList()));
  }

  private boolean isWidenedByRebuild(Target target) {
    Assessment partition = target.assessment();
    long returning = heldIn(target).filter(this::isBackBeforeRebuild).count();
    // Only the rebuild of a running broker is sure to come after those of the stopped ones.
    return partition.lacking().stream()
            .allMatch(each -> partition.isStopped(each) || !starts.staysStopped(each.broker()))
        && partition.placement().isr().size() + returning > partition.minInSyncReplicas().orElse(1);
  }

  private Stream<Broker> heldIn(Target target) {
    return target.leaders().outOfIsr().stream().filter(starts::staysStopped);
  }

  private Action part(Action rebuild, List<Target> targets) {
    List<Broker> absent = absentIn(targets);
    List<Broker> held = absent.stream().filter(starts::staysStopped).toList();
    return rebuild.only(targets).after(held.isEmpty() ? absent : List.of(), held);
  }

  private List<Broker> absentIn(List<Target> targets) {
    return targets.stream()
        .flatMap(target -> target.leaders().outOfIsr().stream())
        .filter(broker -> !isBackBeforeRebuild(broker))
        .distinct()
        .toList();
  }

  /** Stopped brokers are rebuilt before running ones. */
  private boolean isBackBeforeRebuild(Broker broker) {
    return starts.started().stream().anyMatch(broker::isSame)
        || actions.stream()
            .filter(action -> action.broker() != null && broker.isSame(action.broker()))
            .anyMatch(action ->
                action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT
                    || (action.type() == ClusterAction.CATCH_UP && !starts.staysStopped(broker)));
  }
}
