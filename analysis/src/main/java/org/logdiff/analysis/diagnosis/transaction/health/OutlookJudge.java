package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.transaction.health.Coordinators.Ownership;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Reason;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.format.TopicPartition;

/**
 * Decides whether an open transaction will end, by {@link OutlookTable}, and whether it may be
 * aborted. Every command asks this class, and no record's timestamp proves anything here.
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

  private final OutlookFacts facts;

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
      List<LostOnAll> lostOnAll) {

    Evidence with(ReplicaAge other) {
      return new Evidence(
          partition, other, isInUse, recheck, shortIsr, history, log, coordinators, lostOnAll);
    }

    Stream<LostOnAll> openLossesOf(OpenData data) {
      return lostOnAll.stream()
          .filter(each -> each.producerId() == data.producerId() && each.isOpen());
    }
  }

  /**
   * That another partition has the transaction's marker.
   *
   * @param markerMs when that was written
   */
  public record End(boolean isCommit, long markerMs) {}

  public OutlookJudge(Evidence evidence, OpenData data) {
    facts = OutlookFacts.of(evidence, data);
  }

  /** By the replica and the coordinator's log. */
  public Outlook judge() {
    return judge(Optional.empty());
  }

  /** With what another partition of the transaction proves of its end. */
  public Outlook judge(Optional<End> end) {
    OutlookFacts all = facts.with(end);
    Reason first = OutlookTable.firstAnswer(all);
    Reason reason = OutlookTable.corrected(all, first);
    Set<Proviso> provisos = all.provisosOf(first);
    if (reason.isStuck() && restsOnTimeOfMetadata(all, reason)) {
      provisos.add(Proviso.OLDER_PARTITION);
    }
    if (reason.isStuck() && all.data().has(OpenData.Sign.SEGMENT_MAY_BE_SKIPPED)) {
      provisos.add(Proviso.SKIPPED_SEGMENT);
    }
    List<LostOnAll> lost =
        all.confirmedLosses(first).stream().map(each -> each.and(provisos)).toList();
    lost.forEach(each -> provisos.addAll(each.provisos()));
    return new OutlookDetails(all, reason, lost, provisos).outlook();
  }

  /** Whether the tables give another answer if only the partition's own log shows its age. */
  private static boolean restsOnTimeOfMetadata(OutlookFacts facts, Reason reason) {
    ReplicaAge age = facts.evidence().age();
    if (age.proven().asOfMs() == age.asOfMs()) {
      return false;
    }
    OutlookFacts proven =
        OutlookFacts.of(facts.evidence().with(age.proven()), facts.data()).with(facts.end());
    return OutlookTable.corrected(proven, OutlookTable.firstAnswer(proven)) != reason;
  }

  /**
   * Whether a copy lacks the marker of a completed transaction, although it was not taken too early
   * or the leader has changed since. Either the replica is out of the ISR, or the marker is lost.
   */
  public boolean lacksCompletedMarker(int nodeId, long logEndOffset) {
    if (facts.suspected().haveCompletedTransaction()) {
      return true;
    }
    return (!facts.isOngoing() || facts.isOfCompletedTransaction())
        && facts.owners().isMarkerDue()
        && facts.owners().entries().stream()
            .reduce((earlier, later) -> later)
            .filter(last -> last.status().isComplete())
            .filter(last ->
                facts
                    .evidence()
                    .log()
                    .coverage()
                    .get(last.log().partition())
                    .showsNewerThan(
                        last.log(),
                        last.offset(),
                        facts.evidence().partition(),
                        nodeId,
                        facts.data().lastOffset(),
                        logEndOffset))
            .isPresent();
  }

  /** The coordinator's entries on which the answer rests. */
  public List<CoordinatorEntry> entries() {
    List<CoordinatorEntry> all = facts.evidence().log().of(facts.data().producerId());
    return (facts.isOngoing() && facts.suspected().isEmpty()) || facts.owners().entries().isEmpty()
        ? all.subList(Math.max(0, all.size() - 1), all.size())
        : facts.owners().entries();
  }

  /** The Ongoing entry, if its transactional id now hashes to another partition. */
  public Optional<CoordinatorEntry> misplacedEntry() {
    return facts.coordinator().ownership() == Ownership.OWNED
        ? Optional.empty()
        : Optional.of(facts.coordinator().entry());
  }
}
