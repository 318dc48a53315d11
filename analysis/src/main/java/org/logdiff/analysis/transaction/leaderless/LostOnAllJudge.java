package org.logdiff.analysis.transaction.leaderless;

import static org.logdiff.analysis.transaction.leaderless.LeaderHistory.TOLERANCE_MS;
import static org.logdiff.analysis.transaction.leaderless.OwningTransactions.completedMs;
import static org.logdiff.analysis.transaction.leaderless.OwningTransactions.decidedMs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.Invariant;
import org.logdiff.analysis.brokerlog.LogLine;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.transaction.CoordinatorWord;
import org.logdiff.analysis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.CoordinatorTransaction;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.witness.coverage.StateCoverage;
import org.logdiff.format.TopicPartition;

/**
 * Decides which interrupted data has lost its marker on all replicas, by the rows of "A marker that
 * all replicas lack" in docs/reference/transactions.md. Every command asks this class. One replica
 * is enough, because replicas have the same batch at each offset.
 *
 * @param ends of the replicas that lack the markers
 * @param siblings asked only for an outcome that the coordinator's log no longer has
 */
public record LostOnAllJudge(
    TopicPartition partition,
    LeaderHistory history,
    List<ReplicaEnd> ends,
    TransactionCoordinatorLog log,
    CoordinatorWord siblings) {

  /** The data that is worth the reading of the coordinator's log. A rolling restart leaves none. */
  public static List<InterruptedData> suspects(List<InterruptedData> all, LeaderHistory history) {
    return all.stream()
        .map(data -> data.until(history.presentEpoch()))
        .filter(data -> data.stretches().stream().anyMatch(each -> isSuspect(data, each, history)))
        .toList();
  }

  private static boolean isSuspect(InterruptedData data, Stretch stretch, LeaderHistory history) {
    return history.mayLoseMarkerAfter(stretch)
        || (stretch.laterLeaderEpoch() > stretch.leaderEpoch()
            && (stretch.isAtLogEnd() || endsEpoch(data, stretch)));
  }

  /** Row a. */
  private static boolean endsEpoch(InterruptedData data, Stretch stretch) {
    return data.isEpochRaised() && stretch.equals(data.last());
  }

  /** The losses in order, also the open ones that are not proven. */
  public List<LostOnAll> judge(List<InterruptedData> suspects) {
    List<LostOnAll> losses = new ArrayList<>();
    for (InterruptedData data : suspects) {
      OwningTransactions owners = new OwningTransactions(log, partition, data);
      Stretch first = null;
      LostOnAll unmatched = null;
      for (Stretch last : data.stretches()) {
        first = first == null ? last : first;
        if (isSuspect(data, last, history)
            && (last.equals(data.last()) || !owners.isOfProtocol2())) {
          Candidate candidate = new Candidate(data, owners, first, last);
          if (candidate.isLost()) {
            losses.add(candidate.loss(candidate.doubt()));
            first = null;
            unmatched = null;
          } else if (candidate.isUnmatched()) {
            unmatched = candidate.loss(LostOnAll.Doubt.MAY_HAVE_GONE_ON);
          }
        }
      }
      if (unmatched != null) {
        losses.add(unmatched);
      }
    }
    return losses;
  }

  /** Some stretches that may be one transaction, whose marker was due after the last of them. */
  private final class Candidate {
    private final InterruptedData data;
    private final OwningTransactions owners;
    private final Stretch first;
    private final Stretch last;
    private final List<Outage> outages;

    /** Null if the coordinator's log does not show the transaction. */
    private final CoordinatorTransaction owner;

    private final Optional<LogLine> line;

    Candidate(InterruptedData data, OwningTransactions owners, Stretch first, Stretch last) {
      this.data = data;
      this.owners = owners;
      this.first = first;
      this.last = last;
      outages = history.outagesAfter(last);
      owner = (owners.isOfProtocol2() ? owners.byEpoch() : ownerByTime()).orElse(null);
      line =
          owner != null
              ? history.skipBetween(decidedMs(owner) - TOLERANCE_MS, completedMs(owner))
              : history.skipBetween(
                  data.markerBefore() == null
                      ? last.lastTimestampMs()
                      : data.markerBefore().timestampMs(),
                  data.isOpen() ? Long.MAX_VALUE : data.nextMarker().timestampMs());
    }

    /** The clocks alone lead to no marker that is written by hand. */
    private Optional<CoordinatorTransaction> ownerByTime() {
      if (data.isOpen() && !history.mayLoseMarkerAfter(last)) {
        return Optional.empty();
      }
      return owners
          .afterMarker(first, outages.stream().anyMatch(Outage::isUnclean))
          .or(
              () ->
                  outages.stream()
                      .filter(each -> history.maySkipMarkers() && reaches(each))
                      .flatMap(each -> owners.endedDuring(each).stream())
                      .findFirst());
    }

    /** A copy that ends before the outage may end in an earlier transaction of the producer. */
    private boolean reaches(Outage outage) {
      return !last.isAtLogEnd()
          || ends.stream()
              .anyMatch(
                  end -> end.inSyncMs() >= outage.fromMs() || end.nodeId() == outage.lastLeader());
    }

    boolean isLost() {
      if (owner == null) {
        return (!last.hasGapAfter() || isLostWithoutLeader())
            && (last.isAtLogEnd()
                || (endsEpoch(data, last) && (data.isOpen() || isLossLikelierThanLateData())));
      }
      if (completedMs(owner) == Long.MAX_VALUE
          || (mayBeCompactedAway() && !isLostWithoutLeader())) {
        return false;
      }
      if (endsEpoch(data, last) || last.isAtLogEnd()) {
        return true;
      }
      if (hasGoneOn()) {
        return false;
      }
      return data.isOpen()
          || (data.nextMarker().isCommit() != owner.isCommit().orElseThrow() // b
              && (isSkipped(0) || owners.isNextMarkerOfLater(owner)));
    }

    /** Open data on both sides of an outage may belong to one transaction or to two. */
    boolean isUnmatched() {
      return data.isOpen()
          && mayBeLateData()
          && !last.hasGapAfter()
          && history.maySkipMarkers()
          && history.mayLoseMarkerAfter(last);
    }

    /** No broker takes data outside a transaction from a client of protocol 2 (KIP-890). */
    private boolean mayBeLateData() {
      return owner == null && !owners.isOfProtocol2();
    }

    private boolean isLossLikelierThanLateData() {
      boolean hasCause =
          line.isPresent()
              || outages.stream().anyMatch(each -> each.isUnclean() || history.maySkipMarkers());
      return !mayBeLateData() || (hasCause && owners.mayBeCompactedAway());
    }

    private LostOnAll.Doubt doubt() {
      if (!data.isOpen()) {
        return LostOnAll.Doubt.NONE;
      }
      if (mayBeLateData()) {
        boolean hasCause =
            (history.maySkipMarkers() && history.mayLoseMarkerAfter(last))
                || outages.stream().anyMatch(Outage::isUnclean);
        return hasCause && owners.mayBeCompactedAway()
            ? LostOnAll.Doubt.MAY_BE_LATE_DATA
            : LostOnAll.Doubt.NO_SIGN_OF_LOSS;
      }
      return endsEpoch(data, last) || (owner != null && cannotStillCome())
          ? LostOnAll.Doubt.NONE
          : LostOnAll.Doubt.MAY_STILL_COME;
    }

    /** Whether no leader can have taken the marker, with a margin for the clocks. */
    private boolean isSkipped(long marginMs) {
      return line.isPresent() || outages.stream().anyMatch(each -> isSkippedIn(each, marginMs));
    }

    /**
     * Whether an unclean election followed the transaction's end, and the new leader's epoch begins
     * right after the data. A gap then lies in that epoch or a later one, and never held the
     * marker.
     */
    private boolean isTruncated() {
      int nextEpoch = epochAfterData();
      return outages.stream()
          .anyMatch(
              each ->
                  each.isUnclean()
                      && each.election().leaderEpoch() <= nextEpoch
                      && completedMs(owner) + TOLERANCE_MS < each.untilMs());
    }

    private int epochAfterData() {
      return ends.stream()
          .mapToInt(end -> end.epochsAfterData().getOrDefault(last.offsets().last(), -1))
          .max()
          .orElse(-1);
    }

    /** Whether the marker can have been written at an offset that is now missing. */
    private boolean mayBeCompactedAway() {
      return last.hasGapAfter() && (owner == null || (!isSkipped(TOLERANCE_MS) && !isTruncated()));
    }

    /**
     * Whether a time without a leader, and not compaction, is taken for the cause, although a gap
     * follows the data. Several replicas all still have that data, which a cleaner removes before
     * its marker. So compaction would need one more replica, and an outage of all the others.
     */
    private boolean isLostWithoutLeader() {
      return !data.isOpen()
          && history.mayLoseMarkerAfter(last)
          && (epochAfterData() > last.leaderEpoch() + 1
              || (owner == null
                  ? history.maySkipMarkers() && !outages.isEmpty()
                  : isSkipped(0) || mayBeHarmless()))
          && (owner == null || !hasGoneOn())
          && ends.size() > 1
          && ends.stream().allMatch(end -> end.keptData().contains(last.offsets().last()));
    }

    /** No replica may be called wrong if one possible cause has done no harm. */
    private boolean mayBeHarmless() {
      return owner.isCommit().equals(Optional.of(data.nextMarker().isCommit()))
          && (outages.isEmpty()
              || outages.stream().anyMatch(Outage::isUnclean)
              || outages.get(0).fromMs() < completedMs(owner) + Invariant.CLOCKS_APART_MS);
    }

    /** Whether the transaction ended only under the next leader. */
    private boolean hasGoneOn() {
      return !outages.isEmpty()
          && completedMs(owner) - TOLERANCE_MS > outages.get(outages.size() - 1).untilMs();
    }

    private boolean isSkippedIn(Outage outage, long marginMs) {
      return history.maySkipMarkers()
          && completedMs(owner) + marginMs <= history.untilMs()
          && history.refusesMarkersFromMs(outage) + marginMs <= decidedMs(owner)
          && outage.hadNoLeaderAt(completedMs(owner), -marginMs);
    }

    /**
     * Rows c to f: the marker of a completed transaction cannot lie beyond the end of the copies.
     */
    private boolean cannotStillCome() {
      return isSkipped(Invariant.CLOCKS_APART_MS) // c
          || history.startMsOf(last.laterLeaderEpoch())
              > completedMs(owner) + Invariant.CLOCKS_APART_MS // d
          || ends.stream()
              .anyMatch(
                  end ->
                      outages.stream().anyMatch(each -> hasOutlasted(end, each))
                          || isNewerThanEntry(end));
    }

    /** Row e. */
    private boolean hasOutlasted(ReplicaEnd end, Outage outage) {
      if (outage.election() == null) {
        return isSkippedIn(outage, 0)
            && end.isStoppedCleanly()
            && end.nodeId() == outage.lastLeader();
      }
      return completedMs(owner) <= outage.untilMs()
          && end.inSyncMs() >= outage.untilMs()
          && (last.laterLeaderEpoch() >= outage.election().leaderEpoch() || isSkippedIn(outage, 0));
    }

    /** Row f. A coordinator completes a transaction only when the whole ISR has the marker. */
    private boolean isNewerThanEntry(ReplicaEnd end) {
      CoordinatorEntry entry = owner.entries().get(owner.entries().size() - 1);
      StateCoverage state = log.coverage().get(entry.log().partition());
      if (end.isFetched()) {
        return end.inSyncMs()
            > completedMs(owner)
                + (state.fetchedFromMs() < end.inSyncMs() ? 0 : Invariant.CLOCKS_APART_MS);
      }

      // A marker that the data's own leader took, and no election lost, points to a cut copy.
      boolean wasWritten =
          history.startMsOf(last.leaderEpoch() + 1) > completedMs(owner)
              && outages.stream().noneMatch(Outage::isUnclean);
      return !wasWritten
          && last.skipsLeaderEpoch()
          && state.showsNewerThan(
              entry.log(),
              entry.offset(),
              partition,
              end.nodeId(),
              last.offsets().last(),
              end.logEndOffset());
    }

    LostOnAll loss(LostOnAll.Doubt doubt) {
      Optional<CoordinatorWord.Decision> sibling =
          owner != null
                  || mayBeLateData()
                  || log.presentEntryOf(data.producerId())
                      .filter(entry -> !entry.isAfterEpoch(data.producerId(), data.epoch()))
                      .isPresent()
              ? Optional.empty()
              : siblings
                  .decision(
                      data.producerId(),
                      data.epoch(),
                      first.lastTimestampMs(),
                      last.lastTimestampMs())
                  .filter(each -> each.assumptions().isEmpty());
      Long completedMs = owner == null ? null : Long.valueOf(completedMs(owner));
      LossCause cause = LossCause.of(history, last, completedMs, line);
      return new LostOnAll(
          data.producerId(),
          log.of(data.producerId()).stream()
              .findFirst()
              .map(CoordinatorEntry::transactionalId)
              .orElse(null),
          first.previousOffset(),
          new OffsetRange(first.offsets().first(), last.offsets().last()),
          (owner == null
                  ? sibling.map(CoordinatorWord.Decision::isCommit)
                  : owner.isCommit().filter(any -> !owners.isAmbiguous()))
              .orElse(null),
          completedMs,
          data.nextMarker(),
          doubt,
          cause.event(),
          cause.sentence()
              + (mayBeLateData() && !data.isOpen()
                  ? " Without the coordinator's entries, data that arrived after its own marker is not ruled out."
                  : ""),
          proof(cause, sibling));
    }

    private LostOnAll.Proof proof(LossCause cause, Optional<CoordinatorWord.Decision> sibling) {
      List<Exhibit> exhibits = new ArrayList<>(cause.exhibits());
      sibling.ifPresent(each -> exhibits.addAll(each.exhibits()));
      List<String> assumptions = new ArrayList<>();
      if (owner != null) {
        owner.entries().forEach(entry -> exhibits.addAll(entry.exhibits()));
        if (!owners.isOfProtocol2() || !endsEpoch(data, last) || last.hasGapAfter()) {
          assumptions.add(
              "the clocks of the brokers and the controller differ by less than a second");
        }
      } else if (!owners.isOfProtocol2()) {
        assumptions.add(
            "the data did not arrive after its own marker, which brokers refuse by default from Kafka 3.6 on");
      }
      if (mayBeCompactedAway()) {
        assumptions.add(
            "no other replica compacted the marker away while all of these were out of the ISR");
      }
      return new LostOnAll.Proof(
          List.of(
              new Step(Confidence.OBSERVED, logInWords(), null),
              new Step(
                  Confidence.OBSERVED,
                  sibling.map(CoordinatorWord.Decision::text).orElseGet(this::outcomeInWords),
                  null)),
          assumptions,
          mayBeCompactedAway(),
          exhibits,
          line
              .map(
                  each ->
                      new Detail.Citation(
                          each.file(),
                          each.number(),
                          "a coordinator skips a marker of the partition"))
              .stream()
              .toList());
    }

    private String logInWords() {
      return "the data of producer epoch %d ends at offset %d, in leader epoch %d, and %s%s"
          .formatted(
              data.epoch(),
              last.offsets().last(),
              last.leaderEpoch(),
              endsEpoch(data, last)
                  ? "the producer's next batch has a higher epoch than its marker can have"
                  : data.isOpen() ? "no marker follows" : "the next marker has the other type",
              last.hasGapAfter()
                  ? ""
                  : "; no offset is missing at which another replica could have the marker");
    }

    private String outcomeInWords() {
      return owner == null
          ? "no entry in the given partitions of __transaction_state can be matched to just this transaction"
          : owner.entries().get(owner.entries().size() - 1).statement()
              + ", so no coordinator will write that marker again";
    }
  }
}
