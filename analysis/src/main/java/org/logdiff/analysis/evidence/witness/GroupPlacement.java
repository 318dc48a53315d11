package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.message.InternalTopic;

/**
 * Finds the commits that are in a partition of {@code __consumer_offsets} to which their group
 * hashed only while the topic had fewer partitions. No coordinator looks for them there.
 */
public final class GroupPlacement {

  public static final String TOPIC = InternalTopic.CONSUMER_OFFSETS.topic();

  /** The default of offsets.topic.num.partitions. */
  private static final int USUAL_PARTITIONS = 50;

  private final int count;

  private final boolean isAsCreated;

  /** One group's commits in one partition of the topic. */
  public record Stored(String group, TopicPartition log) {}

  /**
   * @param metadata read for at least {@link #TOPIC}
   * @param described the partitions of any topics that a description of the cluster lists
   */
  public GroupPlacement(
      EvidenceView view,
      Collection<Path> logDirs,
      ClusterMetadataLog metadata,
      Collection<TopicPartition> described) {
    Collection<PartitionHistory> histories =
        metadata.topic(TOPIC).map(topic -> topic.partitions().values()).orElse(List.of());
    TreeSet<Integer> given = numbersIn(view, logDirs);
    int atLeast = given.isEmpty() ? 0 : given.last() + 1;
    int known =
        Math.max(
            histories.size(),
            (int) described.stream().filter(each -> each.topic().equals(TOPIC)).count());
    boolean isAboveDefault =
        known < atLeast && atLeast > USUAL_PARTITIONS && atLeast == given.size();
    count = known >= atLeast ? known : isAboveDefault ? atLeast : 0;
    boolean wasRaised =
        isAboveDefault
            || histories.stream().map(each -> each.events().get(0).timestampMs()).distinct().count()
                > 1;
    isAsCreated =
        !wasRaised
            && histories.size() == count
            && histories.stream()
                .allMatch(each -> each.events().get(0).kind() == PartitionEvent.Kind.CREATED);
  }

  private static TreeSet<Integer> numbersIn(EvidenceView view, Collection<Path> logDirs) {
    TreeSet<Integer> numbers = new TreeSet<>();
    for (Path path : logDirs) {
      try {
        LogDirectory.list(view, path).stream()
            .flatMap(logDir -> logDir.partitions().stream())
            .filter(name -> name.partition().topic().equals(TOPIC))
            .forEach(name -> numbers.add(name.partition().partition()));
      } catch (IOException e) {
        continue; // whoever examines that log dir reports it
      }
    }
    return numbers;
  }

  /** How many partitions the topic has; 0 if that is unknown. */
  public int count() {
    return count;
  }

  public boolean isMisplaced(GroupPosition commit) {
    return count > 0
        && !isAsCreated
        && !commit.isShareGroup()
        && isMisplaced(commit.group(), logOf(commit).partition());
  }

  private boolean isMisplaced(String group, int number) {
    return InternalTopic.partitionFor(group, count) != number
        && IntStream.range(number + 1, count)
            .anyMatch(old -> InternalTopic.partitionFor(group, old) == number);
  }

  private static TopicPartition logOf(GroupPosition commit) {
    return TopicPartition.parse(commit.exhibit().file().getParent().getFileName().toString())
        .orElseThrow();
  }

  /**
   * The latest misplaced commits, by the partition that was read, unless the group has committed
   * again.
   */
  public Map<Stored, Map<String, GroupPosition>> misplacedIn(GroupLogs logs) {
    Map<Stored, Map<String, GroupPosition>> latest = new LinkedHashMap<>();
    if (count == 0 || isAsCreated) {
      return latest;
    }
    read(
        logs,
        (log, group) -> isMisplaced(group, log.partition()),
        (partition, commit) -> {
          if (isMisplaced(commit)) {
            latest
                .computeIfAbsent(new Stored(commit.group(), logOf(commit)), any -> new TreeMap<>())
                .put(partition, commit);
          }
        });
    Map<String, List<Map<String, GroupPosition>>> byGroup = new HashMap<>();
    latest.forEach((stored, commits) ->
        byGroup.computeIfAbsent(stored.group(), any -> new ArrayList<>()).add(commits));
    if (!byGroup.isEmpty()) {
      read(
          logs,
          (log, group) -> byGroup.containsKey(group),
          (partition, commit) -> {
            for (Map<String, GroupPosition> commits :
                byGroup.getOrDefault(commit.group(), List.of())) {
              commits.computeIfPresent(
                  partition,
                  (any, old) -> old.offset() < 0 || commit.atMs() > old.atMs() ? null : old);
            }
          });
    }
    latest.values().removeIf(Map::isEmpty);
    return latest;
  }

  private static void read(
      GroupLogs logs,
      BiPredicate<TopicPartition, String> isWanted,
      BiConsumer<String, GroupPosition> sink) {
    logs.readByGroup(log ->
        (group, partition) ->
            isWanted.test(log, group) ? commit -> sink.accept(partition, commit) : null);
  }
}
