package org.logdiff.analysis.compare.evidence;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.logdiff.analysis.witness.PartitionEvent;

/**
 * Which brokers can have missed one tombstone or marker, by the ISR changes in the metadata. It
 * stays for {@code delete.retention.ms}, so a replica misses it only if it is out of the ISR for
 * that long. In an absence of any length it may have been rebuilt from the leader, which the
 * metadata does not always show.
 */
final class IsrHistory {
  /** Every set of brokers is followed, so the work doubles with each. */
  private static final int MOST_NODES = 10;

  private final List<PartitionEvent> events;
  private final List<Integer> nodes;
  private final Map<Absences, Set<Integer>> answers = new HashMap<>();

  /**
   * The absences in which it can have been missed.
   *
   * @param firstEvent they end with this one of the events, or a later one
   * @param lastEvent they begin with this one, or an earlier one
   */
  record Absences(int firstEvent, int lastEvent, Length length) {}

  /**
   * Tells whether something can have been lost in an absence. Answers are remembered for each
   * instance.
   */
  interface Length {
    /**
     * @param left the index of the event with which the node left the ISR
     * @param back that of the event with which it was back, or the number of events
     */
    boolean isEnough(int node, int left, int back);
  }

  IsrHistory(List<PartitionEvent> events) {
    this.events = events;
    nodes = events.stream().flatMap(event -> event.replicas().stream()).distinct().toList();
  }

  /** Whether it can be that some nodes lack it now and others do not. */
  boolean allows(Absences absences, Collection<Integer> lacking, Collection<Integer> having) {
    if (nodes.size() > MOST_NODES) {
      return true;
    }
    int lack = mask(lacking);
    int have = mask(having);
    return answers.computeIfAbsent(absences, this::follow).stream()
        .anyMatch(state -> (state & lack) == lack && (state & have) == 0);
  }

  /** The sets of nodes that can lack it in the end, as masks. */
  private Set<Integer> follow(Absences absences) {
    Set<Integer> states = new HashSet<>(Set.of(0));
    Map<Integer, Integer> outSince = new HashMap<>();
    for (int i = 0; i < events.size(); i++) {
      PartitionEvent event = events.get(i);
      for (int node : nodes) {
        if (event.isOutOfSync(node)) {
          outSince.putIfAbsent(node, i);
        } else if (outSince.containsKey(node) && counts(absences, node, outSince.remove(node), i)) {
          widen(states, state -> state | bit(node));
        }
      }
      int leader = bit(event.leader());
      for (int node : leader == 0 ? Set.<Integer>of() : outSince.keySet()) {
        widen(states, state -> (state & leader) == 0 ? state & ~bit(node) : state | bit(node));
      }
    }
    outSince.forEach(
        (node, left) -> {
          if (left <= absences.lastEvent && absences.length.isEnough(node, left, events.size())) {
            widen(states, state -> state | bit(node));
          }
        });
    return states;
  }

  private boolean counts(Absences absences, int node, int left, int back) {
    return back >= absences.firstEvent
        && (events.get(left).kind() == PartitionEvent.Kind.SNAPSHOT
            || (left <= absences.lastEvent && absences.length.isEnough(node, left, back)));
  }

  private static void widen(Set<Integer> states, IntUnaryOperator change) {
    List.copyOf(states).forEach(state -> states.add(change.applyAsInt(state)));
  }

  private int mask(Collection<Integer> some) {
    return some.stream().mapToInt(this::bit).reduce(0, (a, b) -> a | b);
  }

  private int bit(int node) {
    return nodes.contains(node) ? 1 << nodes.indexOf(node) : 0;
  }
}
