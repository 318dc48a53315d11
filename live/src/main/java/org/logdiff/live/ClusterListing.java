package org.logdiff.live;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a cluster says about the partitions of a plan. No record is read for it.
 *
 * @param addresses of the running brokers, by node id
 * @param selected the partitions that the plan asks for, in order
 * @param coordinators the partitions that are fetched as evidence, whether selected or not
 * @param assumedCompacted the topics that are only selected because their settings may not be read
 * @param whyNoSizes a sentence, if the size of some replica that would be fetched is not reported
 */
public record ClusterListing(
    String clusterId,
    long listedAtMs,
    Map<Integer, String> addresses,
    List<ListedPartition> selected,
    List<ListedPartition> coordinators,
    List<String> assumedCompacted,
    Optional<String> whyNoSizes) {}
