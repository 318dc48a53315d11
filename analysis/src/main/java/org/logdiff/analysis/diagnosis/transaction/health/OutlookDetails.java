package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.transaction.health.CoordinatorState.Phase;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData.Sign;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Reason;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Waiting;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge.End;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge.Evidence;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.Testimony;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;

/** Adds the outcome, the times and the obstacles to the row that has decided. */
final class OutlookDetails {
  /** The coordinator has the transaction as Ongoing, and can never commit it. */
  private static final Set<Reason> STRANDED =
      EnumSet.of(Reason.NO_COORDINATOR, Reason.EPOCH_EXHAUSTED);

  /** The coordinator's entry is about this transaction, and not about a later one. */
  private static final Set<Reason> CURRENT =
      EnumSet.of(
          Reason.RUNNING,
          Reason.BELOW_MIN_ISR,
          Reason.MIN_ISR_UNKNOWN,
          Reason.COORDINATOR_LATE,
          Reason.COORDINATOR_OFFLINE,
          Reason.COORDINATOR_CHANGED,
          Reason.EPOCH_EXHAUSTED,
          Reason.NO_COORDINATOR,
          Reason.NO_TIMEOUT);

  /** Any copy of a healthy, busy cluster has these. */
  private static final Set<Reason> USUAL =
      EnumSet.of(
          Reason.RUNNING,
          Reason.ENDING,
          Reason.ENDED_AFTER_COPY,
          Reason.ENTRY_OLDER,
          Reason.NO_ENTRY);

  private final OutlookFacts facts;
  private final Evidence evidence;
  private final OpenData data;
  private final CoordinatorState coordinator;
  private final Reason reason;
  private final List<LostOnAll> lost;
  private final Set<Proviso> provisos;

  OutlookDetails(OutlookFacts facts, Reason reason, List<LostOnAll> lost, Set<Proviso> provisos) {
    this.facts = facts;
    this.reason = reason;
    this.lost = lost;
    this.provisos = provisos;
    evidence = facts.evidence();
    data = facts.data();
    coordinator = facts.coordinator();
  }

  Outlook outlook() {
    CoordinatorEntry entry = coordinator.entry();
    List<CoordinatorEntry> entries = evidence.log().of(data.producerId());
    boolean isCurrent = coordinator.isUndecided() && CURRENT.contains(reason);
    boolean hasDeadline = hasDeadline();
    boolean mayBeJoined = mayBeJoined();
    Boolean outcome = lost.isEmpty() ? outcome() : outcomeOfLost();
    return new Outlook(
        data,
        reason,
        entries.isEmpty() ? null : entries.get(0).transactionalId(),
        known(isCurrent ? entry.startMs() : data.first().brokerAfterMs()),
        known(
            reason.waiting() == Waiting.UNKNOWN
                ? evidence.age().lastWriteMs()
                : evidence.age().asOfMs()),
        hasDeadline ? Long.valueOf(entry.timeoutAtMs()) : null,
        hasDeadline ? Integer.valueOf(entry.state().timeoutMs()) : null,
        hasDeadline && hasTimedOut(),
        known(facts.end().map(End::markerMs).orElseGet(() -> eventMs(entries))),
        outcome,
        !isCurrent && mayBeCommitted(),
        isAbandoned(),
        missing(),
        coordinator.is(Phase.PREPARED) && (reason == Reason.ENDING || CURRENT.contains(reason)),
        isCurrent && coordinator.is(Phase.PERHAPS_PREPARED),
        shortIsrs(),
        lost,
        reason == Reason.BELOW_MIN_ISR ? known(facts.owners().lastCompleteEntryMs()) : null,
        !mayBeJoined && isYoung(),
        mayBeJoined,
        outcome == null ? facts.suspected().testimony() : Testimony.NONE,
        new Caveats(
            provisos, isAgeInferred(isCurrent), reason == Reason.RUNNING && mayBeginLate()));
  }

  /** The coordinator's own later entries show that its transaction was still running. */
  private boolean isAgeInferred(boolean isCurrent) {
    long provenMs =
        Math.max(
            evidence.age().proven().asOfMs(),
            isCurrent ? evidence.log().currentAsOfMs(data.producerId()) : -1);
    return reason.waiting() != Waiting.UNKNOWN
        && evidence.age().asOfMs() > provenMs + OutlookJudge.CLOCKS_APART_MS;
  }

  /** No broker takes late data from a client of transaction.version=2 (KIP-890). */
  private boolean mayBeginLate() {
    CoordinatorEntry entry = coordinator.entry();
    WriteTime first = data.first();
    boolean isDatedWithin =
        first.timestampMs() >= entry.startMs() - OutlookJudge.CLOCKS_APART_MS
            && first.timestampMs() <= entry.timeoutAtMs() + OutlookJudge.CLOCKS_APART_MS;
    return !entry.speaksProtocol2()
        && !isDatedWithin
        && first.brokerBeforeMs() < entry.startMs() - OutlookJudge.CLOCKS_APART_MS;
  }

  private boolean hasDeadline() {
    boolean isSettled =
        facts.hasEndedSince() || (facts.end().isPresent() && coordinator.mayStillWriteMarker());
    boolean isEntryInForce =
        switch (reason) {
          case ENTRY_OLDER, TOO_OLD -> !coordinator.isOutdated();
          default -> !STRANDED.contains(reason);
        };
    return coordinator.abortsAtTimeout() && isEntryInForce && !isSettled;
  }

  private boolean hasTimedOut() {
    return coordinator.isUnchangedAfterTimeout()
        || (reason == Reason.COORDINATOR_LATE
            && coordinator.isPast(coordinator.entry().timeoutAtMs()));
  }

