package org.logdiff.analysis.transaction.health;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Invariant;
import org.logdiff.analysis.assess.ShortIsr;
import org.logdiff.analysis.transaction.InheritedLosses;
import org.logdiff.analysis.transaction.health.OpenData.Sign;
import org.logdiff.analysis.transaction.health.Outlook.Reason;
import org.logdiff.analysis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.transaction.leaderless.Testimony;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.witness.alignment.ClockSkew;
import org.logdiff.analysis.witness.coverage.StateCoverage;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Decides whether an open transaction will end, by the lettered rows of
 * docs/reference/transactions.md, and whether it may be aborted. Every command asks this class, and
 * no record's timestamp proves anything here.
 *
 * <p>Only a marker ends a transaction in a partition. A broker never expires a producer that has
 * one open ({@code ProducerStateManager.isProducerExpired}, Kafka 4.4.0).
 */
public final class OutlookJudge {
  /** The default of transaction.abort.timed.out.transaction.cleanup.interval.ms. */
  public static final long ABORT_INTERVAL_MS = 10_000;

  /** A coordinator is late if it has not acted this long after it should have. */
  public static final long GRACE_MS = ABORT_INTERVAL_MS + 50_000;

  static final long CLOCKS_APART_MS = Invariant.CLOCKS_APART_MS;

  /** The coordinator has the transaction as Ongoing, and can never commit it. */
  private static final Set<Reason> STRANDED =
      EnumSet.of(Reason.NO_COORDINATOR, Reason.EPOCH_EXHAUSTED);

  /** The transaction had a marker, so its outcome matters. */
  private static final Set<Reason> ENDED =
      EnumSet.of(Reason.MARKER_MISSED, Reason.CLEANER_PASSED, Reason.FINISHED);

  /** No coordinator has a marker left to write, and the replica is recent enough to show that. */
  private static final Set<Reason> OVER =
      EnumSet.of(
          Reason.FINISHED,
          Reason.LATE_DATA,
          Reason.NOT_RUNNING,
          Reason.FORGOTTEN,
          Reason.MAY_BE_COMMITTED);

  /** The coordinator has the transaction, and ends it as soon as it can. */
  private static final Set<Reason> COORDINATED =
      EnumSet.of(
          Reason.ENDING,
          Reason.BELOW_MIN_ISR,
          Reason.MIN_ISR_UNKNOWN,
          Reason.COORDINATOR_LATE,
          Reason.COORDINATOR_OFFLINE);

  /** The data has no marker of its own to wait for, and gets that of any later transaction. */
  private static final Set<Reason> JOINED =
      EnumSet.of(Reason.MARKER_LOST_ON_ALL_REPLICAS, Reason.LATE_DATA, Reason.NOT_RUNNING);

  /** Any copy of a healthy, busy cluster has these. */
  private static final Set<Reason> USUAL =
      EnumSet.of(
          Reason.RUNNING,
          Reason.ENDING,
          Reason.ENDED_AFTER_COPY,
          Reason.ENTRY_OLDER,
          Reason.NO_ENTRY);

  private final Evidence evidence;
  private final OpenData data;
  private final TransactionCoordinatorLog log;

  /** The coordinator's present entry about the producer; null if there is none. */
  private final CoordinatorEntry entry;

  private final OpenDataOwners owners;
  private final List<MissingState> missing;

  /** Whether the entry's transaction may have ended in an outage since the log was copied. */
  private final boolean isEntryOutdated;

  /** The parts of the data that a change of leader may have left without their markers. */
  private final List<LostOnAll> suspected;

  /** What the replica's broker has answered after the coordinators' logs were read. */
  public enum Recheck {
    NOT_ASKED,
    STILL_OPEN,
    ENDED
  }

  /**
   * What is known beside the transaction itself.
   *
   * @param isInUse whether the replica's broker ran while the replica was read
   * @param shortIsr of the partition
   * @param lostOnAll the markers of the partition that no replica has, or may have
   */
  public record Evidence(
      TopicPartition partition,
      ReplicaAge age,
      boolean isInUse,
      Recheck recheck,
      Optional<ShortIsr> shortIsr,
      LeaderHistory history,
      TransactionCoordinatorLog log,
      Coordinators coordinators,
      List<LostOnAll> lostOnAll) {}

