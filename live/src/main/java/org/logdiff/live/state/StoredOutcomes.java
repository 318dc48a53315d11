package org.logdiff.live.state;

import java.util.List;
import org.logdiff.analysis.assess.Detail.Fact;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.TopicPartition;

/**
 * Tells the planner which open transactions had a marker in an earlier run. Once every replica was
 * copied from one that lost a COMMIT marker, and the transactional id has expired, the cluster
 * shows only a hanging transaction, and an abort would hide committed records.
 */
final class StoredOutcomes {
  private StoredOutcomes() {}

  /** A finding that {@code --known} mutes counts too, because muting it changes no outcome. */
  static ComparisonReport addedTo(ComparisonReport report, ClusterState state) {
    return new ComparisonReport(
        report.verdict(),
        report.partitions().stream().map(each -> addedTo(each, state)).toList(),
        report.failures(),
        report.notExamined(),
        report.otherReplicasNotCompared(),
        report.ofStarts());
  }

  private static PartitionReport addedTo(PartitionReport report, ClusterState state) {
    List<Symptoms.Transaction> stored =
        state.of(new TopicPartition(report.topic(), report.number())).stream()
            .flatMap(partition -> partition.verdict().findings().stream())
            .flatMap(findings -> findings.stuckAndPerhapsCommitted().stream())
            .toList();
    return stored.isEmpty()
        ? report
        : report.with(
            report.evidence(),
            report.findings().stream().map(each -> addedTo(each, stored)).toList(),
            report.outline());
  }

  private static Finding addedTo(Finding finding, List<Symptoms.Transaction> stored) {
    boolean isInQuestion =
        finding.detail().has(Fact.OUTCOME_WAS_SOUGHT)
            && !finding.detail().has(Fact.COMMITTED)
            && stored.stream().anyMatch(each -> isAbout(finding, each));
    return finding.withDetail(finding.detail().with(Fact.MAY_BE_COMMITTED, isInQuestion));
  }

  /** An ABORT marker ends all open data of its producer, from the finding's offset on. */
  private static boolean isAbout(Finding finding, Symptoms.Transaction transaction) {
    return finding.producerId() != null
        && finding.producerId() == transaction.producerId()
        && (finding.offset() == null || finding.offset() <= transaction.lastOffset());
  }
}
