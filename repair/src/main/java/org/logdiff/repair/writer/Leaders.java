package org.logdiff.repair.writer;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;

/** What the writer asks of the leaders of partitions. */
public interface Leaders extends Closeable {
  /** Stands for the offset of a record that no broker has acknowledged. */
  long UNACKNOWLEDGED = -1;

  /** Stands for the offset of a record that is certainly not in the log. */
  long REJECTED = -2;

  /** Receives the records that have a key, in the order of their offsets. */
  interface Records {
    void accept(long offset, Message message);
  }

  /** A record of a log. Its key may be null. */
  record Stored(long offset, int leaderEpoch, Message message) {}

  /** The offset of each record, and why any of them is not in the log. */
  record Sent(List<Long> offsets, Optional<String> failure) {}

  /** Empty if the cluster has no such topic. */
  Optional<TopicRules> describe(String topic) throws IOException;

  long logStartOffset(TopicPartition partition);

  /** The leader's answer to a lookup by time. See {@link #offsetBefore} for an empty one. */
  OptionalLong offsetAt(TopicPartition partition, long timestampMs);

  /**
   * An offset below which every record is older than the given time. An empty answer does not mean
   * that all records are: the leader searches only the first segment whose largest timestamp fits,
   * and finds nothing if the fitting records of that segment are below the log start offset
   * (UnifiedLog.fetchOffsetByTimestamp, Kafka 4.4.0).
   */
  default long offsetBefore(TopicPartition partition, long timestampMs) {
    return offsetAt(partition, timestampMs).orElseGet(() -> logStartOffset(partition));
  }

  /** The last stable offset or the high watermark. */
  long endOffset(TopicPartition partition, IsolationLevel isolation);

  /** Whether the last stable offset reaches an offset in time. */
  boolean awaitStable(TopicPartition partition, long offset, Duration patience) throws IOException;

  /** Reads all records from one offset up to another, which is left out, or fails. */
  void readAll(
      TopicPartition partition, IsolationLevel isolation, long from, long to, Consumer<Stored> into)
      throws IOException;

  /** The same for the records that have a key. */
  default void read(
      TopicPartition partition, IsolationLevel isolation, long from, long to, Records into)
      throws IOException {
    readAll(
        partition,
        isolation,
        from,
        to,
        record -> {
          if (record.message().key() != null) {
            into.accept(record.offset(), record.message());
          }
        });
  }

  /** The records keep their order, unless one is not {@link TopicRules#isSmall}. */
  Sent send(TopicPartition partition, List<Message> messages) throws IOException;
}
