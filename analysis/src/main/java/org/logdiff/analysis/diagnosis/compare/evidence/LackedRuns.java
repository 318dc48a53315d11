package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.compare.scan.KeyHistories;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;

/**
 * The runs of values that a replica lacks, with no batch of its own among them. Each value is the
 * last record of its key. A lost segment leaves such a run, and so does the deletion of consecutive
 * keys. Scattered deletions leave short runs by chance.
 */
public final class LackedRuns {
  /** So many consecutive values are rather lost together than deleted together. */
  public static final int LOST_TOGETHER = 3;

  /** The share of the logs with only scattered deletions in which some run passes for a loss. */
  private static final double MOST_CHANCE = 0.001;

  /** Among more keys, a short run is too common to be named as a possible cause. */
  private static final int FEW_KEYS = 1024;

  /** Each run splits the groups of keys, and one is enough to doubt its replica. */
  private static final int MOST_DIAGNOSED = 16;

  private static final int OFFSET = 0;
  private static final int HOLDERS = 1;

  /** By replica, the longest runs. */
  private final List<List<Run>> diagnosed = new ArrayList<>();

  /** By replica and first offset, the runs that chance does not explain. */
  private final List<NavigableMap<Long, Run>> unlikely = new ArrayList<>();

  /** It reaches from its first value up to the replica's next batch. */
  private record Run(long firstOffset, long endOffset, int values) {
    boolean contains(long offset) {
      return firstOffset <= offset && offset < endOffset;
    }
  }

  /**
   * @param isExplained for the values whose absence from other replicas has a proven reason
   */
  LackedRuns(
      PartitionContext context,
      KeyHistories histories,
      Predicate<KeyRecord> isExplained,
      PagePool memory)
      throws IOException {
    int keys = histories.suspects().size();
    try (LongTable values = new LongTable(memory, 2)) {
      for (int key = 0; key < keys; key++) {
        histories
            .lastOf(key)
            .filter(last -> !last.isTombstone() && !isExplained.test(last))
            .ifPresent(last -> values.addRow(last.offset(), last.mask()));
      }
      values.sort();
      for (int r = 0; r < context.replicas().size(); r++) {
        Search search = new Search(context.replicas().get(r));
        ReplicaRange range = context.ranges().get(r);
        for (int row = 0; row < values.size() && values.size() >= LOST_TOGETHER; row++) {
          long offset = values.get(row, OFFSET);
          if ((values.get(row, HOLDERS) & 1 << r) == 0 && range.covers(offset)) {
            search.addLacked(offset);
          }
        }
        keep(search, LOST_TOGETHER * (1 + keys / FEW_KEYS));
      }
    }
  }

  private void keep(Search search, int shortestPossible) {
    search.endRun();
    search.runs.sort(Comparator.comparingInt(Run::values));
    int shortestUnlikely = search.shortestUnlikelyRun();
    NavigableMap<Long, Run> own = new TreeMap<>();
    search.runs.stream()
        .filter(run -> run.values >= shortestUnlikely)
        .forEach(run -> own.put(run.firstOffset, run));
    unlikely.add(own);
    diagnosed.add(
        search.runs.reversed().stream()
            .filter(run -> run.values >= Math.min(shortestPossible, shortestUnlikely))
            .limit(MOST_DIAGNOSED)
            .toList());
  }

  /** Whether an offset is in one of the longest runs, by which the keys are grouped. */
  public boolean includes(int replica, long offset) {
    return diagnosed.get(replica).stream().anyMatch(run -> run.contains(offset));
  }

  /** Whether an offset is in a run that is longer than the scattered losses make likely. */
  public boolean isInLongRun(int replica, long offset) {
    Map.Entry<Long, Run> run = unlikely.get(replica).floorEntry(offset);
    return run != null && run.getValue().contains(offset);
  }

  /** The first offset of each of the longest runs, and the offset after it. */
  LongStream bounds() {
    return diagnosed.stream()
        .flatMap(List::stream)
        .flatMapToLong(run -> LongStream.of(run.firstOffset, run.endOffset));
  }

  /** Goes through the batch headers of one replica, from one lacked value to the next. */
  private static final class Search {
    /** After so many batches without a lacked value, the index leads to the next one. */
    private static final int MOST_WALKED_BATCHES = 16;

    private final Replica replica;
    private final BatchLocator locator = new BatchLocator();
    private final List<Run> runs = new ArrayList<>();

    /** The first batch that ends at or above the last lacked value; null if there is none. */
    private BatchLocator.Located batch;

    private Run current;

    /** The lacked values outside the runs. */
    private long scattered;

    /** The replica's records below the last lacked value, estimated where the index has led. */
    private double kept;

    private long passedOffset = -1;

    Search(Replica replica) {
      this.replica = replica;
    }

    void addLacked(long offset) throws IOException {
      if (current != null && current.contains(offset)) {
        current = new Run(current.firstOffset, current.endOffset, current.values + 1);
        return;
      }
      endRun();
      advanceTo(offset);
      if (batch != null && batch.header().baseOffset() > offset) {
        current = new Run(offset, batch.header().baseOffset(), 1);
      } else {
        scattered++;
      }
    }

    void endRun() {
      if (current != null && current.values >= LOST_TOGETHER) {
        runs.add(current);
      } else if (current != null) {
        scattered += current.values;
      }
      current = null;
    }

    private void advanceTo(long offset) throws IOException {
      if (passedOffset < 0) {
        passedOffset = replica.logStartOffset();
        batch = locator.firstEndingAtOrAbove(replica, passedOffset).orElse(null);
      }
      long records = 0;
      for (int walked = 0; batch != null && batch.header().lastOffset() < offset; walked++) {
        records += batch.header().recordsCount();
        if (walked == MOST_WALKED_BATCHES) {
          double density = (double) records / (batch.header().nextOffset() - passedOffset);
          kept += density * (offset - batch.header().nextOffset());
          batch = null;
        } else {
          batch = locator.after(replica, batch).orElse(null);
        }
      }
      if (batch == null) {
        batch = locator.firstEndingAtOrAbove(replica, offset).orElse(null);
      }
      kept += records;
      passedOffset = batch == null ? offset : Math.min(offset, batch.header().baseOffset());
    }

    /**
     * If each value is deleted with one probability, a run can begin after each kept record. The
     * probability comes from the shorter runs alone, so that one lost segment hides no other.
     */
    int shortestUnlikelyRun() {
      double lacked = scattered;
      for (Run run : runs) {
        if ((kept + 1) * Math.pow(lacked / (lacked + kept + 1), run.values) < MOST_CHANCE) {
          return run.values;
        }
        lacked += run.values;
      }
      return Integer.MAX_VALUE;
    }
  }
}
