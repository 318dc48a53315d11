package org.logdiff.analysis.diagnosis.compare.risk;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Step;

/** Makes findings about one replica's cleaner. */
final class CleanerFinding {
  private CleanerFinding() {}

  static Step observed(String statement) {
    return new Step(Confidence.OBSERVED, statement, null);
  }

  static Finding of(
      ExaminedPartition partition,
      FindingKind kind,
      int r,
      long offset,
      String summary,
      List<Step> steps,
      FindingDetail detail) {
    Replica replica = partition.replicas().get(r);
    return new FindingBuilder(
            kind,
            Fingerprint.of(
                kind,
                partition.partition(),
                partition.topicId(),
                Fingerprint.node(replica.nodeId(), replica.name()),
                null,
                offset),
            replica.name(),
            summary)
        .at(offset)
        .reasoning(steps)
        .detail(detail)
        .build();
  }
}
