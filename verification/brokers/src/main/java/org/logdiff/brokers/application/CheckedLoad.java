package org.logdiff.brokers.application;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.Waiting;

/**
 * An application that goes on all the time: a producer that writes a new key to each partition
 * twice a second, and a read_committed consumer in a group, which commits its offsets.
 */
public final class CheckedLoad implements AutoCloseable {
  public static final String KEY = "load-";
  private static final long PAUSE_MS = 500;
  private static final long WAIT_MS = 300_000;

  private final Map<TopicPartition, Set<String>> acknowledged = new ConcurrentHashMap<>();
  private final Set<String> consumed = ConcurrentHashMap.newKeySet();
  private final List<Exception> failures = new CopyOnWriteArrayList<>();
  private final Thread producer;
  private final Thread consumer;
  private volatile boolean produces = true;
  private volatile boolean consumes = true;

  public CheckedLoad(String bootstrapServers, List<TopicPartition> partitions) {
    partitions.forEach(partition -> acknowledged.put(partition, ConcurrentHashMap.newKeySet()));
    producer = started(() -> produce(bootstrapServers));
    consumer = started(() -> consume(bootstrapServers));
  }

  private static Thread started(Runnable work) {
    Thread thread = new Thread(work);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private void produce(String bootstrapServers) {
    Map<String, Object> config =
        Map.of("bootstrap.servers", bootstrapServers, "delivery.timeout.ms", (int) WAIT_MS);
    try (KafkaProducer<String, String> client =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int round = 0; produces; round++) {
        for (TopicPartition partition : acknowledged.keySet()) {
          String key = KEY + partition + "-" + round;
          var unused =
              client.send(
                  new ProducerRecord<>(partition.topic(), partition.partition(), key, "value"),
                  (where, failure) -> {
                    if (failure == null) {
                      acknowledged.get(partition).add(key);
                    } else {
                      failures.add(failure);
                    }
                  });
        }
        client.flush();
        Thread.sleep(PAUSE_MS);
      }
    } catch (InterruptedException | KafkaException e) {
      failures.add(e);
    }
  }

  private void consume(String bootstrapServers) {
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers", bootstrapServers,
            "group.id", "load",
            "isolation.level", "read_committed",
            "auto.offset.reset", "earliest",
            "auto.commit.interval.ms", 1000);
    try (KafkaConsumer<String, String> client =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      client.subscribe(
          acknowledged.keySet().stream().map(TopicPartition::topic).distinct().toList());
      while (consumes) {
        client.poll(Duration.ofMillis(PAUSE_MS)).forEach(record -> consumed.add(record.key()));
      }
    } catch (KafkaException e) {
      failures.add(e);
    }
  }

  /**
   * Stops both.
   *
   * @return how many records were written
   * @throws IllegalStateException if a write failed, or the consumer does not get them all
   */
  public int finish() throws Exception {
    produces = false;
    producer.join();
    if (!failures.isEmpty()) {
      throw new IllegalStateException("the application failed", failures.get(0));
    }
    Waiting.until(
        "the consumer has all that was acknowledged",
        WAIT_MS,
        () -> acknowledged.values().stream().allMatch(consumed::containsAll));
    consumes = false;
    consumer.join();
    return acknowledged.values().stream().mapToInt(Set::size).sum();
  }

  /** Stops both without waiting, as after a failure. */
  @Override
  public void close() {
    produces = false;
    consumes = false;
  }

  /** The keys that the brokers have acknowledged; none of a partition that it does not write to. */
  public Set<String> keysOf(TopicPartition partition) {
    return acknowledged.getOrDefault(partition, Set.of());
  }
}
