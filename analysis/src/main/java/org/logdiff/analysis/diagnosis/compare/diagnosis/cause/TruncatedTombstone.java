package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import java.io.IOException;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * The key was deleted, and a loser's cleaner removed the value. A replica without the tombstone
 * then won an unclean election, and all others truncated the tombstone. The holder has the whole
 * log of the new leader, but it serves a key whose deletion was acknowledged.
 *
 * <p><b>In the files:</b> the same as for {@link UncleanElection}, because nothing shows whether
 * the truncated record was a value or a tombstone.
 *
 * <p><b>Ruled out</b> if nothing points to an unclean election, or if the loser has an older value.
 * Where a tombstone fits a gap, {@link MissedTombstone} already puts the holder in doubt.
 *
 * <pre>
 * given: metadata log
 * history: replicas 2 | k=1 | kill 1 | k=- | f=1 | clean | unclean 1 | f=2 | back 2
 *
 * offset   0      1
 * kafka1   k=1    f=2
 * kafka2   .      f=2
 *
 * finding: unexplained-loss on kafka2
 *   cause: unexplained-loss (tail-cut-off)
 *   cause: unexplained-loss (unknown)
 *   cause: lost-tombstone on kafka1 (tail-cut-off)
 * finding: unclean-election
 * verdict: kafka1 not-ruled-out, kafka2 probably-wrong
 * </pre>
 */
public record TruncatedTombstone(CauseEvidence evidence) implements Cause {
  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) throws IOException {
    Difference difference = inquiry.difference();
    if (difference.isKeyGone()
        && evidence.elections().pointToTruncationAbove(difference.value(), none.losers())) {
      difference.holders().forEach(holder -> inquiry.add(holder, POSSIBLE, new Event()));
    }
  }

  public record Event() implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.LOST_TOMBSTONE,
          LifeEvent.TAIL_CUT_OFF,
          replica,
          "the key was deleted, an unclean election lost the tombstone, and "
              + replica
              + " still has the deleted value",
          CauseWords.NOT_DELETED);
    }
  }
}
