package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Remains;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;

/**
 * The evidence about data that may be one transaction, and that no marker follows under the same
 * leader.
 *
 * @param interrupted the last stretch before the change of leader that may have cost the marker
 */
record UnmarkedData(
    LostOnAllJudge evidence,
    InterruptedData data,
    List<Stretch> stretches,
    Stretch interrupted,
    Match match,
    Match ofFirstStretch) {

  UnmarkedData with(Match other) {
    return new UnmarkedData(evidence, data, stretches, interrupted, other, ofFirstStretch);
  }

  Stretch last() {
    return stretches.get(stretches.size() - 1);
  }

  LeaderHistory history() {
    return evidence.history();
  }

  List<Outage> outages() {
    return history().outagesAfter(interrupted);
  }

  List<Outage> outagesAfterAnyStretch() {
    return stretches.stream().flatMap(each -> history().outagesAfter(each).stream()).toList();
  }

  boolean endsEpoch() {
    return data.endsEpochWith(last());
  }

  /** Whether the producer's later batches show that the transaction had ended before them. */
  boolean hasEnded() {
    return endsEpoch() || (match.isLogged() && !match.mayLastToEnd());
  }

  Stream<LoggedTransaction> completeOwners() {
    return match.owners().stream()
        .filter(owner -> owner.hasEntries() && owner.times().isComplete());
  }

  boolean followsUncleanElection() {
    return outages().stream().anyMatch(Outage::isUnclean);
  }

  /**
   * Whether an unclean election can have truncated a marker from before the first outage. It has
   * not if the logs still have a batch from between that outage and the election.
   */
  boolean mayLackMarkerFromBeforeOutage() {
    List<Outage> outages = outages();
    return outages.stream()
        .filter(Outage::isUnclean)
        .anyMatch(unclean ->
            evidence.ends().stream()
                .noneMatch(end ->
                    end.hasBatchBetween(
                        outages.get(0).election().leaderEpoch(),
                        unclean.election().leaderEpoch())));
  }

  /** The leader epoch of the offset after the data, if a gap follows the data; otherwise -1. */
  int epochAfterData() {
    return evidence.ends().stream()
        .mapToInt(end -> end.epochsAfterData().getOrDefault(last().offsets().last(), -1))
        .max()
        .orElse(-1);
  }

  /** Whether every transaction that can have had the data is complete, and meets a condition. */
  boolean isEachOwner(Predicate<LoggedTransaction> condition) {
    return match.isComplete() && match.owners().stream().allMatch(condition);
  }

  /**
   * How far the controller's clock is ahead of the coordinator's. The data's transaction began
   * before the outage, which shows a coordinator's clock that is ahead.
   */
  long controllerSkewMs() {
    List<Outage> outages = outages();
    if (outages.isEmpty()
        || !match.isLogged()
        || data.remains() != Remains.BATCHES
        || !stretches.contains(interrupted)) {
      return 0;
    }
    return ClockSkew.atMost(outages.get(0).fromMs() - match.owners().get(0).times().startMs())
        .likeliestMs();
  }

  /** By the controller's clock. */
  long completedMs(LoggedTransaction owner) {
    return owner.completedMs() + controllerSkewMs();
  }

  /** Whether no leader can have taken a transaction's marker, with a margin for the clocks. */
  boolean isSkipped(LoggedTransaction owner, long marginMs) {
    return history().skipOf(owner).isPresent()
        || outages().stream().anyMatch(each -> isSkippedIn(each, owner, marginMs));
  }

  /** Whether a transaction's marker was skipped, and the producer has written after an outage. */
  boolean isSkippedBeforeLaterData(LoggedTransaction owner) {
    return stretches.stream()
        .filter(each -> !each.isAtLogEnd())
        .anyMatch(each ->
            history().skipOf(owner).isPresent()
                || history().outagesAfter(each).stream()
                    .anyMatch(outage -> isSkippedIn(outage, owner, 0)));
  }

  boolean isSkippedIn(Outage outage, LoggedTransaction owner, long marginMs) {
    return history()
        .isSkippedIn(outage, owner.decidedMs() + controllerSkewMs(), completedMs(owner), marginMs);
  }

  /** Whether a transaction was too short to have lasted until the next leader. */
  boolean hasEndedBeforeNextLeader(LoggedTransaction owner) {
    return data.remains() == Remains.BATCHES
        && !ClockSkew.mayOutlast(
            owner, history().leaderlessMs(last().leaderEpoch(), last().laterLeaderEpoch()));
  }

  /**
   * Whether the data may be of a transaction that ended at about the time of the outage, and
   * otherwise than the next marker says.
   */
  boolean mayHaveWrongOutcome() {
    if (data.isOpen() || !history().maySkipMarkers()) {
      return false;
    }
    List<Outage> outages = outagesAfterAnyStretch();
    return match.isVetoed()
        || match.owners().stream()
            .filter(owner ->
                outages.isEmpty()
                    ? isBetweenMarkers(owner)
                    : outages.stream()
                        .anyMatch(each ->
                            each.hadNoLeaderAt(owner.completedMs(), Invariant.CLOCKS_APART_MS)))
            .anyMatch(owner ->
                owner.times().isComplete() && owner.isCommit() != data.nextMarker().isCommit());
  }

  /**
   * Whether the order gives the data the outcome of the next marker. A veto leaves that possible.
   */
  boolean fitsNextMarker() {
    return !data.isOpen()
        && match.isCommitByOrder().equals(Optional.of(data.nextMarker().isCommit()));
  }

  private boolean isBetweenMarkers(LoggedTransaction owner) {
    return owner.completedMs() < data.nextMarker().timestampMs() + Invariant.CLOCKS_APART_MS
        && (data.markerBefore() == null
            || owner.completedMs() > data.markerBefore().timestampMs() - Invariant.CLOCKS_APART_MS);
  }

  /** The line in which a coordinator has skipped a marker of the partition at that time. */
  Optional<LogLine> line() {
    return match.isLogged()
        ? match.owners().stream().flatMap(each -> history().skipOf(each).stream()).findFirst()
        : history()
            .skipBetween(
                data.markerBefore() == null
                    ? last().lastTimestampMs()
                    : data.markerBefore().timestampMs(),
                data.isOpen() ? Long.MAX_VALUE : data.nextMarker().timestampMs());
  }
}
