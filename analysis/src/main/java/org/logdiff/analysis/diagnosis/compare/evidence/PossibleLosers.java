package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** The sets of nodes that can lack a record after some events. At first, no node lacks it. */
final class PossibleLosers {
  /** Every set of brokers is followed, so the work doubles with each. */
  static final int MOST_NODES = 10;

  private final List<Integer> nodes;
  private final Set<Integer> masks = new HashSet<>(Set.of(0));

  PossibleLosers(List<Integer> nodes) {
    this.nodes = nodes;
  }

  void mayLose(int node) {
    int loser = bit(node);
    widen(mask -> mask | loser);
  }

  /** A node that is rebuilt lacks the record if the leader does. No leader changes nothing. */
  void mayCopy(int node, int leader) {
    int source = bit(leader);
    int copy = bit(node);
    if (source != 0) {
      widen(mask -> (mask & source) == 0 ? mask & ~copy : mask | copy);
    }
  }

  void addEverySet() {
    IntStream.range(0, 1 << nodes.size()).forEach(masks::add);
  }

  boolean allowsAnyLoss() {
    return masks.size() > 1;
  }

  /** Whether it can be that some nodes lack the record and others do not. */
  boolean allows(Collection<Integer> lacking, Collection<Integer> having) {
    int lack = maskOf(lacking);
    int have = maskOf(having);
    return masks.stream().anyMatch(mask -> (mask & lack) == lack && (mask & have) == 0);
  }

  private void widen(IntUnaryOperator change) {
    List.copyOf(masks).forEach(mask -> masks.add(change.applyAsInt(mask)));
  }

  private int maskOf(Collection<Integer> some) {
    return some.stream().mapToInt(this::bit).reduce(0, (a, b) -> a | b);
  }

  private int bit(int node) {
    return nodes.contains(node) ? 1 << nodes.indexOf(node) : 0;
  }
}
