package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.report.Verdict;

/** The transaction has survived the change of leader, and its marker is not due yet. */
final class StillRunning implements OtherCause {
  @Override
  public Verdict judge(UnmarkedData suspect) {
    Match match = suspect.match();
    if (!match.isComplete() && mayBeginWithSkippedTransaction(suspect)) {
      return Verdict.leaves(Doubt.MAY_HAVE_JOINED_NEXT);
    }
    if (match.isLogged()) {
      // A marker can seem older than the coordinator's log, and yet be that of its running
      // transaction.
      boolean mayBeDecided = suspect.endsEpoch() || match.lastDecided().isPresent();
      return match.isComplete() || (suspect.hasEnded() && mayBeDecided && !match.isByEpoch())
          ? Verdict.RULED_OUT
          : Verdict.EXPLAINS;
    }
    if (!suspect.data().isOpen() || suspect.endsEpoch()) {
      return Verdict.RULED_OUT;
    }
    if (maySpanTwoTransactions(suspect)) {
      return Verdict.leaves(Doubt.MAY_HAVE_GONE_ON);
    }
    return suspect.interrupted().isAtLogEnd() ? Verdict.RULED_OUT : Verdict.EXPLAINS;
  }

  /** Without the entries, open data on both sides of an outage can be one transaction or two. */
  private static boolean maySpanTwoTransactions(UnmarkedData suspect) {
    LeaderHistory history = suspect.history();
    return !suspect.data().showsProtocol2()
        && (history.maySkipMarkers()
            || suspect.outagesAfterAnyStretch().stream().anyMatch(LeaderHistory.Outage::isUnclean))
        && Stream.concat(
                Stream.of(suspect.interrupted()),
                suspect.stretches().stream().filter(history::mayLoseMarkerAfter))
            .anyMatch(each -> !each.isAtLogEnd() && !each.hasGapAfter());
  }

  /** An older client keeps its epoch, so only its next marker shows where one transaction ended. */
  private static boolean mayBeginWithSkippedTransaction(UnmarkedData suspect) {
    return suspect.data().isOpen()
        && !suspect.hasEnded()
        && (suspect.completeOwners().anyMatch(suspect::isSkippedBeforeLaterData)
            || beginsBeforeCurrentTransaction(suspect));
  }

  /** Without the metadata log, only a leader epoch without batches suggests an outage. */
  private static boolean beginsBeforeCurrentTransaction(UnmarkedData suspect) {
    LeaderHistory history = suspect.history();
    Optional<CoordinatorEntry> current =
        suspect
            .evidence()
            .log()
            .presentEntryOf(suspect.data().producerId())
            .filter(entry -> entry.partitions().contains(suspect.evidence().partition()));
    List<LeaderHistory.Outage> outages = suspect.outagesAfterAnyStretch();
    if (current.isEmpty()
        || suspect.match().isByEpoch()
        || suspect.stretches().stream().noneMatch(history::mayLoseMarkerAfter)
        || !(history.maySkipMarkers()
            || outages.stream().anyMatch(LeaderHistory.Outage::isUnclean))) {
      return false;
    }
    if (suspect.ofFirstStretch().isComplete()) {
      return true;
    }
    // Where the order leaves both open, only the time of a known outage takes the doubt away.
    Match first = suspect.ofFirstStretch();
    return (first.mayBeRemoved() || suspect.completeOwners().findAny().isPresent())
        && (outages.isEmpty()
            || outages.get(0).fromMs() < current.get().startMs() - ClockSkew.ASSUMED_MS);
  }
}
