package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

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
 * The key was deleted, and all given replicas missed the tombstone. The loser missed the value too,
 * because its leader had compacted both away. That leader is not given, or has been rebuilt since.
 *
 * <p><b>In the files:</b> the replicas have different values of the key, and the loser's log has a
 * gap above the later value.
 *
 * <p><b>Ruled out</b> if a holder has stayed in the ISR, or if there is no such gap.
 *
 * <pre>
 * history: k=1 | kill 3 | k=2 | kill 2 | k=- a=1 | clean 1 | back 2 3 | rebuild 1 from 2
 *
 * offset   0      1      2      3
 * kafka1   k=1    k=2    .      a=1
 * kafka2   k=1    k=2    .      a=1
 * kafka3   k=1    .      .      a=1
 *
 * finding: unexplained-loss on kafka3
 *   cause: unexplained-loss (unknown)
 *   cause: lost-tombstone on kafka1 (away)
 * verdict: kafka1 not-ruled-out, kafka2 in-doubt, kafka3 probably-wrong
 * </pre>
 */
public record TombstoneMissedByAll(CauseEvidence evidence) implements Cause {

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) {
    if (!none.isDeletionRuledOut()
        && evidence
                .details()
                .unseen()
                .missingAbove(inquiry.difference().offset(), none.losers().get(0))
            > 0) {
      inquiry.addForHolder(POSSIBLE, new Event());
    }
  }

  public record Event() implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.LOST_TOMBSTONE,
          LifeEvent.AWAY,
          replica,
          "a tombstone followed that "
              + context.names(difference.value().mask() | 1 << difference.losers().get(0))
              + " all missed; the replica that cleaned it away is not given, or was rebuilt since",
          CauseWords.NOT_DELETED);
    }
  }
}
