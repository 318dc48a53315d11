package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.report.Verdict;

/** The marker was written at an offset that is now missing, and these replicas have missed it. */
final class MarkerCompactedAway implements OtherCause {
  static final String NO_OTHER_REPLICA =
      "no other replica compacted the marker away while all of these were out of the ISR";

  @Override
  public Verdict judge(UnmarkedData suspect) {
    if (!hasRoomForMarker(suspect)) {
      return Verdict.RULED_OUT;
    }
    if (suspect.isEachOwner(
        owner -> suspect.isSkipped(owner, ClockSkew.ASSUMED_MS) || isTruncated(suspect, owner))) {
      return Verdict.ruledOutIf(ClockSkew.ASSUMED);
    }
    if (endsWithSkipOfDeletedData(suspect)) {
      return Verdict.ruledOutIf(ClockSkew.ASSUMED);
    }
    if (isDataKeptByAll(suspect) && fitsTimeWithoutLeader(suspect)) {
      return suspect.match().isLogged()
          ? Verdict.ruledOutIf(ClockSkew.ASSUMED, NO_OTHER_REPLICA)
          : Verdict.ruledOutIf(NO_OTHER_REPLICA);
    }
    if (isHarmlessOnOnlyReplica(suspect) && fitsTimeWithoutLeader(suspect)) {
      return Verdict.leaves(Doubt.MAY_HAVE_MISSED_MARKER);
    }
    return suspect.data().remains() == InterruptedData.Remains.PRODUCER_STATE
            || (!suspect.outages().isEmpty() && suspect.mayHaveWrongOutcome())
        ? Verdict.leaves(Doubt.MAY_HAVE_HAD_MARKER)
        : Verdict.EXPLAINS;
  }

  /**
   * A producer state does not show how many transactions are open, but it includes the last one.
   */
  private static boolean endsWithSkipOfDeletedData(UnmarkedData suspect) {
    return suspect.data().remains() == InterruptedData.Remains.PRODUCER_STATE
        && suspect.match().isComplete()
        && suspect
            .match()
            .lastDecided()
            .filter(last -> suspect.isSkipped(last, ClockSkew.ASSUMED_MS))
            .isPresent();
  }

  private static boolean isHarmlessOnOnlyReplica(UnmarkedData suspect) {
    return suspect.evidence().ends().size() == 1
        && !suspect.outages().isEmpty()
        && suspect.fitsNextMarker();
  }

  /** A gap under a later leader never held the marker of a transaction that had ended before. */
  private static boolean hasRoomForMarker(UnmarkedData suspect) {
    List<Stretch> all = suspect.data().stretches();
    Stretch last = suspect.last();
    boolean hasGap =
        last.hasGapAfter()
            || (suspect.match().mayGoOn()
                && all.stream().skip(all.indexOf(last)).anyMatch(Stretch::hasGapAfter));
    return hasGap
        && !(suspect.epochAfterData() >= last.laterLeaderEpoch()
            && suspect.isEachOwner(suspect::hasEndedBeforeNextLeader));
  }

  /**
   * Whether an unclean election followed the transaction's end, and the new leader's epoch begins
   * right after the data.
   */
  private static boolean isTruncated(UnmarkedData suspect, LoggedTransaction owner) {
    return suspect.outages().stream()
        .anyMatch(each ->
            each.isUnclean()
                && each.election().leaderEpoch() <= suspect.epochAfterData()
                && suspect.completedMs(owner) + ClockSkew.ASSUMED_MS < each.untilMs());
  }

  /**
   * A cleaner removes data before its marker. If several replicas all still have the data,
   * compaction would need one more replica, and an outage of all the others.
   */
  private static boolean isDataKeptByAll(UnmarkedData suspect) {
    List<ReplicaEnd> ends = suspect.evidence().ends();
    return !suspect.data().isOpen()
        && ends.size() > 1
        && ends.stream().allMatch(end -> end.keptData().contains(suspect.last().offsets().last()));
  }

  private static boolean fitsTimeWithoutLeader(UnmarkedData suspect) {
    List<Outage> outages = suspect.outages();
    if (!suspect.history().mayLoseMarkerAfter(suspect.interrupted())) {
      return false;
    }
    boolean isRightAfterData = suspect.epochAfterData() > suspect.last().leaderEpoch() + 1;
    if (!suspect.match().isLogged()) {
      return isRightAfterData || (suspect.history().maySkipMarkers() && !outages.isEmpty());
    }
    long untilMs = outages.isEmpty() ? Long.MAX_VALUE : outages.get(outages.size() - 1).untilMs();
    return suspect.match().owners().stream()
        .anyMatch(owner ->
            suspect.completedMs(owner) - ClockSkew.ASSUMED_MS <= untilMs
                && (isRightAfterData
                    || suspect.isSkipped(owner, 0)
                    || mayBeHarmless(suspect, owner)));
  }

  /** No replica may be called wrong if one possible cause has done no harm. */
  private static boolean mayBeHarmless(UnmarkedData suspect, LoggedTransaction owner) {
    return suspect.fitsNextMarker()
        && (suspect.outages().isEmpty()
            || suspect.followsUncleanElection()
            || suspect.outages().get(0).fromMs()
                < suspect.completedMs(owner) + Invariant.CLOCKS_APART_MS);
  }
}
