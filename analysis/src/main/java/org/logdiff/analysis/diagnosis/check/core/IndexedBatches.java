package org.logdiff.analysis.diagnosis.check.core;

import java.util.Arrays;
import java.util.function.IntFunction;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.format.batch.HeaderFields;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The batches of one chunk of a comparison that an offset index or a time index names, and the last
 * batch of each segment. The checks of the indexes need no others. One thread fills it.
 */
public final class IndexedBatches {
  private static final int FIELDS = 4;

  /** 8 MiB for each replica. With Kafka's default settings, a chunk needs a sixteenth of that. */
  private static final int MOST_FIELDS = FIELDS << 18;

  private final Trail[] trails;

  IndexedBatches(int replicas, IntFunction<IntFunction<ComparedSegment>> segmentsOf) {
    trails = new Trail[replicas];
    Arrays.setAll(trails, r -> new Trail(segmentsOf.apply(r)));
  }

  /** The batch that a replica's cursor stands on. */
  public void add(ReplicaCursor cursor) {
    Trail trail = trails[cursor.number()];
    SegmentCursor batch = cursor.span();
    if (trail.segment == null || trail.segment.number() != cursor.segmentNumber()) {
      trail.enter(cursor.segmentNumber());
    }
    trail.add(batch.position(), batch.baseOffset(), batch.lastOffset(), batch.maxTimestamp());
  }

  /**
   * The batches after the one that was added last, which are the same on all replicas.
   *
   * @param last of the first replica; its array still has them all
   */
  public void addUpTo(SegmentCursor last) {
    byte[] bytes = last.array();
    int at = last.at() - (int) (last.position() - trails[0].position);
    while (at < last.at()) {
      long wantedAt = last.at();
      long wantedOffset = Long.MAX_VALUE;
      for (Trail trail : trails) {
        wantedAt = at + Math.min(wantedAt - at, trail.wantedPosition - trail.position);
        wantedOffset = Math.min(wantedOffset, trail.wantedOffset);
      }
      int from = at;
      long timestamp = Long.MIN_VALUE;
      do {
        at += (int) HeaderFields.sizeBytes(bytes, at);
        timestamp = Math.max(timestamp, HeaderFields.maxTimestamp(bytes, at));
      } while (at < wantedAt && HeaderFields.lastOffset(bytes, at) < wantedOffset);
      for (Trail trail : trails) {
        trail.add(
            trail.position + at - from,
            HeaderFields.baseOffset(bytes, at),
            HeaderFields.lastOffset(bytes, at),
            timestamp);
      }
    }
  }

  /** Passes the batches of a replica to their segments, in the order of the log. */
  void tell(int replica, IntFunction<ComparedSegment> reach) {
    Trail trail = trails[replica];
    trail.keepLatest();
    long[] kept = trail.kept;
    for (int i = 0; i < trail.size; i += FIELDS) {
      reach
          .apply((int) (kept[i] >>> Integer.SIZE))
          .take(Integer.toUnsignedLong((int) kept[i]), kept[i + 1], kept[i + 2], kept[i + 3]);
    }
  }

  /** The batches of one replica. */
  private static final class Trail {
    private final IntFunction<ComparedSegment> segments;
    private long[] kept = new long[FIELDS * 4];
    private int size;

    private ComparedSegment segment;
    private int offsetEntry;
    private int timeEntry;
    private long wantedPosition;
    private long wantedOffset;

    private boolean isLatestKept = true;
    private long position;
    private long baseOffset;
    private long lastOffset;
    private long largestTimestamp = Long.MIN_VALUE;

    Trail(IntFunction<ComparedSegment> segments) {
      this.segments = segments;
    }

    void enter(int number) {
      keepLatest();
      segment = segments.apply(number);
      offsetEntry = 0;
      timeEntry = 0;
      wantedPosition = 0;
    }

    void add(long batchPosition, long base, long last, long timestamp) {
      position = batchPosition;
      baseOffset = base;
      lastOffset = last;
      largestTimestamp = Math.max(largestTimestamp, timestamp);
      isLatestKept = false;
      if (batchPosition >= wantedPosition || last >= wantedOffset) {
        keepLatest();
        while (wantedPosition <= batchPosition) {
          wantedPosition = segment.positionOfEntry(offsetEntry++);
        }
        while ((wantedOffset = segment.offsetOfTimeEntry(timeEntry)) <= last) {
          timeEntry++;
        }
      }
    }

    void keepLatest() {
      if (isLatestKept) {
        return;
      }
      isLatestKept = true;
      if (size == MOST_FIELDS || position > Integer.MAX_VALUE) {
        segment.suspect();
        return;
      }
      kept = size < kept.length ? kept : Arrays.copyOf(kept, 2 * size);
      kept[size++] = (long) segment.number() << Integer.SIZE | position;
      kept[size++] = baseOffset;
      kept[size++] = lastOffset;
      kept[size++] = largestTimestamp;
      largestTimestamp = Long.MIN_VALUE;
    }
  }
}
