package org.logdiff.analysis.diagnosis.check.account;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.UnequalRetention;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Finds first segments that are gone from a topic that is only compacted. Nothing moves the start
 * of such a log: the cleaner keeps the base offset of the first segment ({@code
 * Cleaner.cleanSegments}), and DeleteRecords is refused ({@code Partition.deleteRecordsOnLeader});
 * Kafka 4.4.0. The leader epochs do not always show the loss, since old message formats have none
 * and a broker trims them to its first segment when it starts.
 */
public final class CompactedLogStart {
  private CompactedLogStart() {}

  /** Whether the topic is known to have no retention now. */
  public static boolean isOnlyCompacted(TopicConfiguration topic) {
    ReplicaConfig now = topic.last(Optional.empty());
    return now.value(ConfigKey.CLEANUP_POLICY).isKnown() && !now.isDeleted();
  }

  /** Whether no retention explains why the first segment begins above offset 0. */
  static boolean isUnexplained(Replica replica, TopicConfiguration topic) {
    long first = replica.segments().get(0).baseOffset();
    long epochsFrom = replica.leaderEpochs().firstStartOffset().orElse(Long.MAX_VALUE);
    if (first == 0 || replica.logStartOffset() > first || epochsFrom < first) {
      return false;
    }
    // Trimmed epochs are a sign of retention, which only the whole history of the policy rules out.
    return wasOnlyCompacted(replica, topic, hasTrimmedEpochs(replica));
  }

  private static boolean wasOnlyCompacted(
      Replica replica, TopicConfiguration topic, boolean needsProof) {
    return !topic.wasEverSet(ConfigKey.CLEANUP_POLICY, policies -> policies.contains("delete"))
        && topic.history(ConfigKey.CLEANUP_POLICY, replica.nodeId()).stream()
            .allMatch(policy ->
                policy.value().asPolicies().contains("compact")
                    && !policy.value().asPolicies().contains("delete")
                    && (!needsProof || (policy.value().isKnown() && topic.isKnownSinceCreation())));
  }

  /**
   * For the comparison: the offsets that one replica lacks in this way and another has. Trimmed
   * leader epochs look like a log start that the leader has moved, so with them the verdict stays
   * open only if a replica that is not behind has kept the lower start.
   */
  public static List<NotExamined> notes(List<Replica> replicas, TopicConfiguration topic) {
    long lowest = replicas.stream().mapToLong(Replica::logStartOffset).min().orElse(0);
    List<NotExamined> notes = new ArrayList<>();
    for (Replica replica : replicas) {
      if (replica.logStartOffset() > lowest && isUnexplained(replica, topic)) {
        notes.add(
            new NotExamined(
                    replica.name(),
                    "offsets " + lowest + " to " + (replica.logStartOffset() - 1),
                    "no segment holds them, though another replica has them and compaction never removes the first segment; see whether files are missing in this copy"
                        + (topic.areOwnSettingsKnown()
                            ? ""
                            : ". If the topic also has retention, add --config cleanup.policy=compact,delete"),
                    !hasTrimmedEpochs(replica) || isContradicted(replica, replicas))
                .withCause(NotExamined.Cause.ABSENT_OFFSETS));
      }
    }
    return notes;
  }

  /**
   * The offsets that no replica has any more.
   *
   * @param sign a clause that says why retention has not deleted them
   */
  public record Loss(OffsetRange offsets, String sign, Optional<UnequalRetention> unequal) {}

  /** Empty if some replica starts at offset 0, or if retention can explain the lowest log start. */
  public static Optional<Loss> onAll(List<Replica> replicas, TopicConfiguration topic) {
    long start = replicas.stream().mapToLong(Replica::logStartOffset).min().orElse(0);
    for (Replica replica : replicas) {
      if (replica.segments().get(0).baseOffset() != start
          || replica.logStartOffset() != start
          || !replica.inventory().lacks(EvidenceKind.REMOTE_SEGMENTS)) {
        continue;
      }
      long epochsFrom = replica.leaderEpochs().firstStartOffset().orElse(start);
      if (epochsFrom < start && wasOnlyCompacted(replica, topic, false)) {
        // A broker tells only where an epoch ends, so a fetch misses the start of the first one.
        return Optional.of(
            new Loss(
                new OffsetRange(replica.fetched().isPresent() ? 0 : epochsFrom, start - 1),
                "the leader epochs of %s reach back to offset %d, and retention would have trimmed them"
                    .formatted(replica.name(), epochsFrom),
                Optional.empty()));
      }
      Optional<UnequalRetention> unequal =
          replicas.stream()
              .flatMap(each -> UnequalRetention.of(topic, each.nodeId(), replica.nodeId()).stream())
              .findFirst();
      if (start == 0 || !wasOnlyCompacted(replica, topic, unequal.isEmpty())) {
        continue;
      }
      OffsetRange lost = new OffsetRange(0, start - 1);
      if (unequal.isEmpty() && !isPolicyOfBrokers(replica, topic)) {
        return Optional.of(
            new Loss(
                lost, "the topic has had cleanup.policy=compact since it was created", unequal));
      }
      List<Optional<Integer>> nodeIds = replicas.stream().map(Replica::nodeId).toList();
      if (unequal.filter(each -> !each.isOfMajority(topic, nodeIds)).isPresent()) {
        return Optional.of(new Loss(lost, unequal.get().inWords(), unequal));
      }
    }
    return Optional.empty();
  }

  /** No record shows what a broker's properties file said earlier. */
  private static boolean isPolicyOfBrokers(Replica replica, TopicConfiguration topic) {
    return topic.statedForTopic(ConfigKey.CLEANUP_POLICY).isEmpty()
        && topic.history(ConfigKey.CLEANUP_POLICY, replica.nodeId()).stream()
            .map(policy -> policy.value().origin())
            .anyMatch(origin -> origin == ConfigOrigin.GIVEN || origin == ConfigOrigin.REPORTED);
  }

  /**
   * For replicas in which {@link #onAll} finds no loss, although they all lack the first offsets,
   * because they were fetched or have their policy from the brokers. The note leaves the verdict
   * alone, because a topic that once had retention looks the same for the rest of its life.
   */
  public static Optional<NotExamined> unproven(List<Replica> replicas, TopicConfiguration topic) {
    long start = replicas.stream().mapToLong(Replica::logStartOffset).min().orElse(0);
    if (start == 0
        || !isOnlyCompacted(topic)
        || !replicas.stream()
            .allMatch(each ->
                each.fetched().isPresent()
                    ? wasOnlyCompacted(each, topic, false)
                    : wasOnlyCompacted(each, topic, true) && isPolicyOfBrokers(each, topic))) {
      return Optional.empty();
    }
    return Optional.of(
        new NotExamined(
                null,
                "offsets 0 to " + (start - 1),
                "no replica has them, although compaction never removes the first segment. Either the topic once had retention, or files were lost. "
                    + (replicas.getFirst().fetched().isPresent()
                        ? "A fetch cannot tell which, so compare the log dirs"
                        : "Ask whether a broker ever ran without log.cleanup.policy=compact"),
                false)
            .withCause(NotExamined.Cause.UNSEEN_BEGINNING));
  }

  private static boolean hasTrimmedEpochs(Replica replica) {
    return !replica.leaderEpochs().entries().isEmpty() || replica.fetched().isPresent();
  }

  private static boolean isContradicted(Replica replica, List<Replica> replicas) {
    return replicas.stream()
        .filter(other -> other.logStartOffset() < replica.logStartOffset())
        .anyMatch(other -> other.logEndOffset() >= replica.logEndOffset());
  }
}
