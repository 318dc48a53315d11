package org.logdiff.analysis.diagnosis.transaction.leaderless;

import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.report.Verdict;

/** The next leader has written the transaction's marker, for the coordinator or for an operator. */
final class OwnMarkerFollows implements OtherCause {
  @Override
  public Verdict judge(UnmarkedData suspect) {
    InterruptedData data = suspect.data();
    if (data.isOpen() || suspect.endsEpoch()) {
      return Verdict.RULED_OUT;
    }
    if (!suspect.hasEnded()) {
      return suspect.mayHaveWrongOutcome()
          ? Verdict.leaves(Doubt.MAY_HAVE_HAD_MARKER)
          : Verdict.EXPLAINS;
    }
    boolean isAsGoodAsOwn = suspect.last().equals(data.last()) && suspect.fitsNextMarker();
    if (!isAsGoodAsOwn) {
      return Verdict.RULED_OUT;
    }
    return suspect.match().isVetoed()
        ? Verdict.leaves(Doubt.MAY_HAVE_HAD_MARKER)
        : Verdict.EXPLAINS;
  }
}