  private long eventMs(List<CoordinatorEntry> entries) {
    boolean hasEnded =
        switch (reason) {
          case ENDED_AFTER_COPY, FINISHED -> true;
          case ENTRY_OLDER -> false;
          default -> !coordinator.listsPartition();
        };
    if (hasEnded && facts.owners().isMarkerLikelyDue()) {
      return facts.owners().completedMs();
    }
    return entries.isEmpty() ? -1 : entries.get(entries.size() - 1).lastUpdateMs();
  }

  private Boolean outcome() {
    if (facts.end().isPresent()) {
      return facts.end().get().isCommit();
    }
    if (data.has(Sign.CLEANER_KEPT_RECORDS)) {
      return true;
    }
    boolean isDecided =
        switch (reason) {
          case MARKER_MISSED, CLEANER_PASSED, FINISHED -> true;
          case ENDING, ENDED_AFTER_COPY ->
              isPreparedForData()
                  || (facts.owners().isMarkerDue() && !coordinator.mayPrepareHaveFailed());
          default -> isPreparedForData();
        };
    return isDecided ? facts.outcomeOfOwners() : null;
  }

  /**
   * A coordinator stays in Prepare until all partitions have the marker. At the data's own epoch,
   * this partition may have got it before the data.
   */
  private boolean isPreparedForData() {
    return coordinator.is(Phase.PREPARED)
        && (coordinator.hasHigherEpoch() || facts.owners().isMarkerDue());
  }

  /**
   * One marker will end all open data of the producer. So that data has an outcome only if all of
   * it has the same, apart from a transaction that the coordinator may still be running.
   */
  private Boolean outcomeOfLost() {
    long lastOffset = -1;
    for (LostOnAll each : lost) {
      if (each.previousOffset() != lastOffset
          || !Objects.equals(each.isCommit(), lost.get(0).isCommit())) {
        return null;
      }
      lastOffset = each.offsets().last();
    }
    return lastOffset < data.lastOffset() && isAbandoned() ? null : lost.get(0).isCommit();
  }

  private boolean mayBeCommitted() {
    boolean mayHaveLostMarker =
        data.mayLackMarkerWithin()
            || data.has(Sign.COMPACTED_AFTER)
            || !facts.suspected().isEmpty();
    return facts.owners().mayBeCommitted()
        || facts.suspected().testimony().isVetoed()
        || (reason == Reason.BEGAN_EARLIER && mayHaveLostMarker);
  }

  /** The rule for every abort: no coordinator will ever end the transaction. */
  private boolean isAbandoned() {
    return coordinator.missing().isEmpty()
        && (!coordinator.listsPartition() || STRANDED.contains(reason))
        && !data.has(Sign.DAMAGE)
        && reason.waiting() == Waiting.DOES_NOT_HELP;
  }

  private List<MissingState> missing() {
    return switch (reason) {
      case COORDINATOR_OFFLINE -> coordinator.missingBecause(MissingState.Why.OFFLINE);
      case RUNNING, ENDING -> List.of();
      default -> coordinator.missing();
    };
  }

  /** Without the coordinator's log, a partition that refuses markers is still a likely cause. */
  private List<ShortIsr> shortIsrs() {
    return switch (reason) {
      case BELOW_MIN_ISR, TOO_OLD, NO_ENTRY, ENTRY_OLDER -> coordinator.refusingIsrs();
      case MIN_ISR_UNKNOWN, COORDINATOR_LATE -> coordinator.shortIsrs();
      case MARKER_LOST_ON_ALL_REPLICAS, LATE_DATA, NOT_RUNNING ->
          hasDeadline() ? coordinator.ownRefusingIsr() : List.of();
      default -> List.of();
    };
  }

  /** The doubt of BEGAN_EARLIER, where the coordinator cannot act or its log cannot decide. */
  private boolean mayBeJoined() {
    return switch (reason) {
      case BELOW_MIN_ISR,
          MIN_ISR_UNKNOWN,
          COORDINATOR_LATE,
          COORDINATOR_OFFLINE,
          COORDINATOR_CHANGED,
          NO_TIMEOUT ->
          facts.seemsToBeginEarlier();
      case TOO_OLD, NO_ENTRY, ENTRY_OLDER ->
          coordinator.isOutdated()
              || new UnattributedData(
                      data,
                      evidence.age(),
                      evidence.history(),
                      facts.suspected().parts(),
                      missing().stream().anyMatch(evidence.coordinators()::mayBeBlocked))
                  .mayBeJoined();
      case LATE_DATA, MARKER_LOST_ON_ALL_REPLICAS ->
          !missing().isEmpty()
              && !coordinator.listsPartition()
              && (data.hasSeveralEpochs() || Outlook.hasDataAfter(lost, data));
      case ENDED_AFTER_COPY, UNREADABLE, OUTDATED_SNAPSHOT -> data.hasSeveralEpochs();
      default -> false;
    };
  }

  private boolean isYoung() {
    return USUAL.contains(reason)
        && facts.suspected().isEmpty()
        && shortIsrs().isEmpty()
        && data.firstEpoch() == data.epoch()
        && data.records() > 0
        && data.stableOffset() == data.firstOffset()
        && !data.has(Sign.COMPACTED_AFTER)
        && coordinator.missing().stream().noneMatch(MissingState::isBlocked)
        && YoungTransactions.include(
            data,
            evidence.age(),
            reason == Reason.RUNNING ? coordinator.entry().startMs() : -1,
            evidence.coordinators().newestMs(evidence.log()));
  }

  private static Long known(long ms) {
    return ms < 0 ? null : ms;
  }
}
