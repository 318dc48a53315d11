package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.server.SkewedClock;

/** The cluster that a seed has drawn. */
final class Nodes implements AutoCloseable {
  static final String COORDINATORS = "__transaction_state";

  /** The first two have a leader whenever the survivor runs, also after all nodes were killed. */
  static final Map<Integer, List<Integer>> COORDINATOR_REPLICAS =
      Map.of(
          0, List.of(Variety.SURVIVOR, Variety.PARTNER),
          1, List.of(Variety.PARTNER, Variety.SURVIVOR),
          2, List.of(Variety.SURVIVOR, Variety.VICTIM, Variety.PARTNER),
          3, List.of(Variety.VICTIM, Variety.SURVIVOR, Variety.PARTNER));

  private static final String CLUSTER_ID = "cmFuZG9tLW1hcmtlcnMtMQ";

  private final Path directory;
  private final Variety variety;
  private final Map<Integer, KraftNode> nodes = new TreeMap<>();
  private Admin admin;

  Nodes(Path directory, Variety variety, ClassArchives archives) throws Exception {
    this.directory = Files.createDirectories(directory);
    this.variety = variety;
    for (int id : Cluster.BROKERS) {
      add(id, variety.isCombined() ? "broker,controller" : "broker", archives);
    }
    if (!variety.isCombined()) {
      add(Variety.CONTROLLER, "controller", archives);
    }
    for (KraftNode node : all()) {
      node.join(variety.isCombined() ? all() : List.of(node(Variety.CONTROLLER)), false);
    }
    Cluster.writeLog4j(directory);
    admin = connect(Cluster.BROKERS);
  }

  private void add(int id, String roles, ClassArchives archives) throws Exception {
    KraftNode node = new KraftNode(id, roles, directory, KafkaRelease.current(), archives);
    node.settings.remove("log.cleaner.enable");
    node.settings.remove("metadata.log.max.record.bytes.between.snapshots");
    node.settings.putAll(ClusterSettings.standard().forApplications().all());
    node.set("transaction.state.log.num.partitions", Integer.toString(COORDINATOR_REPLICAS.size()));
    node.set("broker.session.timeout.ms", "12000");
    node.set("broker.heartbeat.interval.ms", "1000");
    node.set("log.cleaner.dedupe.buffer.size", "1100000" /* just above Kafka's minimum */);
    node.set("log.cleaner.backoff.ms", "1000");
    node.set("log.segment.delete.delay.ms", "100");
    node.set("log.retention.check.interval.ms", "3000");
    node.set("num.network.threads", "1");
    node.set("num.io.threads", "3");
    node.jvmOptions.add("-Dlog4j2.configurationFile=" + directory.resolve(Cluster.LOG4J_FILE));
    SkewedClock.set(node, variety.clocksAheadMs().get(id));
    nodes.put(id, node);
  }

  KraftNode node(int id) {
    return nodes.get(id);
  }

  List<KraftNode> all() {
    return List.copyOf(nodes.values());
  }

  Admin admin() {
    return admin;
  }

  String bootstrapServers() {
    return addresses(Cluster.BROKERS);
  }

  private String addresses(List<Integer> brokers) {
    return brokers.stream().map(id -> node(id).address).collect(Collectors.joining(","));
  }

  private void reconnect(List<Integer> brokers) {
    admin.close(Duration.ZERO);
    admin = connect(brokers);
  }

  private Admin connect(List<Integer> brokers) {
    return Admin.create(
        Map.of(
            "bootstrap.servers",
            addresses(brokers),
            "metadata.max.age.ms",
            2000,
            "default.api.timeout.ms",
            (int) Server.WAIT_MS));
  }

  /**
   * Gives a node an empty disk. Kafka's tool runs in this JVM, which saves seconds for each node.
   */
  void format(KraftNode node) throws IOException {
    DataFiles.delete(node.home());
    String[] words = {
      "format",
      "-t",
      CLUSTER_ID,
      "-c",
      node.settingsFile().toString(),
      "--feature",
      "transaction.version=" + variety.transactionVersion()
    };
    if (StorageTool.execute(
            words, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8))
        != 0) {
      throw new IOException(node.name() + " could not be formatted");
    }
  }

  /** Waits until the controller has fenced all other brokers, and these are in sync. */
  void awaitOnly(List<Integer> brokers) throws Exception {
    reconnect(brokers);
    await(
        brokers,
        "exactly brokers " + brokers + " are in the cluster, and in sync",
        () ->
            ids(admin.describeCluster(new DescribeClusterOptions().timeoutMs(5000)).nodes().get())
                    .equals(Set.copyOf(brokers))
                && partitions().allMatch(each -> isInSync(each, brokers)));
  }

  private Stream<TopicPartitionInfo> partitions() throws Exception {
    Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    return admin.describeTopics(topics).allTopicNames().get().values().stream()
        .flatMap(topic -> topic.partitions().stream());
  }

  private static boolean isInSync(TopicPartitionInfo partition, List<Integer> brokers) {
    Set<Integer> expected = ids(partition.replicas());
    boolean lacksReplica = expected.retainAll(brokers);
    return ids(partition.isr()).equals(expected) || (lacksReplica && partition.isr().isEmpty());
  }

  private static Set<Integer> ids(Collection<Node> nodes) {
    return nodes.stream().map(Node::id).collect(Collectors.toCollection(HashSet::new));
  }

  /** Waits until no coordinator has a transaction that is running or ending. */
  void awaitCoordinators() throws Exception {
    Set<TransactionState> ended =
        Set.of(
            TransactionState.EMPTY,
            TransactionState.COMPLETE_ABORT,
            TransactionState.COMPLETE_COMMIT);
    await(
        Cluster.BROKERS,
        "all transactions have ended",
        () ->
            admin.listTransactions().all().get().stream()
                .allMatch(each -> ended.contains(each.state())));
  }

  private void await(List<Integer> brokers, String what, Callable<Boolean> reached)
      throws Exception {
    Waiting.until(
        what,
        Server.WAIT_MS,
        () -> {
          Thread.sleep(700);
          if (all().stream().anyMatch(Server::hasFailed)) {
            throw new IllegalStateException("a node has ended by itself; see " + directory);
          }
          try {
            return reached.call();
          } catch (ExecutionException e) {
            note("no answer yet: " + e.getCause());
            // A client that has chosen a frozen broker keeps waiting for it.
            reconnect(brokers);
            return false;
          }
        });
    note(what);
  }

  /** Freezes one node at a time, so the copies are not of one instant. */
  void copyTo(Path folder, Set<Integer> stayFrozen) throws Exception {
    note("copy to " + folder.getFileName());
    for (Server node : all()) {
      if (node.isRunning()) {
        node.freeze();
      }
      new EvidenceCopy(folder).add(node, true);
      Files.copy(
          node.output(),
          Files.createDirectories(Copy.textLogs(folder).resolve(node.name()))
              .resolve("server.log"));
      if (node.isRunning() && !stayFrozen.contains(node.id)) {
        node.signal("CONT");
      }
    }
  }

  synchronized void note(String event) {
    try {
      Files.writeString(
          directory.resolve("events.txt"),
          Instant.now() + " " + event + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    admin.close(Duration.ZERO);
    for (Server node : all()) {
      node.kill();
    }
  }
}