  /**
   * That another partition has the transaction's marker.
   *
   * @param markerMs when that was written
   */
  public record End(boolean isCommit, long markerMs) {}

  public OutlookJudge(Evidence evidence, OpenData data) {
    this.evidence = evidence;
    this.data = data;
    log = evidence.log();
    List<MissingState> forData =
        evidence.coordinators().missing(log, evidence.partition(), data, evidence.age());
    suspected =
        evidence.lostOnAll().stream()
            .filter(
                each ->
                    each.producerId() == data.producerId()
                        && each.isOpen()
                        && evidence.recheck() != Recheck.ENDED)
            .map(
                each ->
                    forData.isEmpty() && each.ifLogIsNewer() != null ? each.ifLogIsNewer() : each)
            .toList();

    entry = log.presentEntryOf(data.producerId()).orElse(null);

    owners =
        new OpenDataOwners(
            log,
            evidence.partition(),
            data,
            forData.isEmpty() || Coordinators.isCheckpointedWith(log, evidence.partition(), data));
    boolean isBeforeOutage = listsPartition() && isLogOlderThanOutage();
    missing =
        isBeforeOutage && forData.isEmpty()
            ? List.of(
                new MissingState(MissingState.Why.BEFORE_OUTAGE, List.of(entry.log().partition())))
            : forData;
    isEntryOutdated =
        isBeforeOutage
            || (!missing.isEmpty()
                && suspected.stream()
                    .anyMatch(each -> each.doubt() == LostOnAll.Doubt.MAY_HAVE_GONE_ON));
  }

  private boolean isLogOlderThanOutage() {
    return data.firstBatch()
        .flatMap(first -> evidence.history().endOfLastOutageAfter(first.leaderEpoch()))
        .filter(election -> evidence.coordinators().areCopiedBefore(log, entry, election))
        .isPresent();
  }

  /** By the replica and the coordinator's log. */
  public Outlook judge() {
    return judge(Optional.empty());
  }

  /** With what another partition of the transaction proves of its end. */
  public Outlook judge(Optional<End> end) {
    Reason reason = reason(end);
    Boolean onlyOutcome = reason == Reason.FINISHED ? outcomeOfOwners() : null;
    List<LostOnAll> lost =
        suspected.stream()
            .filter(each -> isConfirmed(each, reason))
            .map(each -> each.isCommit() == null ? each.withOutcome(onlyOutcome) : each)
            .toList();
    if (!lost.isEmpty()) { // z
      return outlook(Reason.MARKER_LOST_ON_ALL_REPLICAS, end, lost);
    }
    if (reason.waiting() == Outlook.Waiting.HELPS) {
      if (seemsToBeginEarlier()) { // aa
        return outlook(Reason.BEGAN_EARLIER, end, List.of());
      }
      if (listsPartition()
          && suspected.stream().anyMatch(each -> each.completedMs() != null)) { // g
        return outlook(Reason.ENDED_AFTER_COPY, end, List.of());
      }
    }
    boolean isInDoubt =
        OVER.contains(reason)
            && suspected.stream()
                .anyMatch(
                    each ->
                        each.proof().testimony().isVetoed()
                            || each.doubt() == LostOnAll.Doubt.MAY_BE_LATE_DATA
                            || each.doubt() == LostOnAll.Doubt.MAY_HAVE_GONE_ON
                            || each.doubt() == LostOnAll.Doubt.MAY_HAVE_JOINED_NEXT);
    return outlook(isInDoubt ? unclear() : reason, end, List.of()); // s
  }

  private boolean seemsToBeginEarlier() {
    return mayHaveJoinedAfterOutage() || (entry != null && earlierStart().isSuggested());
  }

