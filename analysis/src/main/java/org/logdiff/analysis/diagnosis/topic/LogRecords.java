package org.logdiff.analysis.diagnosis.topic;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/** Streams an opened replica's records and transaction markers, as a coordinator reads them. */
public final class LogRecords {
  /** Is shown them, oldest first. */
  public interface Visitor {
    /** One with a key. */
    void record(SegmentCursor batch, RecordCursor record);

    default void marker(long producerId, boolean isCommit) {}

    /** Whether it has seen enough. */
    default boolean isDone() {
      return false;
    }
  }

  private LogRecords() {}

  /**
   * @param until exclusive
   * @return whether all could be read; the comparison has told of what could not
   */
  public static boolean read(Replica replica, long from, long until, Visitor visitor)
      throws IOException {
    SegmentCursor batch = new SegmentCursor();
    RecordCursor record = new RecordCursor();
    boolean isWhole = true;
    List<Segment> segments = replica.segments();
    for (int s = replica.segmentOf(from); from < until && s < segments.size(); s++) {
      batch.open(segments.get(s).log(), segments.get(s).baseOffset());
      for (SpanKind kind = batch.next(); kind != null; kind = batch.next()) {
        if (kind != SpanKind.BATCH) {
          isWhole &= kind == SpanKind.PREALLOCATED;
        } else if (batch.baseOffset() >= until || visitor.isDone()) {
          return isWhole;
        } else if (batch.nextOffset() > from && batch.isControl()) {
          ProducerEvent.Kind marker = ProducerEvents.kindOf(batch);
          if (marker == ProducerEvent.Kind.COMMIT || marker == ProducerEvent.Kind.ABORT) {
            visitor.marker(batch.producerId(), marker == ProducerEvent.Kind.COMMIT);
          }
        } else if (batch.nextOffset() > from && batch.recordsCount() > 0) {
          boolean isOpen = record.open(batch.array(), batch.at());
          while (isOpen && record.next()) {
            if (record.hasKey() && from <= record.offset() && record.offset() < until) {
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
