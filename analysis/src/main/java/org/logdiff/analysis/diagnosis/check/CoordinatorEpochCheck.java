package org.logdiff.analysis.diagnosis.check;

import org.logdiff.analysis.diagnosis.check.core.BatchCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.report.FindingKind;

/**
 * The coordinator epochs in a producer's end markers do not go down: a leader refuses a marker of a
 * coordinator that was replaced.
 *
 * <p>Source: {@code ProducerAppendInfo.checkCoordinatorEpoch}, Kafka 4.4.0.
 */
final class CoordinatorEpochCheck implements BatchCheck {
  private final ReplicaFindings findings;

  CoordinatorEpochCheck(ReplicaFindings findings) {
    this.findings = findings;
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) {
    ProducerState producer = before.producer(batch.header().producerId());
    if (producer == null
        || !batch.isEnd()
        || batch.coordinatorEpoch() < 0
        || batch.coordinatorEpoch() >= producer.coordinatorEpoch()) {
      return;
    }
    findings.add(
        findings
            .draft(
                FindingKind.COORDINATOR_EPOCH_BACKWARDS,
                "a transaction marker of producer "
                    + producer.producerId()
                    + " has a lower coordinator epoch than the one before it")
            .at(batch.baseOffset())
            .of(producer.producerId())
            .observed(
                "the coordinator epoch is "
                    + producer.coordinatorEpoch()
                    + " in the marker at "
                    + producer.endOffset())
            .observed("it is " + batch.coordinatorEpoch() + " at " + batch.baseOffset())
            .derived(
                "a leader rejects a marker from a fenced coordinator, as long as it remembers the previous marker",
                "4")
            .effectOnCommitted("the marker may contradict the new coordinator's decision")
            .exhibit(batch, "the marker"));
  }
}
