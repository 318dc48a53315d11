package org.logdiff.analysis.diagnosis.check;

import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.batch.Compression;

/**
 * Each batch whose checksum holds can be decompressed, and its records decoded. A codec that is not
 * known is a later Kafka's, and one that is too large is no damage ({@link UnreadSpans}).
 */
final class UndecodableBatchCheck implements ReplicaCheck {
  private final ReplicaFindings findings;

  UndecodableBatchCheck(ReplicaFindings findings) {
    this.findings = findings;
  }

  @Override
  public void undecodable(WalkedBatch batch, String trouble) {
    if (Compression.of(batch.header().compressionId()).isEmpty()
        || FormatLimits.excess(trouble).isPresent()) {
      return;
    }
    findings.add(
        findings
            .draft(
                FindingKind.UNDECODABLE_BATCH,
                "the records of the batch at "
                    + batch.baseOffset()
                    + " cannot be read although its checksum is valid")
            .at(batch.baseOffset())
            .observed(trouble)
            .derived("the checksum covers these bytes, so the batch was written like this", null)
            .effect(
                "consumers fail at this offset unless they seek past it, and compaction stops too")
            .exhibit(batch, "the batch"));
  }
}
