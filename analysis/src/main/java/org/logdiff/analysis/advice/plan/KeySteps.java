package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.report.Finding;

/**
 * Rows "disputed keys" and "consumers' copies" of docs/reference/plan.md: saving, deciding and at
 * most writing the disputed keys.
 */
final class KeySteps {
  private final Assessment assessment;
  private final boolean isNeeded;
  private final boolean asksAboutKeys;
  private final boolean asksAboutEntries;

  KeySteps(Assessment assessment) {
    this.assessment = assessment;
    isNeeded = assessment.keyRepair().isPresent() && !assessment.disputes().keys().isEmpty();
    asksAboutKeys = isNeeded && !assessment.isInternal();
    asksAboutEntries =
        isNeeded && assessment.isInternal() && !AskedEntries.in(assessment).isEmpty();
  }

  /**
   * A plan that saves keys at all saves those of every partition, so that the file has the whole
   * incident. Keys that an unseen replica may decide are left out, so that nobody writes them.
   */
  static List<Action> savingAll(List<Action> actions) {
    Set<String> saved =
        actions.stream()
            .filter(action -> action.type() == ClusterAction.SAVE_DISPUTED_VALUES)
            .map(action -> action.targets().get(0).partition())
            .collect(Collectors.toSet());
    Set<String> waiting = UnseenReplicaSteps.waitingIn(actions);
    Stream<Action> further =
        actions.stream()
            .filter(action -> !saved.isEmpty() && action.type() == ClusterAction.SAVE_COPIES)
            .flatMap(action -> action.targets().stream())
            .filter(target ->
                !saved.contains(target.partition())
                    && !waiting.contains(target.partition())
                    && !target.assessment().disputes().keys().isEmpty()
                    && KeyRepair.differsOnlyInKeys(target.assessment()))
            .map(target ->
                new Action(
                    ClusterAction.SAVE_DISPUTED_VALUES, Phase.PRESERVE, null, List.of(target)));
    return Stream.concat(actions.stream(), further).toList();
  }

  /** Whether the replica stays as it is if the decisions contradict the sources. */
  boolean isRebuiltOnlyForKeys(AssessedReplica replica) {
    return assessment.keyRepair().filter(repair -> !repair.faulty().contains(replica)).isPresent();
  }

  /** Makes an action wait until the keys are saved and decided. */
  PartitionActions.Draft afterDecision(PartitionActions.Draft action) {
    return action
        .requiring(Precondition.DISPUTED_VALUES_SAVED, isNeeded)
        .requiring(Precondition.KEYS_DECIDED, asksAboutKeys)
        .requiring(Precondition.ASKED_KEYS_DELETED, asksAboutEntries);
  }

  void addTo(PartitionActions actions, List<Finding> findings) {
    boolean isOffered = assessment.mayHaveServedWrongKeys(); // consumers' copies
    if (isNeeded || isOffered || assessment.needsKeysSentAgain()) {
      actions.add(ClusterAction.SAVE_DISPUTED_VALUES, null, findings);
    }
    if (asksAboutEntries) {
      actions.add(ClusterAction.ASK_ABOUT_ENTRIES, null, findings);
    }
    if (asksAboutKeys) {
      actions.add(
          assessment.mayBeWritten()
              ? ClusterAction.DECIDE_KEYS
              : ClusterAction.ASK_ABOUT_APPLICATIONS,
          null,
          findings);
      // A replica that stays out of the ISR blocks a reassignment, and could miss new tombstones.
      assessment.replicas().stream()
          .filter(each ->
              (assessment.placement().isOutOfIsr(each.broker())
                      || assessment.isStopped(each)
                      || assessment.isOutOfSync(each))
                  && !actions.has(ClusterAction.REBUILD_BY_REASSIGNMENT, each))
          .filter(each ->
              !actions.has(ClusterAction.MOVE_LEADERSHIP, null)
                  || !assessment.placement().isOffline())
          .forEach(each -> actions.add(ClusterAction.CATCH_UP, each, findings));
    }
    if (assessment.keyRepair().filter(KeyRepair::writesKeys).isPresent()) {
      afterDecision(actions.add(ClusterAction.WRITE_KEYS, null, findings));
    }
    if (isOffered) {
      afterDecision(actions.add(ClusterAction.WRITE_FOR_CONSUMERS, null, findings));
    }
  }
}
