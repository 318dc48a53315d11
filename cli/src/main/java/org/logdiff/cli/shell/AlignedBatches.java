package org.logdiff.cli.shell;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Interruption;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/** Reads the batches of several replicas in step, a bounded number at a time. */
final class AlignedBatches {
  private static final int FIRST_WINDOW = 32;
  private static final int LARGEST_WINDOW = 8192;
  static final Comparator<OffsetRange> IN_LOG_ORDER =
      Comparator.comparingLong(OffsetRange::first).thenComparingLong(OffsetRange::last);
  private static final Comparator<Copy> BY_OFFSETS =
      Comparator.comparing(Copy::offsets, IN_LOG_ORDER);

  /**
   * @param batches those that have just these offsets, by the index of the replica
   * @param overlapping the replicas that have a batch with other offsets at the first offset
   */
  record Row(
      OffsetRange offsets, SortedMap<Integer, Item.Batch> batches, Set<Integer> overlapping) {
    Item.Batch firstBatch() {
      return batches.firstEntry().getValue();
    }
  }

  private record Copy(OffsetRange offsets, int replica, Item.Batch batch) {}

  /**
   * How the copies of a batch relate. Each cleaner sets its own delete horizon, so that does not
   * count.
   */
  enum Likeness {
    SAME,
    SOME_LACK_RECORDS,
    CONFLICTING
  }

  private final List<LogSteps> logs;
  private final OffsetSpan offsets;
  private final Interruption interruption;
  private final Deque<Row> ready = new ArrayDeque<>();
  private int window = FIRST_WINDOW;

  /** All batches that begin at or below this offset have been read. */
  private long readTo = Long.MIN_VALUE;

  AlignedBatches(List<LogSteps> logs, OffsetSpan offsets, Interruption interruption) {
    this.logs = logs;
    this.offsets = offsets;
    this.interruption = interruption;
  }

  /** Null after the last row. */
  Row next() {
    while (ready.isEmpty() && readTo < offsets.last()) {
      readWindow();
    }
    interruption.check();
    return ready.poll();
  }

  /** Merges the next batches of all replicas. */
  private void readWindow() {
    long from = Math.max(offsets.first(), readTo + 1);
    long to = offsets.last();
    List<Copy> copies = new ArrayList<>();
    for (int i = 0; i < logs.size(); i++) {
      List<Item.Batch> batches = logs.get(i).batchesFrom(from, window);
      interruption.check();
      for (Item.Batch batch : batches) {
        long first = batch.header().baseOffset();
        copies.add(
            new Copy(
                new OffsetRange(first, Math.max(first, batch.header().lastOffset())), i, batch));
      }
      if (batches.size() == window) {
        to = Math.min(to, Math.max(from, batches.getLast().header().baseOffset()));
      }
    }
    copies.sort(BY_OFFSETS);
    addRows(copies, to);
    readTo = to;
    window = Math.min(LARGEST_WINDOW, 4 * window);
  }

  private void addRows(List<Copy> copies, long to) {
    // For each replica, the end of its last batch that begins at or below the row.
    long[] reach = new long[logs.size()];
    Arrays.fill(reach, Long.MIN_VALUE);
    int begun = 0;
    int next = 0;
    while (next < copies.size() && copies.get(next).offsets().first() <= to) {
      OffsetRange range = copies.get(next).offsets();
      SortedMap<Integer, Item.Batch> batches = new TreeMap<>();
      for (; next < copies.size() && copies.get(next).offsets().equals(range); next++) {
        batches.put(copies.get(next).replica(), copies.get(next).batch());
      }
      for (;
          begun < copies.size() && copies.get(begun).offsets().first() <= range.first();
          begun++) {
        reach[copies.get(begun).replica()] = copies.get(begun).offsets().last();
      }
      if (range.first() > readTo) {
        ready.add(new Row(range, batches, overlapping(range, batches, reach)));
      }
    }
  }

  private static Set<Integer> overlapping(
      OffsetRange range, Map<Integer, Item.Batch> batches, long[] reach) {
    Set<Integer> replicas = new HashSet<>();
    for (int i = 0; i < reach.length; i++) {
      if (reach[i] >= range.first() && !batches.containsKey(i)) {
        replicas.add(i);
      }
    }
    return replicas.isEmpty() ? Set.of() : replicas;
  }

  /** Of a row that has batches. Reads the records only if the checksums differ. */
  Likeness likeness(Row row) {
    RecordBatchHeader first = row.firstBatch().header();
    boolean hasOneChecksum = true;
    for (Item.Batch copy : row.batches().values()) {
      RecordBatchHeader header = copy.header();
      if (header.partitionLeaderEpoch() != first.partitionLeaderEpoch()
          || header.producerId() != first.producerId()) {
        return Likeness.CONFLICTING;
      }
      hasOneChecksum &= header.crc() == first.crc();
    }
    Likeness ofRecords = hasOneChecksum ? Likeness.SAME : likenessOfRecords(row);
    return ofRecords == Likeness.SAME && row.batches().size() < logs.size()
        ? Likeness.SOME_LACK_RECORDS
        : ofRecords;
  }

  /** Goes through the records of all copies in step, so that none has to be kept. */
  private Likeness likenessOfRecords(Row row) {
    // A copy that has no more records is null.
    RecordCursor[] copies = new RecordCursor[row.batches().size()];
    int count = 0;
    for (Map.Entry<Integer, Item.Batch> copy : row.batches().entrySet()) {
      copies[count++] =
          logs.get(copy.getKey())
              .recordsOf(copy.getValue())
              .filter(RecordCursor::next)
              .orElse(null);
    }
    boolean isLacking = false;
    for (RecordCursor lowest = lowest(copies); lowest != null; lowest = lowest(copies)) {
      long offset = lowest.offset();
      // The lowest is the first of its offset, so it moves on after all others were compared to it.
      for (int i = count - 1; i >= 0; i--) {
        RecordCursor copy = copies[i];
        if (copy == null || copy.offset() != offset) {
          isLacking = true;
        } else if (copy != lowest && !isSameRecord(copy, lowest)) {
          return Likeness.CONFLICTING;
        } else if (!copy.next()) {
          copies[i] = null;
        }
      }
    }
    return isLacking ? Likeness.SOME_LACK_RECORDS : Likeness.SAME;
  }

  /** The first of those with the lowest offset; null if all have ended. */
  private static RecordCursor lowest(RecordCursor[] copies) {
    RecordCursor lowest = null;
    for (RecordCursor copy : copies) {
      if (copy != null && (lowest == null || copy.offset() < lowest.offset())) {
        lowest = copy;
      }
    }
    return lowest;
  }

  /** Two message formats have the same content even if only one has a timestamp or headers. */
  private static boolean isSameRecord(RecordCursor one, RecordCursor other) {
    return one.magic() == RecordBatchHeader.MAGIC && other.magic() == RecordBatchHeader.MAGIC
        ? one.hasSameContent(other) && one.sequence() == other.sequence()
        : one.record().equals(other.record());
  }
}
