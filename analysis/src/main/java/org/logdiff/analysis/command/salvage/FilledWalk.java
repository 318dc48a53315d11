package org.logdiff.analysis.command.salvage;

import java.io.IOException;
import org.logdiff.analysis.command.export.Hole;
import org.logdiff.analysis.command.export.IntactBatch;
import org.logdiff.analysis.command.export.LogWalk;
import org.logdiff.analysis.command.export.OtherReplica;
import org.logdiff.analysis.command.export.Piece;
import org.logdiff.analysis.command.export.Seeker;
import org.logdiff.format.batch.RecordCursor;

/** A log in whose holes stand the batches that another replica of the same history has there. */
final class FilledWalk implements Piece.Source {
  private final Piece.Source log;
  private final OtherReplica donor;
  private final Seeker seeker;
  private final RecordCursor records = new RecordCursor();
  private Hole hole;
  private long nextOffset;
  private long lastOffset;

  FilledWalk(Piece.Source log, OtherReplica donor) {
    this.log = log;
    this.donor = donor;
    seeker = new Seeker(donor.given());
  }

  @Override
  public Piece next() throws IOException {
    if (hole != null && nextOffset <= lastOffset) {
      Piece piece = fill();
      nextOffset = piece.lastOffset() + 1;
      return piece;
    }
    Piece piece = log.next();
    hole = null;
    if (piece instanceof Hole found && found.isLoss()) {
      // Where nothing says how far the log went, it went no further than the other's, or than its
      // leader epoch did there.
      long sharedLast = donor.sharedEndOffset() - 1;
      if (sharedLast
          >= Math.max(found.firstOffset(), found.isEndKnown() ? 0 : found.lastOffset())) {
        hole = found;
        nextOffset = found.firstOffset();
        lastOffset = found.isEndKnown() ? found.lastOffset() : sharedLast;
        return next();
      }
    }
    return piece;
  }

  private Piece fill() throws IOException {
    long startOffset = donor.given().replica().logStartOffset();
    long limit = Math.min(lastOffset, donor.sharedEndOffset() - 1);
    if (nextOffset > limit) {
      return rest(hole.kind(), lastOffset);
    }
    if (nextOffset < startOffset) {
      return rest(hole.kind(), Math.min(lastOffset, startOffset - 1));
    }
    Piece there = seeker.reaching(nextOffset);
    if (there == null || there.firstOffset() > nextOffset) {
      return rest(
          donor.given().mayBeCompacted() ? Hole.Kind.COMPACTED : hole.kind(),
          there == null ? limit : Math.min(limit, there.firstOffset() - 1));
    }
    return there instanceof IntactBatch batch
            && batch.firstOffset() == nextOffset
            && batch.lastOffset() <= limit
            && (batch.header.isControl() || isReadable(batch))
        ? batch.from(donor.name())
        : rest(hole.kind(), Math.min(limit, there.lastOffset()));
  }

  private boolean isReadable(IntactBatch batch) {
    return records.isReadable(batch.array, batch.at, false)
        || !LogWalk.isDamage(batch.header, records.trouble());
  }

  private Hole rest(Hole.Kind kind, long last) {
    return hole.part(kind, nextOffset, last);
  }
}
