package org.logdiff.live;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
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
   * @param copies the directories of the fetched replicas, which exist until the schedule returns
   */
  record Compared(
      TopicPartition partition,
      FetchManifest.Partition described,
      Optional<PartitionReport> report,
      List<Path> copies) {}

  /** Whether a partition is selected even if its topic is not compacted. */
  default boolean insistsOn(TopicPartition partition) {
    return false;
  }

  /**
   * Some or all of the selected partitions, the most urgent first. The coordinators' partitions
   * among them are always compared first.
   */
  List<TopicPartition> choose(ClusterListing listing) throws IOException;

  /**
   * How much more may be fetched; empty if the bytes are not counted as they arrive. It is asked
   * before each partition is fetched. Once nothing is left, no further partition is begun.
   *
   * @param fetchedBytes all that this run has fetched so far
   */
  default OptionalLong leftBytes(long fetchedBytes) {
    return OptionalLong.empty();
  }

  /** Told of a partition that was given up, because it is larger than the bytes that were left. */
  default void outgrew(TopicPartition partition, long fetchedBytes) throws IOException {}

  /**
   * Told after each part of the run. A partition is told again if its verdict rested on a statement
   * of the operator that a later partition refutes.
   */
  default void compared(List<Compared> part) throws IOException {}
}
