package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.Finding;

/**
 * The order in which to start a cluster that is wholly down. Of the replicas in the ISR and the
 * ELR, the first to start becomes the leader, and the others truncate what it lacks. If the ISR is
 * not known, any replica may be that one.
 */
public final class StartOrder {
  private StartOrder() {}

  /** Adds the step, unless the order makes no difference or a broker must stay stopped. */
  static List<Action> addedTo(List<Action> actions, List<Assessment> all) {
    List<Assessment> partitions = all.stream().filter(each -> !each.isMetadataLog()).toList();
    if (partitions.stream().anyMatch(each -> each.placement().leader() >= 0)
        || actions.stream()
            .anyMatch(action ->
                action.type() == ClusterAction.KEEP_STOPPED || action.type() == FileAction.SALVAGE)
        || partitions.stream().noneMatch(StartOrder::dependsOnOrder)) {
      return actions;
    }
    List<Action> withOrder = new ArrayList<>(actions);
    for (Assessment partition : partitions) {
      if (dependsOnOrder(partition) || !behind(partition).isEmpty()) {
        PartitionActions step = new PartitionActions(partition);
        step.add(ClusterAction.START_IN_ORDER, null, reasons(partition));
        withOrder.addAll(step.toList());
      }
    }
    return withOrder;
  }

  /** Whether one of several replicas that can be elected is wrong, or has uncommitted records. */
  public static boolean dependsOnOrder(Assessment partition) {
    return !reasons(partition).isEmpty();
  }

  private static List<Finding> reasons(Assessment partition) {
    List<AssessedReplica> eligible = eligible(partition);
    List<String> names =
        eligible.stream()
            .filter(replica -> hasTail(partition, replica) || replica.lacksSomething())
            .map(AssessedReplica::name)
            .toList();
    return eligible.size() < 2
        ? List.of()
        : partition.findings().stream()
            .filter(finding -> finding.replica() != null && names.contains(finding.replica()))
            .filter(finding -> KindMeaning.of(finding) != KindMeaning.NONE)
            .toList();
  }

  /** Those that are elected if they start first; without the ISR, all that may be. */
  private static List<AssessedReplica> eligible(Assessment partition) {
    if (!partition.placement().isKnown()) {
      return partition.placement().areAllStopped() ? partition.replicas() : List.of();
    }
    List<Integer> nodes = partition.placement().possibleLeaders();
    return partition.replicas().stream()
        .filter(replica -> replica.broker().nodeId() != null)
        .filter(replica -> nodes.contains(replica.broker().nodeId()))
        .toList();
  }

  /** Whether it has records at its end that it keeps only as the leader. */
  static boolean hasTail(Assessment partition, AssessedReplica replica) {
    return partition.allFindings().stream()
        .anyMatch(each ->
            KindMeaning.of(each) == KindMeaning.DIVERGED_TAIL
                && replica.name().equals(each.replica()));
  }

  /**
   * The stopped replicas that lack the last records of another replica, and are not known to be in
   * the ISR or the ELR. An unclean election of such a replica loses records.
   */
  public static List<AssessedReplica> behind(Assessment partition) {
    Placement placement = partition.placement();
    if (placement.isKnown() ? placement.leader() >= 0 : !placement.areAllStopped()) {
      return List.of();
    }
    List<AssessedReplica> clean = placement.isKnown() ? eligible(partition) : List.of();
    long farthest =
        partition.replicas().stream().mapToLong(each -> end(partition, each)).max().orElse(0);
    return partition.replicas().stream()
        .filter(each -> end(partition, each) < farthest && !clean.contains(each))
        .toList();
  }

  /** The log end offset, or the offset at which a diverged tail begins. */
  private static long end(Assessment partition, AssessedReplica replica) {
    return partition.allFindings().stream()
        .filter(finding -> KindMeaning.of(finding) == KindMeaning.DIVERGED_TAIL)
        .filter(finding -> replica.name().equals(finding.replica()))
        .map(Finding::offset)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(Objects.requireNonNullElse(replica.logEndOffset(), 0L));
  }

