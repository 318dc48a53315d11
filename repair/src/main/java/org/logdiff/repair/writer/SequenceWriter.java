package org.logdiff.repair.writer;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.writer.WatchedKeys.State;

/**
 * Writes records whose order matters, and of which a key can have several. No record overtakes one
 * that has failed. In a compacted topic, a producer's record wins as it does over a row.
 */
public final class SequenceWriter implements Closeable {
  private static final String JOB = "produce";

  /** A record to write, and the receiver of its outcome. */
  public interface Entry {
    /** With the timestamp that it is to have. */
    Message message();

    /** Where the record comes from, as in "line 4 of saved.jsonl". */
    String origin();

    void written();

    /** A producer has written the key since the log was read. */
    void skipped();
  }

  /**
   * @param watched empty without compaction, where no record replaces another
   */
  private record Target(TopicRules topic, Optional<WatchedKeys> watched, List<Entry> pending) {}

  private final Session session;
  private final Closeable lock;
  private final Map<TopicPartition, Target> targets = new LinkedHashMap<>();
  private final Thread onSignal;
  private long pendingBytes;

  SequenceWriter(Session session, Closeable lock) {
    this.session = session;
    this.lock = lock;
    onSignal = new Thread(() -> BatchWriter.endBetweenBatches(session.out()), "end of the writer");
    Runtime.getRuntime().addShutdownHook(onSignal);
  }

  /** Fails unless the writer may write to the topic. */
  public TopicRules writable(String topic) throws IOException {
    return session.writable(topic);
  }

  /**
   * @param keys all that may be written to a compacted topic
   * @param sinceOffset up to which the caller has read the log
   */
  public void begin(
      TopicPartition partition, TopicRules topic, Collection<String> keys, long sinceOffset)
      throws IOException {
    Optional<WatchedKeys> watched = Optional.empty();
    if (topic.isCompacted()) {
      watched = Optional.of(new WatchedKeys(session, JOB, partition));
      for (String key : keys) {
        watched.get().add(key, sinceOffset, sinceOffset);
      }
    }
    targets.put(partition, new Target(topic, watched, new ArrayList<>()));
  }

  public void add(TopicPartition partition, Entry entry) throws IOException {
    Target target = targets.get(partition);
    target.pending().add(entry);
    pendingBytes += TopicRules.bytesOf(entry.message());
    // The records behind a rejected one are still sent, so one that may be too large comes last.
    if (!target.topic().isSmall(entry.message())
        || target.pending().size() >= RowWriter.BATCH_ROWS
        || pendingBytes >= RowWriter.BATCH_BYTES) {
      flush();
    }
  }

  public void flush() throws IOException {
    for (Map.Entry<TopicPartition, Target> each : targets.entrySet()) {
      Target target = each.getValue();
      if (target.pending().isEmpty()) {
        continue;
      }
      if (target.watched().isPresent()) {
        writeWatched(each.getKey(), target, target.watched().get());
      } else {
        report(target.pending(), session.send(each.getKey(), messages(target.pending()), ""));
      }
      target.pending().clear();
    }
    pendingBytes = 0;
  }

  private void writeWatched(TopicPartition partition, Target target, WatchedKeys watched)
      throws IOException {
    watched.catchUp();
    watched.awaitTransactions(messages(target.pending()));
    List<Entry> due = new ArrayList<>();
    for (Entry entry : target.pending()) {
      State state = watched.stateOf(entry.message().key());
      if (state == State.OPEN) {
        throw new IOException(
            "the key of %s has a newer record in or behind an open transaction. logdiff txns --open shows that transaction"
                .formatted(entry.origin()));
      } else if (state == State.DUE) {
        due.add(entry);
      } else {
        entry.skipped();
      }
    }
    if (!due.isEmpty()) {
      BatchWriter writer =
          BatchWriter.next(session, JOB, partition, target.topic(), watched.checkedOffset());
      report(due, writer.write(messages(due), watched.checkedOffset()));
      watched.addOwn(writer.ownOffsets());
    }
  }

  private static List<Message> messages(List<Entry> entries) {
    return entries.stream().map(Entry::message).toList();
  }

  private static void report(List<Entry> entries, Leaders.Sent sent) throws IOException {
    for (int i = 0; i < entries.size(); i++) {
      if (sent.offsets().get(i) < 0) {
        throw new IOException(
            "at " + entries.get(i).origin() + ", " + sent.failure().orElseThrow());
      }
      entries.get(i).written();
    }
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      Runtime.getRuntime().removeShutdownHook(onSignal);
    } catch (IllegalStateException _) {
      // The hook runs already, and the JVM ends with it.
    }
  }
}
