package org.logdiff.live;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.fetched.FetchManifest;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.TopicPartition;

/** Decides which partitions a streamed comparison takes, and learns each verdict at once. */
public interface FetchSchedule {
  /** Takes every selected partition, in the order of the names. */
  FetchSchedule ALL = listing -> listing.selected().stream().map(ListedPartition::name).toList();

  /**
   * The result for one partition.
   *
   * @param described as the cluster described it after the read, with the replicas that were not
   *     read
   * @param report with confirmed findings; empty if fewer than two replicas were read
   */
  record Compared(
      TopicPartition partition,
      FetchManifest.Partition described,
      Optional<PartitionReport> report) {}

  /**
   * Some or all of the selected partitions, the most urgent first. The coordinators' partitions
   * among them are always compared first.
   */
  List<TopicPartition> choose(ClusterListing listing) throws IOException;

  /**
   * Asked before each partition is fetched. After the first false, no further one is begun.
   *
   * @param fetchedBytes all that this run has fetched so far
   */
  default boolean wantsMore(long fetchedBytes) {
    return true;
  }

  /**
   * Told after each part of the run. A partition is told again if its verdict rested on a statement
   * of the operator that a later partition refutes.
   */
  default void compared(List<Compared> part) throws IOException {}
}
