package org.logdiff.brokers.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.server.Server;

/** A few {@link KraftNode}s, of which the first is a broker that has the topic {@code orders}. */
public final class KraftCluster implements AutoCloseable {
  static final String TOPIC = "orders";
  private static final List<String> VALUES =
      IntStream.range(0, 20).mapToObj(i -> "order " + i).toList();

  public final List<KraftNode> nodes;
  private final Path kept;

  public KraftCluster(Path work, List<KraftNode> nodes) {
    this.nodes = nodes;
    kept = work.resolve("kept");
  }

  public void start() throws IOException {
    for (KraftNode node : nodes) {
      node.start();
    }
  }

  /** Brokers first, which need a controller to stop in order. */
  public void stop() throws IOException, InterruptedException {
    for (KraftNode node : nodes) {
      node.stop();
    }
  }

  public void kill() throws IOException {
    for (KraftNode node : nodes) {
      node.kill();
    }
  }

  /** Copies the log dirs of the stopped nodes, for {@link #putBack}. */
  public void keep() throws IOException {
    DataFiles.delete(kept);
    copyTo(kept);
  }

  public void copyTo(Path folder) throws IOException {
    for (KraftNode node : nodes) {
      EvidenceCopy.copyTree(node.logDir, folder.resolve(node.logDir.getFileName()));
    }
  }

  public void putBack() throws IOException, InterruptedException {
    kill();
    for (KraftNode node : nodes) {
      DataFiles.delete(node.logDir);
      EvidenceCopy.copyTree(kept.resolve(node.logDir.getFileName()), node.logDir);
    }
  }

  /** With one replica on the first node, and without retention. */
  public void createTopic() throws Exception {
    createTopic(nodes.subList(0, 1));
  }

  public void createTopic(List<KraftNode> replicas) throws Exception {
    NewTopic topic =
        new NewTopic(TOPIC, Map.of(0, replicas.stream().map(node -> node.id).toList()))
            .configs(Map.of("retention.ms", "-1"));
    try (Admin admin = Admin.create(client())) {
      Waiting.until(
          "the topic is created",
          Server.WAIT_MS,
          () -> {
            try {
              admin.createTopics(Set.of(topic)).all().get();
              return true;
            } catch (ExecutionException e) {
              return e.getCause() instanceof TopicExistsException;
            }
          });
    }
    Path id = nodes.get(0).partition().resolve("partition.metadata");
    Waiting.until("its directory is there", Server.WAIT_MS, () -> Files.exists(id));
  }

  public void deleteTopic() throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(client())) {
      admin.deleteTopics(Set.of(TOPIC)).all().get();
    }
  }

  /** As {@code kafka-topics.sh --describe}: waits until the partition is as wanted. */
  public TopicPartitionInfo await(String what, Predicate<TopicPartitionInfo> isWanted)
      throws Exception {
    AtomicReference<TopicPartitionInfo> seen = new AtomicReference<>();
    try (Admin admin = Admin.create(client())) {
      Waiting.until(
          what,
          Server.WAIT_MS,
          () -> {
            try {
              seen.set(
                  admin
                      .describeTopics(Set.of(TOPIC))
                      .topicNameValues()
                      .get(TOPIC)
                      .get()
                      .partitions()
                      .get(0));
              return isWanted.test(seen.get());
            } catch (ExecutionException e) {
              return false;
            }
          });
    }
    return seen.get();
  }

  /** As {@code kafka-leader-election.sh --election-type unclean}. */
  public void electUncleanly() throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(client())) {
      admin.electLeaders(ElectionType.UNCLEAN, Set.of(new TopicPartition(TOPIC, 0))).all().get();
    }
  }

  /** As {@code kafka-features.sh upgrade}. */
  public void raiseMetadataVersion(int level) throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(client())) {
      FeatureUpdate update = new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.UPGRADE);
      admin
          .updateFeatures(Map.of("metadata.version", update), new UpdateFeaturesOptions())
          .all()
          .get();
    }
  }

  public void write() throws ExecutionException, InterruptedException {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer())) {
      for (String value : VALUES) {
        producer.send(new ProducerRecord<>(TOPIC, value)).get();
      }
    }
  }

  /** Fails unless a consumer gets all that {@link #write} has written. */
  public void read() throws Exception {
    List<String> read = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(client(), new StringDeserializer(), new StringDeserializer())) {
      TopicPartition partition = new TopicPartition(TOPIC, 0);
      consumer.assign(Set.of(partition));
      consumer.seek(partition, 0);
      Waiting.until(
          "all records are read",
          Server.WAIT_MS,
          () -> {
            if (!nodes.get(0).isRunning()) {
              throw new IllegalStateException("the node has ended; see " + nodes.get(0).output());
            }
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
            return read.equals(VALUES);
          });
    }
  }

  /** The JSON of {@code logdiff start} for one node, beside the others. */
  public String ask(KraftNode node, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(System.getProperty("logdiff.launcher"), "start", node.logDir.toString()));
    nodes.stream()
        .filter(other -> other != node)
        .forEach(other -> command.addAll(List.of("--beside", other.logDir.toString())));
    command.addAll(List.of(options));
    command.addAll(List.of("--json", "-"));
    Process logdiff = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(logdiff.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private Map<String, Object> client() {
    return Map.of("bootstrap.servers", nodes.get(0).address, "max.block.ms", Server.WAIT_MS);
  }

  @Override
  public void close() throws IOException {
    kill();
  }
}
