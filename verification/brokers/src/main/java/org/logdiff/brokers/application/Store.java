package org.logdiff.brokers.application;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/** A read_committed consumer that keeps the latest value of each key of a {@link Shop}. */
public final class Store implements AutoCloseable {
  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Map<TopicPartition, Map<String, String>> values = new HashMap<>();

  private Predicate<String> mayChangeTo = any -> true;

  public Store(String bootstrapServers, Collection<TopicPartition> partitions) {
    consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "none"),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    consumer.assign(partitions);
    partitions.forEach(this::restore);
  }

  /**
   * Makes this a consumer that has read all so far without a fault. It then fails at any event that
   * changes a key to another value than the application has sent.
   */
  public void beginRight(Shop shop, Control control) throws Exception {
    values.putAll(shop.truth());
    for (TopicPartition partition : values.keySet()) {
      consumer.seek(partition, control.latestOffset(partition, "read_uncommitted"));
    }
    mayChangeTo = shop::hasSent;
  }

  /** Forgets a partition, and reads it from the start. */
  public void restore(TopicPartition partition) {
    values.put(partition, new TreeMap<>());
    consumer.seekToBeginning(List.of(partition));
  }

  /** Reads up to the leaders' last stable offsets, and returns the store's content. */
  public Map<TopicPartition, Map<String, String>> catchUp() throws Exception {
    Map<TopicPartition, Long> ends = consumer.endOffsets(values.keySet());
    Waiting.until(
        "the store has caught up",
        Server.WAIT_MS,
        () -> {
          consumer.poll(Duration.ofMillis(200)).forEach(this::apply);
          return ends.keySet().stream().allMatch(each -> consumer.position(each) >= ends.get(each));
        });
    return values;
  }

  private void apply(ConsumerRecord<byte[], byte[]> record) {
    Header copy = record.headers().lastHeader(EntityProducer.HEADER);
    if (record.value() != null && (copy == null || !Arrays.equals(copy.value(), record.value()))) {
      throw new IllegalStateException("a value has lost its header: " + record);
    }
    Map<String, String> stored = values.get(new TopicPartition(record.topic(), record.partition()));
    String value = text(record.value());
    if (value != null
        && !value.equals(stored.get(text(record.key())))
        && !mayChangeTo.test(value)) {
      throw new IllegalStateException("the repair has made a right key wrong: " + record);
    }
    stored.compute(text(record.key()), (key, earlier) -> value);
  }

  private static String text(byte[] bytes) {
    return bytes == null ? null : new String(bytes, StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    consumer.close();
  }
}
