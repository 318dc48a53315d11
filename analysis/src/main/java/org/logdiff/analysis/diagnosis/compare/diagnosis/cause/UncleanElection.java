package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.TRACED;

import java.io.IOException;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Doubt;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ElectionTraces;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * A loser's cleaner removed the value because of a later record of the key. A replica without that
 * later record then won an unclean election, and the loser truncated the record. A truncation does
 * not bring back what the cleaner has removed.
 *
 * <p><b>In the files:</b> a leader epoch begins above the value. The metadata log shows the
 * election, or else a producer snapshot or a cleaner checkpoint may show the truncation. No gap is
 * needed, because the new leader uses the offsets again.
 *
 * <p><b>Ruled out</b> if all elections since the value are known to have been clean, if a loser has
 * stayed in the ISR, if a loser's cleaner never reached the truncated offsets, or if a log has a
 * committed tombstone. {@link ElectionTraces} checks the elections and the losers.
 *
 * <pre>
 * history: replicas 2 | k=1 | kill 2 | k=2 | clean 1 | unclean 2 | a=1 | back 1
 * given: metadata log
 *
 * offset   0      1
 * kafka1   .      a=1
 * kafka2   k=1    a=1
 *
 * finding: unexplained-loss on kafka1
 *   cause: unexplained-loss (tail-cut-off)
 *   cause: unexplained-loss (unknown)
 *   cause: lost-tombstone on kafka2 (tail-cut-off)
 * finding: unclean-election
 * verdict: kafka1 probably-wrong, kafka2 not-ruled-out
 * </pre>
 */
public record UncleanElection(CauseEvidence evidence) implements Cause {

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) throws IOException {
    // A cleaner that had removed the value would have removed the key's older values too.
    if (inquiry.difference().isKeyGone() && inquiry.uncleanElection().isLikely()) {
      none.losers().forEach(loser -> inquiry.add(loser, TRACED, event()));
    }
  }

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) throws IOException {
    weighAgainstDeletion(inquiry);
  }

  @Override
  public void ifOnlyLostTransactionFits(Inquiry inquiry) throws IOException {
    weighAgainstDeletion(inquiry);
  }

  /**
   * If the value may be the right one, a loser that has truncated its log is not proven correct
   * either.
   */
  @Override
  public void ifInDoubt(Inquiry inquiry) throws IOException {
    for (int loser : evidence.elections().likelyAmong(inquiry.difference())) {
      inquiry.add(loser, POSSIBLE, Doubt.MAY_BE_CUT_OFF);
    }
  }

  private void weighAgainstDeletion(Inquiry inquiry) throws IOException {
    if (inquiry.uncleanElection().isLikely()) {
      inquiry.addForLosers(ORDINARY, event());
    } else if (inquiry.uncleanElection() == ElectionTraces.Sign.POSSIBLE) {
      inquiry.addForLosers(POSSIBLE, event());
    }
  }

  private Event event() {
    PartitionContext context = evidence.context();
    return new Event(
        context.isUncleanElectionSetTo(false)
            && context.cluster().leadership().uncleanElectionsAfter(-1).isEmpty());
  }

  /**
   * @param isAgainstSettings whether {@code unclean.leader.election.enable} is false, and no such
   *     election is recorded. An operator can still have forced one.
   */
  public record Event(boolean isAgainstSettings) implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.UNEXPLAINED_LOSS,
          LifeEvent.TAIL_CUT_OFF,
          replica,
          "a leader was elected uncleanly since: "
              + replica
              + " compacted the value away because of a later one, which was then truncated",
          "no leader was elected uncleanly since");
    }
  }
}
