package org.logdiff.analysis.command.export;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * Batches of one transaction between which no marker can be lost, and what lies between the last of
 * them and the producer's next batch.
 */
final class TransactionRun {
  static final long NO_NEXT = Long.MAX_VALUE;

  final long producerId;
  final long firstOffset;
  final long firstTimestampMs;
  long lastOffset;
  long lastTimestampMs;
  short epoch;
  int lastSequence;

  /** Whether it or a run before it has a record that consumers can get. */
  boolean hasRecords;

  /** Holes behind it that may have held its marker. */
  final List<Hole> holes = new ArrayList<>(0);

  /** The first offsets behind it that compaction can have removed; null without any. */
  OffsetRange gap;

  /** Offsets behind it without a batch. */
  long absentOffsets;

  /** A producer snapshot has it open at this offset. */
  long openAtOffset;

  /** Whether a producer snapshot, or the end of its topic, says that it has ended. */
  boolean hasEnded;

  long nextOffset = NO_NEXT;
  short nextEpoch;
  int nextSequence;

  /** What the next batch says if it is a marker; else null. */
  LogOutcome nextMarker;

  TransactionRun(RecordBatchHeader first) {
    producerId = first.producerId();
    firstOffset = first.baseOffset();
    firstTimestampMs = first.maxTimestamp();
  }

  void add(RecordBatchHeader batch, long logStartOffset) {
    lastOffset = batch.lastOffset();
    lastTimestampMs = batch.maxTimestamp();
    epoch = batch.producerEpoch();
    lastSequence = batch.lastSequence();
    hasRecords |= !batch.isEmpty() && lastOffset >= logStartOffset;
    holes.clear();
    gap = null;
    absentOffsets = 0;
    hasEnded = false;
  }

  void isFollowedBy(RecordBatchHeader batch, LogOutcome marker) {
    nextOffset = batch.baseOffset();
    nextEpoch = batch.producerEpoch();
    nextSequence = batch.baseSequence();
    nextMarker = marker;
  }

  boolean hasNext() {
    return nextOffset != NO_NEXT;
  }
}
