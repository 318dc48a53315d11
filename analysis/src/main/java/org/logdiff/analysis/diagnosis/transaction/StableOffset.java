package org.logdiff.analysis.diagnosis.transaction;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * The last stable offset of one replica, as its broker would compute it if it led alone: the first
 * offset of the oldest transaction that is open in its log; without one, its log end. Any data
 * batch opens, even an empty one; any full end marker closes what its producer has open; an empty
 * control batch changes nothing. Batches below the log start are not replayed; of a transaction
 * that began there, or whose data is compacted away, a broker knows by a producer snapshot above
 * the log start. It counts from the batch that a read at the log start begins with, which may
 * itself begin below it. Source: {@code ProducerStateManager}, {@code ProducerAppendInfo} and
 * {@code UnifiedLog.maybeIncrementFirstUnstableOffset}, Kafka 4.4.0.
 *
 * <p>If the data of the open transaction is gone, the result is the base offset of the first batch
 * that a read returns at the transaction's first offset, or at the log start if that is higher. So
 * it can be below the log start, or above it in a gap.
 */
public final class StableOffset {
  private StableOffset() {}

  /**
   * @param replica its number among the events
   * @throws IOException if the medium fails
   */
  public static long of(int replica, EventsByProducer events, Replica opened) throws IOException {
    OptionalLong first =
        firstOpen(replica, events, opened.logStartOffset(), InheritedTransactions.of(opened));
    return first.isEmpty() ? opened.logEndOffset() : heldFrom(opened, first.getAsLong());
  }

  /** The last stable offset if the oldest open transaction begins at an offset. */
  public static long heldFrom(Replica replica, long firstOpenOffset) throws IOException {
    return place(replica, firstOpenOffset).map(Place::offset).orElse(replica.logEndOffset());
  }

  /**
   * Whether a replica's cleaner has gone beyond where a transaction that is open from an offset on
   * would have stopped it. Then the transaction had ended there (the open-transaction law).
   *
   * @throws IOException if the medium fails
   */
  public static boolean isPassedByCleaner(Replica replica, long firstOpenOffset)
      throws IOException {
    long cleanedTo = replica.cleanedTo().orElse(0);
    return !Copying.mayExplainCleanerOffset(replica)
        && cleanedTo > Math.max(firstOpenOffset, replica.logStartOffset())
        && cleanedTo <= replica.logEndOffset()
        && place(replica, firstOpenOffset).filter(stop -> stop.offset() < cleanedTo).isPresent();
  }

  /**
   * The first offset of the oldest transaction that is open; empty without one.
   *
   * @param inherited is used up
   */
  static OptionalLong firstOpen(
      int replica, EventsByProducer events, long logStartOffset, InheritedTransactions inherited) {
    OpenTransactions open = new OpenTransactions(logStartOffset, inherited);
    events.forEachFromLastEnd(replica, open::add);
    return open.oldest();
  }

  /**
   * A batch at which a log stops being stable.
   *
   * @param offset its base offset
   * @param segment number of the segment
   * @param position in that segment's file
   */
  record Place(long offset, int segment, long position) {}

  /**
   * Where a log stops being stable if a transaction is open from an offset on: the first batch that
   * ends at or above it and at or above the log start. Empty if there is none.
   */
  static Optional<Place> place(Replica replica, long firstOpenOffset) throws IOException {
    long offset = Math.max(firstOpenOffset, replica.logStartOffset());
    SegmentCursor batch = new SegmentCursor();
    for (int s = replica.segmentOf(offset); s < replica.segments().size(); s++) {
      Segment segment = replica.segments().get(s);
      batch.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = batch.next(); kind != null; kind = batch.next()) {
        if (kind == SpanKind.BATCH && batch.lastOffset() >= offset) {
          return Optional.of(new Place(batch.baseOffset(), s, batch.position()));
        }
      }
    }
    return Optional.empty();
  }
}
