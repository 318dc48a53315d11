package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.privacy.Shown;

/** Finds the traces of one producer in the segments of one replica. */
final class TraceWalk {

  private final TopicPartition partition;
  private final String broker;

  private final Consumer<Trace> sink;
  private final List<Trace.Data> open = new ArrayList<>();
  private long gapsSeen;
  private boolean isAdjacent = true;

  TraceWalk(TopicPartition partition, String broker, Consumer<Trace> sink) {

    this.partition = partition;
    this.broker = broker;

    this.sink = sink;
  }

  boolean awaitsMarker() {
    return !open.isEmpty();
  }

  void finish() {
    end(null);
  }

  /**
   * @param batch a transactional one of the producer
   * @param gaps how many gaps in the log's offsets were met so far
   */
  void take(SegmentCursor batch, long gaps) {
    isAdjacent &= gaps == gapsSeen;
    gapsSeen = gaps;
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
                  "the " + kind + " in " + Shown.partition(partition)),
              placeOf(batch)));
      isAdjacent = true;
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
            batch.maxTimestamp(),
            goesOn ? before.place() : placeOf(batch),
            batch.partitionLeaderEpoch()));
    isAdjacent = true;
  }

  private Trace.Place placeOf(SegmentCursor batch) {
    return new Trace.Place(
        batch.partitionLeaderEpoch(),
        ProducerEvents.eventOf(batch, 1).coordinatorEpoch(),
        !isAdjacent);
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
