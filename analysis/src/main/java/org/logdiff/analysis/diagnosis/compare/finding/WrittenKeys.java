package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.evidence.bulk.ListWriter;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.ProducerKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Lists the keys of the transactions whose marker all replicas lack. The replicas agree on those
 * keys, so no comparison finds them.
 */
public record WrittenKeys(List<Replica> replicas, Scratch scratch) {
  public void addTo(PartitionDraft draft) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (Finding finding : draft.findings()) {
      Optional<OffsetRange> records =
          AffectedTransaction.of(finding)
              .filter(AffectedTransaction::isLostOnAllReplicas)
              .flatMap(AffectedTransaction::records);
      findings.add(records.isEmpty() ? finding : withKeys(finding, records.get()));
    }
    draft.setFindings(findings);
  }

  private Finding withKeys(Finding finding, OffsetRange records) throws IOException {
    ListWriter<KeyEvidence> keys =
        new ListWriter<>(
            scratch, (key, out) -> out.putBytes(key.bytes()), in -> new KeyEvidence(in.getBytes()));
    for (Replica replica : replicas) {
      ProducerKeys.read(
          replica,
          finding.producerId(),
          records,
          key -> keys.add(new KeyEvidence(key)),
          () -> true);
    }
    LossDetail loss = finding.detail().loss();
    return finding.withDetail(finding.detail().with(loss.with(loss.keys().with(keys.toList()))));
  }
}
