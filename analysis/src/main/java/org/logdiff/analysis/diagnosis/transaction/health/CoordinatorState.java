package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.transaction.health.Coordinators.Ownership;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge.Evidence;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.format.internal.TransactionStatus;

/** What a producer's coordinator is doing about some open data, and what holds it up. */
final class CoordinatorState {
  /** What the last entry says about the data. */
  enum Phase {
    ONGOING,
    /** A Prepare entry that may never have become the coordinator's state. */
    PERHAPS_PREPARED,
    /** The outcome is decided, and its marker is still to follow the data. */
    PREPARED,
    /** There is no entry, or it is not about a transaction that will end the data. */
    UNRELATED
  }

  private final Evidence evidence;
  private final OpenData data;
  private final Coordinators coordinators;

  /** The present entry about the producer; null if there is none. */
  private final CoordinatorEntry entry;

  private final List<MissingState> missing;

  /** Whether the entry's transaction may have ended in an outage since the log was copied. */
  private final boolean isOutdated;

  private final Phase phase;

  /**
   * @param forData what keeps the coordinator's log from being newer than the data
   */
  CoordinatorState(
      Evidence evidence, OpenData data, List<MissingState> forData, SuspectedLosses suspected) {
    this.evidence = evidence;
    this.data = data;
    coordinators = evidence.coordinators();
    entry = evidence.log().presentEntryOf(data.producerId()).orElse(null);
    boolean isBeforeOutage = listsPartition() && isLogOlderThanOutage();
    if (forData.isEmpty()) {
      missing = isBeforeOutage ? missingBecause(MissingState.Why.BEFORE_OUTAGE) : forData;
      isOutdated = isBeforeOutage;
    } else {
      missing = forData;
      isOutdated = isBeforeOutage || suspected.have(Doubt.MAY_HAVE_GONE_ON);
    }
    if (lists(TransactionStatus.ONGOING::equals) && isOngoingOfData()) {
      phase = Phase.ONGOING;
    } else if (mayStillWriteMarker() && isPrepareOfData()) {
      phase = mayPrepareHaveFailed() ? Phase.PERHAPS_PREPARED : Phase.PREPARED;
    } else {
      phase = Phase.UNRELATED;
    }
  }

  private boolean isLogOlderThanOutage() {
    return data.firstBatch()
        .flatMap(first -> evidence.history().endOfLastOutageAfter(first.leaderEpoch()))
        .filter(election -> coordinators.areCopiedBefore(evidence.log(), entry, election))
        .isPresent();
  }

  private boolean isOngoingOfData() {
    boolean hasEpoch =
        hasTimeout()
            ? entry.producerEpoch() == data.epoch()
            : entry.producerEpoch() >= data.epoch();
    return hasEpoch && (entry.speaksProtocol2() || missing.isEmpty() || !isOfEarlierTransaction());
  }

  private boolean isPrepareOfData() {
    return entry.producerEpoch() == data.epoch()
        ? !entry.speaksProtocol2() && !isOfEarlierTransaction()
        : hasHigherEpoch();
  }

  /** Under the older protocol one epoch has many transactions, and only times tell them apart. */
  private boolean isOfEarlierTransaction() {
    return (data.markerBefore() != null && data.markerBefore().timestampMs() > entry.startMs())
        || (!missing.isEmpty()
            && data.first().brokerBeforeMs() - OutlookJudge.GRACE_MS > entry.timeoutAtMs());
  }

  /**
   * After a failed append the coordinator goes on from Ongoing, although the entry stays in its log
   * and may be replicated later ({@code TransactionStateManager.appendTransactionToLog}, Kafka
   * 4.2.1).
   */
  boolean mayPrepareHaveFailed() {
    return mayStillWriteMarker()
        && (!entry.isReplicated() || hasTooFewCopies() || isIgnoredByCoordinator());
  }

  /** An append fails if the ISR shrinks below its minimum, even if the high watermark moves on. */
  private boolean hasTooFewCopies() {
    return !coordinators.isClusterStopped()
        && ownShortIsr()
            .filter(isr -> !isr.isr().isEmpty())
            .filter(isr -> entry.sightings().size() <= isr.isr().size())
            .isPresent();
  }

