package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.logdiff.brokers.application.Entities;
import org.logdiff.brokers.application.Shop;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.Server;

/** A cluster with a {@link Shop}, in which seconds stand for the days of Kafka's retentions. */
final class ProductionCluster implements AutoCloseable {
  static final List<String> INTERNAL_TOPICS = List.of("__consumer_offsets", "__transaction_state");

  private static final long SEGMENT_MS = 4_000;
  private static final String ONE_DAY_MS = "8000";
  private static final Map<String, String> COMPACTED =
      Map.of(
          "cleanup.policy",
          "compact",
          "segment.ms",
          Long.toString(SEGMENT_MS),
          "delete.retention.ms",
          ONE_DAY_MS,
          "min.cleanable.dirty.ratio",
          "0.01");
  private static final String MODEL_FILE = "model.json";

  final Cluster cluster;
  final Control control;
  final Shop shop;

  /** The transactional ids that stay in use, although they write nothing. */
  final List<String> idleIds = new ArrayList<>(List.of("sink-0", "sink-1", "sink-2"));

  private final ProductionHistory history;

  ProductionCluster(Path directory, ProductionHistory history, ClassArchives archives)
      throws IOException {
    this.history = history;
    List<Integer> brokers = IntStream.rangeClosed(1, history.brokers()).boxed().toList();
    DataFiles.delete(directory);
    cluster = new Cluster(Files.createDirectories(directory), settings(brokers), brokers, archives);
    control = new Control(cluster.bootstrapServers());
    shop = new Shop(cluster.bootstrapServers(), history.topics(), new ArrayList<>());
  }

  private static ClusterSettings settings(List<Integer> brokers) {
    return TrimmedMetadata.settings(brokers)
        .with("offsets.topic.num.partitions", "6")
        .with("transaction.state.log.num.partitions", "3")
        .with("offsets.retention.minutes", "1")
        .with("offsets.retention.check.interval.ms", "10000")
        .with("transactional.id.expiration.ms", "60000")
        .with("transaction.remove.expired.transaction.cleanup.interval.ms", "10000")
        .with("producer.id.expiration.ms", ONE_DAY_MS)
        .with("producer.id.expiration.check.interval.ms", "2000")
        .with("log.segment.delete.delay.ms", "1000")
        .with("log.cleaner.backoff.ms", "1500")
        .with("log.cleaner.dedupe.buffer.size", "2097152")
        .with("broker.heartbeat.interval.ms", "1000");
  }

  /** Starts empty brokers. Each topic gets one partition for each broker to lead. */
  void create() throws Exception {
    cluster.formatAndStart();
    await("all brokers run", () -> control.hasBrokers(history.brokers()));
    control.createTopic(Shop.INPUT.topic(), 1, Map.of());
    for (Shop.Topic topic : history.topics()) {
      Map<Integer, List<Integer>> assignment = new TreeMap<>();
      for (int number = 0; number < history.brokers(); number++) {
        assignment.put(
            number,
            IntStream.range(number, number + topic.replicationFactor())
                .mapToObj(place -> place % history.brokers() + 1)
                .toList());
        shop.model()
            .add(
                new Entities(
                    topic.name(), number, topic.mode() == Shop.Mode.BINARY_KEYS, new TreeMap<>()));
      }
      Map<String, String> config = new HashMap<>(COMPACTED);
      config.put("min.insync.replicas", Integer.toString(topic.replicationFactor() - 1));
      control.createTopic(topic.name(), assignment, config);
    }
    awaitIsrs();
    useCoordinators();
    for (String topic : INTERNAL_TOPICS) {
      for (Map.Entry<String, String> setting : COMPACTED.entrySet()) {
        control.setTopic(topic, setting.getKey(), setting.getValue());
      }
    }
  }

