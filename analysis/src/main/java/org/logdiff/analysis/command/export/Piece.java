package org.logdiff.analysis.command.export;

import java.io.IOException;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/** What comes next in a log, by offsets. */
public sealed interface Piece permits IntactBatch, Hole {

  long firstOffset();

  /** Inclusive; below the first if it has no offset. */
  long lastOffset();

  /** Gives the pieces of a log in order. Each is valid until the next is asked for. */
  interface Source {
    /** Null at the end. */
    Piece next() throws IOException;

    /** The same pieces; the offsets of those that are lost are added to some ranges. */
    default Source notingLosses(OffsetRanges lost) {
      return () -> {
        Piece piece = next();
        if (piece instanceof Hole hole && hole.isLoss()) {
          lost.add(hole.firstOffset(), hole.isEndKnown() ? hole.lastOffset() : Long.MAX_VALUE - 1);
        }
        return piece;
      };
    }
  }
}
