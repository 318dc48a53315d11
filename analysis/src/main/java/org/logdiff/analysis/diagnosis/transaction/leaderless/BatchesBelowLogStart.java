package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * Reads the batches below the log start offset, at which a comparison begins. DeleteRecords leaves
 * them in their segment. A batch counts if any replica has it.
 */
final class BatchesBelowLogStart {
  private final List<Replica> replicas;
  private final List<ReplicaRange> ranges;
  private final long untilOffset;
  private final OffsetRanges gaps = OffsetRanges.coveringAll(1 << 20);

  /** The intact batches of one replica below an offset. */
  private static final class Reader {
    final SegmentCursor batch = new SegmentCursor();
    private final Iterator<Segment> segments;
    private final long untilOffset;
    private boolean isInSegment;

    Reader(Replica replica, long untilOffset) {
      segments = replica.segments().iterator();
      this.untilOffset = untilOffset;
    }

    boolean next() throws IOException {
      while (isInSegment || segments.hasNext()) {
        if (!isInSegment) {
          Segment segment = segments.next();
          batch.open(segment.log(), segment.baseOffset());
        }
        SpanKind kind = batch.next();
        isInSegment = kind != null;
        if (kind == SpanKind.BATCH) {
          return batch.baseOffset() < untilOffset;
        }
      }
      return false;
    }
  }

  /**
   * @param untilOffset 0 to read nothing
   */
  BatchesBelowLogStart(List<Replica> replicas, List<ReplicaRange> ranges, long untilOffset) {
    this.replicas = replicas;
    this.ranges = ranges;
    this.untilOffset = untilOffset;
  }

  static boolean areIn(Replica replica) {
    return !replica.segments().isEmpty()
        && replica.segments().get(0).baseOffset() < replica.logStartOffset();
  }

  /** Gives the batches and their leader epochs to a scan, in order. */
  void addTo(InterruptionScan scan) throws IOException {
    PriorityQueue<Reader> readers =
        new PriorityQueue<>(Comparator.comparingLong(each -> each.batch.baseOffset()));
    for (int r = 0; r < replicas.size() && untilOffset > 0; r++) {
      Reader reader = new Reader(replicas.get(r), Math.min(untilOffset, ranges.get(r).end()));
      if (reader.next()) {
        readers.add(reader);
      }
    }
    MarkerReader markers = new MarkerReader();
    long nextOffset = 0;
    while (!readers.isEmpty()) {
      Reader reader = readers.remove();
      SegmentCursor batch = reader.batch;
      if (batch.baseOffset() >= nextOffset) {
        addGap(nextOffset, batch.baseOffset());
        nextOffset = batch.nextOffset();
        scan.leaderEpoch(batch.baseOffset(), batch.partitionLeaderEpoch());
        if (batch.isTransactional() && batch.producerId() >= 0) {
          scan.batch(ProducerEvents.eventOf(batch, markers));
        }
      }
      if (reader.next()) {
        readers.add(reader);
      }
    }
    addGap(nextOffset, untilOffset);
  }

  private void addGap(long fromOffset, long nextOffset) {
    if (fromOffset < nextOffset) {
      gaps.add(fromOffset, nextOffset - 1);
    }
  }

  /** The gaps among the batches that were read so far, and above them those of the comparison. */
  InterruptionScan.Offsets gapsBelow(InterruptionScan.Offsets compared) {
    return (after, before) ->
        after + 1 < before
            && (gaps.intersects(after + 1, before - 1)
                || compared.areBetween(Math.max(after, untilOffset - 1), before));
  }
}
