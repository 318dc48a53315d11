package org.logdiff.analysis.account;

import java.util.Optional;
import org.logdiff.analysis.config.TopicConfiguration;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.TopicPartition;

/**
 * What is known about a partition on one broker, apart from the partition's own files.
 *
 * @param lastWriteMs when the broker last wrote one of the given files
 */
record PartitionEvidence(
    TopicPartition partition,
    Optional<Integer> nodeId,
    ClusterMetadataLog metadata,
    TopicConfiguration config,
    long lastWriteMs) {}
