package org.logdiff.cli.compare.summary;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.UnseenReplicas;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;

/**
 * The replicas that a verdict does not cover, for the line that has the verdict.
 *
 * @param otherReplicas how many are of partitions that were not compared at all
 * @param otherNodeIds the brokers that are missing for those partitions
 */
public record NotCompared(
    List<PartitionReport> partitions, long otherReplicas, List<Integer> otherNodeIds) {

  private static final int BROKERS_NAMED = 12;

  public static NotCompared in(ComparisonReport report) {
    return new NotCompared(
        report.partitions(), report.otherReplicasNotCompared(), report.otherMissingNodeIds());
  }

  public static NotCompared in(PartitionReport partition) {
    return new NotCompared(List.of(partition), 0, List.of());
  }

  /**
   * Follows the word of a verdict, and has no final period, as in {@code . Broker 3 was not
   * compared}. Empty if no replica seems to be missing.
   */
  public String after(Verdict verdict) {
    if (count() == 0) {
      return areMoreLikely(partitions) ? ". There may be more replicas" : "";
    }
    return (verdict == Verdict.CONSISTENT ? " on the compared replicas. " : ". ") + clause(verdict);
  }

  /** Empty unless a replica is known to be missing. */
  public Optional<String> sentence(Verdict verdict) {
    return count() == 0 ? Optional.empty() : Optional.of(clause(verdict) + ".");
  }

  static boolean areMoreLikely(List<PartitionReport> partitions) {
    return partitions.stream().anyMatch(each -> UnseenReplicas.of(each).areLikely());
  }

  private long count() {
    return otherReplicas
        + partitions.stream()
            .mapToLong(each -> each.background().coverage().replicasNotCompared())
            .sum();
  }

  private Stream<Coverage.MissingReplica> missing() {
    return partitions.stream().flatMap(each -> each.background().coverage().missing().stream());
  }

  private String clause(Verdict verdict) {
    List<Integer> nodes =
        Stream.concat(otherNodeIds.stream(), missing().map(Coverage.MissingReplica::nodeId))
            .distinct()
            .sorted()
            .toList();
    if (nodes.isEmpty()) {
      return Figures.count(count(), "replica was", "replicas were") + " not compared";
    }
    if (partitions.stream()
        .flatMap(each -> each.replicas().stream())
        .anyMatch(each -> each.nodeId() != null && nodes.contains(each.nodeId()))) {
      List<String> names =
          partitions.stream()
              .filter(each -> each.background().coverage().replicasNotCompared() > 0)
              .map(PartitionReport::partition)
              .toList();
      return otherReplicas == 0 && nodes.size() == 1 && names.size() == 1
          ? "The replica of " + names.getFirst() + " on " + brokers(nodes) + " was not compared"
          : "Some replicas on " + brokers(nodes) + " were not compared";
    }
    boolean isOne = nodes.size() == 1;
    return Words.capital(brokers(nodes))
        + (isOne ? " was" : " were")
        + " not compared"
        + reasonToCompare(verdict, isOne);
  }

  /**
   * Consumers read the leader, and a replica that has left the ISR is the likeliest to be wrong.
   */
  private String reasonToCompare(Verdict verdict, boolean isOne) {
    long led = partitions.stream().filter(each -> UnseenReplicas.of(each).includeLeader()).count();
    String subject = isOne ? ", and " : ", and one of them ";
    if (led > 0) {
      return partitions.size() == 1
          ? subject + "is the leader"
          : (isOne ? ", and leads " : ", and lead ") + led + " of the compared partitions";
    }
    return verdict == Verdict.CONSISTENT && missing().anyMatch(Coverage.MissingReplica::hasLeftIsr)
        ? subject + "has been out of the ISR"
        : "";
  }

  private static String brokers(List<Integer> nodes) {
    return (nodes.size() == 1 ? "broker " : "brokers ")
        + Words.some(nodes.stream().map(Object::toString).toList(), BROKERS_NAMED);
  }
}
