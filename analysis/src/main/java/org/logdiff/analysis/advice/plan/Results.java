package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;

/** Makes the result of a run from the results of its partitions. */
public final class Results {
  private Results() {}

  /** A result whose plan is for all its partitions. */
  public static <R> Result<R> of(R report, List<PartitionResult> partitions) {
    return of(report, partitions, partitions);
  }

  /**
   * @param planned the partitions that have a say in the plan
   */
  public static <R> Result<R> of(
      R report, List<PartitionResult> partitions, List<PartitionResult> planned) {
    return new Result<>(report, partitions, planned, List.of(), Planner.of(planned));
  }

  /**
   * Adds the steps that other partitions need before the brokers of the plan start.
   *
   * @param result has no such steps yet
   */
  public static <R> Result<R> withStarts(Result<R> result, List<PartitionFacts> ofStarts) {
    return ofStarts.isEmpty()
        ? result
        : new Result<>(
                result.report(),
                result.partitions(),
                result.planned(),
                ofStarts,
                WholeBrokerPlanner.of(result.plan(), result.planned(), ofStarts))
            .withFirstPlanned(result.firstPlanned());
  }

  /**
   * The result for another form of a report, such as one without its known findings. If nothing has
   * changed, the earlier result is returned, and nothing is assessed again.
   *
   * @param resultOf the command's way from a report to its result
   */
  public static <R> Result<R> revised(
      Result<R> earlier, R report, List<PartitionFacts> ofStarts, Function<R, Result<R>> resultOf) {
    return Objects.equals(report, earlier.report()) && ofStarts.equals(earlier.ofStarts())
        ? earlier
        : withStarts(resultOf.apply(report), ofStarts)
            .knowing(earlier.isrs())
            .withFirstPlanned(earlier.firstPlanned());
  }

  /**
   * The result for the redacted form of a report. It keeps no partition of the plain result,
   * because their sentences have the hidden names.
   */
  public static <R> Result<R> redacted(
      Result<R> plain, R report, List<PartitionFacts> ofStarts, Function<R, Result<R>> resultOf) {
    return withStarts(resultOf.apply(report), ofStarts).knowing(plain.isrs());
  }

  /**
   * The result for a part of a report. The assessments and the plan remain those of the whole
   * report, because a finding that is left out can still make a step unsafe.
   */
  public static <R> Result<R> excerpt(Result<R> whole, R part) {
    return new Result<>(part, whole.partitions(), whole.planned(), whole.ofStarts(), whole.plan())
        .withFirstPlanned(whole.firstPlanned());
  }

  /**
   * As {@link #revised(Result, Object, List, Function)}, if the findings of the starts stay as they
   * are.
   */
  public static <R> Result<R> revised(
      Result<R> earlier, R report, Function<R, Result<R>> resultOf) {
    return revised(earlier, report, earlier.ofStarts(), resultOf);
  }
}
