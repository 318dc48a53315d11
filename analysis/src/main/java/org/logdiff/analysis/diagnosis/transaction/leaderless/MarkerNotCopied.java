package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.StateCoverage;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.report.Verdict;

/**
 * The marker lies beyond the end of these copies. A coordinator completes a transaction only when
 * the whole ISR has the marker, so a copy of an in-sync replica that is newer rules this out.
 */
final class MarkerNotCopied implements OtherCause {
  private static final long MARGIN_MS = Invariant.CLOCKS_APART_MS;
  private static final String COPIED_TOGETHER =
      "no replica caught up while its log dir was being copied";

  @Override
  public Verdict judge(UnmarkedData suspect) {
    if (!suspect.data().isOpen()
        || suspect.hasEnded()
        || suspect.isEachOwner(suspect::hasEndedBeforeNextLeader)) {
      return Verdict.RULED_OUT;
    }
    if (!suspect.interrupted().isAtLogEnd()) {
      return Verdict.leaves(Doubt.MAY_STILL_COME);
    }
    if (suspect.isEachOwner(owner -> isFarOlderThanCopy(suspect, owner))) {
      return Verdict.ruledOutIf(ClockSkew.WITHIN_MARGIN);
    }
    Predicate<LoggedTransaction> isOlder =
        owner -> isFarOlderThanCopy(suspect, owner) || hasEndedInOutage(suspect, owner);
    if (suspect.isEachOwner(isOlder)) {
      return Verdict.ruledOutIf(ClockSkew.ASSUMED).unless(Proviso.CLOCKS_APART);
    }
    return suspect.isEachOwner(isOlder.or(owner -> isLackedByFollowerInSync(suspect, owner)))
        ? Verdict.ruledOutIf(ClockSkew.ASSUMED, COPIED_TOGETHER).unless(Proviso.CLOCKS_APART)
        : Verdict.leaves(Doubt.MAY_STILL_COME);
  }

  private static boolean isFarOlderThanCopy(UnmarkedData suspect, LoggedTransaction owner) {
    return suspect.isSkipped(owner, MARGIN_MS)
        || suspect.history().startMsOf(suspect.last().laterLeaderEpoch())
            > suspect.completedMs(owner) + MARGIN_MS
        || suspect.evidence().ends().stream()
            .anyMatch(end -> isNewerThanEntry(suspect, owner, end));
  }

  /** By the time of a fetch, or by a checkpoint of a replica that knows the later leader. */
  private static boolean isNewerThanEntry(
      UnmarkedData suspect, LoggedTransaction owner, ReplicaEnd end) {
    if (end.isFetched()) {
      long stateFromMs = coverageOf(suspect, lastEntryOf(suspect, owner)).fetchedFromMs();
      return end.inSyncMs() > owner.completedMs() + (stateFromMs < end.inSyncMs() ? 0 : MARGIN_MS);
    }
    return suspect.last().skipsLeaderEpoch() && isCheckpointedAfter(suspect, owner, end);
  }

  /**
   * A follower learns of a leader epoch only with that epoch's first batch. In an idle partition,
   * only its broker's metadata log shows that it has followed the later leader.
   */
  private static boolean isLackedByFollowerInSync(UnmarkedData suspect, LoggedTransaction owner) {
    return suspect.outages().stream()
        .filter(
            outage -> outage.election() != null && suspect.completedMs(owner) <= outage.untilMs())
        .flatMap(outage ->
            suspect.evidence().ends().stream()
                .filter(end -> !end.isFetched() && end.inSyncMs() >= outage.untilMs()))
        .anyMatch(end -> isCheckpointedAfter(suspect, owner, end));
  }

  /**
   * Whether one checkpoint of the replica's broker has both the transaction's last entry and the
   * data.
   */
  private static boolean isCheckpointedAfter(
      UnmarkedData suspect, LoggedTransaction owner, ReplicaEnd end) {
    // A marker that the data's own leader took, and no election lost, points to a cut copy.
    Stretch last = suspect.last();
    boolean wasWritten =
        suspect.history().startMsOf(last.leaderEpoch() + 1) > suspect.completedMs(owner)
            && !suspect.followsUncleanElection();
    CoordinatorEntry entry = lastEntryOf(suspect, owner);
    return !wasWritten
        && coverageOf(suspect, entry)
            .showsNewerThan(
                entry.log(),
                entry.offset(),
                suspect.evidence().partition(),
                end.nodeId(),
                last.offsets().last(),
                end.logEndOffset());
  }

  private static CoordinatorEntry lastEntryOf(UnmarkedData suspect, LoggedTransaction owner) {
    List<CoordinatorEntry> entries =
        suspect.evidence().entriesOf(suspect.data().producerId(), owner);
    return entries.get(entries.size() - 1);
  }

  private static StateCoverage coverageOf(UnmarkedData suspect, CoordinatorEntry entry) {
    return suspect.evidence().log().coverage().get(entry.log().partition());
  }

  private static boolean hasEndedInOutage(UnmarkedData suspect, LoggedTransaction owner) {
    return suspect.outages().stream()
        .anyMatch(outage ->
            suspect.evidence().ends().stream()
                .anyMatch(end -> hasOutlasted(suspect, owner, outage, end)));
  }

  /** The replica was in sync after the outage, or is the cleanly stopped last leader. */
  private static boolean hasOutlasted(
      UnmarkedData suspect, LoggedTransaction owner, Outage outage, ReplicaEnd end) {
    boolean isSkipped = suspect.isSkippedIn(outage, owner, 0);
    if (outage.election() == null) {
      return isSkipped && end.isStoppedCleanly() && end.nodeId() == outage.lastLeader();
    }
    return suspect.completedMs(owner) <= outage.untilMs()
        && end.inSyncMs() >= outage.untilMs()
        && (suspect.last().laterLeaderEpoch() >= outage.election().leaderEpoch() || isSkipped);
  }
}
