package org.logdiff.repair.writer;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

  /** The offset of each record, and why any of them is not in the log. */
  record Sent(List<Long> offsets, Optional<String> failure) {}

  /** Empty if the cluster has no such topic. */
  Optional<TopicRules> describe(String topic) throws IOException;

  long logStartOffset(TopicPartition partition);

  /** The last stable offset or the high watermark. */
  long endOffset(TopicPartition partition, IsolationLevel isolation);

  /** Whether the last stable offset reaches an offset in time. */
  boolean awaitStable(TopicPartition partition, long offset, Duration patience) throws IOException;

  /** Reads all records from one offset up to another, which is left out, or fails. */
  void read(TopicPartition partition, IsolationLevel isolation, long from, long to, Records into)
      throws IOException;

  Sent send(TopicPartition partition, List<Message> messages) throws IOException;
}
