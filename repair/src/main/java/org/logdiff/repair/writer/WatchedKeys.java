package org.logdiff.repair.writer;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;
import org.logdiff.cli.row.Row;
import org.logdiff.cli.row.RowReader;

/** Follows a partition's log, and knows what has happened to some keys since their decision. */
final class WatchedKeys {
  /** More keys take another pass over the log. */
  static final long MOST_HEAP_BYTES = 64 << 20;

  private static final int ENTRY_BYTES = 150;

  /** What the writer does with a row. */
  enum State {
    DUE,
    ALREADY_WRITTEN,
    WRITTEN_SINCE,
    /** The key has a newer record above the last stable offset, which may yet be aborted. */
    OPEN,
    /** Retention has passed the key's records, and may have removed newer ones too. */
    EXPIRED
  }

  private static final class History {
    long sinceOffset;
    long lastUnstableOffset = -1;
    boolean isWrittenSince;
    long lastOwnOffset = -1;
    long lastOwnDigest;
  }

  private final Map<String, History> keys = new HashMap<>();
  private final Session session;
  private final TopicPartition partition;
  private final OffsetSet own;
  private final long retainedOffset;
  private int rowCount;
  private long stableOffset = Long.MAX_VALUE;
  private long checkedOffset;

  /** Takes as many of the next rows as are of one partition and fit into the heap. */
  WatchedKeys(Session session, String job, RowReader rows) throws IOException {
    this.session = session;
    partition = rows.peek().partition();
    TopicRules topic = session.writable(partition.topic());
    own = session.journal().written(job, partition, topic.id());
    long heapBytes = 0;
    while (heapBytes < MOST_HEAP_BYTES
        && rows.peek() != null
        && rows.peek().partition().equals(partition)) {
      Row row = rows.take();
      keys.computeIfAbsent(row.message().key(), key -> new History()).sinceOffset =
          row.sinceOffset();
      stableOffset = Math.min(stableOffset, row.sinceOffset());
      heapBytes += heapBytes(row);
      rowCount++;
    }
    long logStartOffset = session.leaders().logStartOffset(partition);
    stableOffset = Math.max(stableOffset, logStartOffset);
    retainedOffset = topic.hasRetention() ? logStartOffset : -1;
  }

  static long heapBytes(Row row) {
    return ENTRY_BYTES + (long) row.message().key().length();
  }

  int rowCount() {
    return rowCount;
  }

  long checkedOffset() {
    return checkedOffset;
  }

  long stableOffset() {
    return stableOffset;
  }

  /** Reads up to the present end of the log. A record of an aborted transaction does not count. */
  void catchUp() throws IOException {
    Leaders leaders = session.leaders();
    // In this order, only an open transaction can leave the last stable offset below the end.
    long end = session.endOffsetFrom(partition, Math.max(stableOffset, checkedOffset));
    long stable = leaders.endOffset(partition, IsolationLevel.READ_COMMITTED);
    leaders.read(
        partition,
        IsolationLevel.READ_COMMITTED,
        stableOffset,
        stable,
        (offset, message) -> note(offset, message, true));
    stableOffset = Math.max(stableOffset, stable);
    long from = Math.max(stableOffset, checkedOffset);
    checkedOffset = Math.max(end, stableOffset);
    leaders.read(
        partition,
        IsolationLevel.READ_UNCOMMITTED,
        from,
        checkedOffset,
        (offset, message) -> note(offset, message, false));
  }

  private void note(long offset, Message message, boolean isCommitted) {
    History key = keys.get(message.key());
    if (key == null || offset < key.sinceOffset) {
      return;
    }
    if (own.contains(offset)) {
      if (offset >= key.lastOwnOffset) {
        key.lastOwnOffset = offset;
        key.lastOwnDigest = message.digest();
      }
    } else if (isCommitted) {
      key.isWrittenSince = true;
    } else {
      key.lastUnstableOffset = offset;
    }
  }

  State stateOf(Row row) {
    History key = keys.get(row.message().key());
    if (key.isWrittenSince) {
      return State.WRITTEN_SINCE;
    } else if (key.lastOwnOffset >= 0 && key.lastOwnDigest == row.message().digest()) {
      return State.ALREADY_WRITTEN;
    } else if (key.lastUnstableOffset >= stableOffset) {
      return State.OPEN;
    }
    return row.message().value() != null && row.sinceOffset() <= retainedOffset
        ? State.EXPIRED
        : State.DUE;
  }
}
