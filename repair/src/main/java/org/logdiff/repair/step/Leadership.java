package org.logdiff.repair.step;

import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** Moves leaders by the order of the replicas, and restores that order. */
record Leadership(Run run, Postponement postponement) {

  /** The cluster refuses reassignments, so that the repair is given up. */
  static final class Refused extends RuntimeException {
    private Refused(ClusterFailure cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** Why the replicas are reassigned. */
  enum Purpose {
    /** It goes ahead only while all brokers of the new lists answer. */
    REPAIR,
    /** It takes no replica away, so a stopped broker keeps its place in the lists. */
    UNDO
  }

  /** Leaders change, so each run does this anew. */
  void moveStep(Map<TopicPartition, Step.Move> moves) throws IOException {
    run.picture.look();
    List<TopicPartition> stopped = postponement.findStopped(List.copyOf(moves.keySet()), List.of());
    // A replica that a later step starts would copy the faults of a wrong leader.
    for (TopicPartition partition :
        Lists.except(
            Lists.except(stopped, run.plan.rounds().needingAllBrokers()), postponement.waiting())) {
      PartitionState now = run.picture.of(partition);
      if (!moves.get(partition).candidates().contains(now.leader())) {
        throw new Stop(
            "the leader of %s is %s, and none of the brokers %s that are to lead. Run this again when one of them leads."
                .formatted(
                    partition, now.leaderInWords(), Lists.ids(moves.get(partition).candidates())));
      }
    }
    Map<TopicPartition, Step.Move> movable = new LinkedHashMap<>(moves);
    stopped.forEach(movable::remove);
    run.picture.checkAllInSync(
        Lists.those(movable.keySet(), each -> movable.get(each).needsAllInIsr()));
    if (!movable.isEmpty()) {
      leadFrom(movable);
    }
  }

  /** It goes by the last look at the cluster. */
  void leadFrom(Map<TopicPartition, Step.Move> moves) throws IOException {
    Map<TopicPartition, List<Integer>> orders = ordersFor(moves);
    if (orders.isEmpty()) {
      return;
    }
    Map<TopicPartition, List<Integer>> earlier = new LinkedHashMap<>();
    orders.keySet().forEach(each -> earlier.put(each, run.picture.of(each).replicas()));
    if (run.acts()) {
      run.rememberRepair();
    }
    run.state().order.rememberLists(earlier);
    run.state()
        .moved
        .remember(
            3,
            orders.entrySet().stream()
                .map(each -> Notes.Line.of(each.getKey(), Lists.ids(each.getValue())))
                .toList());
    reorder(orders, Purpose.REPAIR);
  }

  /** For each partition that needs another leader or another order. */
  Map<TopicPartition, List<Integer>> ordersFor(Map<TopicPartition, Step.Move> moves) {
    Map<TopicPartition, List<Integer>> orders = new LinkedHashMap<>();
    moves.forEach((partition, move) ->
        orderFor(partition, move).ifPresent(order -> orders.put(partition, order)));
    return orders;
  }

  /** Candidates in the ISR come first, and the leader stays if it may. */
  private Optional<List<Integer>> orderFor(TopicPartition partition, Step.Move move) {
    PartitionState now = run.picture.of(partition);
    boolean isPreferredRight =
        move.shortLogs().isEmpty() && move.candidates().contains(now.preferredLeader());
    // A preferred leader that is out of the ISR cannot take over.
    if (move.candidates().contains(now.leader())
        && (isPreferredRight || !now.isr().contains(now.preferredLeader()))) {
      return Optional.empty();
    }
    run.picture.checkNotReassigned(partition);
    if (!move.onlyFrom().isEmpty() && now.hasLeader() && !move.onlyFrom().contains(now.leader())) {
      throw new Stop(
          "broker %s leads %s, and was not compared. Compare again with that broker. If you cannot, add --cannot-answer, and the output of kafka-topics.sh --describe after --config."
              .formatted(now.leader(), partition));
    }
    Predicate<Integer> goesLast =
        each -> move.wrong().contains(each) || move.shortLogs().contains(each);
    Predicate<Integer> mayLead =
        goesLast.negate().and(move.candidates()::contains).and(now.isr()::contains);
    if (now.replicas().stream().noneMatch(mayLead)) {
      throw new Stop(
          "the ISR of %s is %s, and has none of the brokers %s that are to lead."
              .formatted(partition, Lists.ids(now.isr()), Lists.ids(move.candidates())));
    }
    List<Integer> order =
        now.replicas().stream()
            .sorted(
                Comparator.comparing(goesLast::test)
                    .thenComparing(mayLead.negate()::test)
                    .thenComparing(each -> !(mayLead.test(each) && each == now.leader())))
            .toList();
    return Optional.of(order)
        .filter(any -> !order.equals(now.replicas()) || now.preferredLeader() != now.leader());
  }

  /** Gives the replicas these orders, and elects the first of each. */
  void reorder(Map<TopicPartition, List<Integer>> orders, Purpose purpose) throws IOException {
    orders.forEach((partition, order) -> {
      PartitionState now = run.picture.of(partition);
      run.operator.say(
          "  %s: replicas %s, and broker %s %s"
              .formatted(
                  partition,
                  order.equals(now.replicas())
                      ? "still in the order " + Lists.ids(order)
                      : "in the order %s instead of %s"
                          .formatted(Lists.ids(order), Lists.ids(now.replicas())),
                  order.getFirst(),
                  order.getFirst() == now.leader()
                      ? "stays the leader"
                      : "leads instead of "
                          + (now.hasLeader() ? "broker " : "")
                          + now.leaderInWords()));
    });
    if (!run.acts()) {
      orders.forEach(run.picture::foresee);
      return;
    }
    reassign(orders, purpose);
    run.waits.until("the replicas have that order", () -> areAssigned(orders));
    run.changes.electPreferredLeaders(orders.keySet());
    run.waits.until("the first replica is the leader", () -> areLedByFirst(orders));
  }

  /** After a timeout or a broker's failure a second try can succeed, so only a refusal gives up. */
  void reassign(Map<TopicPartition, List<Integer>> lists, Purpose purpose) {
    if (purpose == Purpose.REPAIR) {
      for (int broker : lists.values().stream().flatMap(List::stream).distinct().toList()) {
        if (run.cluster().logDirs(broker).isEmpty()) {
          run.picture.look();
          throw new Stop(
              "broker %s is down, and has a replica of a partition in this step. Check it with logdiff start, start it, and run this again."
                  .formatted(broker));
        }
      }
    }
    try {
      run.changes.reassign(lists);
    } catch (ClusterFailure e) {
      Obstacles.checkNotCordoned(run, lists.values());
      throw purpose == Purpose.REPAIR && e.isRefusal() ? new Refused(e) : e;
    }
  }

  /**
   * Kafka takes a replica away only while all others are in the ISR
   * (PartitionReassignmentReplicas), so this is true too if one of them is not.
   */
  boolean areAssigned(Map<TopicPartition, List<Integer>> lists) {
    run.picture.look();
    return lists.entrySet().stream()
        .allMatch(wanted -> {
          PartitionState now = run.picture.of(wanted.getKey());
          return now.isBeingReassigned()
              ? !now.isr().containsAll(wanted.getValue())
              : now.replicas().equals(wanted.getValue());
        });
  }

  private boolean areLedByFirst(Map<TopicPartition, List<Integer>> orders) {
    run.picture.look();
    orders.forEach((partition, order) -> {
      if (!run.picture.of(partition).isr().contains(order.getFirst())) {
        throw new Stop(
            "broker %s was to lead %s, but has left the ISR. Run this again."
                .formatted(order.getFirst(), partition));
      }
    });
    return orders.entrySet().stream()
        .allMatch(each -> run.picture.of(each.getKey()).leader() == each.getValue().getFirst());
  }

  /**
   * Gives the replicas the order that they had before the first round. A partition that is not in
   * sync keeps its note, and stops the run after the others are restored.
   */
  void restore(Map<TopicPartition, List<Integer>> earlier, Purpose purpose) throws IOException {
    if (earlier.isEmpty()) {
      return;
    }
    run.picture.lookUntil(() -> run.picture.areAllInSync(earlier.keySet()));
    Map<TopicPartition, List<List<Integer>>> own =
        run.state().moved.lines().stream()
            .collect(
                Collectors.groupingBy(
                    Notes.Line::partition,
                    Collectors.mapping(line -> line.ids(2), Collectors.toList())));
    Set<TopicPartition> waiting = new LinkedHashSet<>();
    Map<TopicPartition, List<Integer>> orders = new LinkedHashMap<>();
    earlier.forEach((partition, order) -> {
      PartitionState now = run.picture.of(partition);
      if (!now.isWhollyInSync()) {
        waiting.add(partition);
      } else if (!isOwnOrder(now.replicas(), order, own.getOrDefault(partition, List.of()))) {
        run.operator.warn(
            "%s has moved from %s to %s meanwhile, and stays so."
                .formatted(partition, Lists.ids(order), Lists.ids(now.replicas())));
      } else if (!now.replicas().equals(order) || now.leader() != order.getFirst()) {
        orders.put(partition, order);
      }
    });
    if (!orders.isEmpty()) {
      reorder(orders, purpose);
    }
    for (Notes each : List.of(run.state().order, run.state().moved)) {
      each.forget(
          line -> earlier.containsKey(line.partition()) && !waiting.contains(line.partition()));
    }
    if (!waiting.isEmpty()) {
      run.picture.checkAllInSync(waiting);
      Map<TopicPartition, List<Integer>> rest = new LinkedHashMap<>(earlier);
      rest.keySet().retainAll(waiting);
      restore(rest, purpose);
    }
  }

  /** Earlier releases did not note the orders that they set, so any order may be theirs. */
  private static boolean isOwnOrder(
      List<Integer> present, List<Integer> earlier, List<List<Integer>> own) {
    return Lists.haveSameMembers(present, earlier)
        && (own.isEmpty() || own.contains(present) || present.equals(earlier));
  }
}
