package org.logdiff.analysis.diagnosis.transaction.survey;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.FollowerLag;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.ReplicaEnd;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.NotExamined;

/**
 * The given replicas of one partition, read.
 *
 * @param replicas the leader first, then the longest logs
 */
record ReadPartition(
    Placement placement,
    Optional<ShortIsr> shortIsr,
    LeaderHistory history,
    List<ReadReplica> replicas) {

  /** The producers that may have lost a marker on all replicas. */
  Stream<Long> suspects() {
    return replicas.stream()
        .flatMap(each -> each.facts().interrupted().stream())
        .map(InterruptedData::producerId);
  }

  /**
   * The markers that all replicas lack, once for each replica that shows the loss.
   *
   * @param blocked the entries of this partition
   */
  Stream<LostMarker> lostMarkers(Outlooks outlooks, List<BlockedPartition> blocked) {
    return replicas.stream()
        .flatMap(replica ->
            LostMarker.onAll(
                replica.source().partition().toString(),
                replica.broker().name(),
                lostOnAll(replica, outlooks),
                blocked.stream()
                    .filter(each -> each.heldOn().contains(replica.broker()))
                    .flatMap(each -> each.open().stream())
                    .toList()));
  }

  private List<LostOnAll> shownBy(ReadReplica replica, Outlooks outlooks) {
    List<ReplicaEnd> ends =
        replicas.stream()
            .map(each -> each.facts().end())
            .filter(end -> end.logEndOffset() <= replica.facts().logEndOffset())
            .toList();
    return outlooks.lostOnAll(
        replica.source().partition(),
        history,
        InterruptedData.withoutOpenOf(replica.endedAhead(), replica.facts().interrupted()),
        ends);
  }

  /**
   * Only the clocks show that a marker cannot lie beyond the end of a copy. A longer log with the
   * same data is the better evidence, so such a log must show the loss too.
   */
  private List<LostOnAll> lostOnAll(ReadReplica replica, Outlooks outlooks) {
    return shownBy(replica, outlooks).stream()
        .filter(loss ->
            !loss.isOpen()
                || replicas.stream()
                    .filter(other -> other.facts().logEndOffset() > replica.facts().logEndOffset())
                    .filter(other -> other.facts().logStartOffset() <= loss.offsets().first())
                    .allMatch(other -> shownBy(other, outlooks).stream().anyMatch(loss::isSame)))
        .toList();
  }

  /**
   * One entry for each transaction that is the oldest open one on some replica.
   *
   * @param notes takes the logs that end inside a completed transaction
   */
  List<BlockedPartition> blocked(
      Outlooks outlooks, ClusterMetadataLog metadata, List<NotExamined> notes) {
    Map<List<Long>, List<ReadReplica>> byOldest = new LinkedHashMap<>();
    Map<List<Long>, List<Outlook>> openOfFirst = new HashMap<>();
    for (ReadReplica replica : replicas) {
      List<Outlook> open = openOn(replica, outlooks, metadata, notes);
      if (!open.isEmpty()) {
        OpenData oldest = open.get(0).data();
        List<Long> key = List.of(oldest.producerId(), oldest.firstOffset());
        byOldest.computeIfAbsent(key, none -> new ArrayList<>()).add(replica);
        openOfFirst.putIfAbsent(key, open);
      }
    }
    List<BlockedPartition> blocked = new ArrayList<>();
    byOldest.forEach((key, holders) -> {
      ReadReplica first = holders.get(0);
      List<Broker> heldOn = holders.stream().map(ReadReplica::broker).toList();
      blocked.add(
          new BlockedPartition(
              first.source().partition().toString(),
              first.source().directory(),
              heldOn,
              replicas.stream()
                  .map(ReadReplica::broker)
                  .filter(broker -> !heldOn.contains(broker))
                  .toList(),
              placement,
              first.facts().logEndOffset(),
              openOfFirst.get(key),
              null));
    });
    return blocked;
  }

  private List<Outlook> openOn(
      ReadReplica replica,
      Outlooks outlooks,
      ClusterMetadataLog metadata,
      List<NotExamined> notes) {
    List<Outlook> open = new ArrayList<>();
    List<LostOnAll> lost = lostOnAll(replica, outlooks);
    for (OpenData data : replica.facts().open()) {
      if (replica.endedAhead().contains(data.producerId())) {
        continue;
      }

      Outlooks.Judged judged =
          outlooks.of(replica.source(), replica.facts(), shortIsr, history, lost, data, false);
      CompletedTransactions.of(
              replica.source(),
              replica.facts().logEndOffset(),
              metadata,
              judged.outlook(),
              judged.exhibits())
          .ifPresent(each -> notes.add(each.openNote(replica.broker().name())));
      withOtherReplicas(replica, judged.outlook()).ifPresent(open::add);
    }
    return open;
  }

  /**
   * That the coordinator no longer runs a transaction says nothing about a replica that is far
   * behind. Empty if the replica is only behind another one that has the marker. A replica whose
   * log starts above the data may have forgotten the transaction, and shows nothing.
   */
  private Optional<Outlook> withOtherReplicas(ReadReplica replica, Outlook outlook) {
    OpenData data = outlook.data();
    boolean isByAbsence =
        outlook.reason() == Outlook.Reason.FORGOTTEN
            || outlook.reason() == Outlook.Reason.NOT_RUNNING;
    if (isByAbsence
        && replicas.stream()
            .anyMatch(other -> !other.hasOpen(data) && other.isFarAheadOf(replica))) {
      return Optional.of(outlook.because(Outlook.Reason.REPLICAS_DIFFER));
    }
    List<FollowerLag.Tail> ended =
        replicas.stream()
            .filter(other ->
                !other.hasOpen(data)
                    && other.facts().logStartOffset() <= data.lastOffset()
                    && other.facts().logEndOffset() > data.lastOffset() + 1)
            .map(other -> new FollowerLag(history.events()).tailOf(other.end(), replica.end()))
            .toList();
    boolean isStuck = outlook.isStuck() && !outlook.waitsForIsr();
    if (ended.isEmpty() || (isStuck && outlook.waiting() == Outlook.Waiting.DOES_NOT_HELP)) {
      return Optional.of(outlook);
    }
    // After a clean election, the coordinator sends the new leader the marker again.
    boolean mayFetchMarker =
        outlook.waiting() == Outlook.Waiting.HELPS
            || !ended.stream().allMatch(FollowerLag.Tail.PERHAPS_TRUNCATED::equals);
    return !isStuck && mayFetchMarker && !ended.contains(FollowerLag.Tail.NONE)
        ? Optional.empty()
        : Optional.of(outlook.because(Outlook.Reason.REPLICAS_DIFFER));
  }
}
