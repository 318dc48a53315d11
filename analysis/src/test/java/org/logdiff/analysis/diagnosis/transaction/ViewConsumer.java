package org.logdiff.analysis.diagnosis.transaction;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/** Reads the records of those batches that a {@link ReplicaView} says a consumer gets. */
public final class ViewConsumer implements ReplicaView.SpanVisitor {
  private final RecordCursor records = new RecordCursor();
  private final long logStartOffset;
  private final IsolationLevel isolation;
  private final Consumer<RecordCursor> sink;
  private SpanKind lastTrouble;
  private Stop stop;

  /** The offset that a consumer asks for in vain, and what lies there. */
  public record Stop(long offset, SpanKind kind) {}

  public ViewConsumer(Replica replica, IsolationLevel isolation, Consumer<RecordCursor> sink) {
    this.logStartOffset = replica.logStartOffset();
    this.isolation = isolation;
    this.sink = sink;
  }

  public Optional<Stop> read(ReplicaView view) throws IOException {
    view.walk(this);
    return Optional.ofNullable(stop);
  }

  @Override
  public void batch(SegmentCursor batch, ProducerEvent.Kind kind, BatchSight sight) {
    boolean isDelivered =
        switch (sight) {
          case SERVED -> true;
          case DROPPED, BEYOND_STABLE -> isolation == IsolationLevel.READ_UNCOMMITTED;
          case BELOW_LOG_START, BEHIND_DAMAGE -> false;
        };
    if (isDelivered && !batch.isControl()) {
      assertTrue(records.open(batch.array(), batch.at()));
      while (records.next()) {
        if (records.offset() >= logStartOffset) {
          sink.accept(records);
        }
      }
      assertNull(records.trouble());
    }
  }

  @Override
  public void trouble(SegmentCursor span, SpanKind kind) {
    lastTrouble = kind;
  }

  @Override
  public void stop(long offset) {
    stop = new Stop(offset, lastTrouble);
  }
}
