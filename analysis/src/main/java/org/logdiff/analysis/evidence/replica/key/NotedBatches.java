package org.logdiff.analysis.evidence.replica.key;

import java.io.IOException;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;

/**
 * The transactional batches of {@link KeyNotes}. Their outcomes are known only after the first
 * pass.
 */
final class NotedBatches {
  private static final int PRODUCER_ID = 0;
  private static final int LAST_OFFSET = 1;
  private static final int BASE_OFFSET = 2;
  private static final int VIEWS = 3;
  private static final int COLUMNS = 4;

  static final int BATCH_BYTES = COLUMNS * Long.BYTES;

  private final LongTable rows;

  NotedBatches(PagePool pool) {
    rows = new LongTable(pool, COLUMNS);
  }

  /** Returns the batch's number. */
  synchronized int add(long producerId, long baseOffset, long lastOffset) {
    return rows.addRow(producerId, lastOffset, baseOffset);
  }

  synchronized long sizeBytes() {
    return (long) rows.size() * BATCH_BYTES;
  }

  /** Asks once for each batch in which views it counts. Not while batches are added. */
  void judge(RecordViews views, int threads) throws IOException {
    long size = rows.size();
    WorkThreads.share(
        threads,
        size == 0 ? 0 : threads,
        part -> {
          long end = size * (part + 1) / threads;
          for (int row = (int) (size * part / threads); row < end; row++) {
            rows.set(
                row,
                VIEWS,
                views.ofTransactional(
                    rows.get(row, PRODUCER_ID),
                    rows.get(row, BASE_OFFSET),
                    rows.get(row, LAST_OFFSET)));
          }
        });
  }

  /** By the last call of {@link #judge}. */
  long views(int batch) {
    return rows.get(batch, VIEWS);
  }

  long baseOffset(int batch) {
    return rows.get(batch, BASE_OFFSET);
  }

  synchronized void close() {
    rows.close();
  }
}
