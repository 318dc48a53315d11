package org.logdiff.brokers.trial;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Keys with each byte, and with each character up to U+00FF in UTF-8: alone, and at the start, in
 * the middle and at the end. A key is a string with one character for each byte.
 */
final class KeysOfAllBytes {
  private final Set<String> keys = new LinkedHashSet<>();
  private final String bootstrapServers;

  KeysOfAllBytes(String bootstrapServers) {
    this.bootstrapServers = bootstrapServers;
    List<String> texts =
        new ArrayList<>(
            List.of("", "back\\", "\\x5C", "NULL", "$(x) `y`", "\u4e2d", "\ud83d\ude00"));
    for (int value = 0; value < 256; value++) {
      for (String form : List.of("%c", "%cz", "a%cz", "a%c")) {
        String key = form.replace("%c", Character.toString(value));
        keys.add(key);
        texts.add(key);
      }
    }
    texts.forEach(text -> keys.add(new String(text.getBytes(UTF_8), ISO_8859_1)));
  }

  Set<String> all() {
    return keys;
  }

  /**
   * @param value null for tombstones
   */
  void write(TopicPartition to, String value) throws Exception {
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", bootstrapServers),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      List<Future<?>> sent = new ArrayList<>();
      for (String key : keys) {
        sent.add(
            producer.send(
                new ProducerRecord<>(
                    to.topic(),
                    key.getBytes(ISO_8859_1),
                    value == null ? null : value.getBytes(UTF_8))));
      }
      for (Future<?> each : sent) {
        each.get();
      }
    }
  }

  /** The keys of all tombstones that the leader has. */
  Set<String> deletedIn(TopicPartition partition) {
    Set<String> deleted = new HashSet<>();
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", bootstrapServers),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (consumer.position(partition) < end) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
          if (record.value() == null) {
            deleted.add(new String(record.key(), ISO_8859_1));
          }
        }
      }
    }
    return deleted;
  }
}
