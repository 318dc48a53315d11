package org.logdiff.repair.writer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.logdiff.repair.writer.Batch.Attempt;

/**
 * Finds the keys of an interrupted batch for which the log no longer shows whether a producer wrote
 * between the check and the write. The cleaner removes such a record because the writer's record
 * follows it, and leaves only an offset without a record. To a consumer, a transaction marker looks
 * the same.
 */
final class RemovedRecords {
  private final Leaders leaders;
  private final Batch batch;
  private final Map<String, List<Attempt>> attemptsByKey;
  private final Set<Long> ownOffsets = new HashSet<>();

  /** For each offset from which an attempt is checked, the first two others without a record. */
  private final Map<Long, List<Long>> gapsFrom = new LinkedHashMap<>();

  private long nextOffset;

  RemovedRecords(Leaders leaders, Batch batch) {
    this.leaders = leaders;
    this.batch = batch;
    attemptsByKey =
        batch.attempts().stream()
            .collect(Collectors.groupingBy(Attempt::key, LinkedHashMap::new, Collectors.toList()));
    for (Attempt each : batch.attempts()) {
      ownOffsets.add(each.offset());
      gapsFrom.putIfAbsent(each.lowestOffset(), new ArrayList<>());
    }
  }

  /** For a batch that has been read back. */
  List<String> doubtfulKeys() throws IOException {
    long start = Math.max(batch.checkedOffset(), leaders.logStartOffset(batch.partition()));
    // The cleaner stops at the last stable offset (LogCleanerManager.cleanableOffsets, Kafka
    // 4.4.0).
    long stable = leaders.endOffset(batch.partition(), IsolationLevel.READ_COMMITTED);
    nextOffset = start;
    leaders.readAll(
        batch.partition(),
        IsolationLevel.READ_UNCOMMITTED,
        start,
        stable,
        record -> reach(record.offset()));
    reach(stable);
    Set<String> keys =
        attemptsByKey.keySet().stream()
            .filter(this::mayHideRemovedRecord)
            .collect(Collectors.toCollection(HashSet::new));
    if (!keys.isEmpty()) {
      // A cleaner removes a key's records from the oldest on, so one that is left shows the latest.
      leaders.read(
          batch.partition(),
          IsolationLevel.READ_COMMITTED,
          start,
          stable,
          (offset, message) -> {
            if (keys.contains(message.key())
                && !ownOffsets.contains(offset)
                && offset >= attemptsByKey.get(message.key()).getFirst().lowestOffset()) {
              keys.remove(message.key());
            }
          });
    }
    return attemptsByKey.keySet().stream().filter(keys::contains).toList();
  }

  private void reach(long offset) {
    if (nextOffset < offset) {
      gapsFrom.forEach((from, gaps) -> {
        for (long gap = Math.max(from, nextOffset); gap < offset && gaps.size() < 2; gap++) {
          if (!ownOffsets.contains(gap)) {
            gaps.add(gap);
          }
        }
      });
    }
    nextOffset = offset + 1;
  }

  private boolean mayHideRemovedRecord(String key) {
    List<Attempt> attempts = attemptsByKey.get(key);
    // A copy has put right whatever happened before it was sent.
    long from =
        attempts.stream()
            .filter(each -> each.isCopy() && each.isInLog())
            .mapToLong(Attempt::lowestOffset)
            .max()
            .orElse(attempts.getFirst().lowestOffset());
    List<Long> gaps = gapsFrom.get(from);
    // A record that was never found may have replaced a producer's, and then have gone itself.
    return attempts.stream()
        .anyMatch(each ->
            each.isInLog() ? !gaps.isEmpty() && gaps.getFirst() < each.offset() : gaps.size() > 1);
  }
}