  /** Row aa's doubt, for the rows in which the coordinator cannot act or its log cannot decide. */
  private boolean mayBeJoined(Reason reason, List<LostOnAll> lost) {
    return switch (reason) {
      case BELOW_MIN_ISR,
          MIN_ISR_UNKNOWN,
          COORDINATOR_LATE,
          COORDINATOR_OFFLINE,
          COORDINATOR_CHANGED,
          NO_TIMEOUT ->
          seemsToBeginEarlier();
      case TOO_OLD, NO_ENTRY, ENTRY_OLDER ->
          isEntryOutdated
              || new UnattributedData(
                      data,
                      evidence.age(),
                      evidence.history(),
                      suspected,
                      mayCoordinatorBeBlocked())
                  .mayBeJoined();
      case LATE_DATA, MARKER_LOST_ON_ALL_REPLICAS ->
          !missing.isEmpty()
              && !listsPartition()
              && (data.hasSeveralEpochs() || Outlook.hasDataAfter(lost, data));
      case ENDED_AFTER_COPY, UNREADABLE, OUTDATED_SNAPSHOT -> data.hasSeveralEpochs();
      default -> false;
    };
  }

  /** This also holds if the later marker has come since the replica was read. */
  private boolean mayHaveJoinedAfterOutage() {
    return evidence.lostOnAll().stream()
        .filter(each -> each.producerId() == data.producerId() && each.isOpen())
        .anyMatch(
            each ->
                each.isProven()
                    || (evidence.recheck() == Recheck.ENDED && data.hasSeveralLeaders())
                    || each.doubt() == LostOnAll.Doubt.MAY_HAVE_JOINED_NEXT);
  }

  private EarlierStart earlierStart() {
    return new EarlierStart(evidence, data, entry, owners);
  }

  /** Null if the owners differ, or a witness contradicts them. */
  private Boolean outcomeOfOwners() {
    return testimony().isVetoed() ? null : owners.match().isCommit().orElse(null);
  }

