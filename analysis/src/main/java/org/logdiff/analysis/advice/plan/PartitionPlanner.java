package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.ClusterAction.CATCH_UP;
import static org.logdiff.analysis.advice.plan.ClusterAction.CHOOSE_REPLICA;
import static org.logdiff.analysis.advice.plan.ClusterAction.CHOOSE_VALUES;
import static org.logdiff.analysis.advice.plan.ClusterAction.COMPARE;
import static org.logdiff.analysis.advice.plan.ClusterAction.COMPARE_FIRST;
import static org.logdiff.analysis.advice.plan.ClusterAction.COMPLETE_EVIDENCE;
import static org.logdiff.analysis.advice.plan.ClusterAction.COPY_AGAIN;
import static org.logdiff.analysis.advice.plan.ClusterAction.DECIDE;
import static org.logdiff.analysis.advice.plan.ClusterAction.EXPORT_RECORDS;
import static org.logdiff.analysis.advice.plan.ClusterAction.KEEP_STOPPED;
import static org.logdiff.analysis.advice.plan.ClusterAction.MOVE_LEADERSHIP;
import static org.logdiff.analysis.advice.plan.ClusterAction.PAUSE_COMPACTION;
import static org.logdiff.analysis.advice.plan.ClusterAction.PAUSE_RECONCILIATION;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_BY_REASSIGNMENT;
import static org.logdiff.analysis.advice.plan.ClusterAction.RESTORE_PREFERRED_LEADERS;
import static org.logdiff.analysis.advice.plan.ClusterAction.RESUME_COMPACTION;
import static org.logdiff.analysis.advice.plan.ClusterAction.RESUME_RECONCILIATION;
import static org.logdiff.analysis.advice.plan.ClusterAction.SAVE_COPIES;
import static org.logdiff.analysis.advice.plan.ClusterAction.START_BROKER;
import static org.logdiff.analysis.advice.plan.ClusterAction.WIDEN_ISR;
import static org.logdiff.analysis.advice.plan.ClusterAction.WRITE_TOMBSTONES;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.assess.TooFewOffsets;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.Verdict;

/** What one partition needs, by the rows of "What is planned" in docs/reference/plan.md. */
final class PartitionPlanner {
  private final Assessment assessment;
  private final PartitionActions actions;
  private final boolean hasSource;

  private final KeySteps keys;
  private final FindingActions ofFindings;

  /** The findings that take another replica to repair, or a decision between replicas. */
  private final List<Finding> grave;

  /**
   * Row "torn copy without a source". The repairs that need no source lose data, and a new copy
   * will probably show a source, or no fault. A copy that was taken during the pause is that new
   * copy.
   */
  private final boolean awaitsNewCopy;

  PartitionPlanner(Assessment assessment) {
    this.assessment = assessment;
    actions = new PartitionActions(assessment);
    hasSource = !assessment.sources().isEmpty();
    keys = new KeySteps(assessment);
    ofFindings = new FindingActions(assessment, actions);
    // Somebody already deals with the findings of --known, so they alone cause no plan. But a plan
    // for a new grave finding must cover them too.
    grave =
        assessment.findings().stream().anyMatch(this::isGrave)
            ? assessment.allFindings().stream().filter(this::isGrave).toList()
            : List.of();
    awaitsNewCopy =
        !hasSource
            && assessment.isCompared()
            && !assessment.isCompactionPaused()
            && grave.stream().anyMatch(PartitionPlanner::isTorn);
  }

