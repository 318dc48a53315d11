package org.logdiff.analysis.command.examination;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;

/** What the comparison of a partition says about one of its replicas. */
public record ComparedReplica(PartitionReport partition, ReplicaSummary replica) {

  /** All replicas of a partition. */
  public static Stream<ComparedReplica> allIn(PartitionReport partition) {
    return partition.replicas().stream().map(replica -> new ComparedReplica(partition, replica));
  }

  /** Whether a finding blames this replica, or leaves open which replica is wrong. */
  public boolean isConcernedBy(Finding finding) {
    return finding.replica() == null || finding.replica().equals(replica.name());
  }

  private Stream<Finding> findings() {
    return partition.findings().stream().filter(this::isConcernedBy);
  }

  /**
   * The finding that this replica may have deleted or aborted records, or those of another
   * partition. In a log that is not compacted, every other loss is a gap that the account shows.
   */
  public Optional<Finding> wrongRecords(boolean isCompacted) {
    return findings()
        .filter(finding ->
            (isCompacted && isLossOfSome(finding))
                || finding.detail().divergence().is(DivergenceFacts.Type.OTHER_PARTITIONS_LOG))
        .findFirst();
  }

  /** Whether the replicas differ in their keys or markers, and this one is not called correct. */
  public boolean isUnproven() {
    return partition.findings().stream().anyMatch(ComparedReplica::isLossOfSome)
        && Assessment.of(PartitionFacts.of(partition)).correct().stream()
            .noneMatch(own -> own.name().equals(replica.name()));
  }

  private static boolean isLossOfSome(Finding finding) {
    return KindTable.of(finding).isLoss()
        && finding.kind() != FindingKind.MARKER_LOST_ON_ALL_REPLICAS
        && !KindTable.lacksBeginning(finding);
  }

  /**
   * The finding that another replica has other records at the same offsets.
   *
   * @param countsTail whether committed records count that only this replica still has
   */
  public Optional<Finding> conflict(boolean countsTail) {
    return findings()
        .filter(finding -> finding.kind() == FindingKind.CONFLICTING_RECORD)
        .filter(finding ->
            countsTail
                || finding.replica() == null
                || finding.detail().divergence().is(DivergenceFacts.Type.ALTERED_RECORD))
        .findFirst();
  }

  /** Such a loss is no reason to prefer another replica. */
  public boolean lacksMarkerLikeAllOthers() {
    return findings()
        .anyMatch(finding -> finding.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS);
  }

  /** The findings that others have records which compaction has removed from this replica. */
  public List<Finding> recordsElsewhere() {
    return partition.findings().stream()
        .filter(finding -> finding.kind() == FindingKind.UNEVEN_COMPACTION)
        .filter(finding ->
            finding.effects().stream()
                .anyMatch(effect -> effect.replicas().contains(replica.name())))
        .toList();
  }

  /** The offsets that look like compaction here, and that the other replicas show to be missing. */
  public List<Entry> missingOffsets() {
    return findings()
        .filter(
            finding -> finding.kind() == FindingKind.MISSING_SEGMENT && finding.replica() != null)
        .flatMap(finding -> finding.candidateOffsets().stream())
        .map(offsets ->
            new Entry(
                offsets,
                Location.OTHER_REPLICA,
                replica.directory(),
                Reason.MISSING,
                "the other replicas show that a segment is missing"))
        .toList();
  }

  /**
   * Settles the unverified gaps that an undamaged replica covers. If this log had lost the latest
   * record of a key there, the comparison would have a finding.
   */
  public Balance verified(Balance balance) {
    return findings().anyMatch(KindMeaning::asksWhoIsCorrect)
        ? balance
        : balance.with(
            entry -> entry.status() == Reason.Status.UNVERIFIED ? settled(entry) : entry);
  }

  private Entry settled(Entry gap) {
    return partition.replicas().stream()
        .filter(other -> !other.name().equals(replica.name()) && covers(other, gap))
        .findFirst()
        .map(other -> gap.because(Reason.COMPACTED, other.name() + " agrees"))
        .orElse(gap);
  }

  private static boolean covers(ReplicaSummary other, Entry gap) {
    return other.logStartOffset() != null
        && other.logEndOffset() != null
        && other.damagedBytes() == 0
        && other.logStartOffset() <= gap.offsets().first()
        && other.logEndOffset() > gap.offsets().last();
  }
}
