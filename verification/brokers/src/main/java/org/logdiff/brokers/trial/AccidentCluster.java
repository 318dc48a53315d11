package org.logdiff.brokers.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.ReplicaView;
import org.logdiff.brokers.stage.Viewer;

/** The real cluster of {@link AccidentTrial}, and the copies of it to which accidents happen. */
final class AccidentCluster implements AutoCloseable {
  /** A topic whose name ends in "single" has one replica, on broker 1. Each has two partitions. */
  static final List<String> TOPICS =
      List.of("plain", "plain-single", "ledger", "ledger-single", "table", "table-single");

  /** How the cluster came to a stop. */
  static final List<String> SCENES = List.of("killed", "stopped-first", "stopped-last");

  private final Path work;
  private final Cluster cluster;
  private int written;

  AccidentCluster(Path work) throws IOException {
    this.work = work;
    cluster =
        new Cluster(
            Files.createDirectories(work.resolve("cluster")),
            ClusterSettings.standard().forApplications());
  }

  Path scene(String name) {
    return work.resolve("scenes").resolve(name);
  }

  /** An earlier copy of all nodes. */
  Path backup() {
    return scene("backup");
  }

  /** Does nothing if an earlier run has left the scenes. */
  void prepare() throws Exception {
    if (Files.exists(scene("stopped-last"))) {
      return;
    }
    cluster.formatAndStart();
    createTopics();
    write();
    stop(1, 2, 3);
    keep(backup());
    start();
    write();
    // The recovery points and high watermarks are written to their files within two seconds.
    Thread.sleep(6000);
    cluster.close();
    keep(scene("killed"));
    start();
    stop(1, 2, 3);
    keep(scene("stopped-first"));
    start();
    stop(3, 2, 1);
    keep(scene("stopped-last"));
  }

  /**
   * Starts the cluster from these log dirs, broker 1 before the other brokers.
   *
   * @return the offsets that read_committed gets once all are in the ISR and broker 1 is the leader
   */
  List<Long> servedAfterStart(Path nodes, TopicPartition partition) throws Exception {
    for (Server node : cluster.allNodes()) {
      DataFiles.delete(node.home());
      copy(nodes.resolve(node.name()), node.home());
    }
    cluster.node(Cluster.CONTROLLER).start();
    cluster.node(1).start();
    Control alone = new Control(cluster.node(1).address);
    try {
      Waiting.until(
          "broker 1 answers",
          Server.WAIT_MS,
          () ->
              !alone.inSync(partition).isEmpty()
                  || alone.leader(new TopicPartition("plain-single", 0)) == 1);
    } finally {
      alone.close();
    }
    start();
    Control control = new Control(cluster.bootstrapServers());
    try {
      control.makeLeader(partition, 1);
      return new Viewer(cluster.bootstrapServers(), control)
          .view(partition, 1, "read_committed").records().stream()
              .map(ReplicaView.Seen::offset)
              .toList();
    } finally {
      control.close();
      cluster.close();
    }
  }

  private void createTopics() throws Exception {
    List<NewTopic> topics = new ArrayList<>();
    for (String topic : TOPICS) {
      List<Integer> replicas = topic.endsWith("single") ? List.of(1) : Cluster.BROKERS;
      topics.add(
          new NewTopic(topic, Map.of(0, replicas, 1, replicas))
              .configs(
                  Map.of(
                      "internal.segment.bytes", "2000",
                      "min.cleanable.dirty.ratio", "0.1",
                      "cleanup.policy", topic.startsWith("table") ? "compact" : "delete")));
    }
    Control control = new Control(cluster.bootstrapServers());
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      Waiting.until("all brokers are up", Server.WAIT_MS, control::allBrokersUp);
      admin.createTopics(topics).all().get();
    } finally {
      control.close();
    }
  }

  /** Every fourth transaction is aborted. In a table, every second key is written again. */
  private void write() throws Exception {
    try (KafkaProducer<String, String> plain = producer(Map.of());
        KafkaProducer<String, String> ledger = producer(Map.of("transactional.id", "ledger"))) {
      ledger.initTransactions();
      for (int end = written + 30; written < end; written++) {
        ledger.beginTransaction();
        for (String topic : TOPICS) {
          for (int partition = 0; partition < 2; partition++) {
            String key = "key-" + (written % 2 == 0 ? written % 8 : written);
            String value =
                "%s-%d record %d %s".formatted(topic, partition, written, "x".repeat(60));
            var unused =
                (topic.startsWith("ledger") ? ledger : plain)
                    .send(new ProducerRecord<>(topic, partition, key, value));
          }
        }
        plain.flush();
        ledger.flush();
        if (written % 4 == 1) {
          ledger.abortTransaction();
        } else {
          ledger.commitTransaction();
        }
      }
    }
  }

  private KafkaProducer<String, String> producer(Map<String, Object> own) {
    Map<String, Object> settings = new HashMap<>(own);
    settings.put("bootstrap.servers", cluster.bootstrapServers());
    settings.put("max.block.ms", Server.WAIT_MS);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  private void start() throws Exception {
    for (Server node : cluster.allNodes()) {
      node.start();
    }
    Control control = new Control(cluster.bootstrapServers());
    try {
      Waiting.until("all brokers are up", Server.WAIT_MS, control::allBrokersUp);
      for (String topic : TOPICS) {
        for (int number = 0; number < 2; number++) {
          TopicPartition partition = new TopicPartition(topic, number);
          Waiting.until(
              partition + " is in sync",
              Server.WAIT_MS,
              () ->
                  control.inSync(partition).size() == (topic.endsWith("single") ? 1 : 3)
                      && control.leader(partition) > 0);
        }
      }
    } finally {
      control.close();
    }
  }

  private void stop(int... brokers) throws IOException, InterruptedException {
    for (int broker : brokers) {
      cluster.node(broker).stop();
    }
    cluster.node(Cluster.CONTROLLER).stop();
  }

  private void keep(Path scene) throws IOException, InterruptedException {
    Files.createDirectories(scene);
    for (Server node : cluster.allNodes()) {
      copy(node.home(), scene.resolve(node.name()));
    }
  }

  /** With cp, which keeps the holes of the metadata log's preallocated indexes. */
  static void copy(Path from, Path to) throws IOException, InterruptedException {
    if (new ProcessBuilder("cp", "-a", from.toString(), to.toString()).inheritIO().start().waitFor()
        != 0) {
      throw new IOException(from + " could not be copied");
    }
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
