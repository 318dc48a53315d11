package org.logdiff.live;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a fetch will cost. Replicas whose sizes are not known count as empty.
 *
 * @param partitions that are going to be fetched, without those that are only evidence
 * @param replicas of these partitions
 * @param evidenceBytes of the coordinators' partitions that are fetched only as evidence
 * @param onDemandBytes the part of those bytes that is fetched only if the answer needs it
 * @param scratchBytes the most that will be on disk at one time
 * @param keptBytes the part of the scratch space that the coordinators' topics take
 * @param roomBytes how much of the disk may be used
 * @param refused the partitions that do not fit, and are not going to be fetched
 * @param omittedTopics the coordinators' topics that do not fit, and are not used as evidence
 */
public record FetchEstimate(
    ClusterListing listing,
    List<ListedPartition> partitions,
    int replicas,
    long evidenceBytes,
    long onDemandBytes,
    long scratchBytes,
    long keptBytes,
    long roomBytes,
    List<ListedPartition> refused,
    List<String> omittedTopics) {

  /** All that may be fetched once. A partition with a finding is fetched again. */
  public long bytes() {
    return evidenceBytes + partitions.stream().mapToLong(FetchEstimate::bytesOf).sum();
  }

  /** Whether the size of every replica is known. */
  public boolean hasAllSizes() {
    return listing.whyNoSizes().isEmpty();
  }

  /** Whether every size is there, although some are only estimated from samples. */
  public boolean isSampled() {
    return !hasAllSizes()
        && !partitions.isEmpty()
        && Stream.concat(listing.selected().stream(), listing.coordinators().stream())
            .allMatch(each -> each.fetchBytes().isPresent());
  }

  /** Empty if no size is known. */
  public Optional<ListedPartition> largest() {
    return partitions.stream()
        .filter(each -> each.fetchBytes().isPresent())
        .max(Comparator.comparingLong(FetchEstimate::bytesOf));
  }

  static long bytesOf(ListedPartition partition) {
    return partition.fetchBytes().orElse(0);
  }
}
