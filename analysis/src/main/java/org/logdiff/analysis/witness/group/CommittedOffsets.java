package org.logdiff.analysis.witness.group;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.logdiff.analysis.witness.GroupLogs;
import org.logdiff.analysis.witness.GroupPosition;
import org.logdiff.format.TopicPartition;

/** The last offset that each consumer group has committed in some partitions. */
public final class CommittedOffsets {
  /**
   * @param offset of the next record that the group reads
   */
  public record Commit(String group, long offset, long atMs) {}

  private final Map<String, Map<String, Commit>> byPartition = new HashMap<>();

  /** Reads the logs once. */
  public CommittedOffsets(GroupLogs logs, Predicate<TopicPartition> isWanted) {
    Map<String, Boolean> wanted = new HashMap<>();
    logs.readInto(
        partition ->
            wanted.computeIfAbsent(
                    partition, name -> TopicPartition.parse(name).filter(isWanted).isPresent())
                ? position -> add(partition, position)
                : null);
  }

  private void add(String partition, GroupPosition position) {
    if (position.isShareGroup()) {
      return;
    }
    Map<String, Commit> groups = byPartition.computeIfAbsent(partition, any -> new HashMap<>());
    if (position.offset() < 0) {
      groups.remove(position.group());
    } else {
      // After partitions were added to __consumer_offsets, two of them have commits of one group.
      groups.merge(
          position.group(),
          new Commit(position.group(), position.offset(), position.atMs()),
          (before, next) -> next.atMs() < before.atMs() ? before : next);
    }
  }

  /**
   * The groups that have read some of a partition, but not the record at an offset; the one that is
   * furthest behind comes first. A group at offset 0 has read no value that it could keep.
   */
  public List<Commit> notPast(String partition, long offset) {
    return byPartition.getOrDefault(partition, Map.of()).values().stream()
        .filter(commit -> commit.offset() > 0 && commit.offset() <= offset)
        .sorted(Comparator.comparingLong(Commit::offset).thenComparing(Commit::group))
        .toList();
  }
}
