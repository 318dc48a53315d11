package org.logdiff.analysis.check.account;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.logdiff.analysis.config.TopicConfiguration;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;

/**
 * What is known about a partition on one broker, apart from the partition's own files.
 *
 * @param directoryIds of the log dirs that were given
 * @param uploadedEndOffset after the last finished upload to tiered storage; empty if unknown
 * @param lastWriteMs when the broker last wrote one of the given files
 */
record PartitionEvidence(
    TopicPartition partition,
    Optional<Integer> nodeId,
    Set<KafkaUuid> directoryIds,
    ClusterMetadataLog metadata,
    TopicConfiguration config,
    OptionalLong uploadedEndOffset,
    long lastWriteMs) {}
