package org.logdiff.repair.writer;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;

/**
 * What the parts of one run of the writer share.
 *
 * @param shortWait for an open transaction, before a key is skipped
 * @param longWait for an open transaction whose record the writer may have overwritten
 */
record Session(
    Leaders leaders,
    Journal journal,
    Duration shortWait,
    Duration longWait,
    Consumer<String> out,
    Consumer<String> log) {
  void say(String format, Object... arguments) {
    out.accept(String.format(Locale.ROOT, format, arguments));
  }

  /** Fails unless the writer may write to the topic. */
  TopicRules writable(String name) throws IOException {
    if (TopicRules.isInternal(name)) {
      throw new IOException("only Kafka itself may write to " + name);
    }
    TopicRules topic =
        leaders
            .describe(name)
            .orElseThrow(() -> new IOException("the cluster has no topic " + name));
    if (!topic.mayWrite()) {
      throw new IOException(
          "this client is not authorized: it lacks the ACL Write on topic " + name);
    }
    return topic;
  }

  /** The log names each batch before it is sent. */
  Leaders.Sent send(TopicPartition partition, List<Message> messages, String remark)
      throws IOException {
    long tombstones = messages.stream().filter(each -> each.value() == null).count();
    log.accept(
        "%s: writes %s and %s%s"
            .formatted(
                partition,
                Tally.count(messages.size() - tombstones, "value"),
                Tally.count(tombstones, "tombstone"),
                remark));
    return leaders.send(partition, messages);
  }

  /** The high watermark, which cannot be below an offset that the replicas once reached. */
  long endOffsetFrom(TopicPartition partition, long reachedOffset) throws IOException {
    long endOffset = leaders.endOffset(partition, IsolationLevel.READ_UNCOMMITTED);
    if (endOffset < reachedOffset) {
      throw new IOException(
          "%s ends at offset %s, but the replicas reached %s, so this script is out of date"
              .formatted(partition, endOffset, reachedOffset));
    }
    return endOffset;
  }
}
