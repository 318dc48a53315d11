package org.logdiff.analysis.advice.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;

/**
 * The finished answer of a command: its report, the assessment of each partition, and the plan.
 * Renderers receive a result, and decide nothing themselves. {@link Results} makes it.
 *
 * @param <R> the command's report
 */
public final class Result<R> {
  private final R report;
  private final List<PartitionResult> partitions;
  private final Map<String, PartitionResult> byName = new HashMap<>();
  private final List<PartitionResult> planned;
  private final List<PartitionFacts> ofStarts;
  private final Plan plan;
  private final ClusterIsrs isrs;
  private final List<PartitionResult> firstPlanned;

  Result(
      R report,
      List<PartitionResult> partitions,
      List<PartitionResult> planned,
      List<PartitionFacts> ofStarts,
      Plan plan) {
    this(report, partitions, planned, ofStarts, plan, ClusterIsrs.UNKNOWN, partitions);
  }

  private Result(
      R report,
      List<PartitionResult> partitions,
      List<PartitionResult> planned,
      List<PartitionFacts> ofStarts,
      Plan plan,
      ClusterIsrs isrs,
      List<PartitionResult> firstPlanned) {
    this.firstPlanned = List.copyOf(firstPlanned);
    this.isrs = isrs;
    this.report = report;
    this.partitions = List.copyOf(partitions);
    this.planned = List.copyOf(planned);
    this.ofStarts = List.copyOf(ofStarts);
    this.plan = plan.beside(partitions.stream().map(PartitionResult::assessment).toList());
    for (PartitionResult partition : partitions) {
      byName.putIfAbsent(partition.assessment().partition(), partition);
    }
  }

  public R report() {
    return report;
  }

  /** The one plan for all partitions. */
  public Plan plan() {
    return plan;
  }

  /** A command that examines each replica by itself has one element for each replica. */
  public List<PartitionResult> partitions() {
    return partitions;
  }

  /**
   * The result of a partition that the report has.
   *
   * @param name as in {@code foo-0}
   */
  public PartitionResult partition(String name) {
    return Objects.requireNonNull(byName.get(name), name);
  }

  /**
   * What goes wrong in other partitions when the brokers of the plan start. These findings add
   * steps to the plan, and do not count for the verdict.
   */
  public List<PartitionFacts> ofStarts() {
    return ofStarts;
  }

  /**
   * The partitions as they were planned when their findings were made. A finding's remedy is read
   * from these, so it does not depend on {@code --known} or on a state file.
   */
  public List<PartitionResult> firstPlanned() {
    return firstPlanned;
  }

  /** The same result, whose findings were made with these partitions. */
  public Result<R> withFirstPlanned(List<PartitionResult> first) {
    return new Result<>(report, partitions, planned, ofStarts, plan, isrs, first);
  }

  /** The partitions from which the plan was merged. */
  List<PartitionResult> planned() {
    return planned;
  }

  ClusterIsrs isrs() {
    return isrs;
  }

  /** See {@link PlannedStops}. */
  Result<R> knowing(ClusterIsrs known) {
    return known.equals(isrs)
        ? this
        : new Result<>(
            report, partitions, planned, ofStarts, plan.knowing(known), known, firstPlanned);
  }
}
