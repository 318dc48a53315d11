package org.logdiff.analysis.diagnosis.check;

import org.logdiff.analysis.diagnosis.check.core.BatchCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.FindingKind;

/**
 * Producer epochs do not go down: a leader refuses what a fenced producer writes. They may after
 * the broker forgot the producer; then the check is silent if that can be seen: a snapshot between
 * does not know the producer, or a day lies between ({@code producer.id.expiration.ms}, its
 * default).
 *
 * <p>Source: {@code ProducerAppendInfo.checkProducerEpoch}, Kafka 4.4.0.
 */
final class ProducerEpochCheck implements BatchCheck {
  private static final long EXPIRATION_MS = 86_400_000;

  private final ReplicaFindings findings;
  private final Replica replica;

  ProducerEpochCheck(ReplicaFindings findings) {
    this.findings = findings;
    this.replica = findings.context().replica();
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) {
    ProducerState producer = before.producer(batch.header().producerId());
    boolean changesState = !batch.header().isControl() || batch.kind().isEnd();
    if (producer == null
        || !changesState
        || batch.header().producerEpoch() >= producer.epoch()
        || wasForgotten(producer, batch)) {
      return;
    }
    findings.add(
        findings
            .draft(
                FindingKind.PRODUCER_EPOCH_BACKWARDS,
                "the epoch of producer " + producer.producerId() + " goes down")
            .at(batch.baseOffset())
            .of(producer.producerId())
            .observed(
                "the producer's epoch is " + producer.epoch() + " at " + producer.seenOffset())
            .observed("it is " + batch.header().producerEpoch() + " at " + batch.baseOffset())
            .derived("a leader rejects a producer epoch below the last one that it knows", "4")
            .inferred("so this leader had expired the producer, or lost its earlier records", null)
            .effect("records of a fenced producer may be served")
            .exhibit(batch, "the lower epoch"));
  }

  /** Whether it can be seen that the broker may have forgotten the producer before a batch. */
  private boolean wasForgotten(ProducerState producer, WalkedBatch batch) {
    boolean isLongAgo =
        producer.timestampMs() >= 0
            && batch.header().maxTimestamp() - producer.timestampMs() >= EXPIRATION_MS;
    return isLongAgo
        || replica.snapshots().stream()
            .filter(s -> producer.seenOffset() < s.offset() && s.offset() <= batch.baseOffset())
            .anyMatch(s ->
                s.state().producerEntries().stream()
                    .noneMatch(entry -> entry.producerId() == producer.producerId()));
  }
}
