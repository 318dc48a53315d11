package org.logdiff.analysis.invariant;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.assess.Invariant;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.finding.Fingerprint;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.witness.BrokerEvent;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.GroupLogs;
import org.logdiff.analysis.witness.GroupPosition;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.group.GroupPlacement;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.message.InternalTopic;

/** The findings of {@link Invariant#COORDINATOR_PARTITION} for consumer groups. */
public final class MisplacedGroups {

  private static final int NAMED = 3;
  private static final String BEFORE_GROUP = "group ";
  private static final String AFTER_GROUP = " has committed offset ";

  private static final String ALL_COMMITS = "the group's latest commits are offset ";
  private static final String PARTITION = "[A-Za-z0-9._-]+-[0-9]+\\b";
  private static final Pattern COMMIT = Pattern.compile("(?<=[0-9] of )" + PARTITION);
  private static final Pattern OFFSET = Pattern.compile("([0-9]+) of (" + PARTITION + ")");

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
        .forEach(
            (stored, commits) ->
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
        .ifPresent(
            topic ->
                topic
                    .partitions()
                    .forEach(
                        (number, history) ->
                            createdMs.put(number, createdMs(history.events().get(0)))));
    long raisedMs = createdMs.values().stream().reduce(-1L, Math::max);
    long unread =
        createdMs.entrySet().stream()
            .filter(
                each ->
                    each.getValue() < raisedMs
                        && !given.contains(new TopicPartition(GroupPlacement.TOPIC, each.getKey())))
            .count();
    boolean hasRestarted =
        metadata.brokerEvents(nodeId).stream()
            .anyMatch(
                event ->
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

  /**
   * The offsets that these findings have lost, by group. They are read from the findings' text, so
   * that the plan of a redacted report has the redacted names.
   */
  public static SortedMap<String, SortedMap<TopicPartition, Long>> offsetsIn(
      List<Finding> findings) {
    SortedMap<String, SortedMap<TopicPartition, Long>> byGroup = new TreeMap<>();
    for (Finding finding : findings) {
      for (Step step : finding.reasoning()) {
        Matcher commit = OFFSET.matcher(step.statement());
        while (step.statement().startsWith(ALL_COMMITS) && commit.find()) {
          byGroup
              .computeIfAbsent(groupIn(finding.summary()), any -> new TreeMap<>())
              .put(
                  TopicPartition.parse(commit.group(2)).orElseThrow(),
                  Long.parseLong(commit.group(1)));
        }
      }
    }
    return byGroup;
  }

  /** A snapshot does not show when a partition was created; that gives -1. */
  private static long createdMs(PartitionEvent first) {
    return first.kind() == PartitionEvent.Kind.CREATED ? first.timestampMs() : -1;
  }

  private static String groupIn(String summary) {
    return summary.substring(BEFORE_GROUP.length(), summary.lastIndexOf(AFTER_GROUP));
  }

  /** The summary with another name for the group, which no other part of the finding names. */
  public static String withGroup(String summary, UnaryOperator<String> renaming) {
    return BEFORE_GROUP
        + renaming.apply(groupIn(summary))
        + summary.substring(summary.lastIndexOf(AFTER_GROUP));
  }

  /**
   * A text of these findings with other names for the committed partitions; other texts as they
   * are.
   */
  public static String withPartitions(String text, UnaryOperator<TopicPartition> renaming) {
    return text.contains(AFTER_GROUP) || text.startsWith(ALL_COMMITS)
        ? COMMIT
            .matcher(text)
            .replaceAll(
                name ->
                    TopicPartition.parse(name.group())
                        .map(renaming)
                        .map(Object::toString)
                        .orElse(name.group()))
        : text;
  }

  private static Finding finding(
      GroupPlacement.Stored stored, Map<String, GroupPosition> commits, int count) {
    List<String> offsets =
        commits.entrySet().stream()
            .map(each -> each.getValue().offset() + " of " + each.getKey())
            .toList();
    FindingKind kind = FindingKind.MISPLACED_GROUP_OFFSETS;
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, stored.log() + " " + stored.group(), null, "", null, 0),
            null,
            BEFORE_GROUP
                + stored.group()
                + AFTER_GROUP
                + "%s in %s, but its coordinator now reads %s-%d"
                    .formatted(
                        Words.some(offsets, NAMED),
                        stored.log(),
                        GroupPlacement.TOPIC,
                        InternalTopic.partitionFor(stored.group(), count)))
        .confidence(Confidence.DERIVED)
        .reasoning(
            List.of(
                new Step(Confidence.OBSERVED, ALL_COMMITS + Words.and(offsets), null),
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
        .build();
  }
}