  private Testimony testimony() {
    return suspected.stream()
        .map(each -> each.proof().testimony())
        .filter(each -> !each.equals(Testimony.NONE))
        .max(Comparator.comparing(Testimony::isVetoed))
        .orElse(Testimony.NONE);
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
          OVER.contains(otherwise)
              || (loss.completedMs() != null && isSurelyNewerThan(loss.completedMs()));
      case MAY_BE_LATE_DATA, NO_SIGN_OF_LOSS ->
          otherwise == Reason.FINISHED
              && !data.has(Sign.COMPACTED_AFTER)
              && data.firstEpoch() == data.epoch();
    };
  }

  /**
   * One marker will end all open data of the producer. So that data has an outcome only if all of
   * it has the same, apart from a transaction that the coordinator may still be running.
   */
  private Boolean isCommitted(List<LostOnAll> lost) {
    long lastOffset = -1;
    for (LostOnAll each : lost) {
      if (each.previousOffset() != lastOffset
          || !Objects.equals(each.isCommit(), lost.get(0).isCommit())) {
        return null;
      }
      lastOffset = each.offsets().last();
    }
    return lastOffset < data.lastOffset() && isAbandoned(Reason.MARKER_LOST_ON_ALL_REPLICAS)
        ? null
        : lost.get(0).isCommit();
  }

  /**
   * Whether a copy lacks the marker of a completed transaction, although it was not taken too early
   * or the leader has changed since. Either the replica is out of the ISR, or the marker is lost.
   */
  public boolean lacksCompletedMarker(int nodeId, long logEndOffset) {
    if (suspected.stream().anyMatch(each -> each.completedMs() != null)) {
      return true;
    }
    return (!isRunning() || isOfCompletedTransaction())
        && owners.isMarkerDue()
        && owners.entries().stream()
            .reduce((earlier, later) -> later)
            .filter(last -> last.status().isComplete())
            .filter(
                last ->
                    log.coverage()
                        .get(last.log().partition())
                        .showsNewerThan(
                            last.log(),
                            last.offset(),
                            evidence.partition(),
                            nodeId,
                            data.lastOffset(),
                            logEndOffset))
            .isPresent();
  }

  /** The coordinator's entries on which the answer rests. */
  public List<CoordinatorEntry> entries() {
    List<CoordinatorEntry> all = log.of(data.producerId());
    return (isRunning() && suspected.isEmpty()) || owners.entries().isEmpty()
        ? all.subList(Math.max(0, all.size() - 1), all.size())
        : owners.entries();
  }

  private Reason reason(Optional<End> end) {
    if (evidence.recheck() == Recheck.ENDED) { // h
      return Reason.ENDING;
    }
    if (data.markerBefore() != null && data.markerBefore().epoch() > data.firstEpoch()) { // a
      return Reason.LATE_DATA;
    }
    if (data.has(Sign.OUTDATED_SNAPSHOT) && !isRunning()) { // b
      return Reason.OUTDATED_SNAPSHOT;
    }
    if (data.has(Sign.MARKER_MISSED)) { // c
      return Reason.MARKER_MISSED;
    }
    if (data.has(Sign.DAMAGE) && !isRunning()) { // d
      return Reason.UNREADABLE;
    }
    if (data.has(Sign.CLEANER_PASSED) && !mayFetchMarkerAgain()) { // e
      return Reason.CLEANER_PASSED;
    }
    if (end.isPresent()) { // f, g, h
      return isSurelyNewerThan(end.get().markerMs()) ? Reason.FINISHED : mayBeBehind();
    }

    if ((isRunning() || isEnding()) && !isEntryOutdated) {
      return whileCoordinatorHasIt();
    }
    if (missing.isEmpty() && !mayStillWriteMarker()) {
      return log.of(data.producerId()).isEmpty() ? withoutEntry() : afterCoordinator();
    }
    if (data.has(Sign.COMPACTED_AFTER)
        && owners.isMarkerLikelyDue()
        && !mayStillWriteMarker()) { // f
      return Reason.FINISHED;
    }
    if (missing.isEmpty() && isPast(entry.lastUpdateMs())) { // j
      return Reason.COORDINATOR_LATE;
    }
    if (isTooOld()) { // n
      return Reason.TOO_OLD;
    }
    return entry == null ? Reason.NO_ENTRY : Reason.ENTRY_OLDER; // o, p
  }

  /** Without a gap or a new leader after the data, the marker was beyond the present log end. */
  private boolean mayFetchMarkerAgain() {
    return data.has(Sign.END_MAY_BE_LOST)
        && !data.has(Sign.COMPACTED_AFTER)
        && !data.has(Sign.MARKER_MAY_BE_LOST);
  }

  private Reason whileCoordinatorHasIt() {
    Coordinators.Ownership ownership = ownership();
    if (ownership == Coordinators.Ownership.ORPHANED && hasOnlyRunningTransaction()) { // t
      return Reason.NO_COORDINATOR;
    }
    if (isRunning() && Coordinators.isEpochExhausted(entry) && hasOnlyRunningTransaction()) { // w
      return Reason.EPOCH_EXHAUSTED;
    }
    if (isUndecided() && entry.timeoutAtMs() == Long.MAX_VALUE) { // i
      return Reason.NO_TIMEOUT;
    }
    if (isRunning() && !data.has(Sign.COMPACTED_AFTER) && beganOutsideAnyTransaction()) { // a, l
      return outsideAnyTransaction();
    }
    if (evidence.coordinators().isDown(entry.log().partition(), evidence.history())) { // r
      return Reason.COORDINATOR_OFFLINE;
    }
    if (shortIsrs().stream().anyMatch(ShortIsr::refusesWrites)) { // x
      return Reason.BELOW_MIN_ISR;
    }
    if (isLate()) { // j
      return Reason.COORDINATOR_LATE;
    }
    if (ownership != Coordinators.Ownership.OWNED) { // u
      return Reason.COORDINATOR_CHANGED;
    }
    if (!shortIsrs().isEmpty()) { // y
      return Reason.MIN_ISR_UNKNOWN;
    }
    if (isRunning() && isOfCompletedTransaction()) { // f, g
      return isSurelyNewerThan(owners.completedMs()) ? Reason.FINISHED : mayBeBehind();
    }
    return isUndecided() ? Reason.RUNNING : Reason.ENDING; // k, h
  }

  private boolean isUndecided() {
    return isRunning() || (isEnding() && mayPrepareHaveFailed());
  }

  /**
   * After a failed append the coordinator goes on from Ongoing, although the entry stays in its log
   * and may be replicated later ({@code TransactionStateManager.appendTransactionToLog}, Kafka
   * 4.2.1).
   */
  private boolean mayPrepareHaveFailed() {
    return mayStillWriteMarker()
        && (!entry.isReplicated() || hasTooFewCopies() || isIgnoredByCoordinator());
  }

  /** An append fails if the ISR shrinks below its minimum, even if the high watermark moves on. */
  private boolean hasTooFewCopies() {
    return !evidence.coordinators().isClusterStopped()
        && evidence
            .coordinators()
            .shortIsr(entry.log().partition())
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

  private boolean isLate() {
    return isPast(isRunning() ? entry.timeoutAtMs() : entry.lastUpdateMs());
  }

  /** In a cluster that was shut down, the ISRs only show the order in which the brokers stopped. */
  private List<ShortIsr> shortIsrs() {
    if (evidence.coordinators().isClusterStopped()) {
      return List.of();
    }
    // Once the Prepare entry is replicated, the markers are sent whatever happens to its partition.
    boolean needsEntry = isUndecided() || (isEnding() && isLate());
    // The metadata log of a stopped broker can be far older than the transaction.
    long writtenMs =
        Math.max(evidence.age().lastWriteMs(), entry == null ? -1 : entry.lastUpdateMs());
    return Stream.concat(
            evidence.shortIsr().stream(),
            needsEntry
                ? evidence.coordinators().shortIsr(entry.log().partition()).stream()
                : Stream.empty())
        .filter(isr -> isr.asOfMs() == null || isr.asOfMs() >= writtenMs - CLOCKS_APART_MS)
        .toList();
  }

  /** The coordinator's partition, if that keeps the producer's current transaction from ending. */
  private List<ShortIsr> blockedCoordinator() {
    int number = entry.log().partition();
    return evidence.coordinators().shortIsr(number).stream()
        .filter(ShortIsr::refusesWrites)
        .filter(
            isr ->
                shortIsrs().contains(isr)
                    || evidence.coordinators().isDown(number, evidence.history()))
        .toList();
  }

  private Coordinators.Ownership ownership() {
    return isRunning()
        ? evidence.coordinators().ownership(log, entry)
        : Coordinators.Ownership.OWNED;
  }

  /** The Ongoing entry, if its transactional id now hashes to another partition. */
  public Optional<CoordinatorEntry> misplacedEntry() {
    return ownership() == Coordinators.Ownership.OWNED ? Optional.empty() : Optional.of(entry);
  }

  /** Whether the open data cannot include a committed transaction whose marker was lost. */
  private boolean hasOnlyRunningTransaction() {
    boolean mayLackMarker =
        data.has(Sign.COMPACTED_AFTER)
            || data.has(Sign.MARKER_MAY_BE_LOST)
            || data.hasSeveralLeaders();
    return entry.timeoutAtMs() != Long.MAX_VALUE
        && !data.has(Sign.DAMAGE)
        && data.firstEpoch() == data.epoch()
        && (entry.speaksProtocol2() || !mayLackMarker || !owners.mayBeCommitted());
  }

  /** Row m. A copy that is much older than the coordinators' logs may just lack the end. */
  private Reason withoutEntry() {
    long forgottenByMs =
        log.coverage().values().stream().mapToLong(StateCoverage::asOfMs).max().orElse(-1);
    return isTooOld() || isProbablyNewerThan(forgottenByMs - InheritedLosses.LONGEST_TRANSACTION_MS)
        ? Reason.FORGOTTEN
        : Reason.ENDED_AFTER_COPY;
  }

  /**
   * The coordinator has nothing left to do here. Either the data belongs to no transaction (rows a
   * and l), or its marker is lost (f), or the replica was copied before the marker came (g and h).
   */
  private Reason afterCoordinator() {
    if (data.has(Sign.COMPACTED_AFTER)) {
      return !owners.isMarkerLikelyDue() && owners.mayBeCommitted() ? unclear() : Reason.FINISHED;
    }
    if (owners.areNone()) {
      return outsideAnyTransaction();
    }
    boolean mayBeLost =
        data.has(Sign.MARKER_MAY_BE_LOST) || data.hasSeveralLeaders() || !suspected.isEmpty();
    boolean isNewer =
        owners.isMarkerLikelyDue() && !mayBeLost
            ? isSurelyNewerThan(owners.completedMs())
            : isProbablyNewerThan(owners.completedMs());
    if (!isNewer) {
      return owners.isMarkerDue() ? mayBeBehind() : Reason.ENDED_AFTER_COPY;
    }
    if (owners.isMarkerDue()) {
      // The metadata log may have been copied later than the partition, so it blames no replica.
      return isSurelyNewerThan(owners.completedMs()) ? Reason.FINISHED : Reason.ENDED_AFTER_COPY;
    }
    if (owners.mayBeCommitted() && (mayBeLost || owners.isMarkerLikelyDue())) {
      return unclear();
    }
    return owners.isMarkerLikelyDue() && !isSurelyNewerThan(owners.completedMs())
        ? Reason.ENDED_AFTER_COPY
        : outsideAnyTransaction();
  }

  /** Row s. Without records or a change of leader, there is nothing that an abort could hide. */
  private Reason unclear() {
    return data.records() > 0 || (data.has(Sign.LEADER_HAS_CHANGED) && owners.mayBeCommitted())
        ? Reason.MAY_BE_COMMITTED
        : Reason.NOT_RUNNING;
  }

  private Reason outsideAnyTransaction() {
    return data.markerBefore() != null && data.markerBefore().epoch() >= data.firstEpoch()
        ? Reason.LATE_DATA
        : Reason.NOT_RUNNING;
  }

  /** Rows g and h, for data whose marker cannot lie before it. */
  private Reason mayBeBehind() {
    return evidence.isInUse()
            && evidence.recheck() == Recheck.NOT_ASKED
            && !isTooOld()
            && suspected.isEmpty()
        ? Reason.ENDING
        : Reason.ENDED_AFTER_COPY;
  }

  /** Whether a marker that was written by some time would be in the copy, had it ever come. */
  private boolean isSurelyNewerThan(long ms) {
    return evidence.recheck() == Recheck.STILL_OPEN
        || data.has(Sign.COMPACTED_AFTER)
        || evidence.age().lastWriteMs() > ms + CLOCKS_APART_MS;
  }

  /** The same, unless the partition was copied long before its broker's metadata log. */
  private boolean isProbablyNewerThan(long ms) {
    return isSurelyNewerThan(ms) || evidence.age().asOfMs() > ms + CLOCKS_APART_MS;
  }

  private boolean listsPartition() {
    return entry != null
        && entry.producerId() == data.producerId()
        && entry.partitions().contains(evidence.partition());
  }

  private boolean mayStillWriteMarker() {
    return listsPartition() && entry.status().isPrepare();
  }

  /** Whether the last entry is Ongoing, and speaks of this transaction. */
  private boolean isRunning() {
    return listsPartition()
        && entry.status() == TransactionStatus.ONGOING
        && (entry.timeoutAtMs() == Long.MAX_VALUE
            ? entry.producerEpoch() >= data.epoch()
            : entry.producerEpoch() == data.epoch())
        && (entry.speaksProtocol2() || missing.isEmpty() || !isOfEarlierTransaction());
  }

  /** Whether the last entry is a Prepare, and its marker is still to follow the data. */
  private boolean isEnding() {
    return mayStillWriteMarker()
        && (entry.producerEpoch() > data.epoch()
            || (entry.producerEpoch() == data.epoch()
                && !entry.speaksProtocol2()
                && !isOfEarlierTransaction()));
  }

  /** Under the older protocol one epoch has many transactions, and only times tell them apart. */
  private boolean isOfEarlierTransaction() {
    return (data.markerBefore() != null && data.markerBefore().timestampMs() > entry.startMs())
        || (!missing.isEmpty() && data.first().brokerBeforeMs() - GRACE_MS > entry.timeoutAtMs());
  }

  /**
   * Whether an older client has begun its next transaction since all of the data. The times only
   * spare most running transactions the alignment.
   */
  private boolean isOfCompletedTransaction() {
    return !entry.speaksProtocol2()
        && Math.min(data.last().timestampMs(), data.last().latestMs())
            < entry.startMs() - ClockSkew.ASSUMED_MS
        && owners.match().isComplete()
        && owners.isMarkerDue();
  }

  /** Whether the first data came late, before the running transaction that will end it too. */
  private boolean beganOutsideAnyTransaction() {
    return earlierStart().isProven()
        && !mayIncludeLostCommit()
        && (data.firstEpoch() < data.epoch() || afterCoordinator() == outsideAnyTransaction());
  }

  private boolean mayIncludeLostCommit() {
    return data.mayLackMarkerWithin() && owners.mayBeCommitted();
  }

  private boolean isPast(long dueMs) {
    return evidence.age().asOfMs() - GRACE_MS > dueMs
        || log.currentAsOfMs(data.producerId()) - GRACE_MS > dueMs;
  }

  private boolean isTooOld() {
    return evidence.age().asOfMs() - InheritedLosses.LONGEST_TRANSACTION_MS
        > data.first().latestMs();
  }

  /** The rule for every abort: no coordinator will ever end the transaction. */
  private boolean isAbandoned(Reason reason) {
    return missing.isEmpty()
        && (!listsPartition() || STRANDED.contains(reason))
        && !data.has(Sign.DAMAGE)
        && reason.waiting() == Outlook.Waiting.DOES_NOT_HELP;
  }

  private Boolean isCommitted(Reason reason, Optional<End> end) {
    if (end.isPresent()) {
      return end.get().isCommit();
    }
    if (data.has(Sign.CLEANER_KEPT_RECORDS)) {
      return true;
    }
    if (ENDED.contains(reason)) {
      return outcomeOfOwners();
    }
    // A coordinator stays in Prepare until all partitions have the marker. At the data's own epoch,
    // this partition may have got it before the data.
    boolean isDecided =
        (isEnding() && entry.producerEpoch() > data.epoch())
            || ((isEnding() || reason == Reason.ENDING || reason == Reason.ENDED_AFTER_COPY)
                && owners.isMarkerDue());
    return isDecided && !mayPrepareHaveFailed() ? outcomeOfOwners() : null;
  }

  private Outlook outlook(Reason reason, Optional<End> end, List<LostOnAll> lost) {
    boolean isThisOne =
        isUndecided()
            && EnumSet.of(
                    Reason.RUNNING,
                    Reason.BELOW_MIN_ISR,
                    Reason.MIN_ISR_UNKNOWN,
                    Reason.COORDINATOR_LATE,
                    Reason.COORDINATOR_OFFLINE,
                    Reason.COORDINATOR_CHANGED,
                    Reason.EPOCH_EXHAUSTED,
                    Reason.NO_COORDINATOR,
                    Reason.NO_TIMEOUT)
                .contains(reason);
    boolean hasDeadline =
        listsPartition()
            && (entry.status() == TransactionStatus.ONGOING
                || (end.isEmpty() && mayPrepareHaveFailed()))
            && entry.timeoutAtMs() != Long.MAX_VALUE
            && evidence.recheck() != Recheck.ENDED
            && !STRANDED.contains(reason)
            && !(isEntryOutdated && (reason == Reason.ENTRY_OLDER || reason == Reason.TOO_OLD))
            && (isUndecided() || entry.producerEpoch() > data.epoch());
    List<CoordinatorEntry> entries = log.of(data.producerId());
    long lastEntryMs = entries.isEmpty() ? -1 : entries.get(entries.size() - 1).lastUpdateMs();
    boolean isOfEnd =
        (!listsPartition() || reason == Reason.ENDED_AFTER_COPY || reason == Reason.FINISHED)
            && owners.isMarkerLikelyDue()
            && reason != Reason.ENTRY_OLDER;
    Boolean outcome = lost.isEmpty() ? isCommitted(reason, end) : isCommitted(lost);
    boolean mayBeJoined = mayBeJoined(reason, lost);
    return new Outlook(
        data,
        reason,
        entries.isEmpty() ? null : entries.get(0).transactionalId(),
        known(isThisOne ? entry.startMs() : data.first().brokerAfterMs()),
        known(
            reason.waiting() == Outlook.Waiting.UNKNOWN
                ? evidence.age().lastWriteMs()
                : evidence.age().asOfMs()),
        hasDeadline ? Long.valueOf(entry.timeoutAtMs()) : null,
        hasDeadline ? Integer.valueOf(entry.state().timeoutMs()) : null,
        hasDeadline
            && ((reason == Reason.COORDINATOR_LATE && isPast(entry.timeoutAtMs()))
                || ongoingUntilMs() > entry.timeoutAtMs()),
        known(end.map(End::markerMs).orElse(isOfEnd ? owners.completedMs() : lastEntryMs)),
        outcome,
        !isThisOne
            && (owners.mayBeCommitted()
                || testimony().isVetoed()
                || (reason == Reason.BEGAN_EARLIER && mayHaveLostMarker())),
        isAbandoned(reason),
        reason == Reason.COORDINATOR_OFFLINE
            ? List.of(new MissingState(MissingState.Why.OFFLINE, List.of(entry.log().partition())))
            : reason.waiting() == Outlook.Waiting.HELPS ? List.of() : missing,
        isEnding() && !isUndecided() && COORDINATED.contains(reason),
        isThisOne && mayPrepareHaveFailed(),
        hasDeadline && JOINED.contains(reason) ? blockedCoordinator() : shortIsrs(reason),
        lost,
        reason == Reason.BELOW_MIN_ISR ? known(owners.lastCompleteEntryMs()) : null,
        !mayBeJoined && isYoung(reason),
        mayBeJoined,
        outcome == null ? testimony() : Testimony.NONE);
  }

  /** A coordinator writes no further entry while its partition refuses writes. */
  private long ongoingUntilMs() {
    return Math.max(
        log.currentAsOfMs(data.producerId()),
        evidence
            .coordinators()
            .shortIsr(entry.log().partition())
            .filter(ShortIsr::refusesWrites)
            .map(ShortIsr::asOfMs)
            .orElse(-1L));
  }

  private boolean mayHaveLostMarker() {
    return data.mayLackMarkerWithin() || data.has(Sign.COMPACTED_AFTER) || !suspected.isEmpty();
  }

  private boolean mayCoordinatorBeBlocked() {
    return missing.stream().anyMatch(evidence.coordinators()::mayBeBlocked);
  }

  private boolean isYoung(Reason reason) {
    return USUAL.contains(reason)
        && suspected.isEmpty()
        && shortIsrs(reason).isEmpty()
        && data.firstEpoch() == data.epoch()
        && data.records() > 0
        && data.stableOffset() == data.firstOffset()
        && !data.has(Sign.COMPACTED_AFTER)
        && missing.stream().noneMatch(MissingState::isBlocked)
        && YoungTransactions.include(
            data,
            evidence.age(),
            reason == Reason.RUNNING ? entry.startMs() : -1,
            evidence.coordinators().newestMs(log));
  }

  /** Without the coordinator's log, a partition that refuses markers is still a likely cause. */
  private List<ShortIsr> shortIsrs(Reason reason) {
    return switch (reason) {
      case BELOW_MIN_ISR, TOO_OLD, NO_ENTRY, ENTRY_OLDER ->
          shortIsrs().stream().filter(ShortIsr::refusesWrites).toList();
      case MIN_ISR_UNKNOWN, COORDINATOR_LATE -> shortIsrs();
      default -> List.of();
    };
  }

  private static Long known(long ms) {
    return ms < 0 ? null : ms;
  }
}
