package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.UnseenReplicas;

/**
 * Rows "replica not given" and "leader not given" of docs/reference/plan.md. A replica that was not
 * given may be correct, or may confirm what only one compared replica shows. The repair is then a
 * rebuild that needs no decision. So the plan asks for that replica before it asks anybody else,
 * before it gives up any record, and before it copies a source that nothing confirms. A rebuild
 * copies the leader, so it always waits for a leader that was not compared.
 */
final class UnseenReplicaSteps {
  private UnseenReplicaSteps() {}

  /**
   * {@link UntilAnswered} then holds the repair back, with all that depends on it in other
   * partitions.
   */
  static List<Action> addedTo(List<Action> actions, Assessment partition) {
    UnseenReplicas unseen = partition.unseen();
    List<Action> settling = actions.stream().filter(UnseenReplicaSteps::settlesDispute).toList();
    boolean copiesUnseen =
        partition.isLeaderUnseen()
            && settling.stream()
                .anyMatch(each -> each.type() == ClusterAction.REBUILD_BY_REASSIGNMENT);
    // The plan cannot wait for a replica that may not exist, and start has no option to go on
    // without one.
    boolean canWait = unseen.exist() && partition.facts().command().aboutToStart().isEmpty();
    boolean mayDecide =
        (partition.provenSources().isEmpty()
                ? unseen.exist() || unseen.areLikely()
                : partition.provenSources().size() == 1 && canWait)
            && !unseen.areUnavailable()
            && !settling.isEmpty();
    if (!(copiesUnseen || mayDecide)
        || partition.isMetadataLog()
        || partition.hasUnreadableReplica()) {
      return actions;
    }
    boolean waits = copiesUnseen || canWait;
    PartitionActions request = new PartitionActions(partition);
    settling.forEach(action ->
        request.add(
            waits ? Note.GIVE_OTHER_REPLICAS : Note.FIND_OTHER_REPLICAS,
            null,
            action.targets().get(0).findings()));
    return Stream.concat(
            actions.stream()
                .filter(action -> action.type() != Note.FIND_OTHER_REPLICAS)
                .filter(action -> !waits || !isPremature(action, partition)),
            request.toList().stream())
        .toList();
  }

  /**
   * A stopped cluster runs no cleaner, and cannot take the pause. So unless the plan changes or
   * starts something else, the pause is left to the plan that has all replicas.
   */
  static List<Action> withoutPauseOfStoppedCluster(List<Action> actions) {
    Set<String> waiting = waitingIn(actions);
    List<Action> others =
        actions.stream()
            .filter(action ->
                action.type() != ClusterAction.PAUSE_COMPACTION
                    || !action.assessments().stream()
                        .allMatch(each -> waiting.contains(each.partition()) && isDown(each)))
            .toList();
    return others.stream().allMatch(action -> action.type().effect() == ActionType.Effect.NONE)
        ? others
        : actions;
  }

  private static boolean isDown(Assessment partition) {
    return partition.placement().isOffline()
        && partition.replicas().stream().noneMatch(partition::isRunning);
  }

  /** The partitions whose repair waits for another replica. */
  static Set<String> waitingIn(List<Action> actions) {
    return actions.stream()
        .filter(action -> action.type() == Note.GIVE_OTHER_REPLICAS)
        .map(action -> action.targets().get(0).partition())
        .collect(Collectors.toSet());
  }

  /** Whether the action asks somebody what is correct, or changes which records a replica has. */
  private static boolean settlesDispute(Action action) {
    return action.type() == ClusterAction.DECIDE
        || action.type() == FileAction.SALVAGE
        || (action.type() instanceof ClusterAction
            && action.phase().compareTo(Phase.ASK_OWNERS) >= 0
            && action.phase().compareTo(Phase.FINISH) < 0);
  }

  /**
   * Of the actions that are safe before other answers. An unseen leader may be the only correct
   * replica, which should go on leading, or a wrong one, which no follower should copy.
   */
  private static boolean isPremature(Action action, Assessment partition) {
    if (action.type() == ClusterAction.MOVE_LEADERSHIP
        && action.targets().getFirst().leaders().candidates().stream()
            .anyMatch(partition::hasUncheckedOutage)) {
      return true;
    }
    if (action.type() == ClusterAction.MOVE_LEADERSHIP || action.type() == ClusterAction.CATCH_UP) {
      return partition.replicas().stream()
          .map(AssessedReplica::broker)
          .noneMatch(partition.placement()::isLeader);
    }
    return action.type() == ClusterAction.DECIDE
        || action.type() == ClusterAction.SAVE_DISPUTED_VALUES;
  }
}
