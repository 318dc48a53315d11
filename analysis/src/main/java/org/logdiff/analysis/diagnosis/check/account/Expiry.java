package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.UnequalRetention;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.message.InternalTopic;

/**
 * Whether the cluster meant the first segments of a log to expire.
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>this broker's settings delete them, and those of another replica's broker do not</td><td>in doubt</td></tr>
 * <tr><td>the settings in force delete them only because their timestamps are from around 1970</td><td>in doubt</td></tr>
 * <tr><td>the settings in force delete them, but were set shortly before, when the first segment was already written, and the earlier ones would not</td><td>in doubt</td></tr>
 * <tr><td>the settings in force delete them, nothing shows when they were set, and they would have deleted the first segment much earlier, or they purge the topic</td><td>in doubt</td></tr>
 * <tr><td>the settings in force delete them</td><td>discarded</td></tr>
 * <tr><td>the settings of shortly before delete more than those in force</td><td>wanted</td></tr>
 * <tr><td>they lie below a log start offset inside a segment, or are of a topic that Kafka purges with DeleteRecords</td><td>discarded</td></tr>
 * <tr><td>else</td><td>in doubt</td></tr>
 * </table>
 */
final class Expiry implements RetentionRule.Segments {
  /** By default, retention is checked every five minutes, and files are erased a minute later. */
  private static final long SHORTLY_MS = Duration.ofHours(1).toMillis();

  /** Operators purge a topic with a {@code retention.ms} below the default interval of checks. */
  private static final long PURGE_MS = Duration.ofMinutes(5).toMillis();

  private static final List<ConfigKey> KEYS =
      List.of(ConfigKey.CLEANUP_POLICY, ConfigKey.RETENTION_MS, ConfigKey.RETENTION_BYTES);

  private final EvidenceView view;
  private final PartitionSurroundings evidence;
  private final List<SegmentFiles> segments;
  private final long logEndOffset;
  private final long movedStartOffset;

  record Judgement(Reason reason, String why) {}

  /**
   * @param segments the whole log as it was before any of them expired
   */
  Expiry(PartitionSurroundings evidence, List<SegmentFiles> segments, Replica replica) {
    // A log start offset inside a segment was set by DeleteRecords, or taken from the leader.
    this(
        replica.view(),
        evidence,
        segments,
        replica.logEndOffset(),
        replica.logStartOffset() > replica.segments().get(0).baseOffset()
            ? replica.logStartOffset()
            : 0);
  }

  private Expiry(
      EvidenceView view,
      PartitionSurroundings evidence,
      List<SegmentFiles> segments,
      long logEndOffset,
      long movedStartOffset) {
    this.view = view;
    this.evidence = evidence;
    this.segments = segments;
    this.logEndOffset = logEndOffset;
    this.movedStartOffset = movedStartOffset;
  }

  /**
   * @param count how many of the first segments go, or have gone
   * @param atMs when they go, at the latest
   */
  Judgement of(int count, long atMs) throws IOException {
    TopicConfiguration topic = evidence.config();
    ReplicaConfig now = topic.last(evidence.nodeId());
    int expired = expired(now, atMs);
    Optional<String> mistake = expired >= count ? mistakeIn(now, count, atMs) : Optional.empty();
    if (mistake.isPresent()) {
      return new Judgement(Reason.RETENTION_LOWERED, "they expire only because " + mistake.get());
    }
    for (long changeMs : recentChanges().descendingSet()) {
      ReplicaConfig before = topic.at(evidence.nodeId(), changeMs - 1);
      int expiredBefore = expired(before, atMs);
      boolean isLowered = expiredBefore < count && largestTimestampMs(0) < changeMs;
      if (expired >= count ? isLowered : expiredBefore > expired) {
        return new Judgement(
            expired >= count ? Reason.RETENTION_LOWERED : Reason.RETENTION_RAISED_AGAIN,
            expired >= count
                ? "they expire only because %s was changed to %s at %s"
                    .formatted(
                        differing(before, now), differing(now, before), Times.readable(changeMs))
                : "they expired under %s, which was changed to %s at %s"
                    .formatted(
                        differing(before, now), differing(now, before), Times.readable(changeMs)));
      }
    }
    if (expired >= count) {
      return signOfUnseenChange(now)
          .map(sign ->
              new Judgement(
                  Reason.RETENTION_LOWERED, "they expire under " + limits(now) + ", " + sign))
          .orElse(new Judgement(Reason.EXPIRED, "they have expired under " + limits(now)));
    }
    if (movedStartOffset >= endOffset(count - 1)) {
      return new Judgement(Reason.EXPIRED, "the log start offset was moved to " + movedStartOffset);
    }
    if (evidence.partition().topic().endsWith("-repartition")) {
      return new Judgement(Reason.EXPIRED, "Kafka Streams purges its repartition topics");
    }
    if (evidence.partition().topic().equals(InternalTopic.SHARE_GROUP_STATE.topic())) {
      return new Judgement(Reason.EXPIRED, "the share coordinator prunes its topic");
    }
    return new Judgement(
        Reason.DELETION_UNEXPLAINED,
        "they would not expire under "
            + limits(now)
            + ", so "
            + (KEYS.stream().allMatch(key -> now.value(key).isKnown())
                ? "a lower retention setting or DeleteRecords removed them"
                : "DeleteRecords or another retention setting removed them (give the settings of the topic and the broker with --config)"));
  }

