package org.logdiff.analysis.advice.repair;

import java.util.Optional;
import java.util.Set;

/**
 * A partition on which a script works.
 *
 * @param comparedOffset the records below this offset are older than any answer of the owners
 * @param correct the brokers that the plan has proven correct
 * @param partitionCount of the topic today; 0 if it is not known
 * @param plan empty if the saved file is not that of the script's plan
 * @param begun the route that an earlier run has taken. It stays, because the saved file no longer
 *     shows what the replicas have.
 * @param acceptance the answer that accepted all that the sources have, if there was one; or who
 *     has chosen the {@link ListedDeletions}
 * @param partitionsAtCreation of the topic; 0 if it is not known
 */
public record ScopedPartition(
    String topic,
    int partition,
    long comparedOffset,
    Set<Integer> correct,
    int leader,
    int partitionCount,
    Optional<RepairScope> plan,
    Optional<Route> begun,
    Optional<Ruling.Ground> acceptance,
    int partitionsAtCreation) {
  /** Without the topic's history. */
  public ScopedPartition(
      String topic,
      int partition,
      long comparedOffset,
      Set<Integer> correct,
      int leader,
      int partitionCount,
      Optional<RepairScope> plan,
      Optional<Route> begun,
      Optional<Ruling.Ground> acceptance) {
    this(
        topic,
        partition,
        comparedOffset,
        correct,
        leader,
        partitionCount,
        plan,
        begun,
        acceptance,
        0);
  }

  public String name() {
    return topic + "-" + partition;
  }

  public boolean isOfFramework() {
    return plan.flatMap(RepairScope::application).isPresent();
  }

  boolean hasListedDeletions() {
    return acceptance
        .filter(
            Set.of(Ruling.Ground.COMPARISON, Ruling.Ground.STATEMENT, Ruling.Ground.CANDIDATES)
                ::contains)
        .isPresent();
  }

  Set<Integer> sources() {
    return begun.map(Route::sources).or(() -> plan.map(RepairScope::sources)).orElse(correct);
  }

  RepairScope.Basis basis() {
    return plan.map(RepairScope::basis).orElse(RepairScope.Basis.PER_KEY);
  }
}
