package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;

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
 * The holder lacks the tombstone for a reason that the history of the ISR does not show, such as a
 * restore from a backup.
 *
 * <p><b>In the files:</b> the logs fit {@link MissedTombstone}, but a holder is recorded as in
 * sync. Either the logs or that record must mislead, so neither side is called correct. An
 * operator's statement with this effect is rejected instead ({@code StatementCheck}), and {@code
 * ObservationCheck} handles a state file.
 *
 * <p><b>Ruled out</b> if another cause fits all the evidence, or if the logs have no gap for the
 * tombstone.
 *
 * <pre>
 * history: brokers 4 | k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2
 * recorded: brokers 4 | k=1 | kill 2 | k=- a=1 | back 2 | clean
 *
 * offset   0      1      2
 * kafka1   .      .      a=1
 * kafka2   k=1    .      a=1
 * kafka3   .      .      a=1
 *
 * finding: disputed-value
 *   cause: unexplained-loss on kafka1 (unknown)
 *   cause: unexplained-loss on kafka3 (unknown)
 *   cause: lost-tombstone on kafka2 (unknown)
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out
 * </pre>
 */
public record RestoredReplica(CauseEvidence evidence) implements Cause {

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) throws IOException {
    Difference difference = inquiry.difference();
    if (!none.isDeletionRuledOut() || !difference.isKeyGone() || hasOtherExplanation(inquiry)) {
      return;
    }
    boolean isRecordedInSync =
        difference.holders().anyMatch(evidence.outages().above(difference.offset())::isShownInSync);
    if (isRecordedInSync && evidence.tombstones().fittingGaps(difference).isPresent()) {
      inquiry.addForHolder(ORDINARY, new Event());
    }
  }

  private boolean hasOtherExplanation(Inquiry inquiry) {
    return !inquiry.found().isEmpty()
        || evidence.aborts().mayBeUnseen(inquiry.difference())
        || inquiry.difference().isOnlyInDamagedSegments(evidence.context());
  }

  public record Event() implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.LOST_TOMBSTONE,
          LifeEvent.UNKNOWN,
          replica,
          "the key was deleted, and "
              + replica
              + " lacks the tombstone for a reason that the history of the ISR does not show, such as a restore from a backup",
          CauseWords.NOT_DELETED);
    }
  }
}
