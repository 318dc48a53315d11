package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FactSource;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.report.Finding;

/**
 * Finds the source of each {@link NeededFact} of a step. The planners ask for a fact that they
 * lack. If one fails to do so, that is a bug, and no plan is better than that plan.
 */
final class ProofCheck {
  private ProofCheck() {}

  /**
   * @throws IllegalStateException if a fact has no source that it accepts
   */
  static void require(ActionType type, Target target) {
    if (type == ClusterAction.CATCH_UP && target.isOnRunningBroker()) {
      return; // it only waits
    }
    for (NeededFact fact : NeededFact.of(type, target.assessment())) {
      if (!fact.isOfSettings()) {
        fact.require(sourceOf(fact, target), type.id());
      }
    }
  }

  private static FactSource sourceOf(NeededFact fact, Target target) {
    Assessment partition = target.assessment();
    FactSource ofVerdict = partition.restsOnStatement() ? FactSource.OPERATOR : FactSource.EVIDENCE;
    return switch (fact) {
      case SOURCE_IS_CORRECT ->
          partition.isCompared()
              ? onlyIf(
                  !partition.provenSources().isEmpty()
                      || !new StuckTail(partition, target.replica()).sources().isEmpty(),
                  ofVerdict)
              : checked(target, Precondition.SOURCE_COMPARED);
      case SOURCE_DIFFERS_ONLY_IN_KEYS ->
          onlyIf(
              partition
                  .keyRepair()
                  .filter(repair -> repair.rebuilt().contains(target.replica()))
                  .isPresent(),
              ofVerdict);
      case DISPUTED_VALUES_ARE_SAVED ->
          partition.disputes().keys().isEmpty()
              ? FactSource.EVIDENCE
              : checked(target, Precondition.DISPUTED_VALUES_SAVED);
      case EACH_KEY_IS_DECIDED -> partition.provenSources().isEmpty() ? decided(target) : ofVerdict;
      case TOPIC_IS_NOT_INTERNAL -> onlyIf(partition.mayBeWritten(), FactSource.EVIDENCE);
      case KEY_IS_DELETED -> onlyIf(areDeleted(target), ofVerdict);
      case OUTAGE_WAS_HARMLESS, RECORDS_HAVE_EXPIRED ->
          throw new IllegalArgumentException(fact + " is checked where the setting is read");
      case NEW_LOG_IS_SOUND, NO_BETTER_COPY, NO_WANTED_RECORD_IS_LEFT_OUT, OLD_TOPIC_IS_SAVED ->
          throw new IllegalArgumentException(fact + " is a fact of export and salvage");
      case RECORDS_ARE_NOT_NEEDED ->
          onlyIf(
              target.preconditions().contains(Precondition.RECORDS_NOT_NEEDED), FactSource.OWNER);
      case TRANSACTION_IS_ABANDONED -> onlyIf(isAbandoned(target), FactSource.EVIDENCE);
      case TRANSACTION_WAS_COMMITTED -> onlyIf(wasCommitted(target), FactSource.EVIDENCE);
      case FILES_ARE_AT_FAULT -> onlyIf(!target.findings().isEmpty(), FactSource.EVIDENCE);
      case NO_TRANSACTION_RUNS -> checked(target, Precondition.LISTED_AS_HANGING);
      case NO_REPLICA_HAS_MARKER -> checked(target, Precondition.OPEN_ON_ALL_REPLICAS);
      case SAME_TOPIC -> checked(target, Precondition.SAME_TOPIC_ID);
      case SOURCE_LEADS -> checked(target, Precondition.SOURCE_LEADS);
      case BACKUP_IS_COMPLETE -> checked(target, Precondition.COPIES_SAVED);
      case NO_NEWER_VALUE -> checked(target, Precondition.KEYS_NOT_WRITTEN_SINCE);
      case ALL_REPLICAS_IN_ISR -> checked(target, Precondition.ALL_REPLICAS_IN_ISR);
      case PAUSE_IS_NOT_NEEDED ->
          target.preconditions().contains(Precondition.OUTCOME_CONFIRMED)
              ? FactSource.OWNER
              : checked(target, Precondition.COMPARISON_CLEAN);
      case BROKER_IS_STOPPED -> checked(target, Precondition.BROKER_STOPPED);
      case BROKER_CANNOT_BE_ELECTED -> checked(target, Precondition.NOT_IN_ISR_OR_ELR);
      case QUORUM_HAS_THE_METADATA -> checked(target, Precondition.QUORUM_RUNS_WITHOUT_NODE);
      case START_LOSES_NOTHING_ELSE -> checked(target, Precondition.START_SIMULATED);
    };
  }

  private static FactSource decided(Target target) {
    Assessment partition = target.assessment();
    Precondition answer =
        partition.isInternal() ? Precondition.ASKED_KEYS_DELETED : Precondition.KEYS_DECIDED;
    if (target.preconditions().contains(answer)) {
      return FactSource.OWNER;
    }
    return onlyIf(
        partition.isInternal()
            ? AskedEntries.in(partition).isEmpty()
            : partition.disputes().keys().isEmpty(),
        FactSource.EVIDENCE);
  }

  private static FactSource checked(Target target, Precondition precondition) {
    return onlyIf(target.preconditions().contains(precondition), FactSource.CHECK);
  }

  private static FactSource onlyIf(boolean isShown, FactSource source) {
    return isShown ? source : FactSource.ASSUMPTION;
  }

  private static boolean areDeleted(Target target) {
    Set<String> deleted =
        target.assessment().deletedKeys().stream()
            .map(Finding::fingerprint)
            .collect(Collectors.toSet());
    return !deleted.isEmpty()
        && target.findings().stream().map(Finding::fingerprint).allMatch(deleted::contains);
  }

  private static boolean isAbandoned(Target target) {
    List<FindingDetail> open = target.details().toList();
    return !open.isEmpty()
        && open.stream()
            .allMatch(each ->
                each.open().isAbandoned()
                    && !each.open().isCommitted()
                    && !each.open().mayBeCommitted());
  }

  /** The finding that shows the COMMIT may be one that {@code --known} hides. */
  private static boolean wasCommitted(Target target) {
    return target.details().anyMatch(each -> each.open().isCommitted())
        || target.assessment().allFindings().stream()
            .filter(FindingActions::isCommitted)
            .anyMatch(lost ->
                target.findings().stream()
                    .anyMatch(own -> Objects.equals(own.producerId(), lost.producerId())));
  }
}
