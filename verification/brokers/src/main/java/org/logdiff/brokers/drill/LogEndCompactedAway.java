package org.logdiff.brokers.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.server.Server;

/**
 * The cleaner removes the last batch before an empty active segment, and a second replica is added
 * (KAFKA-17076). Neither that replica nor a consumer reaches the log end offset.
 */
final class LogEndCompactedAway implements Mishap {
  private static final TopicPartition PRICES = new TopicPartition("prices", 0);
  private static final int KEYED_RECORDS = 10;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    cluster.create(PRICES.topic(), 1, List.of(cluster.broker), "");
    write(scene, KEYED_RECORDS);
    writeWithoutKey(cluster);
    cluster.stop(List.of(cluster.broker));
    // A power cut just after a roll leaves such a segment.
    Path directory = LogFiles.directory(cluster.broker, PRICES).orElseThrow();
    Files.createFile(directory.resolve("%020d.log".formatted(KEYED_RECORDS + 1)));
    LogFiles.forgetCleanShutdown(cluster.broker);
    cluster.startAll();
    cluster.configure(PRICES.topic(), "cleanup.policy=compact");
    Path cleaned = directory.resolveSibling("cleaner-offset-checkpoint");
    cluster.await(
        PRICES + " is compacted",
        () -> Files.readAllLines(cleaned).contains(PRICES.topic() + " 0 " + (KEYED_RECORDS + 1)));
    cluster
        .admin()
        .alterPartitionReassignments(
            Map.of(PRICES, Optional.of(new NewPartitionReassignment(List.of(1, 2)))))
        .all()
        .get();
    awaitOnFollower(cluster, KEYED_RECORDS - 1);
    scene.expect(offsetsOutOfReach(cluster) == 1, "the consumer does not hang");
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    scene.byHand.put("append-record", () -> write(scene, 1));
    operator.deletedKeysAreBack();
    // The judge writes to every partition too, so this cannot wait for it.
    scene.expect(offsetsOutOfReach(scene.cluster) == 0, "the consumer still hangs");
    awaitOnFollower(scene.cluster, KEYED_RECORDS + 1);
    Answer afterwards = operator.ask(operator.allLogDirs() + " -p " + PRICES);
    scene.expect(
        afterwards.status() == 0 && afterwards.findings().isEmpty(),
        "a finding outlasts the remedy");
  }

  private static void write(Scene scene, int records) throws Exception {
    try (Application application = scene.application()) {
      application.write(PRICES, records);
    }
  }

  /** The cleaner would keep the last batch of an idempotent producer. */
  private static void writeWithoutKey(Site cluster) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", cluster.bootstrapServers(), "enable.idempotence", false),
            new StringSerializer(),
            new StringSerializer())) {
      producer.send(new ProducerRecord<>(PRICES.topic(), "no key")).get();
    }
  }

  private static void awaitOnFollower(Site cluster, long offset) throws Exception {
    Server follower = cluster.peers().get(0);
    cluster.await(
        follower.name() + " has offset " + offset,
        () -> {
          if (LogFiles.directory(follower, PRICES).isPresent()) {
            for (Path segment : LogFiles.segments(follower, PRICES)) {
              if (LogFiles.batches(segment).stream().anyMatch(batch -> batch.last() == offset)) {
                return true;
              }
            }
          }
          return false;
        });
  }

  private static long offsetsOutOfReach(Site cluster) throws Exception {
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", cluster.bootstrapServers()),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.assign(List.of(PRICES));
      consumer.seek(PRICES, 0);
      cluster.await(
          "the consumer gets no further records",
          () -> consumer.poll(Duration.ofSeconds(5)).isEmpty() && consumer.position(PRICES) > 0);
      return consumer.endOffsets(List.of(PRICES)).get(PRICES) - consumer.position(PRICES);
    }
  }
}
