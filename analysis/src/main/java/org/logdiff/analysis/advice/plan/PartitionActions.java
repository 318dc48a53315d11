package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.report.Finding;

/** Collects the actions for one partition. What is asked for twice of a replica is done once. */
final class PartitionActions {
  private final Assessment assessment;
  private final Map<String, Draft> drafts = new LinkedHashMap<>();

  PartitionActions(Assessment assessment) {
    this.assessment = assessment;
  }

  /** An action in the making. */
  static final class Draft {
    private final ActionType type;
    private Phase phase;
    private final AssessedReplica replica;
    private final List<Finding> findings = new ArrayList<>();
    private final Set<Finding> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Long> openTransactions = new ArrayList<>();
    private final Set<String> files = new LinkedHashSet<>();
    private final Set<Precondition> further = new LinkedHashSet<>();

    private Draft(ActionType type, AssessedReplica replica) {
      this.type = type;
      phase = type.phase();
      this.replica = replica;
    }

    Draft of(String... paths) {
      files.addAll(List.of(paths));
      return this;
    }

    Draft at(long firstOffsetOfTransaction) {
      openTransactions.add(firstOffsetOfTransaction);
      return this;
    }

    Draft in(Phase other) {
      phase = other;
      return this;
    }

    Draft requiring(Precondition precondition, boolean isNeeded) {
      if (isNeeded) {
        further.add(precondition);
      }
      return this;
    }
  }

  /**
   * @param replica null if it is done to the partition
   * @param findings that it is done for
   */
  Draft add(ActionType type, AssessedReplica replica, List<Finding> findings) {
    Draft draft = drafts.computeIfAbsent(key(type, replica), any -> new Draft(type, replica));
    findings.stream().filter(draft.seen::add).forEach(draft.findings::add);
    return draft;
  }

  boolean has(ActionType type, AssessedReplica replica) {
    return drafts.containsKey(key(type, replica));
  }

  private static String key(ActionType type, AssessedReplica replica) {
    return type.name() + (replica == null ? "" : " " + replica.name());
  }

  List<Action> toList() {
    List<Action> actions = new ArrayList<>();
    for (Draft draft : drafts.values()) {
      draft.further.addAll(draft.type.preconditions());
      draft.requiring(
          Precondition.FAULT_CONFIRMED,
          (draft.type.effect() == ActionType.Effect.DESTROYS || draft.type == FileAction.SALVAGE)
              && draft.findings.stream().anyMatch(Finding::mayBeOfIncompleteCopy));
      if (draft.type == ClusterAction.CATCH_UP && assessment.isRunning(draft.replica)) {
        draft.further.remove(Precondition.START_SIMULATED);
      }
      Target target =
          new Target(
              assessment,
              draft.replica,
              List.copyOf(draft.findings),
              List.copyOf(draft.openTransactions),
              List.copyOf(draft.files),
              List.copyOf(draft.further));
      actions.add(
          new Action(
              draft.type,
              draft.phase,
              draft.replica == null ? null : draft.replica.broker(),
              List.of(target)));
    }
    return actions;
  }
}
