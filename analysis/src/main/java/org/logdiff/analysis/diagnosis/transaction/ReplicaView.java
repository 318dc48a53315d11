package org.logdiff.analysis.diagnosis.transaction;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.index.AbortedTxn;

/**
 * What consumers get from one replica as if its broker led alone, from its log and its own
 * transaction indexes (docs/internals/semantics.md, 4). Streams; the state kept is one entry for
 * each producer with an open transaction and for each aborted transaction. Indexes that were not
 * copied are taken as recovery would build them from the markers.
 *
 * <p>Where log and indexes agree, the way in which a consumer cuts the log into fetches makes no
 * difference. Where they do not, it does: what a consumer knows of aborted transactions ends with a
 * fetch. The view is that of a consumer with default settings that reads from the beginning: a
 * fetch ends with the segment, or after {@value #FETCH_BYTES} bytes.
 */
public final class ReplicaView {
  /** {@code max.partition.fetch.bytes}, its default. */
  static final int FETCH_BYTES = 1 << 20;

  private final Replica replica;
  private final Map<Long, Long> openTransactions;
  private final List<AbortedTxn> ofMarkers;
  private final long lastStableOffset;
  private final Optional<StableOffset.Place> stable;
  private final int fetchBytes;
  private final LongConsumer bytesRead;

  private ReplicaView(
      Replica replica,
      OpenTransactions open,
      List<AbortedTxn> ofMarkers,
      int fetchBytes,
      LongConsumer bytesRead)
      throws IOException {
    this.replica = replica;
    this.ofMarkers = ofMarkers;
    this.fetchBytes = fetchBytes;
    this.bytesRead = bytesRead;
    openTransactions = Map.copyOf(open.firstOffsets());
    OptionalLong oldest = open.oldest();
    stable =
        oldest.isPresent() ? StableOffset.place(replica, oldest.getAsLong()) : Optional.empty();
    lastStableOffset = stable.map(StableOffset.Place::offset).orElse(highWatermark());
  }

  /**
   * Replays the producers of a replica's whole log.
   *
   * @param bytesRead told of bytes that were read, here and in {@link #walk}
   * @throws IOException if the medium fails
   */
  public static ReplicaView of(Replica replica, LongConsumer bytesRead) throws IOException {
    return of(replica, FETCH_BYTES, bytesRead);
  }

  static ReplicaView of(Replica replica, int fetchBytes, LongConsumer bytesRead)
      throws IOException {
    OpenTransactions open = new OpenTransactions(replica);
    boolean hasIndexes = replica.inventory().knows(EvidenceKind.TRANSACTION_INDEXES);
    List<AbortedTxn> ofMarkers = new ArrayList<>();
    SegmentCursor batch = new SegmentCursor();
    MarkerReader markers = new MarkerReader();
    for (Segment segment : replica.segments()) {
      batch.open(segment.log(), segment.baseOffset());
      for (SpanKind kind = batch.next(); kind != null; kind = batch.next()) {
        if (kind == SpanKind.BATCH) {
          ProducerEvent.Kind what = ProducerEvents.kindOf(batch, markers);
          OptionalLong aborted =
              !hasIndexes && what == ProducerEvent.Kind.ABORT
                  ? open.firstOffsetOf(batch.producerId())
                  : OptionalLong.empty();
          open.add(batch, what);
          if (aborted.isPresent()) {
            ofMarkers.add(
                new AbortedTxn(
                    (short) 0,
                    batch.producerId(),
                    aborted.getAsLong(),
                    batch.baseOffset(),
                    open.oldest().orElse(batch.nextOffset())));
          }
        }
      }
      bytesRead.accept(segment.sizeBytes());
    }
    return new ReplicaView(replica, open, ofMarkers, fetchBytes, bytesRead);
  }

  /** The end of the log: if a broker leads alone, everything it has is replicated. */
  public long highWatermark() {
    return replica.logEndOffset();
  }

  /**
   * Where the oldest open transaction makes {@code read_committed} stop, or the high watermark. It
   * may lie below the log start, see {@link StableOffset}.
   */
  public long lastStableOffset() {
    return lastStableOffset;
  }

  /**
   * The transactions that are open at the end of the log: first offset of each, by producer id. It
   * lies below the log start for what only a producer snapshot knows.
   */
  public Map<Long, Long> openTransactions() {
    return openTransactions;
  }

  /**
   * The last stable offset if a producer's open transaction had ended.
   *
   * @throws IOException if the medium fails
   */
  public long lastStableOffsetWithout(long producerId) throws IOException {
    OptionalLong oldest =
        openTransactions.entrySet().stream()
            .filter(transaction -> transaction.getKey() != producerId)
            .mapToLong(Map.Entry::getValue)
            .min();
    return oldest.isPresent()
        ? StableOffset.heldFrom(replica, oldest.getAsLong())
        : highWatermark();
  }

  /** Told each span of the log; the cursor stands on it only meanwhile. */
  public interface SpanVisitor {
    /** An intact batch. */
    void batch(SegmentCursor batch, ProducerEvent.Kind kind, BatchSight sight) throws IOException;

    /** Anything else than a batch or preallocated space. */
    void trouble(SegmentCursor span, SpanKind kind);

    /**
     * Told once, if consumers cannot go on because of trouble.
     *
     * @param offset that they ask for in vain
     */
    void stop(long offset);
  }

  /**
   * Tells all of the log from its first byte on, with what consumers get of each batch. Records are
   * not decoded.
   *
   * @throws IOException if the medium fails
   */
  public void walk(SpanVisitor visitor) throws IOException {
    new Walk(visitor).run();
  }

  /** Works out, in one pass, what consumers of each isolation level would read. */
  private final class Walk {
    private final CommittedFetches fetches =
        new CommittedFetches(replica, ofMarkers, stable, fetchBytes);
    private final SpanVisitor visitor;
    private final SegmentCursor span = new SegmentCursor();
    private final MarkerReader markers = new MarkerReader();
    private long nextOffset = replica.logStartOffset();
    private boolean isStopped;

    Walk(SpanVisitor visitor) {
      this.visitor = visitor;
    }

    void run() throws IOException {
      for (int s = 0; s < replica.segments().size(); s++) {
        Segment segment = replica.segments().get(s);
        span.open(segment.log(), segment.baseOffset());
        for (SpanKind kind = span.next(); kind != null; kind = span.next()) {
          if (kind == SpanKind.BATCH) {
            ProducerEvent.Kind what = ProducerEvents.kindOf(span, markers);
            visitor.batch(span, what, sight(s, what));
          } else if (kind != SpanKind.PREALLOCATED) {
            visitor.trouble(span, kind);
            if (!isStopped && s >= replica.segmentOf(replica.logStartOffset())) {
              isStopped = true;
              visitor.stop(nextOffset);
            }
          }
        }
        bytesRead.accept(segment.sizeBytes());
      }
    }

    private BatchSight sight(int segment, ProducerEvent.Kind what) throws IOException {
      if (span.lastOffset() < replica.logStartOffset()) {
        return BatchSight.BELOW_LOG_START;
      }
      if (isStopped) {
        return BatchSight.BEHIND_DAMAGE;
      }
      long asked = nextOffset;
      nextOffset = span.nextOffset();
      if (span.baseOffset() >= lastStableOffset) {
        return BatchSight.BEYOND_STABLE;
      }
      return fetches.drops(segment, span, what, asked) ? BatchSight.DROPPED : BatchSight.SERVED;
    }
  }
}
