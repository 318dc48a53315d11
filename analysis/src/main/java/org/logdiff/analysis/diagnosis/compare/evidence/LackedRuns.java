package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.compare.scan.KeyHistories;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The runs of values that a replica lacks, with no batch of its own among them. Each value is the
 * last record of its key. A lost segment leaves such a run, whatever else the replica lacks.
 *
 * <p>The log is searched for a limited number of evenly spaced keys. So among a million keys that
 * differ, a run of less than 3,000 values may be overlooked.
 */
public final class LackedRuns {
  /** So many consecutive values are rather lost together than deleted together. */
  public static final int LOST_TOGETHER = 3;

  private static final int MOST_SEARCHED_KEYS = 1024;

  /** Each run splits the groups of keys, and one is enough to doubt its replica. */
  private static final int MOST_RUNS = 16;

  /** By replica: from the first value of a run up to the replica's next batch. */
  private final List<List<OffsetRange>> runs = new ArrayList<>();

  private record Run(OffsetRange offsets, int values) {
    Run and(Run other) {
      return new Run(
          offsets.first() < other.offsets.first() ? offsets : other.offsets, values + other.values);
    }
  }

  LackedRuns(PartitionContext context, KeyHistories histories) throws IOException {
    int keys = histories.suspects().size();
    List<KeyRecord> values = new ArrayList<>();
    for (int key = 0; key < keys; key += 1 + keys / MOST_SEARCHED_KEYS) {
      List<KeyRecord> records = histories.recordsOf(key);
      if (!records.isEmpty() && !records.get(records.size() - 1).isTombstone()) {
        values.add(records.get(records.size() - 1));
      }
    }
    for (int r = 0; r < context.replicas().size(); r++) {
      runs.add(longest(context, r, values));
    }
  }

  private static List<OffsetRange> longest(
      PartitionContext context, int replica, List<KeyRecord> values) throws IOException {
    BatchLocator locator = new BatchLocator();
    Map<Long, Run> byEnd = new TreeMap<>();
    for (KeyRecord value : values) {
      if (!value.isOn(replica) && context.ranges().get(replica).covers(value.offset())) {
        Optional<Long> goesOnAt =
            locator
                .firstEndingAtOrAbove(context.replicas().get(replica), value.offset())
                .map(batch -> batch.header().baseOffset());
        goesOnAt
            .filter(next -> next > value.offset())
            .ifPresent(next ->
                byEnd.merge(next, new Run(new OffsetRange(value.offset(), next - 1), 1), Run::and));
      }
    }
    return byEnd.values().stream()
        .filter(run -> run.values >= LOST_TOGETHER)
        .sorted(Comparator.comparingInt(Run::values).reversed())
        .limit(MOST_RUNS)
        .map(Run::offsets)
        .toList();
  }

  public boolean includes(int replica, long offset) {
    return runs.get(replica).stream()
        .anyMatch(run -> run.first() <= offset && offset <= run.last());
  }

  /** The first offset of each run, and the offset after it. */
  LongStream bounds() {
    return runs.stream()
        .flatMap(List::stream)
        .flatMapToLong(run -> LongStream.of(run.first(), run.last() + 1));
  }
}
