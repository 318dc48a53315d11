package org.logdiff.analysis.advice.plan;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.format.disk.EvidenceView;

/** Adds to each step that stops a broker the partitions that the stop harms. */
public final class PlannedStops {
  private final ClusterIsrs isrs;

  /** The node ids of the brokers that earlier steps have stopped, and not started again. */
  private final Set<Integer> down = new HashSet<>();

  private PlannedStops(ClusterIsrs isrs) {
    this.isrs = isrs;
  }

  /**
   * @param isrs is asked only if the plan stops a broker
   */
  public static <R> Result<R> addedTo(Result<R> result, Supplier<ClusterIsrs> isrs) {
    return hasStop(result.plan()) ? result.knowing(isrs.get()) : result;
  }

  /** The same for a plan that is part of a report. */
  public static Plan addedTo(
      EvidenceView view, Plan plan, List<List<Path>> directories, GivenConfig given) {
    return hasStop(plan) ? plan.knowing(ClusterIsrs.read(view, directories, given)) : plan;
  }

  /** The last part of {@link PlanReview}. */
  static List<Plan.Step> addedTo(List<Plan.Step> reviewed, ClusterIsrs isrs) {
    PlannedStops stops = new PlannedStops(isrs);
    List<Plan.Step> steps = new ArrayList<>();
    for (Plan.Step step : reviewed) {
      List<Action> alternatives = step.alternatives().stream().map(stops::withHarm).toList();
      List<Action> actions = new ArrayList<>();
      for (Action action : step.actions()) {
        actions.add(stops.withHarm(action));
        action.operations().forEach(stops::apply);
      }
      steps.add(new Plan.Step(step.precautions(), actions, alternatives));
    }
    return List.copyOf(steps);
  }

  private static boolean hasStop(Plan plan) {
    return plan.actionsAndAlternatives().stream().anyMatch(action -> action.stop().isPresent());
  }

  private Action withHarm(Action action) {
    return action
        .stop()
        .map(
            own -> action.with(Stop.of(Stream.concat(down.stream(), own.nodeIds().stream()), isrs)))
        .orElse(action);
  }

  private void apply(Operation operation) {
    List<Integer> nodeIds = operation.nodes().brokers().stream().map(Broker::nodeId).toList();
    switch (operation.type()) {
      case STOP -> down.addAll(nodeIds);
      case START, START_IN_ORDER, START_WHEN_SAFE ->
          down.removeIf(node -> nodeIds.isEmpty() || nodeIds.contains(node));
      default -> {}
    }
  }
}
