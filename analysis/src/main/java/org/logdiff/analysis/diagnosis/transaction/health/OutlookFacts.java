package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.health.CoordinatorState.Phase;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData.Sign;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Reason;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge.End;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge.Evidence;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge.Recheck;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.StateCoverage;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.format.TopicPartition;

/**
 * The facts about an open transaction that the rows of {@link OutlookTable} ask for.
 *
 * @param end what another partition proves
 */
record OutlookFacts(
    Evidence evidence,
    OpenData data,
    CoordinatorState coordinator,
    OpenDataOwners owners,
    SuspectedLosses suspected,
    Optional<End> end) {

  /** What has become of the data's own marker. */
  enum Fate {
    /** The coordinator has the transaction. */
    AWAITED,
    /** The marker was written moments ago, and the replica's broker runs. */
    ON_ITS_WAY,
    /** The marker may lie beyond the end of this copy. */
    BEYOND_COPY,
    /** The marker was written, and the replica is newer. */
    LOST,
    /** The data belongs to no transaction. */
    NONE_DUE,
    LOST_OR_NONE_DUE,
    /** No coordinator knows the producer. */
    FORGOTTEN,
    /** The coordinator is ending a transaction whose marker may lie before the data. */
    PERHAPS_AWAITED,
    UNKNOWN
  }

  static OutlookFacts of(Evidence evidence, OpenData data) {
    TransactionCoordinatorLog log = evidence.log();
    TopicPartition partition = evidence.partition();
    List<MissingState> missing =
        evidence.coordinators().missing(log, partition, data, evidence.age());
    SuspectedLosses suspected = SuspectedLosses.of(evidence, data, missing.isEmpty());
    boolean isLogNewer =
        missing.isEmpty()
            || log.isCheckpointedWith(data.producerId(), partition, data.lastOffset());
    return new OutlookFacts(
        evidence,
        data,
        new CoordinatorState(evidence, data, missing, suspected),
        new OpenDataOwners(log, partition, data, isLogNewer),
        suspected,
        Optional.empty());
  }

  OutlookFacts with(Optional<End> other) {
    return new OutlookFacts(evidence, data, coordinator, owners, suspected, other);
  }

  /**
   * Whether the latest evidence has the coordinator at work on a transaction that ends the data.
   */
  boolean isCoordinated() {
    return end.isEmpty() && !coordinator.is(Phase.UNRELATED) && !coordinator.isOutdated();
  }

  boolean isOngoing() {
    return coordinator.is(Phase.ONGOING);
  }

  Fate fate() {
    if (end.isPresent()) {
      return fateIfWrittenAt(end.get().markerMs());
    }
    if (isCoordinated()) {
      return isOngoing() ? fateWhileOngoing() : Fate.AWAITED;
    }
    boolean isLogNewer = coordinator.missing().isEmpty();
    if (coordinator.mayStillWriteMarker()) {
      return isLogNewer ? Fate.PERHAPS_AWAITED : Fate.UNKNOWN;
    }
    if (isLogNewer) {
      return evidence.log().of(data.producerId()).isEmpty()
          ? fateWithoutEntry()
          : fateAfterCoordinator();
    }
    return data.has(Sign.COMPACTED_AFTER) && owners.isMarkerLikelyDue() ? Fate.LOST : Fate.UNKNOWN;
  }

  private Fate fateWhileOngoing() {
    if (beganOutsideAnyTransaction()) {
      return Fate.NONE_DUE;
    }
    return isOfCompletedTransaction() ? fateIfWrittenAt(owners.completedMs()) : Fate.AWAITED;
  }

  private Fate fateIfWrittenAt(long ms) {
    if (isSurelyNewerThan(ms)) {
      return Fate.LOST;
    }
    boolean mayStillCome = evidence.isInUse() && !isTooOld() && suspected.isEmpty();
    return mayStillCome ? Fate.ON_ITS_WAY : Fate.BEYOND_COPY;
  }

  /** A copy that is much older than the coordinators' logs may just lack the end. */
  private Fate fateWithoutEntry() {
    long forgottenByMs =
        evidence.log().coverage().values().stream()
            .mapToLong(StateCoverage::asOfMs)
            .max()
            .orElse(-1);
    return isTooOld() || isProbablyNewerThan(forgottenByMs - InheritedLosses.LONGEST_TRANSACTION_MS)
        ? Fate.FORGOTTEN
        : Fate.BEYOND_COPY;
  }

  /** The coordinator has nothing left to do for the data. */
  private Fate fateAfterCoordinator() {
    boolean isLikelyDue = owners.isMarkerLikelyDue();
    if (data.has(Sign.COMPACTED_AFTER)) {
      return !isLikelyDue && owners.mayBeCommitted() ? Fate.LOST_OR_NONE_DUE : Fate.LOST;
    }
    if (owners.areNone()) {
      return Fate.NONE_DUE;
    }
    long completedMs = owners.completedMs();
    boolean mayBeLost = data.hasSeenLeaderChange() || !suspected.isEmpty();
    boolean seemsLost = mayBeLost && isProbablyNewerThan(completedMs);
    if (owners.isMarkerDue()) {
      // The metadata log may have been copied later than the partition, so it blames no replica.
      // No marker is on its way if another entry has replaced the Prepare (KAFKA-18137).
      return (seemsLost || owners.isLeftIncomplete()) && !isSurelyNewerThan(completedMs)
          ? Fate.BEYOND_COPY
          : fateIfWrittenAt(completedMs);
    }
    boolean isNewer =
        isLikelyDue ? isSurelyNewerThan(completedMs) : isProbablyNewerThan(completedMs);
    if (owners.mayBeCommitted() && (seemsLost || (isLikelyDue && isNewer))) {
      return Fate.LOST_OR_NONE_DUE;
    }
    return isNewer ? Fate.NONE_DUE : Fate.BEYOND_COPY;
  }

  /**
   * Whether an older client has begun its next transaction since all of the data. The times only
   * spare most running transactions the alignment.
   */
  boolean isOfCompletedTransaction() {
    CoordinatorEntry entry = coordinator.entry();
    return !entry.speaksProtocol2()
        && Math.min(data.last().timestampMs(), data.last().latestMs())
            < entry.startMs() - ClockSkew.ASSUMED_MS
        && owners.match().isComplete()
        && owners.isMarkerDue();
  }

  /** Whether the first data came late, before the running transaction that will end it too. */
  private boolean beganOutsideAnyTransaction() {
    return !data.has(Sign.COMPACTED_AFTER)
        && earlierStart().isProven()
        && !(data.mayLackMarkerWithin() && owners.mayBeCommitted())
        && (data.firstEpoch() < data.epoch() || fateAfterCoordinator() == Fate.NONE_DUE);
  }

  /** Whether the open data cannot include a committed transaction whose marker was lost. */
  boolean isAllOfOngoingTransaction() {
    boolean mayLackMarker = data.has(Sign.COMPACTED_AFTER) || data.hasSeenLeaderChange();
    return isOngoing()
        && !data.has(Sign.DAMAGE)
        && data.firstEpoch() == data.epoch()
        && (coordinator.entry().speaksProtocol2() || !mayLackMarker || !owners.mayBeCommitted());
  }

  /** Without records or a change of leader, there is nothing that an abort could hide. */
  boolean mayAbortHideCommit() {
    return data.records() > 0 || (data.has(Sign.LEADER_HAS_CHANGED) && owners.mayBeCommitted());
  }

  /** This also holds if the later marker has come since the replica was read. */
  boolean seemsToBeginEarlier() {
    boolean isEndedAcrossLeaders = hasEndedSince() && data.hasSeveralLeaders();
    return evidence
            .openLossesOf(data)
            .anyMatch(each ->
                each.isProven()
                    || isEndedAcrossLeaders
                    || each.doubt() == Doubt.MAY_HAVE_JOINED_NEXT)
        || (coordinator.entry() != null && earlierStart().isSuggested());
  }

  private EarlierStart earlierStart() {
    return new EarlierStart(evidence, data, coordinator.entry(), owners);
  }

  /** The suspected losses that are certain, given the answer that would hold without them. */
  List<LostOnAll> confirmedLosses(Reason otherwise) {
    Boolean onlyOutcome = otherwise == Reason.FINISHED ? outcomeOfOwners() : null;
    return suspected.parts().stream()
        .filter(each -> isConfirmed(each, otherwise))
        .map(each -> each.isCommit() == null ? each.withOutcome(onlyOutcome) : each)
        .map(each -> each.without(proviso -> isRuledOut(proviso, each)))
        .toList();
  }

  /** The ages of the copies are known only here. */
  private boolean isRuledOut(Proviso proviso, LostOnAll loss) {
    return switch (proviso) {
      case CLOCKS_APART ->
          loss.completedMs() != null
              && (isSurelyNewerThan(loss.completedMs())
                  || evidence.age().proven().asOfMs()
                      > loss.completedMs() + OutlookJudge.CLOCKS_APART_MS);
      case OLDER_COORDINATOR_LOG -> coordinator.missing().isEmpty();
      default -> false;
    };
  }

  /** What else would explain an answer of the first table. */
  Set<Proviso> provisosOf(Reason first) {
    Set<Proviso> provisos = EnumSet.noneOf(Proviso.class);
    boolean isLateByClocks =
        (first == Reason.LATE_DATA || first == Reason.NOT_RUNNING)
            && isCoordinated()
            && isOngoing()
            && data.epochOfMarkerBefore() <= data.firstEpoch()
            && !data.hasSeveralEpochs();
    if (isLateByClocks) {
      provisos.add(Proviso.CLOCK_JUMP);
    }
    if (first == Reason.FINISHED && end.isEmpty() && mayHaveBegunSinceRead()) {
      provisos.add(Proviso.LATE_DATA);
    }
    return provisos;
  }

  /** Whether the data's owner may be a transaction that began after the replica was read. */
  private boolean mayHaveBegunSinceRead() {
    return evidence.recheck() == Recheck.STILL_OPEN
        && !owners.match().isByEpoch()
        && owners
            .match()
            .lastDecided()
            .filter(last -> mayBeAfterRead(last.times().startMs()))
            .isPresent();
  }

  /**
   * Whether a transaction that can have had the data may have lost its marker. A change of leader
   * after the replica was read is not in its log.
   */
  boolean mayHaveLostMarker() {
    return !owners.areNone()
        && owners.isMarkerLikelyDue()
        && (data.hasSeenLeaderChange()
            || (evidence.recheck() == Recheck.STILL_OPEN && mayBeAfterRead(owners.completedMs())));
  }

  private boolean mayBeAfterRead(long ms) {
    return evidence.age().asOfMs() <= ms + OutlookJudge.CLOCKS_APART_MS;
  }

  private boolean isConfirmed(LostOnAll loss, Reason otherwise) {
    return switch (loss.doubt()) {
      case NONE -> true;
      case MAY_HAVE_GONE_ON,
          MAY_HAVE_JOINED_NEXT,
          MAY_HAVE_MISSED_MARKER,
          MAY_HAVE_HAD_MARKER,
          MAY_HAVE_HAD_NO_DATA,
          NEXT_MARKER_IS_UNKNOWN ->
          false;
      case MAY_STILL_COME ->
          otherwise.isOver()
              || (loss.completedMs() != null && isSurelyNewerThan(loss.completedMs()));
      case MAY_BE_LATE_DATA, NO_SIGN_OF_LOSS ->
          otherwise == Reason.FINISHED
              && !data.has(Sign.COMPACTED_AFTER)
              && data.firstEpoch() == data.epoch();
    };
  }

  /** Null if the owners differ, or a witness contradicts them. */
  Boolean outcomeOfOwners() {
    return suspected.testimony().isVetoed() ? null : owners.match().isCommit().orElse(null);
  }

  boolean hasEndedSince() {
    return evidence.recheck() == Recheck.ENDED;
  }

  /** Whether a marker that was written by some time would be in the copy, had it ever come. */
  private boolean isSurelyNewerThan(long ms) {
    return evidence.recheck() == Recheck.STILL_OPEN
        || data.has(Sign.COMPACTED_AFTER)
        || evidence.age().lastWriteMs() > ms + OutlookJudge.CLOCKS_APART_MS;
  }

  /** The same, unless the partition was copied long before its broker's metadata log. */
  private boolean isProbablyNewerThan(long ms) {
    return isSurelyNewerThan(ms) || evidence.age().asOfMs() > ms + OutlookJudge.CLOCKS_APART_MS;
  }

  boolean isTooOld() {
    return evidence.age().asOfMs() - InheritedLosses.LONGEST_TRANSACTION_MS
        > data.first().latestMs();
  }
}