  /**
   * The order if all elections are clean. A broker that would lead with a wrong replica comes last.
   * Of the others, one that would keep records comes first, and one that cannot be elected comes
   * next, so that combined nodes get their quorum from it.
   */
  public static List<Broker> of(List<Assessment> partitions) {
    Map<String, Broker> brokers = new LinkedHashMap<>();
    partitions.forEach(partition ->
        partition.replicas().stream()
            .filter(each -> !partition.isRunning(each))
            .forEach(each -> brokers.putIfAbsent(each.name(), each.broker())));
    List<Assessment> depending = partitions.stream().filter(StartOrder::dependsOnOrder).toList();
    List<Assessment> withWrongOne = depending.stream().filter(StartOrder::hasWrongOne).toList();
    return brokers.values().stream()
        .sorted(
            fewest(eligible(depending, AssessedReplica::lacksSomething))
                .thenComparing(
                    fewest(
                            depending.stream()
                                .flatMap(each ->
                                    eligible(each).stream()
                                        .filter(replica -> hasTail(each, replica))))
                        .reversed())
                .thenComparing(fewest(eligible(withWrongOne, replica -> true)).reversed())
                .thenComparing(fewest(eligible(depending, replica -> true)))
                .thenComparing(Broker::name))
        .toList();
  }

  /**
   * The order if elections can be unclean. Losing committed records is worse than a wrong leader,
   * so the brokers that are behind come last, above all in topics that are known to allow it.
   */
  public static List<Broker> ifUnclean(List<Assessment> partitions) {
    return of(partitions).stream()
        .sorted(
            fewest(
                    partitions.stream()
                        .filter(Assessment::allowsUncleanElection)
                        .flatMap(each -> behind(each).stream()))
                .thenComparing(fewest(partitions.stream().flatMap(each -> behind(each).stream()))))
        .toList();
  }

  /** The order that the plan gives. */
  static List<Broker> advised(List<Assessment> partitions) {
    return partitions.stream().anyMatch(Assessment::allowsUncleanElection)
        ? ifUnclean(partitions)
        : of(partitions);
  }

  /** Whether the order decides if such a replica is elected. */
  static boolean mayElect(Assessment partition, Predicate<AssessedReplica> which) {
    return dependsOnOrder(partition) && eligible(partition).stream().anyMatch(which);
  }

  /** Whether the first of a partition's replicas to start is behind. */
  static boolean losesRecordsIfUnclean(Assessment partition, List<Broker> order) {
    return behind(partition).contains(first(partition.replicas(), order));
  }

  private static boolean hasWrongOne(Assessment partition) {
    return eligible(partition).stream().anyMatch(AssessedReplica::lacksSomething);
  }

  private static Stream<AssessedReplica> eligible(
      List<Assessment> partitions, Predicate<AssessedReplica> which) {
    return partitions.stream().flatMap(partition -> eligible(partition).stream()).filter(which);
  }

  /** The broker with the fewest of some replicas first. */
  private static Comparator<Broker> fewest(Stream<AssessedReplica> replicas) {
    Map<String, Integer> counts = new HashMap<>();
    replicas.forEach(replica -> counts.merge(replica.name(), 1, Integer::sum));
    return Comparator.comparingInt(broker -> counts.getOrDefault(broker.name(), 0));
  }

  /** The replica whose broker starts first of those that can be elected. */
  static AssessedReplica elected(Assessment partition, List<Broker> order) {
    return first(eligible(partition), order);
  }

  private static AssessedReplica first(List<AssessedReplica> replicas, List<Broker> order) {
    List<String> names = order.stream().map(Broker::name).toList();
    return Collections.min(replicas, Comparator.comparingInt(each -> names.indexOf(each.name())));
  }
}
