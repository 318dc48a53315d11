package org.logdiff.analysis.command.start;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Election;

/**
 * Searches an order of starts in which no coordinator can end a transaction while one of that
 * transaction's partitions has no leader. The controller elects in all partitions at once when it
 * unfences a broker, so one start may bring back both.
 */
final class MarkerSafeOrder {
  /** Beyond so many sets of started brokers, the search gives up. */
  private static final int MOST_SETS = 2000;

  private final IntPredicate wasShutdownClean;
  private final Set<Set<Integer>> tried = new HashSet<>();

  /**
   * An open transaction in one partition.
   *
   * @param coordinators the partitions of {@code __transaction_state} that may have the transaction
   * @param isDecided whether the coordinator sends the markers without a further entry
   */
  record Open(Election partition, List<Election> coordinators, boolean isDecided) {
    /** A Prepare entry needs min.insync.replicas, which the running replicas soon reach. */
    boolean mayLoseMarker() {
      return !partition.hasLeader()
          && coordinators.stream()
              .anyMatch(each ->
                  each.hasLeader()
                      && (isDecided || each.running().size() >= each.rules().minIsrForWrites()));
    }

    /** Whether the brokers that give the partition no leader suffice for the coordinator. */
    boolean mayLoseMarkerInSomeOrder(IntPredicate wasShutdownClean) {
      // Unclean starts can end a partition's wait together, so each broker is left out in turn.
      return partition.stopped().stream()
              .anyMatch(last -> mayLoseMarkerWithout(last, wasShutdownClean))
          || mayLoseMarker();
    }

    private boolean mayLoseMarkerWithout(int last, IntPredicate wasShutdownClean) {
      Open worst = this;
      for (int node :
          coordinators.stream().flatMap(each -> each.stopped().stream()).distinct().toList()) {
        Open next = worst.afterStart(node, wasShutdownClean.test(node));
        if (node != last && !next.partition.hasLeader()) {
          worst = next;
        }
      }
      return worst.mayLoseMarker();
    }

    Open afterStart(int node, boolean wasClean) {
      return new Open(
          after(partition, node, wasClean),
          coordinators.stream().map(each -> after(each, node, wasClean)).toList(),
          isDecided);
    }

    private static Election after(Election state, int node, boolean wasClean) {
      return state.stopped().contains(node) ? state.afterStart(node, wasClean) : state;
    }
  }

  private MarkerSafeOrder(IntPredicate wasShutdownClean) {
    this.wasShutdownClean = wasShutdownClean;
  }

  /** The brokers to start before all others; empty if no order was found. */
  static Optional<List<Integer>> of(List<Open> open, IntPredicate wasShutdownClean) {
    return new MarkerSafeOrder(wasShutdownClean)
        .after(List.of(), open.stream().distinct().toList());
  }

  private Optional<List<Integer>> after(List<Integer> started, List<Open> open) {
    List<Open> waiting = open.stream().filter(each -> !each.partition.hasLeader()).toList();
    if (waiting.isEmpty()) {
      return Optional.of(started);
    }
    if (tried.size() >= MOST_SETS || !tried.add(Set.copyOf(started))) {
      return Optional.empty();
    }
    for (int node : mostNeededFirst(waiting)) {
      List<Open> next =
          waiting.stream().map(each -> each.afterStart(node, wasShutdownClean.test(node))).toList();
      // Where the coordinator runs already, only speed helps.
      if (IntStream.range(0, next.size())
          .noneMatch(i -> next.get(i).mayLoseMarker() && !waiting.get(i).mayLoseMarker())) {
        Optional<List<Integer>> order =
            after(Stream.concat(started.stream(), Stream.of(node)).toList(), next);
        if (order.isPresent()) {
          return order;
        }
      }
    }
    return Optional.empty();
  }

  /** The brokers that the partitions wait for. The order never relies on an unclean election. */
  private static List<Integer> mostNeededFirst(List<Open> waiting) {
    Map<Integer, Integer> needed = new TreeMap<>();
    for (Open each : waiting) {
      Election state = each.partition;
      state.stopped().stream()
          .filter(node ->
              state.isr().contains(node)
                  || state.elr().contains(node)
                  || node == state.lastKnownLeader())
          .forEach(node -> needed.merge(node, 1, Integer::sum));
    }
    return needed.keySet().stream().sorted(Comparator.comparing(needed::get).reversed()).toList();
  }
}
