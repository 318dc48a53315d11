package org.logdiff.analysis.transaction.health;

import static org.logdiff.analysis.transaction.health.OutlookJudge.CLOCKS_APART_MS;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.logdiff.analysis.transaction.health.OpenData.Sign;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.CoordinatorTransaction;
import org.logdiff.analysis.witness.MarkerTime;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionStatus;

/**
 * The transactions that a coordinator has decided, and to which some open data can belong. They are
 * matched by epoch, by partition, and by the times that brokers have put on markers.
 */
final class PossibleEnds {
  private final OpenData data;
  private final OpenData.Marker markerBefore;
  private final TransactionCoordinatorLog log;

  /** In order. The first ones may have their markers before the data, if the clocks differ. */
  private final List<CoordinatorTransaction> possible;

  PossibleEnds(TransactionCoordinatorLog log, TopicPartition partition, OpenData data) {
    this.log = log;
    this.data = data;
    markerBefore = data.markerBefore();
    possible =
        log.transactionsOf(data.producerId()).stream()
            .filter(each -> each.isCommit().isPresent() && !isSurelyEarlier(each))
            .filter(each -> each.partitions().isPresent() || !isSurelyLater(each))
            .filter(each -> each.partitions().map(all -> all.contains(partition)).orElse(true))
            .filter(
                each ->
                    each.dataEpochs().stream()
                        .anyMatch(epoch -> data.firstEpoch() <= epoch && epoch <= data.epoch()))
            .toList();
  }

  private boolean isSurelyEarlier(CoordinatorTransaction transaction) {
    MarkerTime time = timeOf(transaction);
    return (markerBefore != null && time.decidedMs() < markerBefore.timestampMs() - CLOCKS_APART_MS)
        || time.completedMs().orElse(Long.MAX_VALUE)
            < data.first().brokerBeforeMs() - CLOCKS_APART_MS;
  }

  private boolean isSurelyLater(CoordinatorTransaction transaction) {
    return transaction.startMs() - CLOCKS_APART_MS > data.last().latestMs();
  }

  private static MarkerTime timeOf(CoordinatorTransaction transaction) {
    return transaction.markerTime().orElseThrow();
  }

  private CoordinatorTransaction last() {
    return possible.get(possible.size() - 1);
  }

  /** Whether no transaction of the coordinator can have had the data. */
  boolean areNone() {
    return possible.isEmpty() && !mayBeCompactedAway();
  }

  /** Whether compaction may have removed the entries of the data's transaction. */
  boolean mayBeCompactedAway() {
    return log.firstOfUnbrokenEntries(data.producerId()).filter(this::isBeforeData).isEmpty();
  }

  private boolean isBeforeData(CoordinatorEntry entry) {
    return (entry.producerId() == data.producerId()
            && (entry.producerEpoch() < data.firstEpoch()
                || (entry.producerEpoch() == data.firstEpoch()
                    && (entry.status() == TransactionStatus.EMPTY || entry.speaksProtocol2()))))
        || (markerBefore != null && entry.timestampMs() <= markerBefore.timestampMs())
        || entry.timestampMs() < data.first().brokerBeforeMs() - CLOCKS_APART_MS;
  }

  /**
   * When all of them had their markers written, by the coordinator's clock; -1 if there is none.
   */
  long completedMs() {
    if (!possible.isEmpty()) {
      return timeOf(last()).completedMs().orElse(timeOf(last()).decidedMs());
    }
    return areNone()
        ? -1
        : log.firstOfUnbrokenEntries(data.producerId())
            .map(CoordinatorEntry::timestampMs)
            .orElse(log.currentAsOfMs(data.producerId()));
  }

  private List<CoordinatorTransaction> afterMarker() {
    return possible.stream()
        .filter(
            each -> markerBefore == null || markerBefore.timestampMs() < timeOf(each).decidedMs())
        .toList();
  }

  /** Whether one was decided after the producer's last marker was written, if the clocks agree. */
  boolean isAnyAfterMarker() {
    return !afterMarker().isEmpty();
  }

  /** Whether one has a marker for this partition that cannot lie before the data. */
  boolean isMarkerDueAfterData() {
    return isAnyAfterMarker()
        && (last().partitions().isPresent() || endsEpochUnderProtocol2())
        && (!data.has(Sign.EARLIER_MARKER_MAY_BE_GONE) || endsEpochUnderProtocol2())
        && (markerBefore == null
            || endsEpochUnderProtocol2()
            || markerBefore.timestampMs() < timeOf(last()).decidedMs() - CLOCKS_APART_MS
            || !isOfKind(last()));
  }

  /** Then the epoch had one transaction, and no broker has taken data outside it (KIP-890). */
  private boolean endsEpochUnderProtocol2() {
    CoordinatorEntry first = last().entries().get(0);
    return first.speaksProtocol2() && first.status().isCommit().orElse(true);
  }

  private boolean isOfKind(CoordinatorTransaction transaction) {
    return markerBefore.isCommit() == null
        || Objects.equals(markerBefore.isCommit(), transaction.isCommit().orElseThrow());
  }

  /** Whether the marker before the data was written while the last of them was being ended. */
  boolean isLastMarkerBeforeData() {
    return markerBefore != null
        && !possible.isEmpty()
        && isOfKind(last())
        && timeOf(last()).includes(markerBefore.timestampMs());
  }

  /** The same, even if the clocks differ: no other one can have written that marker. */
  boolean isLastMarkerSurelyBeforeData() {
    return isLastMarkerBeforeData()
        && !mayBeCompactedAway()
        && possible.stream().filter(this::isOfKind).count() == 1;
  }

  /** Whether the data was committed, should the marker before it be that of an earlier one. */
  boolean mayBeCommitted() {
    return isAnyAfterMarker()
        ? afterMarker().stream().anyMatch(each -> each.isCommit().orElseThrow())
        : !possible.isEmpty() && last().isCommit().orElseThrow();
  }

  /** Whether it does not matter to which of them the data belongs. */
  boolean haveOneOutcome() {
    return !mayBeCompactedAway()
        && possible.stream().map(CoordinatorTransaction::isCommit).distinct().count() == 1;
  }

  /**
   * Of data whose marker is known to be lost. If the outcomes differ, only a log without a gap
   * before the data shows that the first transaction is the data's own.
   */
  Optional<Boolean> isCommit() {
    if (!mayBeCommitted()) {
      return Optional.of(false)
          .filter(
              any -> isAnyAfterMarker() && (!mayBeCompactedAway() || endsEpochUnderProtocol2()));
    }
    List<Boolean> outcomes =
        afterMarker().stream().map(each -> each.isCommit().orElseThrow()).toList();
    return outcomes.stream()
        .findFirst()
        .filter(
            first ->
                first && !(outcomes.contains(false) && data.has(Sign.EARLIER_MARKER_MAY_BE_GONE)));
  }

  /** The entries of the last of them. */
  List<CoordinatorEntry> entries() {
    return possible.isEmpty() ? List.of() : last().entries();
  }
}
