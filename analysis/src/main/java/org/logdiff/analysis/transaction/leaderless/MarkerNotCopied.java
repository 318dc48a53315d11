package org.logdiff.analysis.transaction.leaderless;

import java.util.List;
import org.logdiff.analysis.assess.Invariant;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.alignment.ClockSkew;
import org.logdiff.analysis.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.witness.coverage.StateCoverage;

/**
 * The marker lies beyond the end of these copies. A coordinator completes a transaction only when
 * the whole ISR has the marker, so a copy of an in-sync replica that is newer rules this out.
 */
final class MarkerNotCopied implements OtherCause {
  private static final long MARGIN_MS = Invariant.CLOCKS_APART_MS;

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
    return suspect.isEachOwner(
            owner -> isFarOlderThanCopy(suspect, owner) || hasEndedInOutage(suspect, owner))
        ? Verdict.ruledOutIf(ClockSkew.ASSUMED)
        : Verdict.leaves(Doubt.MAY_STILL_COME);
  }

  private static boolean isFarOlderThanCopy(UnmarkedData suspect, LoggedTransaction owner) {
    return suspect.isSkipped(owner, MARGIN_MS)
        || suspect.history().startMsOf(suspect.last().laterLeaderEpoch())
            > suspect.completedMs(owner) + MARGIN_MS
        || suspect.evidence().ends().stream()
            .anyMatch(end -> isNewerThanEntry(suspect, owner, end));
  }

  /** By the time of a fetch, or by a checkpoint that has both the entry and the data. */
  private static boolean isNewerThanEntry(
      UnmarkedData suspect, LoggedTransaction owner, ReplicaEnd end) {
    LostOnAllJudge evidence = suspect.evidence();
    List<CoordinatorEntry> entries = evidence.entriesOf(suspect.data().producerId(), owner);
    CoordinatorEntry entry = entries.get(entries.size() - 1);
    StateCoverage state = evidence.log().coverage().get(entry.log().partition());
    if (end.isFetched()) {
      return end.inSyncMs()
          > owner.completedMs() + (state.fetchedFromMs() < end.inSyncMs() ? 0 : MARGIN_MS);
    }
    // A marker that the data's own leader took, and no election lost, points to a cut copy.
    Stretch last = suspect.last();
    boolean wasWritten =
        suspect.history().startMsOf(last.leaderEpoch() + 1) > suspect.completedMs(owner)
            && !suspect.followsUncleanElection();
    return !wasWritten
        && last.skipsLeaderEpoch()
        && state.showsNewerThan(
            entry.log(),
            entry.offset(),
            evidence.partition(),
            end.nodeId(),
            last.offsets().last(),
            end.logEndOffset());
  }

  private static boolean hasEndedInOutage(UnmarkedData suspect, LoggedTransaction owner) {
    return suspect.outages().stream()
        .anyMatch(
            outage ->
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
