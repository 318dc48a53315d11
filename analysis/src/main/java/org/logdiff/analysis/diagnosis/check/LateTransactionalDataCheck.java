package org.logdiff.analysis.diagnosis.check;

import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.check.core.BatchCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.FindingKind;

/**
 * No transactional data that was appended after the end of its own transaction (KAFKA-14402, the
 * cause of hanging transactions): the producer continues at a higher epoch, and no offset is
 * missing in which an end marker could have been. Such data joins the producer's next transaction
 * in this partition, or stays open for ever.
 */
final class LateTransactionalDataCheck implements BatchCheck {
  private final ReplicaFindings findings;
  private final Predicate<ProducerState> isTold;

  /**
   * @param isTold whether the end of a producer's open transaction is known to be lost
   */
  LateTransactionalDataCheck(ReplicaFindings findings, Predicate<ProducerState> isTold) {
    this.findings = findings;
    this.isTold = isTold;
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) {
    ProducerState producer = before.producer(batch.header().producerId());
    if (producer == null
        || !producer.isOpen()
        || producer.openLastOffset() < findings.context().replica().logStartOffset()
        || isTold.test(producer)
        || !LostEndMarkerCheck.raisesEpoch(batch, producer)
        || before.gaps().intersects(producer.openLastOffset() + 1, batch.baseOffset() - 1)
        || before.hides(producer.openLastOffset(), batch.baseOffset())) {
      return;
    }
    findings.add(
        findings
            .draft(
                FindingKind.LATE_TRANSACTIONAL_DATA,
                "producer "
                    + producer.producerId()
                    + " has transactional data without a COMMIT or ABORT marker of its own")
            .at(producer.openEpochOffset())
            .of(producer.producerId())
            .sure(Confidence.DERIVED)
            .observed(
                "the data from "
                    + producer.openEpochOffset()
                    + " to "
                    + producer.openLastOffset()
                    + " is of epoch "
                    + producer.openEpoch()
                    + "; the producer continues at epoch "
                    + batch.header().producerEpoch()
                    + " at "
                    + batch.baseOffset())
            .observed("no offset in between is missing, so there never was a marker")
            .derived(
                "the transaction had ended before this data was appended, which a broker without transaction verification (KAFKA-14402) allows"
                    + (findings
                                .context()
                                .replica()
                                .leaderEpochs()
                                .nextStartAbove(producer.openLastOffset())
                            <= batch.baseOffset()
                        ? "; or else the change of leader in between has lost the marker, which only the coordinator's log can show"
                        : ""),
                "5.2")
            .effectOnCommitted(
                "the data takes the outcome of the producer's next transaction marker, though it belongs to"
                    + " a transaction that ended before")
            .exhibit(batch, "the producer's next batch"));
  }
}
