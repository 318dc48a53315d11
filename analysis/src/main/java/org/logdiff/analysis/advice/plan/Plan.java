package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;

/**
 * What to do about all that one run has found. The only constructor hands the planner's steps to
 * {@link PlanReview}, so no plan exists without its saves.
 */
public final class Plan {
  public static final Plan NONE = of(List.of(), List.of());

  private final List<Step> draft;
  private final List<Assessment> examined;
  private final ClusterIsrs isrs;
  private final List<Step> steps;

  /**
   * @param precautions the saves and pauses that the review has put before the actions
   * @param actions to be done in order
   * @param alternatives each does instead, for the partitions that it names
   */
  public record Step(List<Action> precautions, List<Action> actions, List<Action> alternatives) {
    public Step {
      precautions = List.copyOf(precautions);
      actions = List.copyOf(actions);
      alternatives = List.copyOf(alternatives);
    }

    public Step(List<Action> actions, List<Action> alternatives) {
      this(List.of(), actions, alternatives);
    }

    public Phase phase() {
      return actions.get(0).phase();
    }

    /** The precautions, and then the actions. */
    public List<Action> inOrder() {
      return Stream.concat(precautions.stream(), actions.stream()).toList();
    }

    Stream<Action> withAlternatives() {
      return Stream.concat(inOrder().stream(), alternatives.stream());
    }
  }

  private Plan(List<Step> draft, List<Assessment> examined, ClusterIsrs isrs) {
    this.draft = List.copyOf(draft);
    this.examined = examined;
    this.isrs = isrs;
    steps = PlanReview.of(draft, examined, isrs);
  }

  /**
   * @param examined further partitions, which need no step but can be harmed by one
   */
  static Plan of(List<Step> draft, List<Assessment> examined) {
    return new Plan(draft, examined, ClusterIsrs.UNKNOWN);
  }

  /** The same steps, reviewed with all partitions of the run. */
  Plan beside(List<Assessment> all) {
    return all.equals(examined) ? this : new Plan(draft, all, isrs);
  }

  /** The same steps, with the partitions that each stop of a broker harms. */
  Plan knowing(ClusterIsrs known) {
    return new Plan(draft, examined, known);
  }

  /** The planner's steps, from which a larger plan can be made. */
  List<Step> draft() {
    return draft;
  }

  /** In order; empty if nothing is to be done. */
  public List<Step> steps() {
    return steps;
  }

  /** With the precautions, and without the alternatives. */
  public List<Action> actions() {
    return steps.stream().flatMap(step -> step.inOrder().stream()).toList();
  }

  public List<Action> actionsAndAlternatives() {
    return steps.stream().flatMap(Step::withAlternatives).toList();
  }

  /** Of the partitions that it is about. */
  public List<Assessment> assessments() {
    return actions().stream()
        .flatMap(action -> action.targets().stream())
        .map(Target::assessment)
        .distinct()
        .toList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Plan plan && steps.equals(plan.steps);
  }

  @Override
  public int hashCode() {
    return steps.hashCode();
  }

  @Override
  public String toString() {
    return steps.toString();
  }
}
