package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.OpenFacts;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.Testimony;

/**
 * Whether waiting helps with an open transaction, and why. Times are milliseconds.
 *
 * @param transactionalId null if the coordinator's log does not give it
 * @param sinceMs when it began, if the coordinator runs it; else the first time by a broker's clock
 *     at which it was open; null if unknown
 * @param asOfMs up to when it is known to be open; null if unknown
 * @param abortsAtMs when the timeout passes of the transaction that the coordinator runs for this
 *     producer in this partition; null without one. The reason says whether it is this one
 * @param timeoutMs of that transaction
 * @param hasTimedOut whether that transaction is known to have been Ongoing after its timeout
 * @param eventMs when the coordinator ended it, or else wrote its last entry; null if unknown
 * @param isCommitted null if the outcome is not known
 * @param mayBeCommitted whether a committed transaction is among those to which the data can belong
 * @param isAbandoned whether the evidence shows that no coordinator will ever end it
 * @param missing the evidence that would show what its coordinator does
 * @param isMarkerPending whether the coordinator is in a Prepare state, and still has to write the
 *     marker
 * @param mayPrepareHaveFailed whether the last entry is a Prepare that may never have become the
 *     coordinator's state
 * @param shortIsrs the partitions whose ISR keeps it from ending, or may do so
 * @param lostOnAll the transactions among the open data whose markers no replica has
 * @param completedMs for data that waits for the ISR, when the coordinator completed an earlier
 *     transaction to which the data can belong; otherwise null
 * @param isYoung whether it was only seconds old when the replica was copied, and shows no fault
 * @param mayBeJoined whether the first records may be of an earlier transaction, although the
 *     reason is another one
 */
