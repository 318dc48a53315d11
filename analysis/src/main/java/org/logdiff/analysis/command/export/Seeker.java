package org.logdiff.analysis.command.export;

import java.io.IOException;
import org.logdiff.format.batch.RecordCursor;

/** Finds what a replica has at offsets that are asked for in ascending order. */
public final class Seeker {
  private final LogWalk walk;
  private final RecordCursor records = new RecordCursor();
  private Piece current;
  private boolean isAtEnd;
  private IntactBatch opened;
  private boolean isOnRecord;

  public Seeker(GivenReplica given) {
    walk = new LogWalk(given, false);
  }

  /** The first piece that reaches an offset; it may begin above it. Null if there is none. */
  public Piece reaching(long offset) throws IOException {
    while (!isAtEnd && (current == null || current.lastOffset() < offset)) {
      current = walk.skipTo(offset).next();
      isAtEnd = current == null;
    }
    return current;
  }

  /** A cursor on the record at an offset; null if there is none that can be read. */
  RecordCursor recordAt(long offset) throws IOException {
    if (!(reaching(offset) instanceof IntactBatch batch) || batch.firstOffset() > offset) {
      return null;
    }
    if (batch != opened) {
      opened = batch;
      isOnRecord = records.open(batch.array, batch.at) && records.next();
    }
    while (isOnRecord && records.offset() < offset) {
      isOnRecord = records.next();
    }
    return isOnRecord && records.offset() == offset ? records : null;
  }
}