  /** Stops all nodes, and copies their log dirs and the model for {@link #resume}. */
  void keepIn(Path kept) throws Exception {
    shop.close();
    DataFiles.delete(kept);
    // Broker 1, which is never away, stops last. A wrong coordinator would expire its extra
    // entries.
    List<Server> nodes = new ArrayList<>(cluster.allNodes());
    Collections.rotate(nodes.subList(0, history.brokers()), -1);
    for (Server node : nodes) {
      node.stop();
      EvidenceCopy.copyTree(node.home(), kept.resolve(node.name()));
    }
    new ObjectMapper().writeValue(kept.resolve(MODEL_FILE).toFile(), shop.model());
  }

  static boolean isKeptIn(Path kept) {
    return Files.exists(kept.resolve(MODEL_FILE));
  }

  void resume(Path kept) throws Exception {
    for (Server node : cluster.allNodes()) {
      EvidenceCopy.copyTree(kept.resolve(node.name()), node.home());
    }
    shop.model()
        .addAll(
            List.of(
                new ObjectMapper().readValue(kept.resolve(MODEL_FILE).toFile(), Entities[].class)));
    cluster.start();
    awaitIsrs();
    electPreferredLeaders();
  }

  /** In each round, every partition gets a new segment. */
  void live(int rounds) throws Exception {
    for (int round = 0; round < rounds; round++) {
      shop.round();
      useCoordinators();
      awaitNextSegment();
    }
  }

  void awaitNextSegment() throws InterruptedException {
    Thread.sleep(SEGMENT_MS);
  }

  /** The names differ in their last digit, so they reach all partitions of the internal topics. */
  private void useCoordinators() throws Exception {
    for (int group = 0; group < 6; group++) {
      control.commitGroup("service-" + group, Shop.INPUT, 0);
    }
    for (String id : idleIds) {
      control.fence(id);
    }
  }

  /** The producers are closed first, because their ids may expire while a slow broker stops. */
  void stop(int broker) throws Exception {
    System.out.println("Broker " + broker + " stops.");
    shop.close();
    cluster.node(broker).stop();
  }

  void start(int... brokers) throws Exception {
    shop.close();
    for (int broker : brokers) {
      System.out.println("Broker " + broker + " starts.");
      cluster.node(broker).start();
    }
    awaitIsrs();
  }

  void restartOneByOne() throws Exception {
    for (Server broker : cluster.brokers()) {
      stop(broker.id);
      shop.write(entities -> List.of(entities.put(Entities.TOTAL)));
      start(broker.id);
      electPreferredLeaders();
    }
  }

  /** Waits until each ISR has just the replicas of the running brokers. */
  void awaitIsrs() throws Exception {
    await(
        "the running brokers are the ISRs",
        () ->
            control.partitions().values().stream()
                .allMatch(partition ->
                    partition.replicas().stream()
                        .allMatch(node ->
                            cluster.node(node.id()).isRunning()
                                == partition.isr().contains(node))));
  }

  void electPreferredLeaders() throws Exception {
    await(
        "the preferred leaders lead",
        () -> {
          control.electPreferredLeaders();
          return control.partitions().values().stream()
              .allMatch(each -> each.replicas().get(0).equals(each.leader()));
        });
  }

  /** The logs of a partition on the running brokers. */
  List<ReplicaLog> logs(TopicPartition partition) throws IOException {
    List<ReplicaLog> logs = new ArrayList<>();
    for (Server broker : cluster.brokers()) {
      Path directory = broker.home().resolve(partition.toString());
      if (broker.isRunning() && Files.exists(directory)) {
        logs.add(ReplicaLog.read(directory, StandardCharsets.ISO_8859_1));
      }
    }
    return logs;
  }

  /** Asks twice a second, also while a broker cannot answer yet. */
  static void await(String what, Callable<Boolean> isReached) throws Exception {
    Waiting.until(
        what,
        Server.WAIT_MS,
        () -> {
          Thread.sleep(500);
          try {
            return isReached.call();
          } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException) {
              return false;
            }
            throw e;
          }
        });
  }

  @Override
  public void close() throws IOException {
    shop.close();
    control.close();
    cluster.close();
  }
}
