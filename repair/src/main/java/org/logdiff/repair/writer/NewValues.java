package org.logdiff.repair.writer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Row;
import org.logdiff.cli.row.RowReader;

/** Looks for new values of some keys, for the scripts that delete all their keys or none. */
final class NewValues {
  private final Session session;
  private long count;

  NewValues(Session session) {
    this.session = session;
  }

  /**
   * Names each key that has got a value, whether or not that value is committed.
   *
   * @param searched the partitions in which the keys of their topic count, each from its offset on;
   *     if there are none, a key counts in its row's partition
   * @return how many were named
   */
  long find(Path file, Map<TopicPartition, Long> searched) throws IOException {
    try (RowReader rows = new RowReader(file)) {
      while (rows.peek() != null) {
        Row first = rows.peek();
        Map<TopicPartition, Long> scope =
            new LinkedHashMap<>(
                searched.isEmpty() ? Map.of(first.partition(), first.sinceOffset()) : searched);
        scope.keySet().removeIf(each -> !each.topic().equals(first.partition().topic()));
        Set<String> keys = new HashSet<>();
        long heapBytes = 0;
        do {
          heapBytes += WatchedKeys.heapBytes(rows.peek());
          keys.add(rows.take().message().key());
        } while (heapBytes < WatchedKeys.MOST_HEAP_BYTES
            && rows.peek() != null
            && scope.containsKey(rows.peek().partition()));
        for (Map.Entry<TopicPartition, Long> each : scope.entrySet()) {
          search(each.getKey(), each.getValue(), keys);
        }
      }
    }
    return count;
  }

  private void search(TopicPartition partition, long sinceOffset, Set<String> keys)
      throws IOException {
    Map<String, Long> found = new LinkedHashMap<>();
    session
        .leaders()
        .read(
            partition,
            IsolationLevel.READ_UNCOMMITTED,
            Math.max(sinceOffset, session.leaders().logStartOffset(partition)),
            session.endOffsetFrom(partition, sinceOffset),
            (offset, message) -> {
              if (message.value() != null && keys.contains(message.key())) {
                found.put(message.key(), offset);
              }
            });
    found.forEach(
        (key, offset) -> session.say("  %s: %s was written at offset %s", partition, key, offset));
    count += found.size();
  }
}
