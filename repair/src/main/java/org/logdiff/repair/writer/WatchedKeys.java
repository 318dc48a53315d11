package org.logdiff.repair.writer;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;
import org.logdiff.cli.row.Row;

/** Follows a partition's log, and knows what has happened to some keys since their decision. */
final class WatchedKeys {
  /** More keys take another pass over the log. */
  static final long MOST_HEAP_BYTES = 64 << 20;

  private static final int ENTRY_BYTES = 150;
  private static final int MOST_WAITS = 10;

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
  private final long logStartOffset;
  private final long retainedOffset;
  private int rowCount;
  private long stableOffset = Long.MAX_VALUE;
  private long checkedOffset;

  /** The last stable offset for which waiting was in vain. */
  private long stuckOffset = -1;

  WatchedKeys(Session session, String job, TopicPartition partition) throws IOException {
    this.session = session;
    this.partition = partition;
    TopicRules topic = session.writable(partition.topic());
    own = session.journal().written(job, partition, topic.id());
    logStartOffset = session.leaders().logStartOffset(partition);
    retainedOffset = topic.hasRetention() ? logStartOffset : -1;
  }

  /**
   * All keys are added before the log is read.
   *
   * @param unseenOffset as in {@link Row}
   */
  void add(String key, long sinceOffset, long unseenOffset) {
    keys.computeIfAbsent(key, _ -> new History()).sinceOffset = sinceOffset;
    stableOffset = Math.max(Math.min(stableOffset, unseenOffset), logStartOffset);
    rowCount++;
  }

  /** For a key that gets several records, of which the first must not pass for a producer's. */
  void addOwn(OffsetSet offsets) {
    offsets.forEachRange(own::add);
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

  /** Most transactions end within moments, and after an abort the key still needs its record. */
  void awaitTransactions(List<Message> messages) throws IOException {
    for (int waits = 0;
        waits < MOST_WAITS
            && stableOffset != stuckOffset
            && messages.stream().anyMatch(each -> stateOf(each.key()) == State.OPEN);
        waits++) {
      boolean hasEnded =
          session.leaders().awaitStable(partition, checkedOffset, session.shortWait());
      catchUp();
      if (!hasEnded) {
        stuckOffset = stableOffset;
      }
    }
  }

  private void note(long offset, Message message, boolean isCommitted) {
    History key = keys.get(message.key());
    if (key == null || !NewerRecords.isNewer(offset, key.sinceOffset)) {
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

  /** Going by the records of producers alone. */
  State stateOf(String name) {
    History key = keys.get(name);
    if (key.isWrittenSince) {
      return State.WRITTEN_SINCE;
    }
    return key.lastUnstableOffset >= stableOffset ? State.OPEN : State.DUE;
  }

  State stateOf(Row row) {
    History key = keys.get(row.message().key());
    State state = stateOf(row.message().key());
    if (state != State.WRITTEN_SINCE
        && key.lastOwnOffset >= 0
        && key.lastOwnDigest == row.message().digest()) {
      return State.ALREADY_WRITTEN;
    }
    return state == State.DUE
            && row.message().value() != null
            && row.sinceOffset() <= retainedOffset
        ? State.EXPIRED
        : state;
  }
}
