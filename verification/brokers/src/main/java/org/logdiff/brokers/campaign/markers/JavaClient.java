package org.logdiff.brokers.campaign.markers;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's producer, of the release that this class's loader has. */
public final class JavaClient implements Client {
  private final KafkaProducer<String, String> producer;

  public JavaClient(Map<String, Object> settings) {
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  @Override
  public void init() {
    producer.initTransactions();
  }

  @Override
  public void begin() {
    producer.beginTransaction();
  }

  @Override
  public Future<?> send(String topic, int partition, long timestampMs, String key, String value) {
    return producer.send(new ProducerRecord<>(topic, partition, timestampMs, key, value));
  }

  @Override
  @SuppressWarnings("removal") // only a consumer has another way to the group's metadata
  public void sendOffset(String group, String topic, int partition, long offset) {
    producer.sendOffsetsToTransaction(
        Map.of(new TopicPartition(topic, partition), new OffsetAndMetadata(offset)),
        new ConsumerGroupMetadata(group));
  }

  @Override
  public void commit() {
    producer.commitTransaction();
  }

  @Override
  public void abort() {
    producer.abortTransaction();
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
  }
}
