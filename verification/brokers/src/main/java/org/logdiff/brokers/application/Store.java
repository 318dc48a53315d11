package org.logdiff.brokers.application;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/** A read_committed consumer that keeps the latest value of each key of a {@link Shop}. */
public final class Store implements AutoCloseable {
  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Map<TopicPartition, Map<String, String>> values = new HashMap<>();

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
    values
        .get(new TopicPartition(record.topic(), record.partition()))
        .compute(text(record.key()), (key, earlier) -> text(record.value()));
  }

  private static String text(byte[] bytes) {
    return bytes == null ? null : new String(bytes, StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    consumer.close();
  }
}
