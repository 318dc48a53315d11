package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.EnumSet;
import java.util.Set;
import org.logdiff.format.batch.SegmentCursor;

/** What a {@link TransactionPass} has seen so far of a transaction whose marker has not come. */
final class RunningTransaction {
  final long producerId;

  final long stableOffset;
  final long recordsBefore;
  final long deliveredUpTo;
  final Set<OpenData.Sign> signs = EnumSet.noneOf(OpenData.Sign.class);
  final long firstOffset;
  long lastOffset;
  short firstEpoch;
  short epoch;
  long records;
  long firstRecordOffset = Long.MAX_VALUE;
  boolean hasData;

  /** Whether a producer snapshot shows it open. */
  boolean isInSnapshot;

  /** The number of gaps in the log before it; -1 if its first batch is gone. */
  long gapsBefore = -1;

  private long firstMs = -1;
  private long markerBeforeFirstMs = -1;
  private long markerAfterFirstMs = -1;
  private long lastMs = -1;
  private long markerBeforeLastMs = -1;
  private long markerAfterLastMs = -1;
  private boolean awaitsMarker;

  RunningTransaction(
      long producerId,
      short epoch,
      long firstOffset,
      long stableOffset,
      long recordsBefore,
      long deliveredUpTo) {
    this.producerId = producerId;
    this.firstEpoch = epoch;
    this.epoch = epoch;
    this.firstOffset = firstOffset;
    this.lastOffset = firstOffset;
    this.stableOffset = stableOffset;
    this.recordsBefore = recordsBefore;
    this.deliveredUpTo = deliveredUpTo;
  }

  void begins(SegmentCursor batch, long markerBeforeMs, long gaps) {
    firstMs = TransactionPass.firstTimestampMs(batch.header());
    markerBeforeFirstMs = markerBeforeMs;
    markerAfterFirstMs = -1;
    gapsBefore = gaps;
  }

  /**
   * @return whether it has to be told of the next time by a broker's clock, and was not waiting for
   *     one yet
   */
  boolean written(long offset, long timestampMs, long markerBeforeMs) {
    lastOffset = Math.max(lastOffset, offset);
    lastMs = timestampMs;
    markerBeforeLastMs = markerBeforeMs;
    markerAfterLastMs = -1;
    boolean isNew = !awaitsMarker;
    awaitsMarker = true;
    return isNew;
  }

  /** The first time that a broker has put into the log at or after its latest batch. */
  void brokerTimeFollows(long ms) {
    brokerTimeFollowsFirst(ms);
    markerAfterLastMs = ms;
    awaitsMarker = false;
  }

  /** The same for a time that is only known to follow its first batch. */
  void brokerTimeFollowsFirst(long ms) {
    markerAfterFirstMs = markerAfterFirstMs < 0 ? ms : markerAfterFirstMs;
  }

  /** Of its first batch that is left; without one, of the last batch that the snapshot knows. */
  WriteTime first() {
    return hasData ? new WriteTime(firstMs, markerBeforeFirstMs, markerAfterFirstMs) : last();
  }

  WriteTime last() {
    return new WriteTime(lastMs, markerBeforeLastMs, markerAfterLastMs);
  }
}
