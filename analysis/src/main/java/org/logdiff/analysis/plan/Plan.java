package org.logdiff.analysis.plan;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Assessment;

/**
 * What to do about all that one run has found.
 *
 * @param steps in order; empty if nothing is to be done
 */
public record Plan(List<Step> steps) {
  public static final Plan NONE = new Plan(List.of());

  public Plan {
    steps = List.copyOf(steps);
  }

  /**
   * @param actions to be done in order
   * @param alternatives each does instead, for the partitions that it names
   */
  public record Step(List<Action> actions, List<Action> alternatives) {
    public Step {
      actions = List.copyOf(actions);
      alternatives = List.copyOf(alternatives);
    }

    public Phase phase() {
      return actions.get(0).phase();
    }
  }

  /** Without the alternatives. */
  public List<Action> actions() {
    return steps.stream().flatMap(step -> step.actions().stream()).toList();
  }

  public List<Action> actionsAndAlternatives() {
    return steps.stream()
        .flatMap(step -> Stream.concat(step.actions().stream(), step.alternatives().stream()))
        .toList();
  }

  /** Of the partitions that it is about. */
  public List<Assessment> assessments() {
    return actions().stream()
        .flatMap(action -> action.targets().stream())
        .map(Target::assessment)
        .distinct()
        .toList();
  }
}
