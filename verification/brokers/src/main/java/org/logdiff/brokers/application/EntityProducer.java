package org.logdiff.brokers.application;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.logdiff.brokers.application.Entities.Change;
import org.logdiff.brokers.server.Server;

/** Writes changes of {@link Entities}. Each value is repeated in a header. */
public final class EntityProducer implements AutoCloseable {
  static final String HEADER = "copy";

  private final KafkaProducer<byte[], byte[]> client;
  private final boolean isTransactional;
  private List<Change> pending = List.of();

  /**
   * @param transactionalId null for a producer without transactions
   */
  public EntityProducer(String bootstrapServers, String transactionalId) {
    Map<String, Object> config =
        new HashMap<>(
            Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "max.block.ms",
                Server.WAIT_MS,
                "enable.metrics.push",
                false));
    isTransactional = transactionalId != null;
    if (isTransactional) {
      config.put("transactional.id", transactionalId);
      config.put("transaction.timeout.ms", (int) Server.WAIT_MS);
    }
    client = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    if (isTransactional) {
      client.initTransactions();
    }
  }

  /** Waits for the acknowledgements. The model gets the changes only by {@link #end}. */
  public void begin(List<Change> changes) throws ExecutionException, InterruptedException {
    pending = changes;
    if (isTransactional) {
      client.beginTransaction();
    }
    for (Future<RecordMetadata> sent : changes.stream().map(this::send).toList()) {
      sent.get();
    }
  }

  @SuppressWarnings("removal") // the group has no consumer that could give its metadata
  void addOffset(String group, TopicPartition partition) {
    client.sendOffsetsToTransaction(
        Map.of(partition, new OffsetAndMetadata(0)), new ConsumerGroupMetadata(group));
  }

  public void end(boolean commits) {
    if (isTransactional && commits) {
      client.commitTransaction();
    } else if (isTransactional) {
      client.abortTransaction();
    }
    if (commits) {
      pending.forEach(Change::apply);
    }
  }

  private Future<RecordMetadata> send(Change change) {
    Entities entities = change.entities();
    ProducerRecord<byte[], byte[]> record =
        new ProducerRecord<>(
            entities.topic(),
            entities.number(),
            bytes(entities.key(change.entity())),
            bytes(change.value()));
    record.headers().add(HEADER, record.value());
    return client.send(record);
  }

  private static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    client.close(Duration.ofSeconds(5));
  }
}