  /** A setting that only this broker has, or a producer's timestamps in seconds. */
  private Optional<String> mistakeIn(ReplicaConfig now, int count, long atMs) throws IOException {
    for (int other : otherBrokers()) {
      Optional<UnequalRetention> unequal =
          UnequalRetention.of(evidence.config(), evidence.nodeId(), Optional.of(other));
      // Equal limits of size can leave one segment between two logs.
      if (unequal.isPresent()
          && expired(unequal.get().other(), atMs)
                  + (unequal.get().keys().equals(List.of(ConfigKey.RETENTION_BYTES)) ? 1 : 0)
              < Math.min(
                  count,
                  unequal.get().beyondRollingChange().expired(this, 0, logEndOffset, atMs))) {
        return unequal.map(UnequalRetention::inWords);
      }
    }
    if (evidence.config().losesCompaction(evidence.nodeId())) {
      return Optional.of(
          "the properties file gives the topic cleanup.policy=delete, although cleaner-offset-checkpoint shows that it was compacted");
    }
    RetentionRule rule = RetentionRule.of(now);
    for (int segment = 0; segment < count; segment++) {
      long largestMs = largestTimestampMs(segment);
      long writtenMs = segments.get(segment).log().entry().lastModifiedMs();
      if (Times.isNearEpoch(largestMs)
          && rule.isOld(largestMs, atMs)
          && !Times.isNearEpoch(writtenMs)) {
        return Optional.of(
            "their timestamps are from "
                + Times.readable(largestMs)
                + ". A producer may have given seconds instead of milliseconds");
      }
    }
    return Optional.empty();
  }

  /** The partition's replicas, or without the metadata, the brokers whose files were given. */
  private List<Integer> otherBrokers() {
    List<Integer> assigned = evidence.metadata().replicas(evidence.partition());
    return !assigned.isEmpty()
        ? assigned
        : evidence.config().given().nodeFiles().stream()
            .filter(file -> file.isBroker() || file.isOfZooKeeperMode())
            .flatMap(file -> file.nodeId().stream())
            .toList();
  }

  /** On ZooKeeper and for a broker's properties file, only the log can show a change. */
  private Optional<String> signOfUnseenChange(ReplicaConfig now) throws IOException {
    long earlierMs = evidence.lastWriteMs() - SHORTLY_MS;
    if (Stream.of(ConfigKey.RETENTION_MS, ConfigKey.RETENTION_BYTES)
        .filter(key -> now.value(key).isKnown() && now.longValue(key) >= 0)
        .noneMatch(
            key -> evidence.config().mayHaveChangedUnseen(key, evidence.nodeId(), earlierMs))) {
      return Optional.empty();
    }
    RetentionRule rule = RetentionRule.of(now);
    if (rule.expired(writtenBefore(earlierMs), 0, logEndOffset, earlierMs) > 0) {
      return Optional.of(
          "which would have deleted the first of them long ago. So either that setting is new, or retention was stuck");
    }
    int expired = expired(now, evidence.lastWriteMs() + PURGE_MS);
    return rule.retentionMs() >= 0
            && rule.retentionMs() < PURGE_MS
            && expired > 0
            && endOffset(expired - 1) == logEndOffset
        ? Optional.of(
            "which leaves no record. Such a value is used to purge a topic, and may have been set by mistake")
        : Optional.empty();
  }

  /** The first segments, as far as they were complete at a time. */
  private RetentionRule.Segments writtenBefore(long timeMs) {
    int count =
        (int)
            segments.stream()
                .takeWhile(each -> each.log().entry().lastModifiedMs() < timeMs)
                .count();
    return new Expiry(
        view,
        evidence,
        segments.subList(0, count),
        count < segments.size() ? segments.get(count).baseOffset() : logEndOffset,
        movedStartOffset);
  }

  private int expired(ReplicaConfig config, long atMs) throws IOException {
    return RetentionRule.of(config).expired(this, 0, logEndOffset, atMs);
  }

  /**
   * When retention settings were changed, from shortly before the broker last wrote. A copy can
   * have later modification times than the broker's files, so the end of the metadata log counts if
   * it is earlier.
   */
  private TreeSet<Long> recentChanges() {
    long lastMs = Math.min(evidence.lastWriteMs(), evidence.metadata().lastRecordMs());
    return KEYS.stream()
        .flatMap(key -> evidence.config().history(key, evidence.nodeId()).stream().skip(1))
        .map(TopicConfiguration.InForce::fromMs)
        .filter(fromMs -> fromMs >= lastMs - SHORTLY_MS)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String differing(ReplicaConfig config, ReplicaConfig other) {
    return KEYS.stream()
        .filter(key -> !config.value(key).text().equals(other.value(key).text()))
        .map(key -> key.kafkaName() + "=" + config.value(key).text())
        .collect(Collectors.joining(" and "));
  }

  private static String limits(ReplicaConfig config) {
    List<ConfigKey> keys =
        !config.isDeleted()
            ? List.of(ConfigKey.CLEANUP_POLICY)
            : config.longValue(ConfigKey.RETENTION_BYTES) < 0
                ? List.of(ConfigKey.RETENTION_MS)
                : List.of(ConfigKey.RETENTION_MS, ConfigKey.RETENTION_BYTES);
    return Stream.concat(
            keys.stream(),
            Stream.of(ConfigKey.CLEANUP_POLICY).filter(key -> !config.value(key).isKnown()))
        .distinct()
        .map(key ->
            key.kafkaName()
                + "="
                + config.value(key).text()
                + (config.value(key).isKnown() ? "" : " (assumed)"))
        .collect(Collectors.joining(" and "));
  }

  @Override
  public int count() {
    return segments.size();
  }

  @Override
  public long sizeBytes(int segment) {
    return StoredSegment.sizeBytes(view, segments.get(segment));
  }

  @Override
  public long endOffset(int segment) {
    return segment + 1 < count() ? segments.get(segment + 1).baseOffset() : logEndOffset;
  }

  @Override
  public long largestTimestampMs(int segment) throws IOException {
    return StoredSegment.largestTimestampMs(view, segments.get(segment));
  }
}
