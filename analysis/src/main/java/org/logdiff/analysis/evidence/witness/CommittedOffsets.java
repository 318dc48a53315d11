package org.logdiff.analysis.evidence.witness;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.logdiff.format.TopicPartition;

/** The last offset that each consumer group has committed in some partitions. */
public final class CommittedOffsets {
  /**
   * @param offset of the next record that the group reads
   */
  public record Commit(String group, long offset, long atMs) {}

  /**
   * @param log the directory of its partition of {@code __consumer_offsets}
   */
  private record Stored(Commit commit, Path log) {
    /** After partitions were added to that topic, two of them have commits of one group. */
    Stored or(Stored next) {
      return !log.equals(next.log) && next.commit.atMs() < commit.atMs() ? this : next;
    }
  }

  private final Map<String, Map<String, Stored>> byPartition = new HashMap<>();
  private final Map<Path, Path> logsByFile = new HashMap<>();

  /** Reads the logs once. */
  public CommittedOffsets(GroupLogs logs, Predicate<TopicPartition> isWanted) {
    this(logs, isWanted, any -> false);
  }

  /** The same without some of the commits. */
  public CommittedOffsets(
      GroupLogs logs, Predicate<TopicPartition> isWanted, Predicate<GroupPosition> isIgnored) {
    Map<String, Boolean> wanted = new HashMap<>();
    logs.readInto(partition ->
        wanted.computeIfAbsent(
                partition, name -> TopicPartition.parse(name).filter(isWanted).isPresent())
            ? position -> {
              if (!position.isShareGroup() && !isIgnored.test(position)) {
                add(partition, position);
              }
            }
            : null);
  }

  private void add(String partition, GroupPosition position) {
    Map<String, Stored> groups = byPartition.computeIfAbsent(partition, any -> new HashMap<>());
    if (position.offset() < 0) {
      groups.remove(position.group());
    } else {
      groups.merge(
          position.group(),
          new Stored(
              new Commit(position.group(), position.offset(), position.atMs()),
              logsByFile.computeIfAbsent(position.exhibit().file(), Path::getParent)),
          Stored::or);
    }
  }

  /** By the groups' names. */
  public List<Commit> in(String partition) {
    return byPartition.getOrDefault(partition, Map.of()).values().stream()
        .map(Stored::commit)
        .sorted(Comparator.comparing(Commit::group))
        .toList();
  }

  /**
   * The groups that have read some of a partition, but not the record at an offset; the one that is
   * furthest behind comes first. A group at offset 0 has read no value that it could keep.
   */
  public List<Commit> notPast(String partition, long offset) {
    return in(partition).stream()
        .filter(commit -> commit.offset() > 0 && commit.offset() <= offset)
        .sorted(Comparator.comparingLong(Commit::offset).thenComparing(Commit::group))
        .toList();
  }
}
