package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.UnequalRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.topic.RetainedState;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.FetchFit;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Step;

/** Finds the topic's settings that harm a partition although its replicas agree. */
public final class SettingFindings {
  /** Kafka's default of {@code replica.fetch.response.max.bytes}, which limits any fetch. */
  private static final long FETCH_RESPONSE_MAX_BYTES = 10 << 20;

  private SettingFindings() {}

  public static List<Finding> of(PartitionContext context) throws IOException {
    List<Finding> findings = new ArrayList<>();
    lostState(context).ifPresent(findings::add);
    for (Replica replica : context.replicas()) {
      stuckFollower(context, replica).ifPresent(findings::add);
    }
    return findings;
  }

  public static List<NotExamined> notes(PartitionContext context) throws IOException {
    List<NotExamined> notes = new ArrayList<>(unequalSettings(context));
    for (Replica replica : context.replicas()) {
      if (mayBeStuck(context, replica) && stuckFollower(context, replica).isEmpty()) {
        notes.add(
            new NotExamined(
                    replica.name(),
                    "whether the follower can catch up",
                    "segment.bytes is only %d, and a follower that fetches more than that at once stops for good (KAFKA-17375). If its log does not grow, compare the log dirs, with the follower's properties file after --config"
                        .formatted(segmentBytes(context, replica).asLong()),
                    false)
                .withCause(NotExamined.Cause.FAULT_FITS_TOO));
      }
    }
    return notes;
  }

  /** Only a follower's own file has its fetch size, and only a log dir shows the segments. */
  private static boolean mayBeStuck(PartitionContext context, Replica follower) {
    ConfigValue limit = segmentBytes(context, follower);
    GivenConfig given = context.cluster().configuration().given();
    return limit.isKnown()
        && limit.asLong() < FETCH_RESPONSE_MAX_BYTES
        && context.cluster().leadership().isOutOfSync(follower)
        && (follower.fetched().isPresent()
            || (follower.copy().mayStillRun() && !given.hasOwnFile(follower.nodeId())))
        && context.replicas().stream()
            .anyMatch(other -> other.originalBytes() - follower.originalBytes() > limit.asLong());
  }

  private static ConfigValue segmentBytes(PartitionContext context, Replica replica) {
    return context.cluster().configuration().last(replica.nodeId()).value(ConfigKey.SEGMENT_BYTES);
  }

  /**
   * Followers adopt their leader's log start, so equal logs can all lack what one broker's setting
   * has deleted. A change that is being rolled out leaves the same files.
   */
  private static List<NotExamined> unequalSettings(PartitionContext context) {
    TopicConfiguration topic = context.cluster().configuration();
    return context.replicas().stream()
        .flatMap(replica ->
            context.replicas().stream()
                .flatMap(
                    other -> UnequalRetention.of(topic, replica.nodeId(), other.nodeId()).stream())
                .filter(unequal -> replica.logStartOffset() > 0 || !unequal.other().isDeleted())
                .map(unequal ->
                    new NotExamined(
                            null,
                            replica.logStartOffset() == 0
                                ? "whether retention will delete live values"
                                : "whether the records below offset "
                                    + replica.logStartOffset()
                                    + " were deleted too early",
                            unequal.inWords() + ". Give all brokers the same settings",
                            false)
                        .withCause(NotExamined.Cause.FAULT_FITS_TOO)))
        .limit(1)
        .toList();
  }

  /** As long as no record is gone, only {@code check} warns. */
  private static Optional<Finding> lostState(PartitionContext context) throws IOException {
    Replica longest =
        Collections.min(context.replicas(), Comparator.comparingLong(Replica::logStartOffset));
    if (longest.logStartOffset() == 0) {
      return Optional.empty();
    }
    ReplicaConfig config = context.cluster().configuration().last(longest.nodeId());
    return RetainedState.of(context.topic(), config, longest)
        .map(kind ->
            new FindingBuilder(
                    kind.findingKind(),
                    context.fingerprint(kind.findingKind(), null, 0),
                    null,
                    kind.summary(config, longest.logStartOffset())
                        + ". "
                        + Words.capital(kind.effect()))
                .confidence(Confidence.INFERRED)
                .reasoning(
                    List.of(
                        new Step(
                            Confidence.OBSERVED,
                            config.value(ConfigKey.CLEANUP_POLICY).inWords(),
                            null)))
                .assumptions(List.of("the deleted records were still needed"))
                .build());
  }

  /** See {@link FetchFit}. A fetched log does not show the leader's segments. */
  private static Optional<Finding> stuckFollower(PartitionContext context, Replica follower)
      throws IOException {
    Leadership leadership = context.cluster().leadership();
    if (!leadership.isOutOfSync(follower)) {
      return Optional.empty();
    }
    ConfigValue limit = segmentBytes(context, follower);
    Optional<Replica> leader =
        context.replicas().stream()
            .filter(each -> each.nodeId().equals(Optional.of(leadership.lastLeader())))
            .filter(each -> each.fetched().isEmpty())
            .findFirst();
    if (leader.isEmpty() || !limit.isKnown()) {
      return Optional.empty();
    }
    long bytes = largestFetchBytes(leader.get(), follower.logEndOffset());
    long fetchMaxBytes = context.cluster().configuration().given().fetchMaxBytes(follower.nodeId());
    if (!new FetchFit(limit.asLong(), fetchMaxBytes).failsOn(bytes)) {
      return Optional.empty();
    }
    FindingKind kind = FindingKind.FOLLOWER_CANNOT_CATCH_UP;
    String sizes =
        "segment.bytes is %d, and it has to fetch %d bytes from one segment of %s"
            .formatted(limit.asLong(), bytes, leader.get().name());
    return Optional.of(
        new FindingBuilder(
                kind,
                context.fingerprint(kind, follower, 0),
                follower.name(),
                follower.name() + " cannot catch up: " + sizes + " (KAFKA-17375)")
            .confidence(Confidence.INFERRED)
            .reasoning(
                List.of(
                    new Step(
                        Confidence.OBSERVED,
                        follower.name() + " is out of the ISR; " + sizes,
                        null),
                    new Step(
                        Confidence.DERIVED,
                        "a follower refuses a response that is larger than segment.bytes, and then stops fetching the partition",
                        null)))
            .assumptions(List.of("the follower's replica.fetch.max.bytes is above segment.bytes"))
            .build());
  }

  /** A response ends with its segment at the latest. */
  private static long largestFetchBytes(Replica leader, long fromOffset) throws IOException {
    Optional<BatchLocator.Located> next =
        new BatchLocator().firstEndingAtOrAbove(leader, fromOffset);
    if (next.isEmpty()) {
      return 0;
    }
    Segment first = next.get().segment();
    return leader.segments().stream()
        .filter(each -> each.baseOffset() >= first.baseOffset())
        .mapToLong(each ->
            each.equals(first) && next.get().position() > 0
                ? each.sizeBytes() - next.get().position()
                : each.originalBytes())
        .max()
        .orElse(0);
  }
}
