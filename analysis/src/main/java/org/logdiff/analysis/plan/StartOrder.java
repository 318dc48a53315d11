package org.logdiff.analysis.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.assess.ReplicaState;
import org.logdiff.analysis.report.Finding;

/**
 * The order in which to start a cluster that is wholly down. Of the replicas in the ISR and the
 * ELR, the first to start becomes the leader, and the others truncate what it lacks.
 */
public final class StartOrder {
  private StartOrder() {}

  /** Adds the step, unless the order makes no difference or a broker must stay stopped. */
  static List<Action> addedTo(List<Action> actions, List<Assessment> partitions) {
    if (partitions.stream()
            .anyMatch(each -> !each.isMetadataLog() && each.placement().leader() >= 0)
        || actions.stream().anyMatch(action -> action.type() == ClusterAction.KEEP_STOPPED)) {
      return actions;
    }
    List<Action> all = new ArrayList<>(actions);
    for (Assessment partition : partitions) {
      List<AssessedReplica> eligible = eligible(partition);
      List<Finding> findings =
          partition.findings().stream()
              .filter(
                  finding ->
                      eligible.stream()
                          .filter(replica -> hasTail(replica) || replica.lacksSomething())
                          .anyMatch(replica -> replica.name().equals(finding.replica())))
              .toList();
      if (eligible.size() > 1 && !findings.isEmpty()) {
        PartitionActions step = new PartitionActions(partition);
        step.add(ClusterAction.START_IN_ORDER, null, findings);
        all.addAll(step.toList());
      }
    }
    return all;
  }

  /** Those that are elected if they start first. */
  public static List<AssessedReplica> eligible(Assessment partition) {
    List<Integer> nodes = partition.placement().awaitedLeaders();
    return partition.replicas().stream()
        .filter(replica -> replica.broker().nodeId() != null)
        .filter(replica -> nodes.contains(replica.broker().nodeId()))
        .toList();
  }

  /** Whether it has records at its end that it keeps only as the leader. */
  public static boolean hasTail(AssessedReplica replica) {
    return replica.is(ReplicaState.DIVERGED_TAIL);
  }

  /**
   * The brokers of some partitions. One that would lead with a wrong replica comes last. Before
   * those, one that would keep records comes first, and one that cannot be elected comes next, so
   * that combined nodes get their quorum from it.
   */
  public static List<Broker> of(List<Assessment> partitions) {
    Map<String, Broker> brokers = new LinkedHashMap<>();
    partitions.forEach(
        partition ->
            partition.replicas().forEach(each -> brokers.putIfAbsent(each.name(), each.broker())));
    return brokers.values().stream()
        .sorted(
            Comparator.<Broker>comparingLong(
                    broker -> count(partitions, broker, AssessedReplica::lacksSomething))
                .thenComparingLong(broker -> -count(partitions, broker, StartOrder::hasTail))
                .thenComparingLong(
                    broker -> -count(partitions, broker, replica -> true, StartOrder::hasWrongOne))
                .thenComparingLong(broker -> count(partitions, broker, replica -> true))
                .thenComparing(Broker::name))
        .toList();
  }

  private static boolean hasWrongOne(Assessment partition) {
    return eligible(partition).stream().anyMatch(AssessedReplica::lacksSomething);
  }

  private static long count(
      List<Assessment> partitions, Broker broker, Predicate<AssessedReplica> which) {
    return count(partitions, broker, which, partition -> true);
  }

  private static long count(
      List<Assessment> partitions,
      Broker broker,
      Predicate<AssessedReplica> which,
      Predicate<Assessment> where) {
    return partitions.stream()
        .filter(where)
        .flatMap(partition -> eligible(partition).stream())
        .filter(replica -> replica.name().equals(broker.name()) && which.test(replica))
        .count();
  }
}
