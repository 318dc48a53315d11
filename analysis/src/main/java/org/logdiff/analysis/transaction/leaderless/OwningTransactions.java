package org.logdiff.analysis.transaction.leaderless;

import static org.logdiff.analysis.transaction.leaderless.LeaderHistory.TOLERANCE_MS;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.transaction.leaderless.InterruptedData.Marker;
import org.logdiff.analysis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.CoordinatorTransaction;
import org.logdiff.analysis.witness.MarkerTime;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Finds the coordinator's transaction to which some interrupted data belongs. With
 * transaction.version=2 the producer epoch decides. An older client has many transactions in one
 * epoch, and only the brokers' clocks tell them apart.
 */
final class OwningTransactions {

  private final TransactionCoordinatorLog log;
  private final TopicPartition partition;
  private final InterruptedData data;

  /** The producer's transactions that may have written to the partition, in order. */
  private final List<CoordinatorTransaction> all;

  private final List<CoordinatorTransaction> ofEpoch;

  OwningTransactions(
      TransactionCoordinatorLog log, TopicPartition partition, InterruptedData data) {
    this.log = log;
    this.partition = partition;
    this.data = data;
    all =
        log.transactionsOf(data.producerId()).stream()
            .filter(each -> log.isConsistent(data.producerId()))
            .filter(each -> each.partitions().map(own -> own.contains(partition)).orElse(true))
            .toList();
    ofEpoch = all.stream().filter(each -> each.dataEpochs().contains(data.epoch())).toList();
  }

  static long decidedMs(CoordinatorTransaction transaction) {
    return transaction.markerTime().map(MarkerTime::decidedMs).orElse(Long.MAX_VALUE);
  }

  /** The largest long while the coordinator may still write markers. */
  static long completedMs(CoordinatorTransaction transaction) {
    return transaction
        .markerTime()
        .map(time -> time.completedMs().orElse(Long.MAX_VALUE))
        .orElse(Long.MAX_VALUE);
  }

  /** An ABORT has the cluster's transaction.version, and not always the client's. */
  boolean isOfProtocol2() {
    return ofEpoch.stream()
        .map(each -> each.entries().get(0))
        .filter(first -> first.status().isCommit().orElse(true))
        .map(CoordinatorEntry::speaksProtocol2)
        .reduce(Boolean::logicalAnd)
        .orElse(data.showsProtocol2());
  }

  /** The only transaction of the data's epoch, under transaction.version=2. */
  Optional<CoordinatorTransaction> byEpoch() {
    return log.outcomeOf(data.producerId(), data.epoch(), -1, -1, partition, () -> true)
        .flatMap(
            outcome ->
                ofEpoch.stream()
                    .filter(each -> outcome.entries().containsAll(each.entries()))
                    .findFirst());
  }

  /** The transaction that was running when the partition lost its leader, and ended without one. */
  Optional<CoordinatorTransaction> endedDuring(LeaderHistory.Outage outage) {
    return ofEpoch.stream()
        .filter(
            each -> each.startMs() < outage.fromMs() && outage.hadNoLeaderAt(completedMs(each), 0))
        .filter(
            each ->
                data.markerBefore() == null
                    || !mayHaveWritten(each, data.markerBefore(), TOLERANCE_MS))
        .filter(
            each ->
                data.markerBefore() == null
                    || data.markerBefore().timestampMs() < completedMs(each))
        .findFirst();
  }

  /**
   * The transaction that follows the one whose marker precedes the data.
   *
   * @param isLossLikely whether a marker that fits one transaction to the millisecond is taken for
   *     its own, although the next transaction ended within the tolerance
   */
  Optional<CoordinatorTransaction> afterMarker(Stretch first, boolean isLossLikely) {
    Marker marker = data.markerBefore();
    if (!data.isLogWholeBefore()
        || !first.equals(data.stretches().get(0))
        || mayBeCompactedAway()) {
      return Optional.empty();
    }
    if (marker == null || marker.epoch() < data.epoch()) {
      return ofEpoch.stream().findFirst();
    }
    return writerOf(marker, isLossLikely ? 0 : TOLERANCE_MS)
        .or(() -> writerOf(marker, TOLERANCE_MS))
        .flatMap(writer -> all.stream().skip(all.indexOf(writer) + 1L).findFirst())
        .filter(ofEpoch::contains)
        .filter(
            next ->
                isLossLikely
                    || hasOneWriter(marker)
                    || completedMs(next) > marker.timestampMs() + TOLERANCE_MS);
  }

  /** Whether several transactions can have written the marker before the data. */
  boolean isAmbiguous() {
    return !isOfProtocol2()
        && data.markerBefore() != null
        && data.markerBefore().epoch() == data.epoch()
        && !hasOneWriter(data.markerBefore());
  }

  private boolean hasOneWriter(Marker marker) {
    return all.stream().filter(each -> mayHaveWritten(each, marker, TOLERANCE_MS)).count() == 1;
  }

  /** Whether the coordinator's log may have lost the entries of the data's transaction. */
  boolean mayBeCompactedAway() {
    return log.firstOfUnbrokenEntries(data.producerId())
        .filter(
            first ->
                first.producerEpoch() < data.epoch()
                    || (first.producerEpoch() == data.epoch()
                        && first.status() == TransactionStatus.EMPTY)
                    || (data.markerBefore() != null
                        && first.lastUpdateMs() <= data.markerBefore().timestampMs()))
        .isEmpty();
  }

  /** Whether a later transaction has written the marker that follows the data. */
  boolean isNextMarkerOfLater(CoordinatorTransaction owner) {
    return writerOf(data.nextMarker(), TOLERANCE_MS)
        .filter(writer -> all.indexOf(writer) > all.indexOf(owner))
        .isPresent();
  }

  /** The last transaction that can have written a marker. */
  private Optional<CoordinatorTransaction> writerOf(Marker marker, long toleranceMs) {
    return all.stream()
        .filter(each -> mayHaveWritten(each, marker, toleranceMs))
        .reduce((earlier, later) -> later);
  }

  private static boolean mayHaveWritten(
      CoordinatorTransaction transaction, Marker marker, long toleranceMs) {
    return transaction.isCommit().equals(Optional.of(marker.isCommit()))
        && decidedMs(transaction) <= marker.timestampMs() + toleranceMs
        && marker.timestampMs() - toleranceMs <= completedMs(transaction);
  }
}
