package org.logdiff.analysis.transaction.health;

import java.util.EnumSet;
import java.util.Optional;
import org.logdiff.analysis.transaction.InheritedLosses;
import org.logdiff.analysis.transaction.health.OpenData.Sign;
import org.logdiff.analysis.transaction.health.Outlook.Reason;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.CoordinatorOutcome;
import org.logdiff.analysis.witness.MarkerTime;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Decides whether an open transaction will end, by the lettered rows of docs/transactions.md.
 *
 * <p>Only a marker ends a transaction in a partition. A broker never expires a producer that has
 * one open ({@code ProducerStateManager.isProducerExpired}, Kafka 4.4.0).
 */
public final class OutlookJudge {
  /** The default of transaction.abort.timed.out.transaction.cleanup.interval.ms. */
  public static final long ABORT_INTERVAL_MS = 10_000;

  /** A coordinator is late if it has not acted this long after it should have. */
  public static final long GRACE_MS = ABORT_INTERVAL_MS + 50_000;

  /** Beside a running broker, a marker may be on its way for this long: request.timeout.ms. */
  private static final long IN_FLIGHT_MS = 30_000;

  private final Evidence evidence;
  private final OpenData data;

  /** The coordinator's present entry about the producer; null if there is none. */
  private final CoordinatorEntry entry;

  private final Optional<CoordinatorOutcome> outcome;
  private final boolean cameLate;

  /**
   * What is known beside the transaction itself.
   *
   * @param isInUse whether the replica's broker ran while the replica was read
   * @param wholeTopicAsOfMs see {@link TransactionCoordinatorLog#wholeTopicAsOfMs}
   */
  public record Evidence(
      TopicPartition partition,
      ReplicaFacts replica,
      boolean isInUse,
      TransactionCoordinatorLog coordinator,
      long wholeTopicAsOfMs) {}

  /**
   * That a transaction has ended.
   *
   * @param isCommit null if that is not known
   * @param byMs when all its markers had been written
   */
  public record End(Boolean isCommit, long byMs) {}

  public OutlookJudge(Evidence evidence, OpenData data) {
    this.evidence = evidence;
    this.data = data;
    entry = evidence.coordinator().presentEntryOf(data.producerId()).orElse(null);
    outcome = provenOutcome();
    cameLate =
        data.markerBefore() != null
            && (data.markerBefore().epoch() > data.firstEpoch()
                || outcome.filter(this::hasMarkerBeforeData).isPresent());
  }

  /** By the replica and the coordinator's log. */
  public Outlook judge() {
    return cameLate ? outlook(Reason.LATE_DATA, Optional.empty()) : judge(endByCoordinator()); // a
  }

  /** With what another partition of the transaction shows of its end. */
  public Outlook judge(Optional<End> end) {
    return outlook(reason(end), end);
  }

  /**
   * What the coordinator's log proves of the transaction, or of the one that its data came after.
   */
  public Optional<CoordinatorOutcome> outcome() {
    return outcome;
  }

  private Reason reason(Optional<End> end) {
    if (data.has(Sign.OUTDATED_SNAPSHOT) && !isRunning()) { // b
      return Reason.OUTDATED_SNAPSHOT;
    }
    if (data.has(Sign.MARKER_MISSED)) { // c
      return Reason.MARKER_MISSED;
    }
    if (data.has(Sign.DAMAGE) && !isRunning()) { // d
      return Reason.UNREADABLE;
    }
    if (data.has(Sign.CLEANER_PASSED)) { // e
      return Reason.CLEANER_PASSED;
    }
    if (end.isPresent()) { // f, g, h
      if (goesOnAfter(end.get().byMs()) || isTooOld()) {
        return Reason.FINISHED;
      }
      return evidence.isInUse() ? Reason.ENDING : Reason.ENDED_AFTER_COPY;
    }
    if (isRunning()) {
      if (entry.timeoutAtMs() == Long.MAX_VALUE) { // i
        return Reason.NO_TIMEOUT;
      }
      return isPast(entry.timeoutAtMs()) ? Reason.COORDINATOR_LATE : Reason.RUNNING; // j, k
    }
    if (isEnding()) { // j, h
      return isPast(entry.lastUpdateMs()) ? Reason.COORDINATOR_LATE : Reason.ENDING;
    }
    if (entry != null && isCurrent()) { // l
      return Reason.NOT_RUNNING;
    }
    if (entry == null && evidence.wholeTopicAsOfMs() > data.last().latestMs()) { // m
      return Reason.FORGOTTEN;
    }
    if (isTooOld()) { // n
      return Reason.TOO_OLD;
    }
    return entry == null ? Reason.NO_ENTRY : Reason.ENTRY_OLDER; // o, p
  }

  /**
   * The data's timestamps prove nothing unless they are times of sending. Data that follows the
   * marker of the coordinator's last transaction may be that of the next one, unless the
   * coordinator's log is newer than the data.
   */
  private Optional<CoordinatorOutcome> provenOutcome() {
    boolean isLogComplete = isCurrent() || endOfEpoch().isPresent();
    return evidence
        .coordinator()
        .outcomeOf(
            data.producerId(),
            data.epoch(),
            data.first().timestampMs(),
            data.last().timestampMs(),
            evidence.partition())
        .filter(each -> data.last().isPlausible() || each.basis() != CoordinatorOutcome.Basis.TIMES)
        .filter(each -> isLogComplete || (data.last().isPlausible() && !endedBeforeData(each)));
  }

