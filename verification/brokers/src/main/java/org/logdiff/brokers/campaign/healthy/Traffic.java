package org.logdiff.brokers.campaign.healthy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/** An idempotent producer, and transactional ones that also commit a group's offsets. */
final class Traffic {
  private static final Map<String, String> COMPACTED =
      Map.of(
          "cleanup.policy", "compact", "segment.ms", "30000", "min.cleanable.dirty.ratio", "0.1");

  /** Segments roll, are compacted and expire within minutes. Only payments keeps one segment. */
  static final Map<String, Map<String, String>> TOPICS =
      Map.of(
          "accounts",
          COMPACTED,
          "profiles",
          COMPACTED,
          "payments",
          Map.of(),
          "clicks",
          Map.of("segment.ms", "30000", "retention.ms", "60000"));

  private static final int PAUSE_MS = 200;

  private final String bootstrapServers;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, Integer> rounds = new ConcurrentHashMap<>();
  private final List<String> names = new ArrayList<>(List.of("tracking"));
  private final List<String> plainTopics;

  Traffic(String bootstrapServers) {
    this(bootstrapServers, List.of("profiles", "clicks"), List.of("billing-1", "billing-2"));
  }

  Traffic(String bootstrapServers, List<String> plainTopics, List<String> transactionalIds) {
    this.bootstrapServers = bootstrapServers;
    this.plainTopics = plainTopics;
    names.addAll(transactionalIds);
    names.forEach(
        name -> threads.execute(() -> keepWriting(name, transactionalIds.contains(name))));
  }

  /**
   * Waits until each producer has had more writes acknowledged, because an idle cluster proves
   * nothing.
   */
  void await(int moreRounds) throws Exception {
    Map<String, Integer> before = Map.copyOf(rounds);
    Waiting.until(
        "all producers write",
        Server.WAIT_MS,
        () ->
            names.stream()
                .allMatch(name ->
                    rounds.getOrDefault(name, 0) >= before.getOrDefault(name, 0) + moreRounds));
  }

  /** Whether the cleaner is at work on a partition, whose name is as in accounts-0. */
  static boolean isCompacted(String partition) {
    return COMPACTED.equals(TOPICS.get(partition.replaceFirst("-\\d+$", "")));
  }

  void stop() {
    threads.shutdownNow();
  }

  private void keepWriting(String name, boolean isTransactional) {
    Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrapServers));
    if (isTransactional) {
      settings.put("transactional.id", name);
    }
    Random random = new Random(name.hashCode());
    while (!threads.isShutdown()) {
      Producer<String, String> producer =
          new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
      try {
        if (isTransactional) {
          producer.initTransactions();
        }
        while (!threads.isShutdown()) {
          if (isTransactional) {
            transact(producer, name, random);
          } else {
            write(producer, random, plainTopics.toArray(String[]::new));
          }
          rounds.merge(name, 1, Integer::sum);
        }
      } catch (KafkaException | ExecutionException | InterruptedException e) {
        if (!threads.isShutdown()) {
          System.out.println("The producer " + name + " starts again after " + e);
        }
      } finally {
        Thread.interrupted(); // an interrupted thread cannot close its producer
        producer.close(Duration.ZERO);
      }
    }
  }

  @SuppressWarnings("removal") // A group without members needs no consumer.
  private void transact(Producer<String, String> producer, String name, Random random)
      throws ExecutionException, InterruptedException {
    producer.beginTransaction();
    write(producer, random, "accounts", "payments");
    producer.sendOffsetsToTransaction(
        Map.of(new TopicPartition("profiles", 0), new OffsetAndMetadata(0)),
        new ConsumerGroupMetadata(name));
    if (random.nextInt(10) == 0) {
      producer.abortTransaction();
    } else {
      producer.commitTransaction();
    }
  }

  private static void write(Producer<String, String> producer, Random random, String... topics)
      throws ExecutionException, InterruptedException {
    List<Future<RecordMetadata>> sent = new ArrayList<>();
    for (String topic : topics) {
      for (int i = 0; i < 3; i++) {
        boolean deletes = COMPACTED.equals(TOPICS.get(topic)) && random.nextInt(8) == 0;
        sent.add(
            producer.send(
                new ProducerRecord<>(
                    topic,
                    "key-" + random.nextInt(300),
                    deletes ? null : "value-" + random.nextLong())));
      }
    }
    for (Future<RecordMetadata> each : sent) {
      each.get();
    }
    Thread.sleep(PAUSE_MS);
  }
}