  /** Nothing holds up the marker, and it is too early for the abort that would show a failure. */
  private boolean isIgnoredByCoordinator() {
    return evidence.shortIsr().isEmpty()
        && isPast(entry.lastUpdateMs())
        && !isPast(entry.timeoutAtMs());
  }

  CoordinatorEntry entry() {
    return entry;
  }

  List<MissingState> missing() {
    return missing;
  }

  List<MissingState> missingBecause(MissingState.Why why) {
    return List.of(new MissingState(why, List.of(entry.log().partition())));
  }

  boolean is(Phase... anyOf) {
    return List.of(anyOf).contains(phase);
  }

  boolean isUndecided() {
    return is(Phase.ONGOING, Phase.PERHAPS_PREPARED);
  }

  boolean isOutdated() {
    return isOutdated;
  }

  boolean listsPartition() {
    return entry != null
        && entry.producerId() == data.producerId()
        && entry.partitions().contains(evidence.partition());
  }

  private boolean lists(Predicate<TransactionStatus> status) {
    return listsPartition() && status.test(entry.status());
  }

  boolean mayStillWriteMarker() {
    return lists(TransactionStatus::isPrepare);
  }

  boolean hasHigherEpoch() {
    return entry.producerEpoch() > data.epoch();
  }

  boolean hasTimeout() {
    return entry.timeoutAtMs() != Long.MAX_VALUE;
  }

  /** Whether the timeout of this transaction, or of a later one, would end the data. */
  boolean abortsAtTimeout() {
    return (isUndecided() || (lists(TransactionStatus.ONGOING::equals) && hasHigherEpoch()))
        && hasTimeout();
  }

  Ownership ownership() {
    return is(Phase.ONGOING) ? coordinators.ownership(evidence.log(), entry) : Ownership.OWNED;
  }

  boolean isDown() {
    return coordinators.isDown(entry.log().partition(), evidence.history());
  }

  boolean isLate() {
    return isPast(is(Phase.ONGOING) ? entry.timeoutAtMs() : entry.lastUpdateMs());
  }

  boolean isPast(long dueMs) {
    return Math.max(evidence.age().asOfMs(), evidence.log().currentAsOfMs(data.producerId()))
            - OutlookJudge.GRACE_MS
        > dueMs;
  }

  /** A coordinator writes no further entry while its partition refuses writes. */
  boolean isUnchangedAfterTimeout() {
    long blockedMs =
        ownShortIsr().filter(ShortIsr::refusesWrites).map(ShortIsr::asOfMs).orElse(-1L);
    return Math.max(evidence.log().currentAsOfMs(data.producerId()), blockedMs)
        > entry.timeoutAtMs();
  }

  private Optional<ShortIsr> ownShortIsr() {
    return coordinators.shortIsr(entry.log().partition());
  }

  /** In a cluster that was shut down, the ISRs only show the order in which the brokers stopped. */
  List<ShortIsr> shortIsrs() {
    if (coordinators.isClusterStopped()) {
      return List.of();
    }
    // Once the Prepare entry is replicated, the markers are sent whatever happens to its partition.
    boolean needsEntry = is(Phase.PREPARED) ? isLate() : isUndecided();
    // The metadata log of a stopped broker can be far older than the transaction.
    long writtenMs =
        Math.max(evidence.age().lastWriteMs(), entry == null ? -1 : entry.lastUpdateMs());
    return Stream.concat(
            evidence.shortIsr().stream(), needsEntry ? ownShortIsr().stream() : Stream.empty())
        .filter(
            isr -> isr.asOfMs() == null || isr.asOfMs() >= writtenMs - OutlookJudge.CLOCKS_APART_MS)
        .toList();
  }

  List<ShortIsr> refusingIsrs() {
    return shortIsrs().stream().filter(ShortIsr::refusesWrites).toList();
  }

  /** The coordinator's partition, if that keeps the producer's current transaction from ending. */
  List<ShortIsr> ownRefusingIsr() {
    return ownShortIsr()
        .filter(ShortIsr::refusesWrites)
        .filter(isr -> shortIsrs().contains(isr) || isDown())
        .stream()
        .toList();
  }
}
