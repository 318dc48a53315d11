package org.logdiff.analysis.command.export;

import java.io.IOException;
import org.logdiff.analysis.evidence.replica.key.LatestOffsets;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.format.batch.RecordCursor;

/** The latest record of each key, off the heap as in {@link LatestOffsets}. */
public final class LatestRecords implements AutoCloseable {
  static final long NONE = LatestOffsets.NONE;

  private final LatestOffsets table;

  LatestRecords() {
    this(PagePool.unlimited());
  }

  /** Tables that share a pool use the pages that one of them has outgrown. */
  LatestRecords(PagePool pool) {
    table = new LatestOffsets(pool);
  }

  /** Told records that have a key. */
  public interface Visitor {
    void record(RecordCursor record) throws IOException;
  }

  /** Of the committed records of a log. */
  public static LatestRecords of(Piece.Source log, LogOutcomes outcomes, long logStartOffset)
      throws IOException {
    LatestRecords latest = new LatestRecords();
    eachCommitted(log, outcomes, logStartOffset, latest::put);
    return latest;
  }

  public static void eachCommitted(
      Piece.Source log, LogOutcomes outcomes, long logStartOffset, Visitor visitor)
      throws IOException {
    RecordCursor records = new RecordCursor();
    for (Piece piece = log.next(); piece != null; piece = log.next()) {
      if (piece instanceof IntactBatch batch
          && !batch.header.isControl()
          && outcomes.of(batch.header) == LogOutcome.COMMITTED
          && records.open(batch.array, batch.at)) {
        while (records.next()) {
          if (records.hasKey() && records.offset() >= logStartOffset) {
            visitor.record(records);
          }
        }
      }
    }
  }

  void put(RecordCursor record) {
    long packed = record.offset() << 1 | (record.hasValue() ? 1 : 0);
    table.put(record.array(), record.keyAt(), record.keyLength(), packed);
  }

  /** Of the latest record with the same key; {@link #NONE} without one. */
  public long offsetOf(RecordCursor record) {
    return packed(record) >> 1;
  }

  /** Whether the latest record with the same key is there, and is no tombstone. */
  public boolean hasValue(RecordCursor record) {
    long packed = packed(record);
    return packed != NONE && (packed & 1) == 1;
  }

  private long packed(RecordCursor record) {
    return table.latest(record.array(), record.keyAt(), record.keyLength());
  }

  @Override
  public void close() {
    table.close();
  }
}
