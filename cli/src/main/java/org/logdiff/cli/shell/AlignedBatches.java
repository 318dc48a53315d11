package org.logdiff.cli.shell;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Interruption;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;

/** Reads the batches of several replicas in step, a bounded number at a time. */
final class AlignedBatches {
  private static final int FIRST_WINDOW = 32;
  private static final int LARGEST_WINDOW = 8192;
  private static final int BYTES_DECODED_AT_ONCE = 256 << 10;
  static final Comparator<OffsetRange> IN_LOG_ORDER =
      Comparator.comparingLong(OffsetRange::first).thenComparingLong(OffsetRange::last);

  /**
   * @param batches those that have just these offsets, by the index of the replica
   * @param overlapping the replicas that have a batch with other offsets at the first offset
   */
  record Row(
      OffsetRange offsets, SortedMap<Integer, Item.Batch> batches, Set<Integer> overlapping) {}

  /**
   * How the copies of a batch relate. Each cleaner sets its own delete horizon, so that does not
   * count.
   */
  enum Likeness {
    SAME,
    SOME_LACK_RECORDS,
    CONFLICTING
  }

  private record RecordsAhead(long lastOffset, NavigableMap<Long, Record> byOffset) {}

  private final List<LogSteps> logs;
  private final OffsetSpan offsets;
  private final Interruption interruption;
  private final Deque<Row> ready = new ArrayDeque<>();
  private final Map<Integer, RecordsAhead> ahead = new HashMap<>();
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

  private void readWindow() {
    long from = Math.max(offsets.first(), readTo + 1);
    long to = offsets.last();
    SortedMap<OffsetRange, SortedMap<Integer, Item.Batch>> all = new TreeMap<>(IN_LOG_ORDER);
    List<NavigableMap<Long, Long>> spans = new ArrayList<>();
    for (int i = 0; i < logs.size(); i++) {
      List<Item.Batch> batches = logs.get(i).batchesFrom(from, window);
      interruption.check();
      spans.add(new TreeMap<>());
      for (Item.Batch batch : batches) {
        long first = batch.header().baseOffset();
        long last = Math.max(first, batch.header().lastOffset());
        spans.get(i).put(first, last);
        all.computeIfAbsent(new OffsetRange(first, last), any -> new TreeMap<>()).put(i, batch);
      }
      if (batches.size() == window) {
        to = Math.min(to, Math.max(from, batches.get(window - 1).header().baseOffset()));
      }
    }
    for (Map.Entry<OffsetRange, SortedMap<Integer, Item.Batch>> row : all.entrySet()) {
      long first = row.getKey().first();
      if (first > readTo && first <= to) {
        Set<Integer> overlapping = new HashSet<>();
        for (int i = 0; i < logs.size(); i++) {
          Map.Entry<Long, Long> span = spans.get(i).floorEntry(first);
          if (!row.getValue().containsKey(i) && span != null && span.getValue() >= first) {
            overlapping.add(i);
          }
        }
        ready.add(new Row(row.getKey(), row.getValue(), overlapping));
      }
    }
    readTo = to;
    window = Math.min(LARGEST_WINDOW, 4 * window);
  }

  /** Reads the records only if the checksums differ. */
  Likeness likeness(Row row) {
    if (varies(row, header -> List.of(header.partitionLeaderEpoch(), header.producerId()))) {
      return Likeness.CONFLICTING;
    }
    boolean isLacking = row.batches().size() < logs.size();
    if (varies(row, RecordBatchHeader::crc)) {
      Map<Long, Record> all = new HashMap<>();
      int fewest = Integer.MAX_VALUE;
      for (int i : row.batches().keySet()) {
        Collection<Record> own = records(i, row.offsets());
        for (Record record : own) {
          if (!all.computeIfAbsent(record.offset(), any -> record).equals(record)) {
            return Likeness.CONFLICTING;
          }
        }
        fewest = Math.min(fewest, own.size());
      }
      isLacking |= fewest < all.size();
    }
    return isLacking ? Likeness.SOME_LACK_RECORDS : Likeness.SAME;
  }

  /** Each read of a log has a fixed cost, so the records of the next rows are decoded too. */
  private Collection<Record> records(int replica, OffsetRange range) {
    if (!ahead.containsKey(replica) || ahead.get(replica).lastOffset() < range.last()) {
      long last = range.last();
      long bytes = 0;
      for (Row later : ready) {
        Item.Batch batch = later.batches().get(replica);
        bytes += batch == null ? 0 : batch.header().sizeBytes();
        if (bytes > BYTES_DECODED_AT_ONCE) {
          break;
        }
        last = Math.max(last, later.offsets().last());
      }
      NavigableMap<Long, Record> read = new TreeMap<>();
      for (LogEntry entry : logs.get(replica).within(range.first(), last)) {
        if (entry.item() instanceof Item.LogRecord found) {
          read.put(entry.offset(), found.record());
        }
      }
      ahead.put(replica, new RecordsAhead(last, read));
    }
    return ahead.get(replica).byOffset().subMap(range.first(), true, range.last(), true).values();
  }

  private static boolean varies(Row row, Function<RecordBatchHeader, Object> field) {
    return row.batches().values().stream().map(Item.Batch::header).map(field).distinct().count()
        > 1;
  }
}
