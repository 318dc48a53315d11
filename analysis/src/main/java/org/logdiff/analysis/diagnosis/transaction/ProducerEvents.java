package org.logdiff.analysis.diagnosis.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.SegmentCursor;

/** Collects the transactional and control batches of one chunk. */
public final class ProducerEvents {
  /** So many of the latest events at least wait for one that belongs before them. */
  private static final int WAITING = 512;

  /** Packed by the thread that walks: as objects they would outlive collections of the heap. */
  private final EventTable settled;

  /** The latest, by offset; the same batch on several replicas is one event. */
  private final List<ProducerEvent> events = new ArrayList<>();

  /** Made for the first marker. */
  private MarkerReader markers;

  /**
   * @param settled empty
   */
  public ProducerEvents(EventTable settled) {
    this.settled = settled;
  }

  /** Takes a batch if transactions are concerned by it. */
  public void add(int mask, ReplicaCursor cursor) {
    SegmentCursor batch = cursor.span();
    if (batch.isControl()) {
      markers = markers == null ? new MarkerReader() : markers;
      add(eventOf(batch, mask, markers.of(batch)));
    } else if (batch.isTransactional()) {
      add(eventOf(batch, mask, Optional.empty()));
    }
  }

  /** Each replica's batches come by offset, and replicas keep pace: its place is near the end. */
  private void add(ProducerEvent event) {
    int place = events.size();
    while (place > 0 && compare(events.get(place - 1), event) > 0) {
      place--;
    }
    for (int i = place - 1; i >= 0 && compare(events.get(i), event) == 0; i--) {
      ProducerEvent known = events.get(i);
      if (known.isSameBatchAs(event)) {
        events.set(i, known.withMask(known.mask() | event.mask()));
        return;
      }
    }
    if (place == events.size()) {
      events.add(event);
    } else {
      events.add(place, event);
    }
    if (events.size() == 2 * WAITING) {
      settle(WAITING);
    }
  }

  private void settle(int count) {
    for (int i = 0; i < count; i++) {
      settled.add(events.get(i));
    }
    events.subList(0, count).clear();
  }

  private static int compare(ProducerEvent a, ProducerEvent b) {
    if (a.firstOffset() != b.firstOffset()) {
      return Long.compare(a.firstOffset(), b.firstOffset());
    }
    return a.lastOffset() != b.lastOffset()
        ? Long.compare(a.lastOffset(), b.lastOffset())
        : a.kind().compareTo(b.kind());
  }

  /** What a batch is, which the replicas of a mask have. */
  public static ProducerEvent eventOf(SegmentCursor batch, int mask) {
    return eventOf(batch, mask, marker(batch));
  }

  /** The same for a caller that reads many markers of one replica. */
  public static ProducerEvent eventOf(SegmentCursor batch, MarkerReader markers) {
    return eventOf(batch, 1, batch.isControl() ? markers.of(batch) : Optional.empty());
  }

  private static ProducerEvent eventOf(
      SegmentCursor batch, int mask, Optional<ControlRecord> marker) {
    return new ProducerEvent(
        mask,
        kind(batch, marker),
        batch.producerId(),
        batch.producerEpoch(),
        batch.baseOffset(),
        batch.lastOffset(),
        batch.maxTimestamp(),
        marker.isEmpty() ? -1 : marker.get().coordinatorEpoch().orElse(-1),
        batch.recordsCount());
  }

  /** What a batch is for the producer's state; data, too, if it is not transactional. */
  public static ProducerEvent.Kind kindOf(SegmentCursor batch) {
    return kind(batch, marker(batch));
  }

  /** The same for a caller that reads many markers. */
  public static ProducerEvent.Kind kindOf(SegmentCursor batch, MarkerReader markers) {
    return batch.isControl() ? kind(batch, markers.of(batch)) : ProducerEvent.Kind.DATA;
  }

  /** Epoch of the coordinator that wrote a marker; empty for other batches. */
  public static Optional<Integer> coordinatorEpochOf(SegmentCursor batch, MarkerReader markers) {
    return batch.isControl()
        ? markers.of(batch).flatMap(ControlRecord::coordinatorEpoch)
        : Optional.empty();
  }

  private static ProducerEvent.Kind kind(SegmentCursor batch, Optional<ControlRecord> marker) {
    return kindOf(batch.isControl(), batch.recordsCount() == 0, marker);
  }

  /**
   * What a batch means for its producer's transaction. Every replay of transactions asks here.
   *
   * @param marker the record of a control batch; empty if the record cannot be read
   */
  public static ProducerEvent.Kind kindOf(
      boolean isControl, boolean isEmpty, Optional<ControlRecord> marker) {
    if (!isControl) {
      return ProducerEvent.Kind.DATA;
    }
    if (isEmpty) {
      return ProducerEvent.Kind.GRAVESTONE;
    }
    if (marker.isEmpty() || !marker.get().type().isEndTransaction()) {
      return ProducerEvent.Kind.OTHER_CONTROL;
    }
    return marker.get().type().commitsTransaction()
        ? ProducerEvent.Kind.COMMIT
        : ProducerEvent.Kind.ABORT;
  }

  /** Empty for other batches. */
  private static Optional<ControlRecord> marker(SegmentCursor batch) {
    return batch.isControl() ? new MarkerReader().of(batch) : Optional.empty();
  }

  /** All events; by offset, unless damage has moved one far. */
  public EventTable all() {
    settle(events.size());
    return settled;
  }

  /** Number of the first of some events, sorted by offset, that starts above one. */
  public static int firstAbove(List<ProducerEvent> events, long offset) {
    return firstAbove(events.size(), index -> events.get(index).firstOffset(), offset);
  }

  /** The same for events whose first offsets can be read without making each event. */
  static int firstAbove(int count, IntToLongFunction firstOffsets, long offset) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (firstOffsets.applyAsLong(middle) <= offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
