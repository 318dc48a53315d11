package org.logdiff.live;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.index.AbortedTxn;

/** A replica in memory that answers as a broker's does ({@code UnifiedLog.read}, Kafka 4.2.1). */
final class ModelReplica {
  /** By last offset. */
  final NavigableMap<Long, byte[]> batches = new TreeMap<>();

  final NavigableMap<Integer, Long> epochs = new TreeMap<>();
  final List<AbortedTxn> aborted = new ArrayList<>();
  final List<FetchedReplica.Producer> producers = new ArrayList<>();
  int leaderEpoch;
  long logStartOffset;
  long highWatermark;
  long firstUnstableOffset = Long.MAX_VALUE;

  /**
   * A broker lists aborted transactions beyond the batches that it sends, up to a segment's end.
   */
  boolean listsToLogEnd;

  /** As if its broker were running, with all of its log committed. */
  static ModelReplica of(Replica disk, long lastStableOffset) throws IOException {
    ModelReplica replica = new ModelReplica();
    InheritedTransactions inherited = InheritedTransactions.of(disk);
    SegmentCursor cursor = new SegmentCursor();
    for (Segment segment : disk.segments()) {
      cursor.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
        if (kind == SpanKind.BATCH) {
          replica.batches.put(
              cursor.lastOffset(),
              Arrays.copyOfRange(cursor.array(), cursor.at(), cursor.at() + (int) cursor.length()));
          if (cursor.isControl() && cursor.recordsCount() > 0) {
            inherited.end(cursor.producerId(), cursor.baseOffset());
          }
        }
      }
    }
    inherited
        .producers()
        .forEach(open ->
            replica.producers.add(
                new FetchedReplica.Producer(
                    open.producerId(),
                    open.epoch(),
                    open.lastSequence(),
                    open.timestamp(),
                    open.coordinatorEpoch(),
                    open.currentTxnFirstOffset())));
    disk.leaderEpochs().entries().forEach(e -> replica.epochs.put(e.epoch(), e.startOffset()));
    replica.aborted.addAll(disk.abortedEntries());
    replica.logStartOffset = disk.logStartOffset();
    replica.highWatermark = replica.logEndOffset();
    replica.firstUnstableOffset = lastStableOffset;
    return replica;
  }

  /** Appends and commits one record; a null value makes a tombstone. */
  synchronized void write(String key, String value) {
    ByteBuffer batch =
        MemoryRecords.withRecords(
                highWatermark,
                Compression.NONE,
                leaderEpoch,
                new SimpleRecord(
                    1_700_000_000_000L + highWatermark,
                    key.getBytes(StandardCharsets.UTF_8),
                    value == null ? null : value.getBytes(StandardCharsets.UTF_8)))
            .buffer();
    byte[] bytes = new byte[batch.remaining()];
    batch.get(bytes);
    epochs.putIfAbsent(leaderEpoch, highWatermark);
    batches.put(highWatermark++, bytes);
  }

  synchronized long timestampAt(long offset) {
    return MemoryRecords.readableRecords(ByteBuffer.wrap(batches.get(offset)))
        .firstBatch()
        .maxTimestamp();
  }

  /** Drops the batches from a time on. */
  synchronized void setBackTo(long ms) {
    batches.keySet().removeIf(offset -> timestampAt(offset) >= ms);
    highWatermark = logEndOffset();
  }

  synchronized void clean(long... offsets) {
    Arrays.stream(offsets).forEach(batches::remove);
  }

  synchronized long sizeBytes() {
    return batches.values().stream().mapToLong(batch -> batch.length).sum();
  }

  synchronized long logEndOffset() {
    return batches.isEmpty() ? logStartOffset : Math.max(logStartOffset, batches.lastKey() + 1);
  }

  /** At least one batch, and the last one cut off at the limit. */
  synchronized Brokers.Records read(long offset, boolean isReadCommitted, int limitBytes)
      throws Refusal {
    if (offset < logStartOffset || offset > logEndOffset()) {
      throw new Refusal(Refusal.Kind.LOG_CHANGED, "answered OFFSET_OUT_OF_RANGE");
    }
    long stable = Math.min(firstUnstableOffset, highWatermark);
    long end = isReadCommitted ? stable : highWatermark;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    long reached = offset;
    for (var batch : batches.subMap(Math.min(offset, end), end).entrySet()) {
      int room = bytes.size() == 0 ? Integer.MAX_VALUE : limitBytes - bytes.size();
      if (room <= 0) {
        break;
      }
      bytes.write(batch.getValue(), 0, Math.min(room, batch.getValue().length));
      reached = batch.getKey() + 1;
    }
    long upperBound = listsToLogEnd ? logEndOffset() : reached;
    return new Brokers.Records(
        ByteBuffer.wrap(bytes.toByteArray()),
        logStartOffset,
        stable,
        highWatermark,
        aborted.stream()
            .filter(
                e -> isReadCommitted && e.lastOffset() >= offset && e.firstOffset() < upperBound)
            .map(e -> new Brokers.Aborted(e.producerId(), e.firstOffset()))
            .toList());
  }

  /** As {@code LeaderEpochFileCache.endOffsetFor}. */
  synchronized Optional<Brokers.EpochEnd> endOfEpoch(int epoch) {
    if (!epochs.isEmpty() && epochs.lastKey() == epoch) {
      return Optional.of(new Brokers.EpochEnd(epoch, logEndOffset()));
    }
    Integer floor = epochs.floorKey(epoch);
    return Optional.ofNullable(epochs.higherEntry(epoch))
        .map(higher -> new Brokers.EpochEnd(floor == null ? epoch : floor, higher.getValue()));
  }
}
