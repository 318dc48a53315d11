package org.logdiff.analysis.diagnosis.compare.coverage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.config.DescribedPartition;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.EpochEntry;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Leaves out a replica that the cluster no longer has on its broker: one of a deleted topic, or one
 * that was moved while the broker was down. Such a replica never leads or catches up, because the
 * broker deletes it when it starts. The verdict stays open unless the metadata log or the running
 * cluster proves that, by the table in docs/reference/coverage.md.
 */
public final class PlacedReplicas {
  private static final String WAY_OUT =
      ". If the broker should no longer have this replica, leave out its directory. To compare it anyway, add --ignore-ids";

  private final TopicPartition partition;
  private final ClusterMetadataLog metadata;
  private final Optional<TopicHistory> topic;
  private final List<PartitionEvent> events;
  private final boolean isOfRunningCluster;
  private final List<Integer> assigned;
  private final List<NotExamined> notes;

  /**
   * @param notes takes what is left out
   */
  public PlacedReplicas(
      TopicPartition partition,
      ClusterMetadataLog metadata,
      GivenConfig given,
      List<NotExamined> notes) {
    this.partition = partition;
    this.metadata = metadata;
    this.notes = notes;
    topic = metadata.topic(partition.topic()).filter(latest -> latest.removed().isEmpty());
    events =
        topic
            .map(latest -> latest.partitions().get(partition.partition()))
            .map(PartitionHistory::events)
            .orElse(List.of());
    assigned = Placement.of(partition, events, given).replicas();
    isOfRunningCluster = given.described(partition).map(DescribedPartition::atMs).isPresent();
  }

  /**
   * Those that the cluster has.
   *
   * @param topicIds by source; one that has none in its files is missing
   */
  public List<ReplicaSource> of(List<ReplicaSource> sources, Map<ReplicaSource, String> topicIds)
      throws IOException {
    String current = topic.map(latest -> latest.topicId().toString()).orElse("");
    if (topic.isPresent() && !topicIds.containsValue(current)) {
      return sources;
    }
    List<ReplicaSource> placed = new ArrayList<>();
    for (ReplicaSource source : sources) {
      String topicId = topicIds.getOrDefault(source, current);
      if (topic.isPresent() && !topicId.equals(current)) {
        leaveOut(
            source,
            "it belongs to a deleted topic: its topic id is "
                + topicId
                + ", and the current one is "
                + current,
            doubtAboutDeletion(source, topicId));
      } else if (isElsewhere(source)) {
        leaveOut(source, assignment(), doubtAboutMove(source));
      } else {
        placed.add(source);
      }
    }
    return placed;
  }

  private boolean isElsewhere(ReplicaSource source) {
    return !assigned.isEmpty()
        && source.logDir().nodeId().filter(id -> !assigned.contains(id)).isPresent();
  }

  private String assignment() {
    return (!events.isEmpty()
            ? "the metadata log"
            : isOfRunningCluster ? "the running cluster" : "the description in --config")
        + " assigns the partition to "
        + (assigned.size() == 1 ? "broker " : "brokers ")
        + Words.and(assigned.stream().sorted().map(Object::toString).toList());
  }

  private Optional<String> doubtAboutDeletion(ReplicaSource source, String topicId) {
    boolean isOfThisCluster =
        source.logDir().meta().flatMap(MetaProperties::clusterId).isPresent()
            || KafkaUuid.parse(topicId).flatMap(metadata::topic).isPresent();
    return isOfThisCluster
        ? doubtAboutMetadataLog()
        : Optional.of("without a cluster id in meta.properties, it may be from another cluster");
  }

  private Optional<String> doubtAboutMove(ReplicaSource source) throws IOException {
    if (events.isEmpty()) {
      return isOfRunningCluster
          ? Optional.empty()
          : Optional.of("the description may be older than the replica");
    }
    return latestEpoch(source) > events.get(events.size() - 1).leaderEpoch()
        ? Optional.of("the replica has a later leader epoch than the metadata log")
        : doubtAboutMetadataLog();
  }

  private Optional<String> doubtAboutMetadataLog() {
    return metadata.isReadToTheEnd()
        ? Optional.empty()
        : Optional.of("the metadata log could not be read to its end");
  }

  /** By its leader-epoch-checkpoint; -1 without one. */
  private static int latestEpoch(ReplicaSource source) throws IOException {
    EvidenceView view = source.logDir().view();
    Path file = source.directory().resolve(LeaderEpochCheckpoint.FILE_NAME);
    return view.describe(file) == null
        ? -1
        : LeaderEpochCheckpoint.read(view, file).value().stream()
            .flatMap(checkpoint -> checkpoint.entries().stream())
            .mapToInt(EpochEntry::epoch)
            .max()
            .orElse(-1);
  }

  private void leaveOut(ReplicaSource source, String why, Optional<String> doubt) {
    notes.add(
        new NotExamined(
                source.name(),
                Shown.partition(partition),
                why + doubt.map(clause -> ", but " + clause + WAY_OUT).orElse(""),
                doubt.isPresent())
            .withCause(NotExamined.Cause.LEFT_OUT_INPUT));
  }
}
