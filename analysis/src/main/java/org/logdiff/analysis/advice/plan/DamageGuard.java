package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;

/**
 * Keeps a plan that frees a disk from hastening compaction or retention of a topic that has damage.
 * The cleaner can give a damaged batch a valid checksum, and retention deletes its intact copies
 * too. Damage that was not read is left to {@link Precondition#NO_DAMAGED_BATCH}.
 */
final class DamageGuard {
  private DamageGuard() {}

  /** The pause precedes the other steps, because some of those wake the cleaner for all topics. */
  static List<Plan.Step> appliedTo(List<Plan.Step> draft) {
    List<Action> planned = draft.stream().flatMap(step -> step.actions().stream()).toList();
    List<Assessment> damaged =
        planned.stream()
            .filter(action -> action.type() == SpaceAction.CHECK_DAMAGE)
            .flatMap(action -> action.assessments().stream())
            .toList();
    if (damaged.isEmpty()) {
      return draft;
    }
    Set<String> topics = damaged.stream().map(Assessment::topic).collect(Collectors.toSet());
    List<Action> actions = new ArrayList<>();
    for (Action action : planned) {
      List<Target> allowed =
          action.targets().stream()
              .filter(target ->
                  !hastens(action.type()) || !topics.contains(target.assessment().topic()))
              .toList();
      if (!allowed.isEmpty()) {
        actions.add(action.only(allowed));
      }
    }
    List<Assessment> unpaused =
        damaged.stream().filter(each -> !each.isCompactionPaused()).toList();
    if (!unpaused.isEmpty()) {
      actions.add(
          actions.get(0).phase() == Phase.KEEP_STOPPED ? 1 : 0,
          action(ClusterAction.PAUSE_COMPACTION, unpaused));
      actions.add(action(ClusterAction.RESUME_COMPACTION, unpaused));
    }
    return actions.stream().map(action -> new Plan.Step(List.of(action), List.of())).toList();
  }

  private static boolean hastens(ActionType type) {
    return type.preconditions().contains(Precondition.NO_DAMAGED_BATCH)
        || type == Note.CHECK_CLEANER
        || type == Note.RAISE_MAX_MESSAGE_BYTES;
  }

  private static Action action(ClusterAction type, List<Assessment> partitions) {
    return new Action(
        type,
        type.phase(),
        null,
        partitions.stream()
            .map(each ->
                new Target(each, null, List.of(), List.of(), List.of(), type.preconditions()))
            .toList());
  }
}