  private static boolean isTorn(Finding finding) {
    return finding.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY);
  }

  List<Action> actions() {
    if (!assessment.findings().isEmpty() || !assessment.needed().isEmpty()) {
      assessment.replicas().forEach(this::ofReplica);
      if (!grave.isEmpty()) {
        ofPartition();
      }
      ofNeededRecords();
      ofOutlivingValues();
      ofServedAborts();
      ofFindings.addAll(finding -> !(awaitsNewCopy && isTorn(finding)));
    }
    assessment.replicas().stream()
        .filter(assessment::mustBeCopiedFirst)
        .forEach(replica -> actions.add(COPY_AGAIN, replica, List.of())); // copied later
    assessment.facts().command().open().forEach(this::ofOpenTransaction);
    endEarlierPause();
    holdTopicOperator();
    if (assessment.hasUnreadableReplica()
        && actions.toList().stream()
            .anyMatch(each -> each.type().effect() != ActionType.Effect.NONE)) {
      // unreadable replica
      actions.add(Note.MAKE_FILES_READABLE, null, grave);
    }
    return new RunningBrokers(assessment).keptUpIn(actions.toList());
  }

  /**
   * Rows "not compared", "open but committed" and "hanging on all", for a transaction that {@code
   * txns} lists as open on one replica.
   */
  private void ofOpenTransaction(PartitionFacts.OpenTransaction transaction) {
    AssessedReplica replica = assessment.replicas().get(0);
    if (transaction.detail().open().wasMarkerWritten()) {
      repair(replica, List.of());
    }
    ofFindings.add(transaction, replica);
  }

  /**
   * Row "earlier pause". The pause may be for a replica that is still away, so it ends only once
   * all are back.
   */
  private void endEarlierPause() {
    if (!assessment.isPausedByPlan() || actions.has(RESUME_COMPACTION, null)) {
      return;
    }
    boolean isSettled =
        assessment.facts().verdict() == Verdict.CONSISTENT
            && assessment.allFindings().stream().noneMatch(this::isGrave)
            && assessment.facts().comparison().coverage().hasAllReplicas()
            && assessment.placement().outOfIsr().isEmpty();
    if (!isSettled) {
      actions.add(COMPARE, null, List.of());
    }
    actions
        .add(RESUME_COMPACTION, null, List.of())
        .requiring(Precondition.ALL_REPLICAS_IN_ISR, true);
  }

  /** Row "aborted records served". */
  private void ofServedAborts() {
    List<Finding> served = assessment.servedAborts();
    if (!served.isEmpty()) {
      actions.add(Note.TELL_OWNERS, null, served);
    }
  }

  /** Row "Strimzi". */
  private void holdTopicOperator() {
    if (!assessment.isUnderStrimzi()) {
      return;
    }
    boolean reliesOnChange =
        (actions.has(RESUME_COMPACTION, null)
                && (!grave.isEmpty() || !assessment.needed().isEmpty()))
            || (assessment.isCompared()
                && assessment.replicas().stream()
                    .anyMatch(replica -> actions.has(REBUILD_BY_REASSIGNMENT, replica)));
    if (reliesOnChange) {
      actions.add(PAUSE_RECONCILIATION, null, List.of());
    }
    if (reliesOnChange || actions.has(RESUME_COMPACTION, null)) {
      actions.add(RESUME_RECONCILIATION, null, List.of());
    }
  }

  private boolean isGrave(Finding finding) {
    return needsRebuild(finding)
        || finding.mayBeOfIncompleteCopy()
        || KindMeaning.of(finding) == KindMeaning.CONTRADICTION;
  }

  private boolean needsRebuild(Finding finding) {
    return FindingActions.needsRebuild(finding, assessment.isCompared())
        || (hasSource && FindingActions.isOfIndexAlone(finding))
        || ofFindings.isReassignedInstead(finding);
  }

  private List<Finding> grave(Predicate<Finding> which) {
    return grave.stream().filter(which).toList();
  }

  private void ofReplica(AssessedReplica replica) {
    List<Finding> own = grave(finding -> replica.name().equals(finding.replica()));
    List<Finding> onlyHere = own.stream().filter(FindingActions::isTruncatedByStart).toList();
    if (!onlyHere.isEmpty()) { // only on a stopped replica
      actions.add(KEEP_STOPPED, replica, onlyHere);
      actions.add(assessment.isMetadataLog() ? Note.RUN_START : EXPORT_RECORDS, replica, onlyHere);
      start(replica, onlyHere);
    }
    if (replica.is(ReplicaState.COPY_INCOMPLETE) && !grave.isEmpty()) { // incomplete copy
      actions.add(COPY_AGAIN, replica, grave(Finding::mayBeOfIncompleteCopy));
    }
    if (!onlyHere.isEmpty() && removesStuckTail(replica, own)) {
      return;
    }
    List<Finding> lacks = own.stream().filter(this::needsRebuild).toList();
    if (assessment
        .keyRepair()
        .map(repair -> repair.rebuilt().contains(replica))
        .orElse(!lacks.isEmpty())) {
      repair(replica, lacks.isEmpty() ? grave(each -> each.replica() == null) : lacks);
    }
  }

  /** Row "tail that a start keeps". Returns whether the replica needs no other repair. */
  private boolean removesStuckTail(AssessedReplica replica, List<Finding> own) {
    StuckTail tail = new StuckTail(assessment, replica);
    if (assessment.isMetadataLog() || !tail.exists()) {
      return false;
    } else if (!tail.sources().isEmpty()) {
      actions.add(REBUILD_BY_REASSIGNMENT, replica, own);
      return true;
    } else if (!tail.lacksOnlyEpochs()) {
      return false;
    }
    ofFindings.rebuildLeaderEpochs(replica, own.get(0));
    return own.stream().filter(this::needsRebuild).allMatch(StuckTail::isOfEpochFile);
  }

  private void repair(AssessedReplica replica, List<Finding> lacks) {
    boolean isBehind = lacks.stream().anyMatch(each -> KindMeaning.of(each).isOfReplicaBehind());
    if (isBehind || (hasSource && assessment.isAboutToStart(replica))) {
      actions.add(KEEP_STOPPED, replica, lacks);
    }
    if (awaitsNewCopy) {
      return;
    }
    if (assessment.isMetadataLog()) { // damaged metadata log
      actions.add(FileAction.REPLACE_METADATA_LOG, replica, lacks);
      start(replica, lacks);
    } else if (mustBeSalvaged(replica, lacks)) { // damaged replica must lead
      actions.add(FileAction.SALVAGE, replica, lacks);
      start(replica, lacks);
    } else if (hasSource || !(assessment.isCompared() || assessment.hasOneReplica())) {
      // wrong replica, not compared
      keys.afterDecision(actions.add(REBUILD_BY_REASSIGNMENT, replica, lacks))
          .requiring(Precondition.SOURCE_HAS_DECIDED_KEYS, keys.isRebuiltOnlyForKeys(replica))
          .requiring(Precondition.SOURCE_COMPARED, !hasSource);
      if (assessment.restsOnStatement()
          || lacks.stream().anyMatch(each -> each.detail().assumes(Assumption.STATED_RETENTION))) {
        actions.add(ClusterAction.SAVE_VALUES, replica, lacks);
      }
      if (!hasSource) {
        actions.add(COMPARE_FIRST, null, lacks);
      } else if (leavesTooFewInSync(replica)) {
        actions.add(WIDEN_ISR, null, lacks);
      }
    } else if (FindingActions.areSalvageable(lacks)) { // no intact replica
      actions.add(FileAction.SALVAGE, replica, lacks);
      start(replica, lacks);
    } else if (assessment.hasOneReplica()) {
      actions.add(Note.LIST_TRANSACTIONS, replica, lacks);
    } else if (assessment.isStopped(replica) || replica.is(ReplicaState.UNSAFE_TO_START)) {
      // stopped with a loss
      start(replica, lacks);
    }
  }

  /** Whether no other replica can take over before this damaged one has led the partition. */
  private boolean mustBeSalvaged(AssessedReplica replica, List<Finding> lacks) {
    if (!hasSource) {
      return lacks.stream().anyMatch(each -> each.detail().files().blocksFollower());
    }
    return FindingActions.areSalvageable(lacks)
        && lacks.stream().anyMatch(each -> each.kind() == FindingKind.DAMAGED_BATCH)
        && (replica.is(ReplicaState.UNSAFE_TO_START) || assessment.isAboutToStart(replica))
        && new RepairLeaders(assessment).mustLeadFirst(replica);
  }

  /** No replica can catch up, or take the leadership, before the salvaged log is in place. */
  private boolean waitsForSalvage() {
    return assessment.replicas().stream()
        .anyMatch(replica ->
            mustBeSalvaged(
                replica,
                grave(each -> replica.name().equals(each.replica()) && needsRebuild(each))));
  }

  private void start(AssessedReplica replica, List<Finding> findings) {
    actions.add(START_BROKER, replica, findings).requiring(Precondition.COPIES_SAVED, true);
  }

  /** Stopped replicas that are rebuilt, or are needed to lead, are back by then. */
  private boolean leavesTooFewInSync(AssessedReplica target) {
    Placement placement = assessment.placement();
    if (placement.leader() < 0 || assessment.isStopped(target)) {
      return false;
    }
    long returning =
        assessment.replicas().stream()
            .filter(replica -> placement.isOutOfIsr(replica.broker()))
            .filter(replica ->
                replica.lacksSomething()
                    || replica.is(ReplicaState.AT_RISK)
                    || (replica.is(ReplicaState.CORRECT)
                        && !new RepairLeaders(assessment).hasCandidateInIsr()))
            .count();
    return placement.isr().size() + returning - 1 < assessment.minInSyncReplicas().orElse(1);
  }

  private void ofPartition() {
    List<Finding> sure =
        grave(finding ->
            assessment.isCompared() || needsRebuild(finding) || !finding.mayBeOfIncompleteCopy());
    if (sure.isEmpty()) {
      return;
    }
    actions.add(SAVE_COPIES, null, sure);
    if (assessment.isMetadataLog() || !assessment.isCompared()) {
      return;
    }
    actions.add(COMPARE, null, sure);
    if (assessment.keyRepair().isPresent()
        || sure.stream().anyMatch(finding -> FindingActions.needsPause(assessment, finding))) {
      pause(sure); // compaction does harm
    }
    moveLeadership(sure);
    keys.addTo(actions, sure); // disputed keys, consumers' copies
    if (!hasSource && !awaitsNewCopy) {
      decide(sure);
    }
    ApplicationAction.neededBy(assessment).forEach(each -> actions.add(each, null, List.of()));
  }

  private void pause(List<Finding> findings) {
    if (!assessment.isCompactionPaused()) {
      actions.add(PAUSE_COMPACTION, null, findings);
    }
    actions.add(COMPARE, null, findings);
    // A pause that is not logdiff's is the topic's own setting, and stays.
    if (!assessment.isCompactionPaused() || assessment.isPausedByPlan()) {
      actions.add(RESUME_COMPACTION, null, findings);
    }
  }

  /**
   * Row "wrong leader". A move changes what consumers get, so it waits for the answer if it rests
   * on one replica's silence, or if the answer may clear the leader. Then, and if the files show
   * that the next leader lacks live keys, only a rebuild from that replica is a reason to move. A
   * replica that catches up copies the new leader's faults.
   */
  private void moveLeadership(List<Finding> findings) {
    RepairLeaders leaders = new RepairLeaders(assessment);
    Placement placement = assessment.placement();
    boolean hidesLiveKeys =
        leaders.next().stream()
            .anyMatch(next -> TooFewOffsets.areLackedBy(next.name(), assessment.findings()));
    boolean waitsForAnswer =
        assessment.leadsOnSilence(leaders.candidates()) || assessment.mayAnswerClearLeader();
    if (!leaders.mustMove()
        || waitsForSalvage()
        || ((hidesLiveKeys || waitsForAnswer) && !isAnyRebuilt())
        || (!hasSource && !placement.outOfIsr().isEmpty())) {
      return;
    }
    PartitionActions.Draft move =
        actions
            .add(MOVE_LEADERSHIP, null, findings)
            .requiring(Precondition.ALL_REPLICAS_IN_ISR, !hasSource);
    if (waitsForAnswer) {
      keys.afterDecision(move).in(Phase.REBUILD);
    }
    if (!placement.isKnown() || !leaders.order().equals(leaders.assigned())) {
      actions.add(RESTORE_PREFERRED_LEADERS, null, findings);
    }
  }

  private boolean isAnyRebuilt() {
    return assessment.replicas().stream()
        .anyMatch(each -> actions.has(REBUILD_BY_REASSIGNMENT, each));
  }

  /** No replica may be copied without a question. */
  private void decide(List<Finding> findings) {
    if (assessment.awaitsAnswer()) { // open question
      actions.add(DECIDE, null, findings);
    } else if (assessment.hasGaps()) {
      actions.add(COMPLETE_EVIDENCE, null, findings);
    }
    if (!waitsForSalvage()) {
      assessment
          .replicas(ReplicaState.BEHIND)
          .forEach(each -> actions.add(CATCH_UP, each, findings));
    }
    List<Finding> deleted = assessment.mayBeWritten() ? assessment.deletedKeys() : List.of();
    if (!deleted.isEmpty()) { // certain deletion
      actions.add(WRITE_TOMBSTONES, null, deleted);
    }
    Set<String> settled = deleted.stream().map(Finding::fingerprint).collect(Collectors.toSet());
    List<Finding> open =
        findings.stream()
            .filter(finding -> !settled.contains(finding.fingerprint()))
            .filter(finding -> !isSettledByStart(finding))
            .filter(finding -> !FindingActions.isLackedByAll(assessment, finding))
            .toList();
    List<Finding> ofValues =
        open.stream().filter(each -> assessment.mayBeWritten() && isOfValues(each)).toList();
    if (!ofValues.isEmpty()) { // choice of values
      actions.add(CHOOSE_VALUES, null, ofValues);
    }
    if (ofValues.size() < open.size() || (!open.isEmpty() && assessment.hasStuckReplica())) {
      // choice of a replica
      actions.add(CHOOSE_REPLICA, null, open);
    }
  }

  /** Its records are exported, or its log is salvaged or replaced. */
  private boolean isSettledByStart(Finding finding) {
    return finding.replica() != null
        && (FindingActions.isTruncatedByStart(finding)
            || assessment
                .replica(finding.replica())
                .filter(own -> new StuckTail(assessment, own).removes(finding))
                .isPresent()
            || actions.has(FileAction.SALVAGE, assessment.replica(finding.replica()).orElse(null)));
  }

  private static boolean isOfValues(Finding finding) {
    return finding.key() != null || KindMeaning.of(finding).isWorsenedByCompaction();
  }

  /** Row "value outlives tombstone". The pause keeps the tombstones until the repair is done. */
  private void ofOutlivingValues() {
    List<Finding> outliving = assessment.findings(FindingKind.VALUE_OUTLIVES_TOMBSTONE);
    if (!outliving.isEmpty()) {
      pause(outliving);
    }
  }

  /** Row "lagging replica": what a replica that is behind still gets if it is back in time. */
  private void ofNeededRecords() {
    for (RecordAtRisk record : assessment.needed()) {
      if (!record.isKept() || assessment.isCompactionPaused()) {
        pause(List.of());
      }
      for (RecordAtRisk.Need need : record.needs()) {
        assessment
            .replica(need.replica())
            .filter(replica -> need.reason() == RecordAtRisk.Reason.BEHIND && !waitsForSalvage())
            .filter(replica -> !actions.has(REBUILD_BY_REASSIGNMENT, replica))
            .ifPresent(replica -> actions.add(CATCH_UP, replica, List.of()));
      }
    }
  }
}
