package org.logdiff.brokers.application;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes values, tombstones and transactions to topics that clean and delete quickly. */
public final class Load {
  public static final List<String> TOPICS = List.of("plain", "transactional", "deleted");

  private final Map<String, Object> client;

  private Load(Map<String, Object> client) {
    this.client = client;
  }

  /** Waits for the brokers, creates the topics, and writes in threads of its own until a time. */
  public static void start(Admin admin, Map<String, Object> client, Instant end) throws Exception {
    while (admin.describeCluster().nodes().get().size() < 3) {
      Thread.sleep(500);
    }
    admin.createTopics(TOPICS.stream().map(Load::topic).toList()).all().get();
    TOPICS.forEach(topic -> new Thread(() -> new Load(client).write(topic, end)).start());
  }

  private static NewTopic topic(String name) {
    return new NewTopic(name, 2, (short) 3)
        .configs(
            Map.of(
                "cleanup.policy",
                name.equals("deleted") ? "delete" : "compact",
                "segment.ms",
                "3000",
                "retention.ms",
                "60000",
                "delete.retention.ms",
                "180000",
                "min.cleanable.dirty.ratio",
                "0.01",
                "file.delete.delay.ms",
                "2000"));
  }

  public static boolean isInSync(Admin admin) throws Exception {
    return admin.describeTopics(TOPICS).allTopicNames().get().values().stream()
        .flatMap(topic -> topic.partitions().stream())
        .allMatch(partition -> partition.isr().size() == 3);
  }

  private void write(String topic, Instant end) {
    boolean isTransactional = topic.equals("transactional");
    Map<String, Object> settings = new HashMap<>(client);
    if (isTransactional) {
      settings.put("transactional.id", topic);
    }
    Random random = new Random(topic.hashCode());
    while (Instant.now().isBefore(end)) {
      try (KafkaProducer<String, String> producer =
          new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        if (isTransactional) {
          producer.initTransactions();
        }
        while (Instant.now().isBefore(end)) {
          if (isTransactional) {
            producer.beginTransaction();
          }
          for (int i = 0; i < 20; i++) {
            producer.send(
                new ProducerRecord<>(
                    topic, "key-" + random.nextInt(2000), random.nextInt(4) == 0 ? null : "value"));
          }
          producer.flush();
          Thread.sleep(200);
          if (isTransactional && random.nextInt(3) == 0) {
            producer.abortTransaction();
          } else if (isTransactional) {
            producer.commitTransaction();
          }
        }
      } catch (KafkaException e) {
        System.out.println("a new producer for " + topic + " after: " + e);
      } catch (InterruptedException e) {
        return;
      }
    }
  }
}
