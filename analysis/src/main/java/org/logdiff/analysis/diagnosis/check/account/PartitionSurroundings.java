package org.logdiff.analysis.diagnosis.check.account;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.logdiff.analysis.diagnosis.invariant.LogWitnesses;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;

/**
 * What is known about a partition on one broker, apart from the partition's own files.
 *
 * @param directoryIds of the log dirs that were given
 * @param uploadedEndOffset after the last finished upload to tiered storage; empty if unknown
 * @param history its leaders and ISRs; empty if the metadata has no such topic, or not any more
 * @param isMetadataCurrent see {@link LogWitnesses#isCurrent}
 * @param lastWriteMs when the broker last wrote one of the given files
 */
record PartitionSurroundings(
    TopicPartition partition,
    Optional<Integer> nodeId,
    Set<KafkaUuid> directoryIds,
    ClusterMetadataLog metadata,
    TopicConfiguration config,
    OptionalLong uploadedEndOffset,
    List<PartitionEvent> history,
    boolean isMetadataCurrent,
    long lastWriteMs) {

  /** Whether the metadata says that a node has every committed record: it is in the ISR or ELR. */
  boolean hasAllCommitted(Optional<Integer> node) {
    return isMetadataCurrent && LogWitnesses.isEligible(history, node);
  }
}
