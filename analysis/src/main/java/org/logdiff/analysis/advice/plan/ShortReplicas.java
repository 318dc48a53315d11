package org.logdiff.analysis.advice.plan;

import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.ReplicaSummary;

/** The replicas of a partition that lack the beginning of the log. */
public record ShortReplicas(Assessment partition) {
  private List<Finding> findings() {
    return partition.allFindings().stream().filter(KindTable::lacksBeginning).toList();
  }

  public List<AssessedReplica> replicas() {
    return findings().stream().flatMap(each -> partition.replica(each.replica()).stream()).toList();
  }

  /**
   * The offsets that any of them lacks, and those that an earlier retention has left on only some
   * replicas.
   */
  public OffsetRange offsets() {
    return partition.allFindings().stream()
        .filter(
            each -> KindTable.lacksBeginning(each) || each.detail().logStart().wasRetentionRaised())
        .flatMap(each -> each.candidateOffsets().stream().limit(1))
        .reduce(
            (a, b) -> new OffsetRange(Math.min(a.first(), b.first()), Math.max(a.last(), b.last())))
        .orElseGet(this::betweenLogStarts);
  }

  /** For a finding that a user of the library has made without offsets. */
  private OffsetRange betweenLogStarts() {
    LongSummaryStatistics starts =
        partition.facts().replicas().stream().mapToLong(ShortReplicas::startOf).summaryStatistics();
    return new OffsetRange(starts.getMin(), Math.max(starts.getMin(), starts.getMax() - 1));
  }

  private static long startOf(ReplicaSummary replica) {
    return Objects.requireNonNullElse(replica.logStartOffset(), 0L);
  }

  /** A replica that has those offsets; a correct one if there is any. */
  public AssessedReplica holder() {
    long first = offsets().first();
    return partition.facts().replicas().stream()
        .filter(each -> startOf(each) <= first)
        .max(
            Comparator.comparing(
                    (ReplicaSummary each) -> partition.correctNames().contains(each.name()))
                .thenComparing(ReplicaSummary::logEndOffset))
        .flatMap(each -> partition.replica(each.name()))
        .orElseThrow();
  }

  /**
   * When a leader stops, the controller elects the first assigned replica that is in the ISR
   * ({@code PartitionChangeBuilder.electAnyLeader}).
   */
  boolean precedeCompleteOne() {
    List<Integer> nodes =
        replicas().stream()
            .filter(each -> !partition.isStopped(each))
            .map(each -> each.broker().nodeId())
            .toList();
    return partition.placement().replicas().stream()
        .dropWhile(node -> !nodes.contains(node))
        .anyMatch(node -> !nodes.contains(node));
  }

  /**
   * Nobody can give up the state of Kafka or of a framework, and a purge repairs no other fault.
   */
  boolean mayFinishPurge() {
    return partition.mayBeWritten()
        && !findings().isEmpty()
        && partition.allFindings().stream()
            .filter(KindMeaning::asksWhoIsCorrect)
            .allMatch(KindTable::lacksBeginning)
        && findings().stream()
            .noneMatch(each -> each.isDoubted(CopyDoubt.Reason.FIRST_SEGMENTS_LEFT_OUT))
        && (!refusesDeleteRecords()
            || (partition.placement().isKnown()
                && replicas().stream().allMatch(each -> each.broker().nodeId() != null)));
  }

  boolean refusesDeleteRecords() {
    return findings().stream().anyMatch(each -> each.detail().logStart().refusesDeleteRecords());
  }
}
