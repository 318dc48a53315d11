package org.logdiff.repair.writer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;
import org.logdiff.cli.row.Row;
import org.logdiff.cli.row.RowReader;
import org.logdiff.repair.writer.WatchedKeys.State;

/** Writes a file of rows in batches, and skips each key that was written since its decision. */
final class RowWriter {
  static final int BATCH_ROWS = 5_000;
  static final int BATCH_BYTES = 4 << 20;
  private static final int PROGRESS_BATCHES = 10;

  private final Session session;
  private final String job;
  private final boolean isDryRun;
  private final Map<String, Long> expiredOffsets = new LinkedHashMap<>();
  private long totalRows;
  private long doneRows;
  private long openRows;
  private long batches;
  private boolean hasSkipped;

  RowWriter(Session session, String job, boolean isDryRun) {
    this.session = session;
    this.job = job;
    this.isDryRun = isDryRun;
  }

  KeyWriter.Outcome write(Path file) throws IOException {
    checkAll(file);
    try (RowReader ahead = new RowReader(file);
        RowReader rows = new RowReader(file)) {
      while (rows.peek() != null) {
        TopicPartition partition = rows.peek().partition();
        Tally tally = new Tally();
        while (rows.peek() != null && rows.peek().partition().equals(partition)) {
          write(watch(ahead), rows, tally);
        }
        tally.report(session, partition, isDryRun);
      }
    }
    return new KeyWriter.Outcome(openRows, hasSkipped, expiredOffsets);
  }

  /** A damaged row, a missing ACL or a truncated log must show before the first write. */
  private void checkAll(Path file) throws IOException {
    Map<TopicPartition, Long> reached = new LinkedHashMap<>();
    try (RowReader rows = new RowReader(file)) {
      for (Row row = rows.take(); row != null; row = rows.take()) {
        reached.merge(row.partition(), row.sinceOffset(), Math::max);
        totalRows++;
      }
    }
    for (Map.Entry<TopicPartition, Long> each : reached.entrySet()) {
      session.writable(each.getKey().topic());
      session.endOffsetFrom(each.getKey(), each.getValue());
    }
  }

  /** Takes as many of the next rows as are of one partition and fit into the heap. */
  private WatchedKeys watch(RowReader rows) throws IOException {
    TopicPartition partition = rows.peek().partition();
    WatchedKeys watched = new WatchedKeys(session, job, partition);
    long heapBytes = 0;
    while (heapBytes < WatchedKeys.MOST_HEAP_BYTES
        && rows.peek() != null
        && rows.peek().partition().equals(partition)) {
      Row row = rows.take();
      watched.add(row.message().key(), row.sinceOffset(), row.unseenOffset());
      heapBytes += WatchedKeys.heapBytes(row);
    }
    return watched;
  }

  private void write(WatchedKeys watched, RowReader rows, Tally tally) throws IOException {
    for (int left = watched.rowCount(); left > 0; ) {
      List<Row> batch = new ArrayList<>();
      long startBytes = rows.readBytes();
      while (batch.size() < Math.min(left, BATCH_ROWS)
          && rows.readBytes() - startBytes < BATCH_BYTES) {
        batch.add(rows.take());
      }
      writeBatch(watched, batch, tally);
      left -= batch.size();
      doneRows += batch.size();
      if (++batches % PROGRESS_BATCHES == 0) {
        session.say("%s of %s keys are %s.", doneRows, totalRows, isDryRun ? "checked" : "done");
      }
    }
  }

  private void writeBatch(WatchedKeys watched, List<Row> rows, Tally tally) throws IOException {
    TopicPartition partition = rows.get(0).partition();
    TopicRules topic = session.writable(partition.topic());
    watched.catchUp();
    if (!isDryRun) {
      watched.awaitTransactions(rows.stream().map(Row::message).toList());
    }
    List<Message> due = new ArrayList<>();
    for (Row row : rows) {
      State state = watched.stateOf(row);
      tally.add(row.message(), state, topic);
      if (state == State.DUE) {
        due.add(topic.stamped(row.message(), System.currentTimeMillis()));
      } else if (state == State.WRITTEN_SINCE) {
        hasSkipped = true;
      } else if (state == State.OPEN) {
        openRows++;
      } else if (state == State.EXPIRED) {
        expiredOffsets.merge(partition.toString(), row.sinceOffset(), Math::max);
      }
    }
    if (!isDryRun && !due.isEmpty()) {
      BatchWriter writer =
          BatchWriter.next(session, job, partition, topic, watched.checkedOffset());
      writer.check(writer.write(due, watched.checkedOffset()));
    }
  }
}
