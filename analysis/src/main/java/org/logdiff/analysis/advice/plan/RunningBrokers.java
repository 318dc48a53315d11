package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Placement;

/** Keeps the running brokers of a partition up, wherever a reassignment does the job. */
record RunningBrokers(Assessment partition) {
  /** A new replica writes these files from the records that it fetches. */
  private static final Set<ActionType> OF_DERIVED_FILES =
      Set.of(
          FileAction.REBUILD_INDEXES,
          FileAction.REBUILD_LEADER_EPOCHS,
          FileAction.MOVE_PRODUCER_SNAPSHOT);

  /** The check of one replica does not know min.insync.replicas, so this is the usual value. */
  private static final int OTHERS_IN_ISR = 2;

  /** Whether a replica is reassigned instead of these repairs, which would stop its broker. */
  boolean reassignInsteadOf(List<ActionType> repairs, AssessedReplica replica) {
    Placement placement = partition.placement();
    return !repairs.isEmpty()
        && OF_DERIVED_FILES.containsAll(repairs)
        && partition.isRunning(replica)
        && placement.leader() >= 0
        && placement.isr().stream().filter(node -> !node.equals(replica.broker().nodeId())).count()
            >= OTHERS_IN_ISR;
  }

  /** Leaves out the steps about the start of a running broker that no step stops. */
  List<Action> keptUpIn(List<Action> actions) {
    return actions.stream().filter(action -> !isNeedless(action, actions)).toList();
  }

  private boolean isNeedless(Action action, List<Action> all) {
    Target target = action.targets().get(0);
    if ((action.type() != ClusterAction.KEEP_STOPPED && action.type() != ClusterAction.START_BROKER)
        || !partition.isRunning(target.replica())) {
      return false;
    }
    List<Action> own = all.stream().filter(each -> action.broker().equals(each.broker())).toList();
    if (own.stream().anyMatch(each -> each.preconditions().contains(Precondition.BROKER_STOPPED))) {
      return false;
    }
    // If files that make a start unsafe stay, so does the warning against a restart.
    return own.stream().anyMatch(each -> each.type() == ClusterAction.REBUILD_BY_REASSIGNMENT)
        || target.findings().stream()
            .noneMatch(
                each -> each.detail().hazard() != null || KindMeaning.isOfStart(each.kind()));
  }
}
