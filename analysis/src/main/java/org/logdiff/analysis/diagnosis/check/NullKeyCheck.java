package org.logdiff.analysis.diagnosis.check;

import org.logdiff.analysis.diagnosis.check.core.RecordCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.batch.RecordCursor;

/**
 * A topic that is compacted has no records without a key. Brokers refuse them, but those that were
 * there when the policy was changed stay until a cleaner comes, which drops them. Told once for
 * each partition.
 */
final class NullKeyCheck implements RecordCheck {
  private final ReplicaFindings findings;
  private final ConfigValue policy;
  private WalkedBatch first;
  private long firstOffset;
  private long count;

  /**
   * @param policy that says so
   */
  NullKeyCheck(ReplicaFindings findings, ConfigValue policy) {
    this.findings = findings;
    this.policy = policy;
  }

  @Override
  public boolean wantsOnlyKeyless() {
    return true;
  }

  @Override
  public void record(WalkedBatch batch, RecordCursor record) {
    if (!batch.header().isControl() && !record.hasKey()) {
      if (first == null) {
        first = batch;
        firstOffset = record.offset();
      }
      count++;
    }
  }

  @Override
  public void end(WalkedLog state) {
    if (first == null) {
      return;
    }
    findings.add(
        findings
            .draft(
                FindingKind.NULL_KEY_IN_COMPACTED_TOPIC,
                "a compacted topic holds records without a key: " + count)
            .at(firstOffset)
            .observed("cleanup.policy is " + policy.text() + ", " + policy.from())
            .observed("the record at " + firstOffset + " has no key")
            .derived("the next cleaner pass that reaches such a record drops it", "2")
            .effect("consumers get these records until the next compaction")
            .exhibit(first, "the first of them"));
  }
}
