package org.logdiff.analysis.transaction.sibling;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.ProducerEvents;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/** Finds the traces of one producer in the segments of one replica. */
final class TraceWalk {
  private final EvidenceView view;
  private final TopicPartition partition;
  private final String broker;
  private final long producerId;
  private final Consumer<Trace> sink;
  private final List<Trace.Data> open = new ArrayList<>();
  private long nextOffset = -1;
  private boolean isAdjacent;
  private boolean isWhole = true;

  TraceWalk(
      EvidenceView view,
      TopicPartition partition,
      String broker,
      long producerId,
      Consumer<Trace> sink) {
    this.view = view;
    this.partition = partition;
    this.broker = broker;
    this.producerId = producerId;
    this.sink = sink;
  }

  boolean awaitsMarker() {
    return !open.isEmpty();
  }

  /** Whether all that it was given could be read. */
  boolean isWhole() {
    return isWhole;
  }

  void read(SegmentFiles segment, SegmentCursor cursor) throws IOException {
    Optional<ReadOnlyFile> log = segment.log().open(view);
    if (log.isEmpty()) {
      isWhole = false;
      return;
    }
    try (ReadOnlyFile file = log.get()) {
      cursor.open(file, segment.baseOffset());
      for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
        if (kind == SpanKind.BATCH) {
          take(cursor);
        } else {
          isWhole &= kind == SpanKind.PREALLOCATED;
        }
      }
    }
  }

  void finish() {
    end(null);
  }

  private void take(SegmentCursor batch) {
    isAdjacent &= batch.baseOffset() == nextOffset;
    nextOffset = batch.nextOffset();
    if (batch.producerId() != producerId || !batch.isTransactional()) {
      return;
    }
    ProducerEvent.Kind kind = ProducerEvents.kindOf(batch);
    if (kind == ProducerEvent.Kind.DATA) {
      add(batch);
    } else if (kind.isEnd()) {
      end(
          new Trace.Marker(
              kind == ProducerEvent.Kind.COMMIT,
              batch.producerEpoch(),
              batch.baseOffset(),
              batch.maxTimestamp(),
              new Exhibit(
                  broker,
                  batch.file().path(),
                  batch.position(),
                  batch.length(),
                  batch.baseOffset(),
                  "the " + kind + " in " + Shown.partition(partition))));
    } else {
      isAdjacent = false;
    }
  }

  private void add(SegmentCursor batch) {
    boolean goesOn =
        isAdjacent && awaitsMarker() && open.get(open.size() - 1).epoch() == batch.producerEpoch();
    Trace.Data before = goesOn ? open.remove(open.size() - 1) : null;
    open.add(
        new Trace.Data(
            batch.producerEpoch(),
            new OffsetRange(
                goesOn ? before.offsets().first() : batch.baseOffset(), batch.lastOffset()),
            goesOn ? before.firstMs() : batch.maxTimestamp(),
            batch.maxTimestamp()));
    isAdjacent = true;
  }

  private void end(Trace.Marker marker) {
    if (open.isEmpty() && marker != null) {
      sink.accept(new Trace(partition, broker, null, marker, false));
    }
    for (int i = 0; i < open.size(); i++) {
      sink.accept(
          new Trace(
              partition,
              broker,
              open.get(i),
              marker,
              marker != null && isAdjacent && i == open.size() - 1));
    }
    open.clear();
  }
}
