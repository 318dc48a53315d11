package org.logdiff.repair.produce;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.Leaders;
import org.logdiff.repair.writer.NewerRecords;
import org.logdiff.repair.writer.NewerRecords.Position;
import org.logdiff.repair.writer.TopicRules;

/** What the files and the present log say about one partition. */
final class PartitionSurvey {
  /** For a file whose time comes from a clock that is off. */
  private static final Duration CLOCK_MARGIN = Duration.ofHours(1);

  /** Equal records of the file: the line of the last one, and how many the log has. */
  private static final class Copies {
    long lastLine;
    long inLog;
  }

  /** What is known of one key. */
  static final class Key {
    // The key's record with the highest offset in the file, which may have been joined from
    // several.
    long latestLine;
    long latestOffset = -1;

    boolean isInUndoneFile;
    boolean isDeletedByUndone;
    boolean isNamed;
    boolean mayBeDeleted;

    // The key's latest record in the log, or null. Its line is 0 if the file lacks it.
    Position inLog;
    long line;
    boolean isUndone;

    // The key's latest record in the log that is not undone, if that has a value.
    long earlierValueOffset = -1;

    boolean needsUndoing() {
      return inLog == null ? isDeletedByUndone : isUndone;
    }
  }

  private final TopicPartition partition;
  private final Map<UUID, Copies> records = new HashMap<>();
  private final Map<String, Key> keys = new HashMap<>();
  private final Set<UUID> undone = new HashSet<>();
  private long firstOffset = Long.MAX_VALUE;
  private long oldestTimestampMs = Long.MAX_VALUE;
  private TopicRules topic;
  private NewerRecords newer;
  private long nextOffset;

  /** The last offset without a committed record, dated by the record after it; null if none. */
  private Position lastGap;

  PartitionSurvey(TopicPartition partition) {
    this.partition = partition;
  }

  void add(Exported record) {
    records.computeIfAbsent(Exported.idOf(record.message()), _ -> new Copies()).lastLine =
        record.line();
    Key key = key(record);
    if (record.offset() >= key.latestOffset) {
      key.latestLine = record.line();
      key.latestOffset = record.offset();
    }
    firstOffset = Math.min(firstOffset, record.offset());
    oldestTimestampMs = Math.min(oldestTimestampMs, record.message().timestampMs());
  }

  void addUndone(Exported record) {
    undone.add(Exported.hash(Exported.nameOf(record.message(), record.offset())));
    Key key = key(record);
    key.isInUndoneFile = true;
    key.isDeletedByUndone = record.message().value() == null;
  }

  /** After {@link #read}. An undone tombstone may have left no record. */
  boolean hasTraceOfUndone() {
    return keys.values().stream()
        .anyMatch(key -> key.isInUndoneFile && (key.inLog != null || key.isDeletedByUndone));
  }

  /** Whether a record is the one that its key is to get, and is also among the undone ones. */
  boolean restoresWhatIsUndone(Exported record) {
    return record.line() == key(record).latestLine
        && undone.contains(Exported.hash(Exported.nameOf(record.message(), record.offset())));
  }

  /** After {@link #read}. */
  long keysToRestore() {
    return keys.values().stream().filter(key -> key.latestLine > 0 && key.needsUndoing()).count();
  }

  boolean hasKeyInBothFiles() {
    return keys.values().stream().anyMatch(key -> key.latestLine > 0 && key.isInUndoneFile);
  }

  Key key(Exported record) {
    return keys.computeIfAbsent(record.message().key(), _ -> new Key());
  }

  Set<String> keys() {
    return keys.keySet();
  }

  TopicRules topic() {
    return topic;
  }

  /**
   * Reads the committed records, and returns the offset at which it has stopped.
   *
   * @param fileTimeMs when the file was written
   * @param patience for an open transaction
   */
  long read(Leaders leaders, TopicRules rules, long fileTimeMs, Duration patience)
      throws IOException {
    topic = rules;
    newer = new NewerRecords(topic.id(), firstOffset);
    // Without compaction only copies matter, and none is older than both its record and the file.
    long sinceMs = Math.min(oldestTimestampMs, fileTimeMs - CLOCK_MARGIN.toMillis());
    long end = leaders.endOffset(partition, IsolationLevel.READ_UNCOMMITTED);
    long start =
        topic.isCompacted() || sinceMs < 0
            ? leaders.logStartOffset(partition)
            : Math.min(end, leaders.offsetBefore(partition, sinceMs));
    read(leaders, start, end, patience);
    // The last records of a run that was killed may have been replicated meanwhile.
    long laterEnd = leaders.endOffset(partition, IsolationLevel.READ_UNCOMMITTED);
    read(leaders, end, laterEnd, patience);
    if (nextOffset < laterEnd) {
      lastGap = new Position(laterEnd - 1, Integer.MAX_VALUE, Long.MAX_VALUE);
    }
    return laterEnd;
  }

  private void read(Leaders leaders, long from, long to, Duration patience) throws IOException {
    if (!leaders.awaitStable(partition, to, patience)) {
      throw new Stop(
          "an open transaction holds the last stable offset of %s at %s, so newer records cannot be seen. Run this again when it has ended. logdiff txns --open shows it."
              .formatted(partition, leaders.endOffset(partition, IsolationLevel.READ_COMMITTED)));
    }
    leaders.readAll(partition, IsolationLevel.READ_COMMITTED, from, to, this::see);
  }

  private void see(Leaders.Stored record) {
    newer.see(record);
    if (nextOffset < record.offset()) {
      lastGap =
          new Position(record.offset() - 1, record.leaderEpoch(), record.message().timestampMs());
    }
    nextOffset = record.offset() + 1;
    Key key = keys.get(record.message().key());
    if (key == null) {
      return;
    }
    Message message = Exported.unmarked(record.message());
    Copies copies = records.getOrDefault(Exported.idOf(message), new Copies());
    copies.inLog++;
    key.inLog = new Position(record.offset(), record.leaderEpoch(), message.timestampMs());
    key.line = copies.lastLine;
    key.isUndone = !undone.isEmpty() && isUndone(message, record.offset());
    if (!key.isUndone) {
      key.earlierValueOffset = message.value() == null ? -1 : record.offset();
    }
  }

  private boolean isUndone(Message message, long offset) {
    return undone.contains(Exported.hash(Exported.nameOf(message, offset)))
        || message.headers().reversed().stream()
            .filter(header -> header.key().equals(Exported.UNDO_HEADER))
            .limit(1)
            .anyMatch(header -> undone.contains(Exported.hash(header.value())));
  }

  /** Whether the log has a copy of the record that no earlier line has taken. */
  boolean takeCopy(Exported record) {
    Copies copies = records.get(Exported.idOf(record.message()));
    if (copies == null) {
      throw new Stop("the file has changed since it was checked.");
    }
    return copies.inLog-- > 0;
  }

  /**
   * Whether the record's key is absent, and a later tombstone of it can have been removed. The
   * record's age does not count, because the producer has chosen its timestamp, and
   * delete.retention.ms can have been lower than it is now.
   */
  boolean mayBeDeletedSince(Exported record) {
    return topic.isCompacted()
        && key(record).inLog == null
        && lastGap != null
        && newer.isNewer(lastGap, record.position(), record.topicId());
  }

  /** Among the file's own records, its lines give the order. */
  boolean hasNewerRecord(Exported record) {
    Key key = key(record);
    return key.inLog == null || key.line > 0
        ? key.line >= record.line()
        : newer.isNewer(key.inLog, record.position(), record.topicId());
  }
}
