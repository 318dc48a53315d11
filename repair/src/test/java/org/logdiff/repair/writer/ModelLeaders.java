package org.logdiff.repair.writer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;

/** One log for each topic, in memory. {@code KeyWriterIT} has the same races on a real broker. */
public final class ModelLeaders implements Leaders {
  /** What has become of a record's transaction. */
  enum Fate {
    COMMITTED,
    OPEN,
    ABORTED
  }

  /** The message is null for an offset without a record. */
  private record Entry(Message message, Fate fate) {}

  /** Each runs once, before one of the writer's sends. */
  public final Deque<Runnable> beforeSend = new ArrayDeque<>();

  public final List<Message> sent = new ArrayList<>();
  public Predicate<String> mayWrite = topic -> true;
  public BiConsumer<String, Message> afterAppend = (topic, message) -> {};
  final Map<String, String> settings = new HashMap<>();
  Runnable afterStableOffset = () -> {};
  Runnable whileWaiting = () -> {};
  boolean losesAcknowledgements;
  long logStartOffset;

  /** While a follower is dead and still in the ISR, nothing from this offset on is acknowledged. */
  long highWatermark = Long.MAX_VALUE;

  /** The lowest offset that anybody has read. */
  public long lowestReadOffset = Long.MAX_VALUE;

  public String topicId = "first";

  /** Empty for a topic that does not exist. */
  public Function<String, Optional<String>> idOfTopic = _ -> Optional.of(topicId);

  private final Map<String, List<Entry>> logs = new HashMap<>();

  private List<Entry> log(String topic) {
    return logs.computeIfAbsent(topic, any -> new ArrayList<>());
  }

  public void skipTo(String topic, long offset) {
    while (log(topic).size() < offset) {
      log(topic).add(new Entry(null, Fate.COMMITTED));
    }
  }

  /** As after an unclean election. */
  public void cutAt(long offset) {
    highWatermark = offset;
  }

  /** For a log that another model keeps. */
  public void replaceLog(String topic, Map<Long, Message> committed, long endOffset) {
    log(topic).clear();
    for (long offset = 0; offset < endOffset; offset++) {
      log(topic).add(new Entry(committed.get(offset), Fate.COMMITTED));
    }
  }

  /** As a cleaner does. */
  public void remove(String topic, long offset) {
    if (offset < log(topic).size()) {
      log(topic).set((int) offset, new Entry(null, Fate.COMMITTED));
    }
  }

  public void produce(String topic, byte[] key, String value) {
    produce(topic, key, value, Fate.COMMITTED);
  }

  void produce(String topic, byte[] key, String value, Fate fate) {
    log(topic)
        .add(
            new Entry(
                new Message(
                    Escaped.of(key),
                    value == null ? null : value.getBytes(UTF_8),
                    List.of(),
                    2000L + log(topic).size()),
                fate));
  }

  void endTransactions(Fate fate) {
    logs.values()
        .forEach(log ->
            log.replaceAll(
                each -> each.fate() == Fate.OPEN ? new Entry(each.message(), fate) : each));
  }

  /** What a consumer's store has, by escaped keys. */
  public Map<String, String> store(String topic) {
    Map<String, String> store = new TreeMap<>();
    readAll(
        new TopicPartition(topic, 0),
        IsolationLevel.READ_COMMITTED,
        0,
        log(topic).size(),
        record ->
            store.compute(
                record.message().key(),
                (key, was) ->
                    record.message().value() == null
                        ? null
                        : new String(record.message().value(), UTF_8)));
    return store;
  }

  @Override
  public Optional<TopicRules> describe(String topic) {
    return idOfTopic.apply(topic).map(id -> new TopicRules(id, mayWrite.test(topic), settings));
  }

  @Override
  public long logStartOffset(TopicPartition partition) {
    return logStartOffset;
  }

  @Override
  public long endOffset(TopicPartition partition, IsolationLevel isolation) {
    long end =
        log(partition.topic()).stream()
            .limit(highWatermark)
            .takeWhile(
                each -> isolation == IsolationLevel.READ_UNCOMMITTED || each.fate() != Fate.OPEN)
            .count();
    if (isolation == IsolationLevel.READ_COMMITTED) {
      afterStableOffset.run();
    }
    return end;
  }

  @Override
  public boolean awaitStable(TopicPartition partition, long offset, Duration patience) {
    whileWaiting.run();
    return endOffset(partition, IsolationLevel.READ_COMMITTED) >= offset;
  }

  @Override
  public OptionalLong offsetAt(TopicPartition partition, long timestampMs) {
    return OptionalLong.of(logStartOffset);
  }

  @Override
  public void readAll(
      TopicPartition partition,
      IsolationLevel isolation,
      long from,
      long to,
      Consumer<Stored> into) {
    for (long offset = from; offset < to; offset++) {
      lowestReadOffset = Math.min(lowestReadOffset, offset);
      Entry entry = log(partition.topic()).get((int) offset);
      if (entry.message() != null
          && (isolation == IsolationLevel.READ_UNCOMMITTED || entry.fate() == Fate.COMMITTED)) {
        into.accept(new Stored(offset, 0, entry.message()));
      }
    }
  }

  @Override
  public Sent send(TopicPartition partition, List<Message> messages) {
    Optional.ofNullable(beforeSend.poll()).ifPresent(Runnable::run);
    List<Entry> log = log(partition.topic());
    List<Long> offsets = new ArrayList<>();
    for (Message message : messages) {
      offsets.add(losesAcknowledgements ? UNACKNOWLEDGED : log.size());
      log.add(
          new Entry(
              settings.containsValue("LogAppendTime") ? message.at(2) : message, Fate.COMMITTED));
      sent.add(message);
      afterAppend.accept(partition.topic(), message);
    }
    return new Sent(offsets, Optional.of("timed out").filter(any -> losesAcknowledgements));
  }

  @Override
  public void close() {}
}
