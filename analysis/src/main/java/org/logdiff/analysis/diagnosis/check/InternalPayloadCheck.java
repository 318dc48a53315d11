package org.logdiff.analysis.diagnosis.check;

import java.util.Optional;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.RecordCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.Damage;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.message.InternalTopic;

/**
 * The records of an internal topic follow the schemas of {@link InternalTopic}. A version that is
 * newer than we know is no fault.
 */
final class InternalPayloadCheck implements RecordCheck {
  private final ReplicaFindings findings;
  private final InternalTopic topic;

  private InternalPayloadCheck(ReplicaFindings findings, InternalTopic topic) {
    this.findings = findings;
    this.topic = topic;
  }

  /** For a topic; empty if its records have no schema that we know. */
  static Optional<ReplicaCheck> of(String topic, ReplicaFindings findings) {
    return InternalTopic.of(topic).map(internal -> new InternalPayloadCheck(findings, internal));
  }

  @Override
  public void record(WalkedBatch batch, RecordCursor record) {
    InternalPayload.damage(topic, batch.header().isControl(), record)
        .ifPresent(damage -> tell(batch, record.offset(), damage));
  }

  private void tell(WalkedBatch batch, long offset, Damage damage) {
    findings.add(
        draft(findings, offset, damage)
            .effect("when it loads the topic, the broker skips the record or fails at it")
            .exhibit(batch, "the batch that holds it"));
  }

  static FindingDraft draft(ReplicaFindings findings, long offset, Damage damage) {
    return findings
        .draft(
            FindingKind.UNDECODABLE_PAYLOAD,
            "the record at " + offset + " of this internal topic cannot be decoded")
        .at(offset)
        .observed(
            damage.field() + ": stored " + damage.stored() + ", expected " + damage.expected());
  }
}
