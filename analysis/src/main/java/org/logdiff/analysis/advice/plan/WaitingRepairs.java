package org.logdiff.analysis.advice.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Row "waits for another partition" of docs/reference/plan.md. It compares what the partitions need
 * with what the plan has, so no repair leaves a plan without a word, whichever rule has removed it.
 */
final class WaitingRepairs {
  private static final Set<ActionType> STARTS =
      Set.of(ClusterAction.START_BROKER, ClusterAction.CATCH_UP);

  private final List<Action> needed;
  private final List<Action> planned;
  private final Set<List<Object>> kept = new HashSet<>();

  /** The partitions of which a step says itself that their repair is left to another run. */
  private final Set<String> asked;

  private WaitingRepairs(List<Action> needed, List<Action> planned) {
    this.needed = needed;
    this.planned = planned;
    planned.forEach(action -> action.targets().forEach(each -> kept.add(key(action, each))));
    asked = partitions(planned, action -> action.phase().needsAnotherRun());
    planned.stream()
        .filter(action -> action.type() == ClusterAction.MOVE_LEADERSHIP)
        .flatMap(action -> action.targets(Provision.MOVE_AFTER_REPAIR).stream())
        .forEach(target -> asked.add(target.partition()));
  }

  /**
   * The step that names the partitions whose repair the plan lacks; empty if it lacks none.
   *
   * @param needed each for one partition
   * @param planned merged over all partitions
   */
  static List<Action> of(List<Action> needed, List<Action> planned) {
    return new WaitingRepairs(needed, planned).step();
  }

  private List<Action> step() {
    List<Action> missing = needed.stream().filter(this::isRepair).filter(this::isMissing).toList();
    if (missing.isEmpty()) {
      return List.of();
    }
    Set<String> named = new HashSet<>();
    List<Target> targets =
        missing.stream()
            .map(action -> action.targets().get(0))
            .filter(target -> named.add(target.partition()))
            .map(target -> Target.of(target.assessment(), target.findings()))
            .toList();
    Note type = Note.REPAIR_WITH_NEXT_PLAN;
    return List.of(
        new Action(type, type.phase(), null, targets).awaiting(asked.stream().sorted().toList()));
  }

  /** A wider ISR only serves a rebuild. */
  private boolean isRepair(Action action) {
    return action.type().effect() != ActionType.Effect.NONE
        && action.type() != ClusterAction.WIDEN_ISR
        && action.phase().compareTo(Phase.REPAIR_FILES) >= 0
        && action.phase().compareTo(Phase.FINISH) < 0;
  }

  private boolean isMissing(Action repair) {
    Target target = repair.targets().get(0);
    return !kept.contains(key(repair, target))
        && !asked.contains(target.partition())
        && !(STARTS.contains(repair.type())
            && planned.stream().anyMatch(each -> starts(each, repair)));
  }

  /** A broker starts with all its partitions, and the rebuild of a stopped one ends with that. */
  private static boolean starts(Action planned, Action start) {
    return (STARTS.contains(planned.type())
            || planned.type() == ClusterAction.REBUILD_BY_REASSIGNMENT)
        && start.broker().isSame(planned.broker());
  }

  private static List<Object> key(Action action, Target target) {
    return List.of(
        action.type(), target.partition(), action.broker() == null ? "" : action.broker().name());
  }

  private static Set<String> partitions(List<Action> actions, Predicate<Action> which) {
    return actions.stream()
        .filter(which)
        .flatMap(action -> action.targets().stream())
        .map(Target::partition)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
