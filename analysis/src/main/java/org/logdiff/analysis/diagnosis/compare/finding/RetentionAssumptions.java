package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FactSource;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.diagnosis.compare.evidence.DeleteRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;

/** Says in a finding if an outage counts as harmless by a value that the operator has stated. */
final class RetentionAssumptions {
  private static final String ASSUMPTION = "delete.retention.ms was never lower than --config says";

  private final boolean restsOnStatement;

  RetentionAssumptions(PartitionContext context, DeleteRetention retention) {
    restsOnStatement =
        context.replicas().stream()
            .flatMap(replica -> replica.nodeId().stream())
            .flatMap(node -> context.cluster().absences(node).stream())
            .anyMatch(absence -> retention.rulesOutBy(FactSource.OPERATOR, absence));
  }

  Finding addedTo(Finding finding) {
    return !restsOnStatement || finding.confidence() == Confidence.OBSERVED
        ? finding
        : finding
            .withDetail(finding.detail().assuming(Assumption.STATED_RETENTION))
            .inferredFrom(
                Stream.concat(finding.assumptions().stream(), Stream.of(ASSUMPTION)).toList());
  }
}
