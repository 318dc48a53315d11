package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.ProducerProtocol;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;

/**
 * Open data whose transaction is unknown, because the coordinator's log is missing or too old.
 * {@link EarlierStart} is the counterpart for a known transaction.
 *
 * @param suspected the parts of the data that a change of leader may have left without markers
 */
record UnattributedData(
    OpenData data,
    ReplicaAge age,
    LeaderHistory history,
    List<LostOnAll> suspected,
    boolean mayCoordinatorBeBlocked) {

  /** Whether the partition's own log suggests that a later transaction will decide the records. */
  boolean mayBeJoined() {
    return data.hasSeveralEpochs()
        || (data.records() > 0 && endsBeforeOutage())
        || (data.records() > 0
            && !ProducerProtocol.isProtocol2In(data.batches(), data.epoch())
            && (data.hasGapWithin()
                || (data.mayLackDeletedMarker() && mayHaveHadOutage())
                || wasOpenInOutage()
                || seemsToHaveComeLate()));
  }

  /** With any client, the next transaction may have begun without a batch in this partition. */
  private boolean endsBeforeOutage() {
    int leaderEpoch = lastLeaderEpoch();
    return !suspected.isEmpty()
        && (history.endOfLastOutageAfter(leaderEpoch).isPresent()
            || (mayCoordinatorBeBlocked
                && history.maySkipMarkers()
                && history.presentEpoch() > leaderEpoch + 1
                && history.mayLoseMarkers(leaderEpoch, history.presentEpoch())));
  }

  private int lastLeaderEpoch() {
    return data.batches().stream().mapToInt(ProducerBatch::leaderEpoch).reduce(0, Math::max);
  }

  /** Two clean elections leave an idle partition with the same leader epochs as an outage does. */
  private boolean wasOpenInOutage() {
    return suspected.stream()
            .anyMatch(each ->
                data.hasSeveralLeaders()
                    ? each.doubt() != Doubt.NO_SIGN_OF_LOSS
                    : each.doubt() == Doubt.MAY_BE_LATE_DATA)
        && (data.hasSeveralLeaders() || mayCoordinatorBeBlocked);
  }

  /** A time without a leader and the election after it take one leader epoch each. */
  private boolean mayHaveHadOutage() {
    int leaderEpoch = lastLeaderEpoch();
    return history.endOfLastOutageAfter(0).isPresent()
        || (leaderEpoch > 1 && history.mayLoseMarkers(0, leaderEpoch));
  }

  private boolean seemsToHaveComeLate() {
    return data.hasSeveralBatches() && (isFirstBatchTooOld() || isUnusuallyEarly());
  }

  /** An old timestamp alone is what any healthy job with event timestamps leaves. */
  private boolean isUnusuallyEarly() {
    long spanMs = data.last().timestampMs() - data.first().timestampMs();
    return spanMs > ClockSkew.ASSUMED_MS
        && BatchAfterAbort.among(data.batches(), data.firstOffset())
            .filter(batch -> batch.isUnusuallyEarly(data.lastBatchLagMs()))
            .isPresent();
  }

  /** If the last batch is just as old, the age only suggests that one transaction hangs. */
  private boolean isFirstBatchTooOld() {
    long firstMs = data.first().latestMs();
    return firstMs < age.asOfMs() - InheritedLosses.LONGEST_TRANSACTION_MS
        && firstMs < data.last().latestMs() - ClockSkew.ASSUMED_MS;
  }
}
