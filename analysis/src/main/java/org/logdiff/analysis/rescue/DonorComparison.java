package org.logdiff.analysis.rescue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.check.account.Balance;
import org.logdiff.analysis.check.start.Examination;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * Whether the replicas that could fill holes in a compacted log are right themselves. One that has
 * missed a tombstone or a marker would hand on deleted or aborted records, and the damaged replica
 * cannot contradict it where it has its holes.
 */
final class DonorComparison {

  static final DonorComparison NOT_MADE = new DonorComparison(List.of());

  private final List<PartitionReport> reports;

  private DonorComparison(List<PartitionReport> reports) {
    this.reports = reports;
  }

  static DonorComparison of(Examination examination) {
    return new DonorComparison(examination.compare().partitions());
  }

  /** Whether each donor was held against another one. */
  boolean hasWitness() {
    return reports.stream().anyMatch(report -> report.replicas().size() > 2);
  }

  /**
   * Why nothing is to be taken from a replica; also if it is open which replica has a loss. In a
   * log that is not compacted, every loss is a hole that the reader sees itself.
   */
  Optional<String> objectionTo(GivenReplica donor) throws IOException {
    boolean isCompacted = donor.mayBeCompacted();
    return findingsOn(donor).stream()
        .filter(
            finding ->
                (isCompacted && KindTable.of(finding).isLoss())
                    || finding.detail().has(Detail.Fact.IS_OTHER_PARTITIONS_LOG))
        .findFirst()
        .map(finding -> "the comparison of the replicas finds " + finding.kind().id());
  }

  /**
   * Why the records of a replica are in dispute: another has other records at the same offsets.
   *
   * @param countsTail whether committed records count that only this replica still has
   */
  Optional<String> conflictOf(GivenReplica given, boolean countsTail) throws IOException {
    return findingsOn(given).stream()
        .filter(finding -> finding.kind() == FindingKind.CONFLICTING_RECORD)
        .filter(finding -> countsTail || finding.replica() == null)
        .findFirst()
        .map(Finding::summary);
  }

  /** The balance of a replica, with the gaps that the comparison shows to be compacted. */
  Balance verified(GivenReplica given, Balance balance) throws IOException {
    for (PartitionReport report : reports) {
      for (ReplicaSummary replica : report.replicas()) {
        if (given.replica().view().isSame(replica.directory(), given.replica().directory())) {
          return balance.verifiedBy(report, replica);
        }
      }
    }
    return balance;
  }

  /**
   * * The offsets that look like compaction on a replica alone, and that the others show to be
   * missing.
   */
  List<OffsetRange> missingOn(GivenReplica replica) throws IOException {
    return findingsOn(replica).stream()
        .filter(
            finding -> finding.kind() == FindingKind.MISSING_SEGMENT && finding.replica() != null)
        .flatMap(finding -> finding.candidateOffsets().stream())
        .toList();
  }

  private List<Finding> findingsOn(GivenReplica given) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (PartitionReport report : reports) {
      for (ReplicaSummary replica : report.replicas()) {
        if (given.replica().view().isSame(replica.directory(), given.replica().directory())) {
          report.findings().stream()
              .filter(
                  finding -> finding.replica() == null || finding.replica().equals(replica.name()))
              .forEach(findings::add);
        }
      }
    }
    return findings;
  }
}
