package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;

/** The steps of a plan while {@link PlanReview} adds to them. */
final class ReviewedSteps {
  private final List<Plan.Step> steps;

  ReviewedSteps(List<Plan.Step> draft) {
    steps = new ArrayList<>(draft);
  }

  List<Plan.Step> toList() {
    return List.copyOf(steps);
  }

  int size() {
    return steps.size();
  }

  Plan.Step get(int index) {
    return steps.get(index);
  }

  /** The index of the first such step, or the number of steps. */
  int first(Predicate<Plan.Step> which) {
    return (int) steps.stream().takeWhile(which.negate()).count();
  }

  int first(Stake stake) {
    return first(step -> step.withAlternatives().anyMatch(action -> !stake.in(action).isEmpty()));
  }

  List<Target> targets(Stake stake) {
    return steps.stream()
        .flatMap(Plan.Step::withAlternatives)
        .flatMap(action -> stake.in(action).stream())
        .toList();
  }

  List<Target> targets(Predicate<Action> which) {
    return targetsUpTo(size(), which);
  }

  /** Of the steps up to and including one. */
  List<Target> targetsUpTo(int index, Predicate<Action> which) {
    return steps.stream()
        .limit(index + 1L)
        .flatMap(step -> step.inOrder().stream())
        .filter(which)
        .flatMap(action -> action.targets().stream())
        .toList();
  }

  /** Makes an action a precaution of a step, so that it takes no line of the first screen. */
  void addPrecaution(int index, ActionType type, Broker broker, List<Target> targets) {
    if (!targets.isEmpty()) {
      Plan.Step step = steps.get(index);
      List<Action> precautions = new ArrayList<>(step.precautions());
      // A script leaves the steps for applications to their owners, and so their saves too.
      Phase phase = step.phase() == Phase.APPLICATIONS ? step.phase() : type.phase();
      precautions.add(new Action(type, phase, broker, joined(targets)).asPrecaution());
      precautions.sort(
          Comparator.comparing(NeededStarts::takesBrokersForRunning)); // the saves come first
      steps.set(index, new Plan.Step(precautions, step.actions(), step.alternatives()));
    }
  }

  /**
   * Adds a step before another one, or joins that step if the actions of its phase make one step.
   */
  void add(int index, ActionType type, Phase phase, List<Target> targets) {
    if (targets.isEmpty()) {
      return;
    }
    if (index == size() || steps.get(index).phase() != phase || !phase.isOneStep()) {
      steps.add(
          index, new Plan.Step(List.of(new Action(type, phase, null, joined(targets))), List.of()));
      return;
    }
    Plan.Step step = steps.get(index);
    List<Target> all = new ArrayList<>();
    List<Action> actions = new ArrayList<>();
    for (Action action : step.actions()) {
      if (action.type() == type) {
        all.addAll(action.targets());
      } else {
        actions.add(action);
      }
    }
    all.addAll(targets);
    actions.add(new Action(type, phase, null, joined(all)));
    actions.sort(Comparator.comparing(action -> (ClusterAction) action.type()));
    steps.set(index, new Plan.Step(step.precautions(), actions, step.alternatives()));
  }

  /** Adds a precondition to some targets of all actions of a type. */
  void require(ActionType type, Predicate<Target> which, Precondition check) {
    UnaryOperator<Target> checked = each -> which.test(each) ? each.alsoRequiring(check) : each;
    UnaryOperator<Action> changed =
        each ->
            each.type() == type ? each.only(each.targets().stream().map(checked).toList()) : each;
    steps.replaceAll(step ->
        new Plan.Step(
            step.precautions(),
            step.actions().stream().map(changed).toList(),
            step.alternatives()));
  }

  /** Takes all actions of a type out of the steps after one, and returns their targets. */
  List<Target> takeAfter(int index, ActionType type) {
    List<Target> taken = new ArrayList<>();
    for (int i = index + 1; i < size(); i++) {
      Plan.Step step = steps.get(i);
      step.actions().stream()
          .filter(each -> each.type() == type)
          .forEach(each -> taken.addAll(each.targets()));
      steps.set(
          i,
          new Plan.Step(
              step.precautions(),
              step.actions().stream().filter(each -> each.type() != type).toList(),
              step.alternatives()));
    }
    steps.removeIf(step -> step.actions().isEmpty());
    return taken;
  }

  /** One target for each partition of the result. */
  private static List<Target> joined(List<Target> targets) {
    Map<Assessment, Target> byPartition = new LinkedHashMap<>();
    targets.forEach(target -> byPartition.merge(target.assessment(), target, Target::and));
    return List.copyOf(byPartition.values());
  }
}
