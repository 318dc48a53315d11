package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * A KRaft cluster that is administered for all its partitions at once. Each change waits until the
 * cluster is at rest again.
 */
final class Site implements AutoCloseable {
  /** Long enough for a busy machine. A kill takes this long to be noticed. */
  private static final long SESSION_MS = 18_000;

  private static final long POLL_MS = 700;

  final Cluster cluster;

  /** Null while no broker runs. */
  private Admin admin;

  private Map<TopicPartition, TopicPartitionInfo> partitions = Map.of();

  Site(Path directory, String version, ClassArchives archives) throws IOException {
    this(directory, version, archives, ClusterSettings.standard());
  }

  Site(Path directory, String version, ClassArchives archives, ClusterSettings settings)
      throws IOException {
    KafkaRelease current = KafkaRelease.current();
    cluster =
        new Cluster(
            Files.createDirectories(directory),
            settings
                .forApplications()
                .with("broker.session.timeout.ms", Long.toString(SESSION_MS))
                .with("broker.heartbeat.interval.ms", "1000")
                .with("replica.high.watermark.checkpoint.interval.ms", "5000")
                .with("metadata.max.idle.interval.ms", "2000")
                .with("log.cleaner.dedupe.buffer.size", "1100000" /* just above Kafka's minimum */)
                .with("log.cleaner.backoff.ms", "700")
                .with("log.segment.delete.delay.ms", "100"),
            version.equals(current.version())
                ? current
                : new KafkaRelease(version, KafkaRelease.old(version).classPath(), false),
            Cluster.BROKERS,
            archives);
    // The cleaners' lines would be most of the brokers' text logs, and much of their work.
    Files.write(
        directory.resolve(Cluster.LOG4J_FILE),
        List.of("logger.storage.name=org.apache.kafka.storage", "logger.storage.level=WARN"),
        StandardOpenOption.APPEND);
    cluster
        .allNodes()
        .forEach(node -> node.jvmOptions.add("-Dorg.slf4j.simpleLogger.log.kafka.log=warn"));
  }

  Admin admin() {
    return admin;
  }

  /** As they were when the cluster last came to rest; empty while no broker runs. */
  Map<TopicPartition, TopicPartitionInfo> partitions() {
    return partitions;
  }

  List<Integer> running() {
    return cluster.brokers().stream().filter(Server::isRunning).map(broker -> broker.id).toList();
  }

  /** By name, of the partitions that have a leader. */
  Map<String, Integer> leaders() {
    Map<String, Integer> leaders = new TreeMap<>();
    partitions.forEach((partition, state) -> {
      if (hasLeader(state)) {
        leaders.put(partition.toString(), state.leader().id());
      }
    });
    return leaders;
  }

  static boolean hasLeader(TopicPartitionInfo state) {
    return state != null && state.leader() != null && state.leader().id() >= 0;
  }

  static List<Integer> ids(List<Node> nodes) {
    return nodes.stream().map(Node::id).toList();
  }

  void create() throws Exception {
    cluster.formatAndStart();
    reconnect();
  }

  /** Runs the controller and some brokers on copies of their log dirs. */
  void resume(Path copies, List<Integer> brokers) throws Exception {
    for (Server node : cluster.allNodes()) {
      EvidenceCopy.copyTree(copies.resolve(node.name()), node.home());
    }
    cluster.node(Cluster.CONTROLLER).start();
    start(brokers);
  }

  /** Kafka's tools and logdiff, as an operator's shell has them. */
  KafkaTools tools(Path directory, KafkaRelease release) throws IOException {
    KafkaTools tools =
        new KafkaTools(directory.resolve("bin"), release, cluster.bootstrapServers());
    KafkaTools.writeScript(
        tools.directory().resolve("logdiff"),
        "exec '" + System.getProperty("logdiff.launcher") + "' \"$@\"\n");
    tools.set("BACKUP_DIR", Files.createDirectories(directory.resolve("backup")).toString());
    return tools;
  }

