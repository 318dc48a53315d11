package org.logdiff.analysis.inspect.browse;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.format.batch.Compression;
import org.logdiff.format.batch.RecordBatchHeader;

/** What a segment, a partition or a topic holds, counted. */
public final class LogTotals {
  private final LongSummaryStatistics offsets = new LongSummaryStatistics();
  private final LongSummaryStatistics timestamps = new LongSummaryStatistics();
  private final LongSummaryStatistics batchBytes = new LongSummaryStatistics();
  private final LongSummaryStatistics valueBytes = new LongSummaryStatistics();
  private final LongSummaryStatistics headerBytes = new LongSummaryStatistics();
  private final SortedMap<String, Long> batchesByCodec = new TreeMap<>();
  private final Set<Long> producers = new HashSet<>();
  private final Map<Count, Long> counts = new EnumMap<>(Count.class);
  private long records;
  private long tombstones;
  private long keyBytes;

  /** What is rare enough to be counted in a map. */
  public enum Count {
    SEGMENTS,
    EMPTY_BATCHES,
    COMMITS,
    ABORTS,
    OTHER_CONTROL_RECORDS,
    OPEN_TRANSACTIONS,
    RECORDS_BELOW_LOG_START,
    /** From the log start offset on, as the next count. */
    ABORTED_RECORDS,
    UNDECIDED_RECORDS,
    UNREADABLE_BYTES
  }

  void add(RecordBatchHeader batch) {
    offsets.accept(batch.baseOffset());
    offsets.accept(batch.lastOffset());
    batchBytes.accept(batch.sizeBytes());
    batchesByCodec.merge(
        Compression.of(batch.compressionId()).map(Compression::kafkaName).orElse("unknown"),
        1L,
        Long::sum);
    if (batch.hasProducerId()) {
      producers.add(batch.producerId());
    }
    if (batch.isEmpty()) {
      add(Count.EMPTY_BATCHES, 1);
    }
  }

  /** A record that is no control record; a length is -1 for null. */
  void addRecord(long timestampMs, int keyLength, int valueLength, int headersLength) {
    records++;
    headerBytes.accept(headersLength);
    keyBytes += Math.max(0, keyLength);
    if (valueLength >= 0) {
      valueBytes.accept(valueLength);
    } else if (keyLength >= 0) {
      tombstones++;
    }
    addTime(timestampMs);
  }

  void addTime(long timestampMs) {
    if (timestampMs >= 0) {
      timestamps.accept(timestampMs);
    }
  }

  void add(Count what, long more) {
    counts.merge(what, more, Long::sum);
  }

  void add(LogTotals other) {
    offsets.combine(other.offsets);
    timestamps.combine(other.timestamps);
    batchBytes.combine(other.batchBytes);
    valueBytes.combine(other.valueBytes);
    headerBytes.combine(other.headerBytes);
    other.batchesByCodec.forEach(
        (codec, batches) -> batchesByCodec.merge(codec, batches, Long::sum));
    producers.addAll(other.producers);
    other.counts.forEach(this::add);
    records += other.records;
    tombstones += other.tombstones;
    keyBytes += other.keyBytes;
  }

  /** The lowest and the highest that a batch covers. */
  public LongSummaryStatistics offsets() {
    return offsets;
  }

  public LongSummaryStatistics timestamps() {
    return timestamps;
  }

  /** As stored. */
  public LongSummaryStatistics batchBytes() {
    return batchBytes;
  }

  /** Uncompressed, as {@link #keyBytes}. */
  public LongSummaryStatistics valueBytes() {
    return valueBytes;
  }

  /** By record, uncompressed, and with the lengths of their keys and values. */
  public LongSummaryStatistics headerBytes() {
    return headerBytes;
  }

  public long keyBytes() {
    return keyBytes;
  }

  public SortedMap<String, Long> batchesByCodec() {
    return Collections.unmodifiableSortedMap(batchesByCodec);
  }

  public int producers() {
    return producers.size();
  }

  /** With tombstones, without control records. */
  public long records() {
    return records;
  }

  public long tombstones() {
    return tombstones;
  }

  public long of(Count what) {
    return counts.getOrDefault(what, 0L);
  }
}
