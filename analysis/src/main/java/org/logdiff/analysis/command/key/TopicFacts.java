package org.logdiff.analysis.command.key;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.logdiff.analysis.diagnosis.cleaner.TombstoneSkipping;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.format.TopicPartition;

/**
 * What the search has learned about a topic, whatever the key.
 *
 * @param topicId empty if no replica has it
 * @param unread why some records of the searched partitions were not read
 */
public record TopicFacts(
    String name,
    Optional<String> clusterId,
    Optional<String> topicId,
    ReplicaConfig config,
    PartitionCounts counts,
    List<Searched> partitions,
    List<String> unread) {

  /**
   * A partition that was searched.
   *
   * @param startOffset the lowest log start offset of its replicas. Compaction never moves that, so
   *     retention or DeleteRecords has deleted the records below, latest values too
   * @param endOffset the lowest log end offset of its replicas
   * @param lastGap the highest offset at which a replica has no record; -1 if there is none
   * @param lastExpiredGap the highest of those at which a tombstone can have outlived
   *     delete.retention.ms; -1 if there is none
   * @param skipping whether a cleaner can have skipped a tombstone at one of those
   * @param newestWithSchema the last key with a schema id in its prefix
   * @param obstacles by a tombstone's offset and by replica, what keeps the cleaner from it. A
   *     replica has no entry if its files do not show that, and an empty one if a pass is due. By
   *     the offset of a served value, the retention that deletes it now.
   * @param laterRetention by replica, the next deletion of a compacted log if none is due yet
   * @param missingLeader the leader, if its replica was not given
   * @param awayForLong see {@code LongOutages}
   * @param onlyReplicaAfterOutage the only given broker, if it has come back from such an outage
   */
  public record Searched(
      TopicPartition partition,
      int replicas,
      long startOffset,
      long endOffset,
      long lastGap,
      long lastExpiredGap,
      TombstoneSkipping.Chance skipping,
      Optional<KeyForm> newestWithSchema,
      Map<Long, Map<String, Optional<Obstacle>>> obstacles,
      Map<String, Obstacle> laterRetention,
      OptionalInt missingLeader,
      List<Integer> awayForLong,
      Optional<Integer> onlyReplicaAfterOutage) {}

  /** How many of the topic's partitions were not searched. */
  public int unsearched() {
    return counts.now() - partitions.size();
  }

  /** Kafka Streams gives the changelog of a store this name. */
  public boolean isChangelog() {
    return name.endsWith("-changelog");
  }

  /** Whether records have been removed from any searched partition. */
  public boolean hasGaps() {
    return partitions.stream().anyMatch(each -> each.lastGap() >= 0);
  }

  public Searched partition(TopicPartition partition) {
    return partitions.stream()
        .filter(each -> each.partition().equals(partition))
        .findFirst()
        .orElseThrow();
  }
}