  void start(List<Integer> nodes) throws Exception {
    for (int node : nodes) {
      cluster.node(node).start();
    }
    reconnect();
  }

  void stop(List<Integer> brokers) throws Exception {
    for (int broker : brokers) {
      cluster.node(broker).stop();
    }
    reconnect();
  }

  void kill(List<Integer> brokers) throws Exception {
    for (int broker : brokers) {
      cluster.node(broker).kill();
    }
    // Without a broker, nobody can be asked whether the controller has noticed.
    Thread.sleep(running().isEmpty() ? SESSION_MS + 4000 : 0);
    reconnect();
  }

  private void reconnect() throws Exception {
    disconnect();
    if (!running().isEmpty()) {
      admin =
          Admin.create(
              Map.of(
                  "bootstrap.servers",
                  running().stream().map(id -> cluster.node(id).address).toList(),
                  // listTransactions fails for a broker that has joined since the last update.
                  "metadata.max.age.ms",
                  2000,
                  "default.api.timeout.ms",
                  (int) Server.WAIT_MS));
      settle();
    }
  }

  private void disconnect() {
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
    admin = null;
    partitions = Map.of();
  }

  /** Waits until the ISR of each partition with a leader has exactly its running replicas. */
  void settle() throws Exception {
    Waiting.until(
        "the cluster is at rest",
        Server.WAIT_MS,
        () -> {
          Thread.sleep(POLL_MS);
          if (cluster.allNodes().stream().anyMatch(Server::hasFailed)) {
            throw new IllegalStateException("a node has ended by itself");
          }
          if (admin.describeCluster().nodes().get().size() != running().size()) {
            return false;
          }
          Map<TopicPartition, TopicPartitionInfo> before = partitions;
          describe();
          return partitions.equals(before)
              && partitions.values().stream().filter(Site::hasLeader).allMatch(this::isInSync);
        });
  }

  private boolean isInSync(TopicPartitionInfo state) {
    return ids(state.replicas()).stream()
        .filter(running()::contains)
        .collect(Collectors.toSet())
        .equals(Set.copyOf(ids(state.isr())));
  }

  private void describe() throws Exception {
    partitions = new TreeMap<>(Comparator.comparing(TopicPartition::toString));
    Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    for (KafkaFuture<TopicDescription> described :
        admin.describeTopics(topics).topicNameValues().values()) {
      try {
        TopicDescription topic = described.get();
        topic
            .partitions()
            .forEach(
                each -> partitions.put(new TopicPartition(topic.name(), each.partition()), each));
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
          throw e;
        }
      }
    }
  }

  /** Also elects the first replica of each list. All brokers must run. */
  void reassign(Map<TopicPartition, List<Integer>> replicas) throws Exception {
    Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
    replicas.forEach((partition, nodes) ->
        moves.put(partition, Optional.of(new NewPartitionReassignment(nodes))));
    admin.alterPartitionReassignments(moves).all().get();
    Waiting.until(
        "the replicas and leaders have moved",
        Server.WAIT_MS,
        () -> {
          elect(ElectionType.PREFERRED, replicas.keySet());
          return replicas.entrySet().stream()
              .allMatch(each ->
                  ids(partitions.get(each.getKey()).replicas()).equals(each.getValue())
                      && each.getValue().get(0).equals(leaders().get(each.getKey().toString())));
        });
  }

  void elect(ElectionType type, Set<TopicPartition> chosen) throws Exception {
    admin.electLeaders(type, chosen).partitions().get();
    settle();
  }

  /** A running node is frozen while it is copied, as a snapshot of its disk would show it. */
  void copyTo(Path folder) throws Exception {
    for (Server node : cluster.allNodes()) {
      if (node.isRunning()) {
        node.freeze();
      }
      new EvidenceCopy(folder).add(node, true);
      if (node.isRunning()) {
        node.signal("CONT");
      }
    }
  }

  @Override
  public void close() throws IOException {
    disconnect();
    cluster.close();
  }
}
