package org.logdiff.analysis.diagnosis.invariant;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.GroupLogs;
import org.logdiff.analysis.evidence.witness.GroupPlacement;
import org.logdiff.analysis.evidence.witness.GroupPosition;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/** The findings of {@link Invariant#COORDINATOR_PARTITION} for consumer groups. */
public final class MisplacedGroups {

  private static final int NAMED = 3;

  private MisplacedGroups() {}

  /**
   * By the name of the partition of {@code __consumer_offsets} that has the commits.
   *
   * @param logDirs the brokers' names by log dir
   */
  public static Map<String, List<Finding>> in(
      EvidenceView view,
      Map<Path, String> logDirs,
      ClusterMetadataLog metadata,
      GivenConfig config) {
    GroupPlacement placement =
        new GroupPlacement(view, logDirs.keySet(), metadata, config.describedPartitions());
    Map<String, List<Finding>> findings = new TreeMap<>();
    // The command has reported what it cannot read of these partitions.
    placement
        .misplacedIn(new GroupLogs(view, logDirs, new ArrayList<>()))
        .forEach((stored, commits) ->
            findings
                .computeIfAbsent(stored.log().toString(), any -> new ArrayList<>())
                .add(finding(stored, commits, placement.count())));
    return findings;
  }

  /**
   * A note if partitions were added since a broker's last start, and some of the earlier ones,
   * which have the commits, were not given.
   */
  public static Optional<NotExamined> unreadBeforeStart(
      ClusterMetadataLog metadata, int nodeId, Set<TopicPartition> given) {
    Map<Integer, Long> createdMs = new TreeMap<>();
    metadata
        .topic(GroupPlacement.TOPIC)
        .ifPresent(topic ->
            topic
                .partitions()
                .forEach((number, history) ->
                    createdMs.put(number, createdMs(history.events().get(0)))));
    long raisedMs = createdMs.values().stream().reduce(-1L, Math::max);
    long unread =
        createdMs.entrySet().stream()
            .filter(each ->
                each.getValue() < raisedMs
                    && !given.contains(new TopicPartition(GroupPlacement.TOPIC, each.getKey())))
            .count();
    boolean hasRestarted =
        metadata.brokerEvents(nodeId).stream()
            .anyMatch(event ->
                event.kind() == BrokerEvent.Kind.REGISTERED && event.timestampMs() > raisedMs);
    return unread == 0 || hasRestarted
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                null,
                "which consumer groups lose their offsets at this start",
                "partitions were added to __consumer_offsets, and other brokers have %d of the earlier ones; give their log dirs with --beside"
                    .formatted(unread),
                true));
  }

  /** The offsets that these findings have lost, by group. */
  public static SortedMap<String, SortedMap<TopicPartition, Long>> offsetsIn(
      List<Finding> findings) {
    SortedMap<String, SortedMap<TopicPartition, Long>> byGroup = new TreeMap<>();
    for (Finding finding : findings) {
      for (FindingDetail.LostCommit commit : finding.detail().commits()) {
        byGroup
            .computeIfAbsent(commit.group(), any -> new TreeMap<>())
            .put(commit.partition(), commit.offset());
      }
    }
    return byGroup;
  }

  /** A snapshot does not show when a partition was created; that gives -1. */
  private static long createdMs(PartitionEvent first) {
    return first.kind() == PartitionEvent.Kind.CREATED ? first.timestampMs() : -1;
  }

  private static Finding finding(
      GroupPlacement.Stored stored, Map<String, GroupPosition> commits, int count) {
    List<String> offsets =
        commits.entrySet().stream()
            .map(each -> each.getValue().offset() + " of " + Shown.partition(each.getKey()))
            .toList();
    FindingKind kind = FindingKind.MISPLACED_GROUP_OFFSETS;
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, stored.log() + " " + stored.group(), null, "", null, 0),
            null,
            "group "
                + Shown.group(stored.group())
                + " has committed offset %s in %s, but its coordinator now reads %s-%d"
                    .formatted(
                        Words.some(offsets, NAMED),
                        Shown.partition(stored.log()),
                        GroupPlacement.TOPIC,
                        InternalTopic.partitionFor(stored.group(), count)))
        .confidence(Confidence.DERIVED)
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "the group's latest commits are offset " + Words.and(offsets),
                    null),
                new Step(
                    Confidence.DERIVED,
                    "%s now has %d partitions, and in a healthy cluster %s"
                        .formatted(
                            GroupPlacement.TOPIC,
                            count,
                            Invariant.COORDINATOR_PARTITION.statement()),
                    null)))
        .assumptions(List.of(Invariant.COORDINATOR_PARTITION.tolerance()))
        .exhibits(commits.values().stream().limit(1).map(GroupPosition::exhibit).toList())
        .detail(
            FindingDetail.ofCommits(
                commits.entrySet().stream()
                    .flatMap(each ->
                        TopicPartition.parse(each.getKey()).stream()
                            .map(partition ->
                                new FindingDetail.LostCommit(
                                    Shown.group(stored.group()),
                                    partition,
                                    each.getValue().offset())))
                    .toList()))
        .build();
  }
}
