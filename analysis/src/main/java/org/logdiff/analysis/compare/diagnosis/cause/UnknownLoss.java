package org.logdiff.analysis.compare.diagnosis.cause;

import static org.logdiff.analysis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.compare.diagnosis.Support.POSSIBLE;

import org.logdiff.analysis.compare.diagnosis.Cause;
import org.logdiff.analysis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.compare.diagnosis.Difference;
import org.logdiff.analysis.compare.diagnosis.Doubt;
import org.logdiff.analysis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * A loser has lost the value in a way that Kafka does not explain, for example with a file.
 *
 * <p><b>In the files:</b> the loser has an older value of the key, or no tombstone can have
 * followed the value.
 *
 * <p><b>Ruled out</b> if a tombstone explains the difference. If only damaged segments have the
 * value and no other cause fits, the losers are only in doubt, because such a segment can come from
 * another log.
 *
 * <pre>
 * history: replicas 2 | k=1 | roll | k=2 | roll | a=1 | lacks 2 1
 *
 * offset   0      1      2
 * kafka1   k=1    k=2    a=1
 * kafka2   k=1    .      a=1
 *
 * finding: unexplained-loss on kafka2
 * verdict: kafka1 correct, kafka2 wrong
 * </pre>
 */
public record UnknownLoss(CauseEvidence evidence) implements Cause {

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) {
    Difference difference = inquiry.difference();
    if (inquiry.found().isEmpty() && difference.isOnlyInDamagedSegments(evidence.context())) {
      inquiry.addForLosers(ORDINARY, Doubt.ONLY_IN_DAMAGED_SEGMENT);
      return;
    }
    none.losers().forEach(loser -> inquiry.add(loser, ORDINARY, new Event()));
    if (difference.lacksLaterValue(evidence.context().ranges().get(difference.holder()))) {
      inquiry.addForHolder(POSSIBLE, new Event());
    }
    none.longerLogs().forEach(loser -> inquiry.add(loser, POSSIBLE, new Event()));
  }

  public record Event() implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.UNEXPLAINED_LOSS,
          LifeEvent.UNKNOWN,
          replica,
          replica + " lost the value in another way, for example with a file",
          CauseWords.DELETED);
    }

    /** An unknown cause explains nothing. */
    @Override
    public boolean explainsLossWithoutGap() {
      return false;
    }
  }
}