public record Outlook(
    OpenData data,
    Reason reason,
    String transactionalId,
    Long sinceMs,
    Long asOfMs,
    Long abortsAtMs,
    Integer timeoutMs,
    boolean hasTimedOut,
    Long eventMs,
    Boolean isCommitted,
    boolean mayBeCommitted,
    boolean isAbandoned,
    List<MissingState> missing,
    boolean isMarkerPending,
    boolean mayPrepareHaveFailed,
    List<ShortIsr> shortIsrs,
    List<LostOnAll> lostOnAll,
    Long completedMs,
    boolean isYoung,
    boolean mayBeJoined,
    Testimony testimony,
    Caveats caveats) {

  /** The worst first. */
  public enum Waiting {
    DOES_NOT_HELP,
    OVERDUE,
    UNKNOWN,
    HELPS
  }

  /** The answers of the tables in docs/reference/transactions.md. */
  public enum Reason {
    LATE_DATA(Waiting.DOES_NOT_HELP),
    MARKER_LOST_ON_ALL_REPLICAS(Waiting.DOES_NOT_HELP),
    MARKER_MISSED(Waiting.DOES_NOT_HELP),
    CLEANER_PASSED(Waiting.DOES_NOT_HELP),
    FINISHED(Waiting.DOES_NOT_HELP),
    NOT_RUNNING(Waiting.DOES_NOT_HELP),
    FORGOTTEN(Waiting.DOES_NOT_HELP),
    MAY_BE_COMMITTED(Waiting.DOES_NOT_HELP),
    MARKER_LOST_EARLIER(Waiting.DOES_NOT_HELP),
    NO_TIMEOUT(Waiting.DOES_NOT_HELP),
    NO_COORDINATOR(Waiting.DOES_NOT_HELP),
    EPOCH_EXHAUSTED(Waiting.DOES_NOT_HELP),
    BELOW_MIN_ISR(Waiting.DOES_NOT_HELP),
    COORDINATOR_LATE(Waiting.OVERDUE),
    TOO_OLD(Waiting.OVERDUE),
    BEGAN_EARLIER(Waiting.UNKNOWN),
    MIN_ISR_UNKNOWN(Waiting.UNKNOWN),
    COORDINATOR_OFFLINE(Waiting.UNKNOWN),
    COORDINATOR_CHANGED(Waiting.UNKNOWN),
    REPLICAS_DIFFER(Waiting.UNKNOWN),
    ENDED_AFTER_COPY(Waiting.UNKNOWN),
    UNREADABLE(Waiting.UNKNOWN),
    OUTDATED_SNAPSHOT(Waiting.UNKNOWN),
    ENTRY_OLDER(Waiting.UNKNOWN),
    NO_ENTRY(Waiting.UNKNOWN),
    RUNNING(Waiting.HELPS),
    ENDING(Waiting.HELPS);

    private final Waiting waiting;

    Reason(Waiting waiting) {
      this.waiting = waiting;
    }

    public Waiting waiting() {
      return waiting;
    }

    boolean isStuck() {
      return waiting.compareTo(Waiting.OVERDUE) <= 0;
    }

    /** No coordinator has a marker left to write, and the replica is recent enough to show that. */
    boolean isOver() {
      return List.of(FINISHED, LATE_DATA, NOT_RUNNING, FORGOTTEN, MAY_BE_COMMITTED).contains(this);
    }
  }

  public Waiting waiting() {
    return reason.waiting();
  }

  /** Whether it is known, or likely, that the transaction does not end by itself. */
  public boolean isStuck() {
    return reason.isStuck();
  }

  /** Whether the reason is only the most likely one. */
  public boolean isOnlyLikely() {
    return !caveats.provisos().isEmpty();
  }

  public boolean isOutcomeOnlyLikely() {
    return detail(false, false).open().isOutcomeOnlyLikely();
  }

  /**
   * When the last timeout of a partition's open transactions passes; empty unless all of them end
   * by themselves. The consumers wait until then, whatever the earlier aborts release.
   */
  public static OptionalLong lastAbortMs(List<Outlook> open) {
    return open.stream().allMatch(each -> each.waiting() == Waiting.HELPS)
        ? open.stream().filter(each -> each.abortsAtMs != null).mapToLong(Outlook::abortsAtMs).max()
        : OptionalLong.empty();
  }

  /** Whether it is stuck by a fault, and not by two-phase commit or for lack of replicas. */
  public boolean hangs() {
    return waiting() == Waiting.DOES_NOT_HELP
        && reason != Reason.NO_TIMEOUT
        && reason != Reason.BELOW_MIN_ISR;
  }

  /**
   * Whether the coordinator has the transaction, and only needs more replicas in sync to end it.
   */
  public boolean waitsForIsr() {
    return reason == Reason.BELOW_MIN_ISR || reason == Reason.MIN_ISR_UNKNOWN;
  }

  /** Whether the ABORT after a timeout would hide records that may be meant to be read. */
  public boolean losesRecordsAtTimeout() {
    return abortsAtMs != null
        && data.records() > 0
        && switch (reason) {
          case RUNNING,
              BELOW_MIN_ISR,
              MIN_ISR_UNKNOWN,
              COORDINATOR_LATE,
              COORDINATOR_OFFLINE,
              BEGAN_EARLIER,
              LATE_DATA,
              NOT_RUNNING ->
              true;
          case MARKER_LOST_ON_ALL_REPLICAS,
              MARKER_MISSED,
              CLEANER_PASSED,
              FINISHED,
              MAY_BE_COMMITTED,
              MARKER_LOST_EARLIER ->
              !Boolean.FALSE.equals(isCommitted) || hasLaterData();
          // Without a change of leader, the marker is probably just beyond the end of the copy.
          case ENDED_AFTER_COPY ->
              data.has(OpenData.Sign.MARKER_MAY_BE_LOST) && !Boolean.FALSE.equals(isCommitted);
          default -> false;
        };
  }

  /** Present if it {@linkplain #losesRecordsAtTimeout loses records}. */
  public Optional<FindingDetail.Timeout> timeout() {
    return losesRecordsAtTimeout()
        ? Optional.of(
            new FindingDetail.Timeout(data.producerId(), abortsAtMs, data.records(), hasTimedOut))
        : Optional.empty();
  }

  /** Whether the coordinator's times are those of this transaction. */
  public boolean isCurrent() {
    return switch (reason) {
      case RUNNING, NO_TIMEOUT, NO_COORDINATOR, EPOCH_EXHAUSTED, COORDINATOR_CHANGED -> true;
      case COORDINATOR_LATE, COORDINATOR_OFFLINE, BELOW_MIN_ISR, MIN_ISR_UNKNOWN ->
          abortsAtMs != null;
      default -> false;
    };
  }

  /**
   * Whether the data gets no marker of its own, but that of a later transaction, which is running.
   */
  public boolean isJoined() {
    return reason == Reason.BEGAN_EARLIER
        || (waiting() == Waiting.DOES_NOT_HELP && abortsAtMs != null && !isCurrent());
  }

  /**
   * Whether the first records seem older than the running transaction, and cannot have been
   * committed.
   */
  public boolean seemsLate() {
    return reason == Reason.BEGAN_EARLIER && !mayBeCommitted && abortsAtMs != null;
  }

  /** How long it is known to have been open; null if that is unknown. */
  public Long ageMs() {
    return sinceMs == null || asOfMs == null ? null : Long.valueOf(Math.max(0, asOfMs - sinceMs));
  }

  /**
   * Whether the outcome is only that of the older data, because the producer has gone on since the
   * lost marker.
   */
  public boolean hasLaterData() {
    return hasDataAfter(lostOnAll, data);
  }

  static boolean hasDataAfter(List<LostOnAll> lost, OpenData data) {
    return !lost.isEmpty() && lost.get(lost.size() - 1).offsets().last() < data.lastOffset();
  }

  /**
   * Whether the records' outcome is gone with the coordinator's entries. A coordinator can lose a
   * transactional id after it has acknowledged the commit (KAFKA-18137).
   */
  public boolean isForgottenOutcome() {
    return reason == Reason.FORGOTTEN && isCommitted == null && data.records() > 0;
  }

  public Outlook endedBy(boolean isCommit) {
    return with(reason, isCommit, isAbandoned);
  }

  /** With the proof that the transaction has ended on another replica. */
  public Outlook withMarkerElsewhere() {
    return switch (reason) {
      case MARKER_MISSED, CLEANER_PASSED, FINISHED -> this;
      default -> with(Reason.MARKER_MISSED, null, false);
    };
  }

  /**
   * With what a state file knows: the transaction had ended on another replica.
   *
   * @param isCommit false if the outcome is not known
   */
  public Outlook withLostMarker(boolean isCommit) {
    return with(Reason.MARKER_LOST_EARLIER, isCommit ? Boolean.TRUE : null, isAbandoned);
  }

  public Outlook because(Reason other) {
    return with(other, isCommitted, false);
  }

  private boolean mayCoordinatorBeDown() {
    return missing.stream()
        .anyMatch(each ->
            each.isBlocked()
                || (each.why() == MissingState.Why.ABSENT && data.has(OpenData.Sign.FETCHED)));
  }

  private Outlook with(Reason other, Boolean outcome, boolean abandoned) {
    return new Outlook(
        data,
        other,
        transactionalId,
        sinceMs,
        asOfMs,
        abortsAtMs,
        timeoutMs,
        hasTimedOut,
        eventMs,
        outcome,
        mayBeCommitted,
        abandoned,
        missing,
        isMarkerPending && other == reason,
        mayPrepareHaveFailed && other == reason,
        other == reason ? shortIsrs : List.of(),
        other == reason ? lostOnAll : List.of(),
        other == reason ? completedMs : null,
        isYoung && other == reason,
        mayBeJoined && other == reason,
        outcome == null ? testimony : Testimony.NONE,
        other == reason ? caveats : caveats.ofAgeOnly());
  }

  /**
   * What the plan has to know. An ABORT goes to all replicas, and a rebuild needs one that is not
   * stuck.
   *
   * @param doReplicasDiffer whether a replica is known not to have the transaction open
   * @param isOnAllReplicas whether all replicas are known to have it open
   */
  public FindingDetail detail(boolean doReplicasDiffer, boolean isOnAllReplicas) {
    FindingDetail known =
        FindingDetail.of(
                it -> {
                  it.open.wasOutcomeSought = true;
                  it.open.state = state();
                  it.open.provisos = caveats.provisos();
                  it.open.isFromRunningBroker = data.has(OpenData.Sign.FETCHED);
                  it.open.isCommitted =
                      Boolean.TRUE.equals(isCommitted) && waiting() != Waiting.HELPS;
                  it.marker.beginsBelowLogStart = data.has(OpenData.Sign.BEGINS_BELOW_LOG_START);
                  it.open.isMarkerPending = isMarkerPending;
                  it.open.mayCoordinatorBeDown = mayCoordinatorBeDown();
                  it.open.mayBeginEarlier = mayBeJoined || reason == Reason.BEGAN_EARLIER;
                  it.open.needsMetadata = testimony.needsMetadata();
                  it.open.needsOtherPartitions = testimony.needsOtherPartitions();
                })
            .withTimeout(timeout().orElse(null))
            .withShortIsrs(shortIsrs);
    FindingDetail stuck = known.with(it -> it.open.isAbandoned = isAbandoned);
    return switch (reason) {
      case LATE_DATA, NOT_RUNNING, FORGOTTEN, NO_COORDINATOR, EPOCH_EXHAUSTED ->
          stuck.with(it -> {
            it.open.isOnAllReplicas = isOnAllReplicas;
            it.open.joinsLaterTransaction = abortsAtMs != null;
            it.open.mayBeCommitted = isForgottenOutcome();
            it.open.mayHaveMarkerElsewhere = doReplicasDiffer;
          });
      case MARKER_MISSED, CLEANER_PASSED, FINISHED ->
          stuck.with(it -> {
            it.open.wasMarkerWritten = !isOnAllReplicas;
            it.open.mayBeCommitted = isCommitted == null && mayBeCommitted;
            it.open.joinsLaterTransaction = isJoined() && isOnAllReplicas && isCommitted != null;
          });
      case MARKER_LOST_ON_ALL_REPLICAS ->
          stuck.with(it -> {
            it.open.isLostInLeaderChange = true;
            it.open.isOnAllReplicas = !doReplicasDiffer;
            it.open.mayHaveMarkerElsewhere = doReplicasDiffer;
            it.open.mayBeCommitted = isCommitted == null;
            it.open.joinsLaterTransaction = abortsAtMs != null;
          });
      case BEGAN_EARLIER ->
          known.with(it -> {
            it.open.mayBeCommitted = !seemsLate();
            it.open.joinsLaterTransaction = true;
            it.open.mayHaveMarkerElsewhere = doReplicasDiffer;
          });
      case MAY_BE_COMMITTED ->
          stuck.with(it -> {
            it.open.mayBeCommitted = true;
            it.open.mayHaveMarkerElsewhere = !isOnAllReplicas;
          });
      case MARKER_LOST_EARLIER ->
          stuck.with(it -> {
            it.open.mayBeCommitted = isCommitted == null;
            it.open.wasMarkerWritten = !isOnAllReplicas;
            it.open.mayHaveMarkerElsewhere = !isOnAllReplicas;
          });

      case REPLICAS_DIFFER, UNREADABLE, OUTDATED_SNAPSHOT ->
          known.with(it -> it.open.mayHaveMarkerElsewhere = true);
      case ENDED_AFTER_COPY,
          TOO_OLD,
          COORDINATOR_OFFLINE,
          COORDINATOR_CHANGED,
          ENTRY_OLDER,
          NO_ENTRY ->
          known.with(it -> it.open.mayHaveMarkerElsewhere = doReplicasDiffer);
      case NO_TIMEOUT, COORDINATOR_LATE, BELOW_MIN_ISR, MIN_ISR_UNKNOWN, RUNNING, ENDING -> known;
    };
  }

  private OpenFacts.State state() {
    return switch (reason) {
      case RUNNING, ENDING -> OpenFacts.State.RUNNING;
      case COORDINATOR_LATE -> OpenFacts.State.COORDINATOR_IS_LATE;
      case BELOW_MIN_ISR, MIN_ISR_UNKNOWN -> OpenFacts.State.WAITS_FOR_ISR;
      case NO_TIMEOUT -> OpenFacts.State.NO_TIMEOUT;
      case NO_COORDINATOR -> OpenFacts.State.NO_COORDINATOR;
      case EPOCH_EXHAUSTED -> OpenFacts.State.EPOCH_IS_EXHAUSTED;
      default -> OpenFacts.State.OTHER;
    };
  }
}
