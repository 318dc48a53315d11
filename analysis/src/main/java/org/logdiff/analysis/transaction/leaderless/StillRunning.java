package org.logdiff.analysis.transaction.leaderless;

import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.witness.alignment.Match;

/** The transaction has survived the change of leader, and its marker is not due yet. */
final class StillRunning implements OtherCause {
  @Override
  public Verdict judge(UnmarkedData suspect) {
    Match match = suspect.match();
    if (!match.isComplete() && mayBeginWithSkippedTransaction(suspect)) {
      return Verdict.leaves(Doubt.MAY_HAVE_JOINED_NEXT);
    }
    if (match.isLogged()) {
      return match.isComplete() || (suspect.hasEnded() && !match.isByEpoch())
          ? Verdict.RULED_OUT
          : Verdict.EXPLAINS;
    }
    if (!suspect.data().isOpen() || suspect.endsEpoch() || suspect.interrupted().isAtLogEnd()) {
      return Verdict.RULED_OUT;
    }
    // Without the entries, open data on both sides of an outage can be one transaction or two.
    return !suspect.data().showsProtocol2()
            && suspect.history().maySkipMarkers()
            && !suspect.interrupted().hasGapAfter()
        ? Verdict.leaves(Doubt.MAY_HAVE_GONE_ON)
        : Verdict.EXPLAINS;
  }

  /** An older client keeps its epoch, so only its next marker shows where one transaction ended. */
  private static boolean mayBeginWithSkippedTransaction(UnmarkedData suspect) {
    return suspect.data().isOpen()
        && !suspect.hasEnded()
        && suspect.match().owners().stream()
            .filter(owner -> owner.hasEntries() && owner.times().isComplete())
            .anyMatch(suspect::isSkippedBeforeLaterData);
  }
}
