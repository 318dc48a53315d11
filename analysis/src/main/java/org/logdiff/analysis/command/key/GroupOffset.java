package org.logdiff.analysis.command.key;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.OffsetCommitRecord;

/**
 * A group's commits for one partition, with what the evidence shows of that partition.
 *
 * @param topics all of that name in the metadata log
 * @param logStartOffset 0 if no replica was read
 */
public record GroupOffset(
    TopicPartition partition,
    CommitTrail trail,
    List<TopicHistory> topics,
    long metadataEndMs,
    long logStartOffset) {
  /** Covers the clocks of different hosts, and a coordinator that learns of a deletion late. */
  private static final long MARGIN_MS = Duration.ofMinutes(1).toMillis();

  /** Of which topic an old commit is. */
  public enum Origin {
    THIS_TOPIC,
    DELETED_TOPIC,
    UNKNOWN
  }

  static GroupOffset of(
      TopicPartition partition,
      CommitTrail trail,
      ClusterMetadataLog metadata,
      List<ReplicaSource> replicas) {
    return new GroupOffset(
        partition,
        trail,
        metadata.topics().stream()
            .filter(each -> metadata.isReadToTheEnd() && each.name().equals(partition.topic()))
            .toList(),
        metadata.lastRecordMs(),
        replicas.stream()
            .mapToLong(GroupOffset::logStartOf)
            .filter(start -> start >= 0)
            .min()
            .orElse(0));
  }

  /** Negative if it is unknown. */
  private static long logStartOf(ReplicaSource source) {
    try (Replica replica =
        ReplicaOpener.openLean(source, new ArrayList<>(), new ArrayList<>()).orElse(null)) {
      // The leader epochs also cover tiered storage, and segments that were not copied.
      return replica == null
          ? -1
          : Math.min(
              replica.logStartOffset(),
              replica.leaderEpochs().firstStartOffset().orElse(Long.MAX_VALUE));
    } catch (IOException e) {
      return -1; // the view has recorded the failure
    }
  }

  public List<CommitTrail.Step> resets() {
    return trail.resets(logStartOffset);
  }

  public boolean doesTopicExist() {
    return topics.stream().anyMatch(each -> each.removed().isEmpty());
  }

  /**
   * The deletion of a topic removes its committed offsets at once. So a commit that was still there
   * well after a snapshot is of the topic in that snapshot.
   *
   * @param replacedMs when a tombstone or the next commit replaced it
   */
  public Origin originOf(OffsetCommitRecord commit, long replacedMs) {
    long committedMs = commit.commitTimestampMs();
    long deletedMs =
        topics.stream()
            .flatMap(each -> each.removed().stream())
            .mapToLong(RecordPoint::timestampMs)
            .max()
            .orElse(Long.MIN_VALUE);
    Optional<RecordPoint> created =
        topics.stream()
            .filter(each -> each.removed().isEmpty())
            .map(TopicHistory::created)
            .findFirst();
    if (deletedMs >= committedMs) {
      return Origin.DELETED_TOPIC;
    }
    return metadataEndMs >= replacedMs
            && deletedMs < replacedMs - MARGIN_MS
            && created
                .filter(at ->
                    at.timestampMs() < committedMs
                        || (at.isSnapshot() && at.timestampMs() < replacedMs - MARGIN_MS))
                .isPresent()
        ? Origin.THIS_TOPIC
        : Origin.UNKNOWN;
  }
}
