package org.logdiff.analysis.compare.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.compare.evidence.DeleteRetention;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.plan.NeededFact.Source;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;

/**
 * Says in a finding if an outage counts as harmless by a value that no record of its time shows.
 */
final class RetentionAssumptions {
  private final List<String> assumptions = new ArrayList<>();
  private final boolean isStated;

  RetentionAssumptions(PartitionContext context, DeleteRetention retention) {
    isStated = rulesOutBy(Source.OPERATOR, context, retention);
    if (isStated) {
      assumptions.add("delete.retention.ms was never lower than --config says");
    }
    // Where the value is only assumed, it is the delete horizons that rule a restart out.
    if (rulesOutBy(Source.PRESENT_SETTING, context, retention)
        || rulesOutBy(Source.ASSUMPTION, context, retention)) {
      assumptions.add(
          "delete.retention.ms was longer than the brokers' restarts, as it was afterwards");
    }
  }

  private static boolean rulesOutBy(
      Source source, PartitionContext context, DeleteRetention retention) {
    return context.replicas().stream()
        .flatMap(replica -> replica.nodeId().stream())
        .flatMap(node -> context.cluster().absences(node).stream())
        .anyMatch(absence -> retention.rulesOutBy(source, absence));
  }

  Finding addedTo(Finding finding) {
    return assumptions.isEmpty() || finding.confidence() == Confidence.OBSERVED
        ? finding
        : finding
            .withDetail(finding.detail().with(Detail.Fact.RETENTION_WAS_STATED, isStated))
            .inferredFrom(
                Stream.concat(finding.assumptions().stream(), assumptions.stream()).toList());
  }
}
