package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;
import java.util.function.LongConsumer;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/** Streams the batches and records of one replica, on one thread. */
public final class BatchWalk {
  /** Is shown the log in order. */
  public interface Visitor {
    /** Returns whether its records are wanted. Those of a control batch never are. */
    boolean batch(SegmentCursor batch);

    void record(SegmentCursor batch, RecordCursor record);
  }

  private BatchWalk() {}

  /**
   * Leaves out what lies below an offset or below the log start offset.
   *
   * @return false if some bytes could not be read as records
   * @throws IOException if the disk fails
   */
  public static boolean walk(Replica replica, long fromOffset, Visitor visitor) throws IOException {
    return walk(replica, fromOffset, visitor, bytes -> {});
  }

  /** The same, and tells the size of each span that it passes. */
  public static boolean walk(Replica replica, long fromOffset, Visitor visitor, LongConsumer onRead)
      throws IOException {
    long from = Math.max(fromOffset, replica.logStartOffset());
    SegmentCursor batch = new SegmentCursor();
    RecordCursor record = new RecordCursor();
    boolean isWhole = true;
    for (Segment segment :
        replica.segments().subList(replica.segmentOf(from), replica.segments().size())) {
      batch.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = batch.next(); kind != null; kind = batch.next()) {
        onRead.accept(batch.length());
        if (kind != SpanKind.BATCH) {
          isWhole &= kind == SpanKind.PREALLOCATED;
        } else if (batch.lastOffset() >= from
            && visitor.batch(batch)
            && !batch.isControl()
            && batch.recordsCount() > 0) {
          boolean isOpen = record.open(batch.array(), batch.at());
          while (isOpen && record.next()) {
            if (record.offset() >= from) {
              visitor.record(batch, record);
            }
          }
          isWhole &= record.trouble() == null;
        }
      }
    }
    return isWhole;
  }
}
