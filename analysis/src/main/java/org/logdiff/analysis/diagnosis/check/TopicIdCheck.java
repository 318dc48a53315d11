package org.logdiff.analysis.diagnosis.check;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.privacy.Shown;

/**
 * The topic id of {@code partition.metadata} is the one that {@code __cluster_metadata} in the same
 * log dirs has for the topic. Where the metadata does not know the topic, or could not be read to
 * its end, nothing is said.
 *
 * <p>Source: {@code PartitionMetadataFile}, {@code LogManager.isStrayReplica}, {@code
 * ReplicaManager.makeLeaders}, Kafka 4.4.0.
 */
final class TopicIdCheck implements ReplicaCheck {
  private final ReplicaFindings findings;
  private final TopicPartition partition;
  private final ClusterMetadataLog metadata;

  TopicIdCheck(ReplicaFindings findings, TopicPartition partition, ClusterMetadataLog metadata) {
    this.findings = findings;
    this.partition = partition;
    this.metadata = metadata;
  }

  /** The topic of a name that directories are held against; empty if the metadata cannot tell. */
  static Optional<TopicHistory> judging(ClusterMetadataLog metadata, String name) {
    return metadata.notes().isEmpty()
        ? metadata.topic(name).filter(topic -> topic.removed().isEmpty())
        : Optional.empty();
  }

  @Override
  public void end(WalkedLog state) {
    String stored = findings.context().topicId();
    if (stored != null) {
      judging(metadata, partition.topic())
          .filter(topic -> !topic.topicId().toString().equals(stored))
          .ifPresent(topic -> tell(stored, topic));
    }
  }

  private void tell(String stored, TopicHistory topic) {
    Path file = findings.context().replica().directory().resolve(PartitionMetadata.FILE_NAME);
    FindingDraft draft =
        findings
            .draft(
                FindingKind.TOPIC_ID_MISMATCH,
                "the directory's topic id differs from the cluster's for "
                    + Shown.topic(topic.name()))
            .about(stored.hashCode())
            .observed("partition.metadata says " + stored)
            .observed("__cluster_metadata says " + topic.topicId() + created(topic.created()));
    metadata.topics().stream()
        .filter(earlier -> earlier.topicId().toString().equals(stored))
        .findFirst()
        .flatMap(TopicHistory::removed)
        .ifPresent(removed ->
            draft.observed(
                "the metadata shows that the topic with id "
                    + stored
                    + " was deleted at offset "
                    + removed.offset()
                    + time(removed)));
    findings.add(
        draft
            .derived("the directory belongs to an earlier or later topic of the same name", "1")
            .assuming("the files were copied at the same time")
            .effect(
                "the broker serves none of its records: "
                    + AtStart.RENAMES_TO_STRAY.words()
                    + ", or refuses the partition")
            .exhibit(file, 0, 0, null, "topic id " + stored));
  }

  private static String created(RecordPoint at) {
    return at.isSnapshot() ? "" : ", since offset " + at.offset() + time(at);
  }

  private static String time(RecordPoint at) {
    return ", " + Instant.ofEpochMilli(at.timestampMs());
  }
}