  private Optional<End> endByCoordinator() {
    Optional<CoordinatorEntry> last =
        outcome.map(each -> each.entries().get(each.entries().size() - 1));
    Optional<Long> completedMs =
        outcome.flatMap(CoordinatorOutcome::markerTime).isPresent()
            ? last.filter(each -> each.status().isComplete()).map(CoordinatorEntry::timestampMs)
            : outcome
                .filter(each -> entry != null && entry.status().isComplete())
                .map(each -> entry.timestampMs());
    return completedMs
        .or(() -> endOfEpoch().or(this::completionAfterData).map(CoordinatorEntry::timestampMs))
        .map(ms -> new End(outcome.map(CoordinatorOutcome::isCommit).orElse(null), ms));
  }

  /** An older client has finished some transaction of the data's epoch since, and runs none now. */
  private Optional<CoordinatorEntry> completionAfterData() {
    return Optional.ofNullable(entry)
        .filter(last -> last.status().isComplete() && last.producerEpoch() == data.epoch())
        .filter(last -> !last.speaksProtocol2() && isCurrent())
        .filter(last -> last.lastUpdateMs() > data.last().earliestMs());
  }

  private Optional<CoordinatorEntry> endOfEpoch() {
    return evidence.coordinator().endOfEpoch(data.producerId(), data.epoch());
  }

  /** Whether the marker of the transaction that the coordinator speaks of lies before the data. */
  private boolean hasMarkerBeforeData(CoordinatorOutcome proven) {
    return proven
        .markerTime()
        .filter(time -> time.includes(data.markerBefore().timestampMs()))
        .isPresent();
  }

  /** By the brokers' clocks alone. */
  private boolean endedBeforeData(CoordinatorOutcome proven) {
    return data.first().markerBeforeMs()
        >= proven
            .markerTime()
            .map(MarkerTime::decidedMs)
            .orElseGet(() -> proven.entries().get(proven.entries().size() - 1).lastUpdateMs());
  }

  /** Whether the coordinator's log goes on after the data was written. */
  private boolean isCurrent() {
    return coordinatorAsOfMs() > data.last().latestMs();
  }

  private long coordinatorAsOfMs() {
    return evidence.coordinator().currentAsOfMs(data.producerId());
  }

  private boolean listsPartition() {
    return entry != null
        && entry.producerId() == data.producerId()
        && entry.partitions().contains(evidence.partition());
  }

  /** Whether the last entry is Ongoing, and speaks of this transaction. */
  private boolean isRunning() {
    return listsPartition()
        && entry.status() == TransactionStatus.ONGOING
        && entry.producerEpoch() == data.epoch()
        && (entry.speaksProtocol2() || !isOfEarlierTransaction());
  }

  /** Whether the last entry is a Prepare, and speaks of this transaction. */
  private boolean isEnding() {
    return listsPartition()
        && entry.status().isPrepare()
        && (entry.producerEpoch() > data.epoch()
            || (entry.producerEpoch() == data.epoch()
                && !entry.speaksProtocol2()
                && !isOfEarlierTransaction()));
  }

  /** Under the older protocol one epoch has many transactions, and only times tell them apart. */
  private boolean isOfEarlierTransaction() {
    return !isCurrent()
        && ((data.markerBefore() != null && data.markerBefore().timestampMs() > entry.startMs())
            || data.first().earliestMs() - GRACE_MS > entry.timeoutAtMs());
  }

  private boolean isPast(long dueMs) {
    return Math.max(evidence.replica().asOfMs(), coordinatorAsOfMs()) > dueMs + GRACE_MS;
  }

  private boolean goesOnAfter(long ms) {
    return openUntilMs() > ms + (evidence.isInUse() ? IN_FLIGHT_MS : 0);
  }

  private long openUntilMs() {
    ReplicaFacts replica = evidence.replica();
    return Math.max(replica.asOfMs(), data.last().isPlausible() ? replica.lastDataMs() : -1);
  }

  private boolean isTooOld() {
    long sinceMs = data.first().shownMs();
    return sinceMs >= 0 && openUntilMs() - sinceMs > InheritedLosses.LONGEST_TRANSACTION_MS;
  }

  private Outlook outlook(Reason reason, Optional<End> end) {
    boolean isThisOne =
        isRunning()
            && EnumSet.of(Reason.RUNNING, Reason.COORDINATOR_LATE, Reason.NO_TIMEOUT)
                .contains(reason);
    boolean hasDeadline =
        listsPartition()
            && entry.status() == TransactionStatus.ONGOING
            && entry.timeoutAtMs() != Long.MAX_VALUE
            && (isRunning() || entry.producerEpoch() > data.epoch());
    Boolean isCommitted =
        end.map(End::isCommit)
            .or(() -> isEnding() ? entry.status().isCommit() : Optional.empty())
            .orElse(data.has(Sign.CLEANER_KEPT_RECORDS) ? Boolean.TRUE : null);
    return new Outlook(
        data,
        reason,
        evidence.coordinator().of(data.producerId()).stream()
            .findFirst()
            .map(CoordinatorEntry::transactionalId)
            .orElse(null),
        known(isThisOne ? entry.startMs() : data.first().shownMs()),
        known(openUntilMs()),
        hasDeadline ? Long.valueOf(entry.timeoutAtMs()) : null,
        hasDeadline ? Integer.valueOf(entry.state().timeoutMs()) : null,
        known(end.map(End::byMs).orElse(entry == null ? -1 : entry.lastUpdateMs())),
        isCommitted);
  }

  private static Long known(long ms) {
    return ms < 0 ? null : ms;
  }
}
