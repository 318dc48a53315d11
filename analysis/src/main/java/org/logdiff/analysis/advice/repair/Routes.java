package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The route of each partition, from the replicas that already serve what was decided. */
public final class Routes {
  private static final class Tally {
    final Set<Integer> brokers = new TreeSet<>();
    final Set<Integer> differing = new HashSet<>();
    boolean needsAnswer;
  }

  private final Decisions decisions;
  private final Map<String, Tally> tallies = new HashMap<>();
  private final Map<String, Route> routes = new HashMap<>();

  Routes(Decisions decisions, Predicate<SavedKey> isSuperseded) throws IOException {
    this.decisions = decisions;
    decisions.scope().keySet().forEach(name -> tallies.put(name, new Tally()));
    decisions.forEach(key -> {
      Tally tally = tallies.get(key.partitionName());
      key.versions().forEach(each -> tally.brokers.add(each.nodeId()));
      if (!isSuperseded.test(key)) {
        add(key, tally);
      }
    });
    decisions
        .scope()
        .forEach((name, partition) -> {
          if (!tallies.get(name).needsAnswer) {
            partition.plan().ifPresent(plan -> routes.put(name, route(partition, plan)));
          }
        });
  }

  private void add(SavedKey key, Tally tally) {
    Ruling ruling = decisions.of(key);
    tally.needsAnswer |= needsAnswer(key, ruling);
    ruling
        .decision()
        .ifPresent(decision ->
            key.versions().stream()
                .filter(each -> !each.isOpen() && !key.decisionFor(each).equals(decision))
                .forEach(each -> tally.differing.add(each.nodeId())));
  }

  /** Correct replicas can differ in a key, as after retention. That is no reason for a question. */
  boolean needsAnswer(SavedKey key, Ruling ruling) {
    ScopedPartition partition = decisions.partitionOf(key);
    return ruling.decision().isEmpty()
        && (ruling.ground() != Ruling.Ground.NO_ANSWER
            || (partition.correct().isEmpty() && partition.acceptance().isEmpty()));
  }

  private Route route(ScopedPartition partition, RepairScope plan) {
    Tally tally = tallies.get(partition.name());
    if (partition.begun().isPresent()) {
      Route begun = partition.begun().get();
      boolean writes = !begun.rebuilt().containsAll(tally.differing);
      return new Route(
          begun.sources(), begun.rebuilt(), writes, writes && partition.isOfFramework());
    }
    Set<Integer> all = new TreeSet<>(tally.brokers.isEmpty() ? plan.sources() : tally.brokers);
    all.addAll(plan.mustRebuild());
    if (isAsProven(partition)) {
      all.removeAll(partition.correct());
      return new Route(partition.correct(), all, false, false);
    }
    return plan.route(tally.brokers.isEmpty() ? all : serving(partition), all);
  }

  /** Empty while a key of the partition needs an answer. */
  public Optional<Route> of(ScopedPartition partition) {
    return Optional.ofNullable(routes.get(partition.name()));
  }

  /** Whether no answer has refuted the plan's proof, so that the plan's own steps stand. */
  public boolean isAsProven(ScopedPartition partition) {
    return !partition.correct().isEmpty()
        && Collections.disjoint(partition.correct(), tallies.get(partition.name()).differing);
  }

  /** Whether the printed steps would rebuild from a replica that the answers show to be wrong. */
  public boolean refutePrintedRebuild(ScopedPartition partition) {
    Set<Integer> differing = tallies.get(partition.name()).differing;
    return partition
        .plan()
        .filter(plan -> plan.onlyRebuilds() && !Collections.disjoint(plan.sources(), differing))
        .isPresent();
  }

  public boolean isDecided(ScopedPartition partition) {
    return !tallies.get(partition.name()).needsAnswer;
  }

  /** The brokers that had every key as it is decided. None if a replica's broker is not known. */
  public Set<Integer> serving(ScopedPartition partition) {
    Tally tally = tallies.get(partition.name());
    Set<Integer> serving = new TreeSet<>(tally.brokers);
    serving.removeIf(id -> tally.differing.contains(id) || tally.brokers.contains(SavedKey.NONE));
    return serving;
  }
}
