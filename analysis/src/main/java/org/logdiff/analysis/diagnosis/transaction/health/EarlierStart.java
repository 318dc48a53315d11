package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;

/**
 * Recognises open data that begins before the transaction whose marker will end it. Its first
 * records have lost their own marker, or arrived after that marker (KAFKA-12671). See "Records that
 * begin before the current transaction" in docs/reference/transactions.md.
 *
 * @param entry the coordinator's present entry about the producer
 */
record EarlierStart(
    OutlookJudge.Evidence evidence, OpenData data, CoordinatorEntry entry, OpenDataOwners owners) {

  /** Whether anything suggests an earlier start. */
  boolean isSuggested() {
    return data.hasSeveralEpochs()
        || hasUnseenBeginning()
        || (mayShareEpoch()
            && (seemsToLackMarkerWithin() || isShownByBrokers() || isSuggestedByTimestamps()));
  }

  /**
   * Whether the first records cannot be of the running transaction. No record's timestamp counts.
   */
  boolean isProven() {
    long beforeStartMs = entry.startMs() - OutlookJudge.CLOCKS_APART_MS;
    // The first comparison spares most transactions the alignment.
    return data.hasSeveralEpochs()
        || (mayShareEpoch()
            && data.first().latestMs() < beforeStartMs
            && data.first().latestMs() < beforeStartMs - owners.coordinatorLeadMs());
  }

  /** A coordinator also aborts an older client's transaction with transaction.version=2. */
  private boolean mayShareEpoch() {
    return !data.has(OpenData.Sign.DAMAGE)
        && (!entry.speaksProtocol2()
            || (entry.status().isCommit().equals(Optional.of(false))
                && !owners.match().isByEpoch()));
  }

  /**
   * A producer's state has the first open offset, but only the epoch and the time of the last
   * batch.
   */
  private boolean hasUnseenBeginning() {
    return data.mayLackDeletedMarker()
        && evidence.log().sequenceOf(data.producerId(), evidence.partition()).stream()
                .filter(each -> each.kind() != LoggedTransaction.Kind.AFTER_COPY)
                .limit(2)
                .count()
            > 1;
  }

  /** No cleaner leaves a gap within a running transaction. */
  private boolean seemsToLackMarkerWithin() {
    return data.hasGapWithin()
        || (data.hasSeveralLeaders() && isFirstRecordOfCompletedTransaction());
  }

  private boolean isFirstRecordOfCompletedTransaction() {
    Match first = owners.ofFirstRecord();
    return first.isComplete()
        && !first.mayBeLate()
        && !mayHaveEndedSinceFetch()
        && !owners.match().isComplete();
  }

  /**
   * Whether a broker has written a time after the first record that is before the transaction's
   * start.
   */
  private boolean isShownByBrokers() {
    long writtenByMs = data.first().latestMs();
    return writtenByMs < latestStartMs() - ClockSkew.ASSUMED_MS
        && writtenByMs < startMs() - mostLeadMs();
  }

  private boolean mayHaveEndedSinceFetch() {
    return switch (evidence.recheck()) {
      case ENDED -> true;
      case STILL_OPEN -> false;
      case NOT_ASKED ->
          evidence.age().earlier() == null && evidence.age().fetchedUntilMs() < entry.startMs();
    };
  }

  /** A producer can send as soon as the abort is decided, even if the marker is delayed. */
  private boolean isSuggestedByTimestamps() {
    return BatchAfterAbort.among(data.batches(), data.firstOffset())
        .filter(batch -> batch.isOlderThan(latestStartMs()))
        .filter(batch ->
            batch.isOlderThan(
                startMs()
                    - 2 * Math.max(data.lastBatchLagMs(), batch.usualLagMs(owners::startMsOf))))
        .filter(batch ->
            batch.sentMs() < previousDecidedMs().orElse(batch.abortMs() - ClockSkew.CLOSE_MS)
                && data.first().brokerBeforeMs() <= startMs() + ClockSkew.ASSUMED_MS)
        .isPresent();
  }

  /** An Empty entry has no start. */
  private long latestStartMs() {
    return entry.startMs() < 0 ? entry.lastUpdateMs() : entry.startMs();
  }

  /**
   * The earliest start of the transaction whose marker will end the data. If the replica was read
   * before the coordinator's present transaction began, that can be an earlier transaction.
   */
  private long startMs() {
    return owners.ofFirstRecord().owners().stream()
        .filter(this::mayBeOpenAtLogEnd)
        .mapToLong(each -> each.times().startMs())
        .reduce(latestStartMs(), Math::min);
  }

  /**
   * When the coordinator decided the transaction before that one; empty if those entries are gone.
   */
  private OptionalLong previousDecidedMs() {
    long startMs = startMs();
    return owners.ofFirstRecord().owners().stream()
        .filter(each -> each.index() > 0)
        .map(LoggedTransaction::times)
        .filter(times -> times.startMs() == startMs)
        .mapToLong(LoggedTransaction.Times::previousDecidedMs)
        .min();
  }

  /** Compaction does not remove the entries of a transaction that has only just ended. */
  private boolean mayBeOpenAtLogEnd(LoggedTransaction owner) {
    boolean isFetchedAfterEntries = evidence.age().earlier() != null;
    long openUntilMs =
        isFetchedAfterEntries ? evidence.age().asOfMs() : evidence.age().lastWriteMs();
    return evidence.recheck() != OutlookJudge.Recheck.STILL_OPEN
        && (owner.hasEntries()
            ? openUntilMs <= owner.completedMs() + OutlookJudge.CLOCKS_APART_MS
            : evidence.age().asOfMs() <= owner.completedMs() - OutlookJudge.CLOCKS_APART_MS);
  }

  /**
   * How far the coordinator's clock is taken to be ahead. A measurement holds only for the same two
   * brokers. Without one, equal clocks are assumed where a batch can have come late.
   */
  private long mostLeadMs() {
    long widestMs = OutlookJudge.CLOCKS_APART_MS + owners.coordinatorLeadMs();
    long unmeasuredMs =
        data.followsAbortOfSameEpoch()
            ? ClockSkew.ASSUMED_MS + owners.coordinatorLeadMs()
            : widestMs;
    int leaderEpoch =
        data.batches().isEmpty() ? -1 : data.batches().get(data.batches().size() - 1).leaderEpoch();
    boolean isWithinData = data.first().latestMs() <= data.last().brokerBeforeMs();
    return owners
        .measuredSkew()
        .filter(each ->
            each.marker().leaderEpoch() == leaderEpoch
                && (isWithinData || !data.has(OpenData.Sign.MARKER_MAY_BE_LOST))
                && each.marker().coordinatorEpoch() == entry.leaderEpoch())
        .map(each -> each.skew().drifted(latestStartMs() - each.marker().lastMs()))
        .map(skew -> Math.min(widestMs, ClockSkew.ASSUMED_MS + Math.max(0, -skew.leastMs())))
        .orElse(unmeasuredMs);
  }
}
