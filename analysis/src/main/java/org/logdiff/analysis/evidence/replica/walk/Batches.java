package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * Reads the intact batches of one replica from an offset on, and skips damage. It is for callers
 * that need not know where the damage is.
 */
public final class Batches {
  private final Replica replica;
  private final long fromOffset;
  private final SegmentCursor cursor = new SegmentCursor();
  private int segment;

  /**
   * @throws IOException if the medium fails
   */
  public Batches(Replica replica, long fromOffset) throws IOException {
    this.replica = replica;
    this.fromOffset = fromOffset;
    segment = replica.segmentOf(fromOffset);
    open(
        new BatchLocator()
            .firstEndingAtOrAbove(replica, fromOffset)
            .filter(batch -> batch.segment().equals(replica.segments().get(segment)))
            .map(BatchLocator.Located::position)
            .orElse(0L));
  }

  /**
   * A cursor that stands on the next batch until this is called again; null after the last.
   *
   * @throws IOException if the medium fails
   */
  public SegmentCursor next() throws IOException {
    while (segment < replica.segments().size()) {
      SpanKind kind = cursor.next();
      if (kind == SpanKind.BATCH && cursor.lastOffset() >= fromOffset) {
        return cursor;
      }
      if (kind == null && ++segment < replica.segments().size()) {
        open(0);
      }
    }
    return null;
  }

  private void open(long position) {
    Segment at = replica.segments().get(segment);
    cursor.open(at.log(), at.baseOffset(), position, at.sizeBytes(), at.baseOffset());
  }
}
