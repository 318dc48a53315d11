package org.logdiff.brokers.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * The {@link Cluster} of one drill, and what mishaps do with it. Broker 1 suffers the mishaps.
 * Broker 2 exists only if a mishap needs a second replica, and then it is also the KRaft
 * controller.
 */
final class Site implements AutoCloseable {
  static final long WAIT_MS = Server.WAIT_MS;

  static final String ID = "ZHJpbGxzLW9mLWxvZ2RpZg";
  static final String REMOTE_LOG_METADATA = "__remote_log_metadata";
  private static final long POLL_MS = 200;

  final Setup setup;
  final Path directory;
  final Server broker;
  final List<Server> brokers;
  private final Cluster nodes;
  private Admin admin;

  Site(Setup setup, boolean hasPeer, Path directory, ClassArchives archives) throws IOException {
    this.setup = setup;
    this.directory = directory;
    Map<String, String> settings =
        setup.zooKeeper() ? BrokerSettings.withZooKeeper() : BrokerSettings.withKraft();
    if (setup.tiered()) {
      settings.putAll(BrokerSettings.tiered(remoteStorage(), uploadGate()));
    }
    List<Integer> ids = hasPeer ? List.of(1, 2) : List.of(1);
    KafkaRelease release = setup.kafka();
    nodes =
        new Cluster(
            directory,
            new ClusterSettings(null, 2, settings, Map.of()),
            new KafkaRelease(release.version(), release.classPath(), setup.zooKeeper()),
            ids,
            setup.zooKeeper() ? Cluster.CONTROLLER : ids.getLast(),
            archives);
    brokers = nodes.brokers();
    broker = brokers.getFirst();
    if (setup.jbod()) {
      broker.setLogDirs(Stream.of("d0", "d1", "d2").map(broker.home()::resolve).toList());
    }
  }

  Path remoteStorage() {
    return directory.resolve("remote");
  }

  /** Uploads hang while this file exists. */
  Path uploadGate() {
    return directory.resolve("uploads-hang");
  }

  List<Server> peers() {
    return brokers.subList(1, brokers.size());
  }

  List<Server> running() {
    return brokers.stream().filter(Server::isRunning).toList();
  }

  /** The addresses of the running brokers, or of all if none runs. */
  String bootstrapServers() {
    return (running().isEmpty() ? brokers : running())
        .stream().map(server -> server.address).collect(Collectors.joining(","));
  }

  Admin admin() {
    if (admin == null) {
      admin =
          Admin.create(
              Map.of(
                  "bootstrap.servers", bootstrapServers(),
                  "reconnect.backoff.max.ms", "300",
                  "request.timeout.ms", "10000",
                  "default.api.timeout.ms", "10000"));
    }
    return admin;
  }

  /** A client that knows a broker which has gone would wait for it. */
  private void forgetBrokers() {
    if (admin != null) {
      admin.close(Duration.ZERO);
      admin = null;
    }
  }

  /** Starts those that are stopped, and waits until the cluster has taken them in. */
  void start(List<Server> wanted) throws Exception {
    if (running().containsAll(wanted)) {
      return;
    }
    for (Server server : wanted) {
      if (server.settings.containsKey("zookeeper.connect")) {
        nodes.node(Cluster.CONTROLLER).start();
      }
      server.start();
    }
    forgetBrokers();
    Set<Integer> ids = running().stream().map(server -> server.id).collect(Collectors.toSet());
    await(
        "brokers " + ids + " have joined the cluster",
        () -> ids(List.copyOf(admin().describeCluster().nodes().get())).containsAll(ids));
  }

  void restart(Server server) throws Exception {
    stop(List.of(server));
    startAll();
  }

  void startAll() throws Exception {
    start(brokers);
    awaitInSync();
  }

  /**
   * Starts broker 1 anew for a run without retention checks. Kafka 3.3 still makes one, 30 seconds
   * after its start.
   */
  void startWithoutRetention() throws Exception {
    stop(List.of(broker));
    Map<String, String> usual = Map.copyOf(broker.settings);
    broker.settings.put(BrokerSettings.FIRST_CHECK, "3600000");
    broker.settings.put("log.retention.check.interval.ms", "3600000");
    startAll();
    broker.settings.putAll(usual);
  }

  /** Clean shutdowns, that of the controller last. */
  void stop(List<Server> wanted) throws IOException, InterruptedException {
    forgetBrokers();
    for (Server server : brokers) {
      if (wanted.contains(server)) {
        server.stop();
      }
    }
  }

  void stopAll() throws IOException, InterruptedException {
    stop(brokers);
    if (setup.zooKeeper()) {
      nodes.node(Cluster.CONTROLLER).stop();
    }
  }

  void crash(Server server) throws IOException {
    forgetBrokers();
    server.kill();
  }

  /**
   * Waits for a condition. A request that fails counts as "not yet".
   *
   * @throws IllegalStateException if a broker exits, or the time is over
   */
  void await(String what, Callable<Boolean> reached) throws Exception {
    Waiting.until(
        what,
        WAIT_MS,
        () -> {
          for (Server server : brokers) {
            if (server.hasFailed()) {
              throw new IllegalStateException(
                  server.name() + " has exited; see " + server.output());
            }
          }
          try {
            if (reached.call()) {
              return true;
            }
          } catch (ExecutionException e) {
            // The brokers are not ready for this request yet.
          }
          Thread.sleep(POLL_MS);
          return false;
        });
  }

  /**
   * Waits until broker 1 has erased its deleted files, unless it keeps them for an hour.
   *
   * @throws IllegalStateException if a broker has exited, or has taken a log dir offline
   */
  void awaitDeletions() throws Exception {
    if (!broker
        .settings
        .get(BrokerSettings.DELETE_DELAY)
        .equals(BrokerSettings.LONG_DELETE_DELAY_MS)) {
      await("the deleted files are erased", () -> !LogFiles.hasDeletedFiles(broker));
    }
    for (Server server : brokers) {
      for (LogDirDescription logDir :
          admin()
              .describeLogDirs(List.of(server.id))
              .descriptions()
              .get(server.id)
              .get()
              .values()) {
        if (logDir.error() != null) {
          throw new IllegalStateException(server.name() + " has taken a log dir offline");
        }
      }
    }
  }

  /** All partitions of all topics, Kafka's own too. */
  Map<TopicPartition, TopicPartitionInfo> partitions()
      throws ExecutionException, InterruptedException {
    for (long waitedMs = 0; ; waitedMs += POLL_MS) {
      try {
        Map<TopicPartition, TopicPartitionInfo> partitions = new TreeMap<>(Ledger.BY_NAME);
        partitions.putAll(new Control(admin()).partitions());
        return partitions;
      } catch (ExecutionException e) {
        // One broker can list a new or a deleted topic that the next broker does not know.
        if (!(e.getCause() instanceof UnknownTopicOrPartitionException) || waitedMs >= WAIT_MS) {
          throw e;
        }
      }
      Thread.sleep(POLL_MS);
    }
  }

  /** Until every replica on a running broker is in the ISR, and has its directory. */
  void awaitInSync() throws Exception {
    awaitInSync((name, partition) -> true);
  }

  /**
   * As {@link #awaitInSync()}, except for partitions that have no leader and a replica on a stopped
   * broker. The named partitions must be in sync in any case.
   */
  void awaitCaughtUp(List<String> named) throws Exception {
    List<Integer> runningIds = running().stream().map(server -> server.id).toList();
    awaitInSync((name, partition) ->
        named.contains(name.toString())
            || leader(partition) >= 0
            || runningIds.containsAll(ids(partition.replicas())));
  }

  private void awaitInSync(BiPredicate<TopicPartition, TopicPartitionInfo> isAwaited)
      throws Exception {
    await(
        "the replicas on the running brokers are in sync",
        () -> {
          for (Map.Entry<TopicPartition, TopicPartitionInfo> each : partitions().entrySet()) {
            TopicPartitionInfo partition = each.getValue();
            for (Server server : running()) {
              if (isAwaited.test(each.getKey(), partition)
                  && ids(partition.replicas()).contains(server.id)
                  && !(ids(partition.isr()).contains(server.id)
                      && leader(partition) >= 0
                      && LogFiles.directory(server, each.getKey()).isPresent())) {
                return false;
              }
            }
          }
          return admin().listPartitionReassignments().reassignments().get().isEmpty();
        });
  }

  /** Makes a broker, which must be in the ISR, the leader of these partitions. */
  void lead(Server server, Set<TopicPartition> led) throws Exception {
    await(
        server.name() + " leads " + led,
        () -> {
          Map<TopicPartition, TopicPartitionInfo> now = partitions();
          Map<TopicPartition, Optional<NewPartitionReassignment>> orders =
              new TreeMap<>(Ledger.BY_NAME);
          for (TopicPartition partition : led) {
            if (leader(now.get(partition)) != server.id) {
              List<Integer> order = new ArrayList<>(ids(now.get(partition).replicas()));
              order.remove((Integer) server.id);
              order.add(0, server.id);
              orders.put(partition, Optional.of(new NewPartitionReassignment(order)));
            }
          }
          if (!orders.isEmpty()) {
            admin().alterPartitionReassignments(orders).all().get();
            admin().electLeaders(ElectionType.PREFERRED, orders.keySet()).partitions().get();
          }
          return orders.isEmpty();
        });
  }

  /**
   * Creates a topic whose segments take about 25 records, unless the settings give their size.
   *
   * @param settings lines of the form {@code name=value}
   */
  void create(String topic, int partitions, List<Server> replicas, String settings)
      throws Exception {
    Map<Integer, List<Integer>> assignment = new TreeMap<>();
    for (int partition = 0; partition < partitions; partition++) {
      assignment.put(partition, replicas.stream().map(server -> server.id).toList());
    }
    Map<String, String> config = BrokerSettings.parse(settings);
    if (config.keySet().stream().noneMatch(name -> name.endsWith("segment.bytes"))) {
      // In Kafka 4.4, segment.bytes is at least 1 MiB.
      config.put(
          broker.release().version().startsWith("3.") ? "segment.bytes" : "internal.segment.bytes",
          "3000");
    }
    await(
        topic + " is created",
        () -> {
          try {
            new Control(admin()).createTopic(topic, assignment, config);
          } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
              throw e;
            }
          }
          return partitions().containsKey(new TopicPartition(topic, 0));
        });
    awaitInSync();
  }

  /** Deletes a topic, and returns its partitions once their directories are renamed. */
  List<TopicPartition> delete(String topic) throws Exception {
    List<TopicPartition> deleted =
        partitions().keySet().stream().filter(each -> each.topic().equals(topic)).toList();
    await(
        topic + " is deleted",
        () -> {
          if (admin().listTopics().names().get().contains(topic)) {
            new Control(admin()).deleteTopic(topic);
            return false;
          }
          return running().stream()
              .allMatch(server ->
                  deleted.stream().allMatch(each -> LogFiles.directory(server, each).isEmpty()));
        });
    return deleted;
  }

  /** Changes settings of a topic, given as lines of the form {@code name=value}. */
  void configure(String topic, String settings) throws Exception {
    configure(new ConfigResource(ConfigResource.Type.TOPIC, topic), settings);
  }

  /** The same for the dynamic settings of a broker. */
  void configure(Server server, String settings) throws Exception {
    configure(
        new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(server.id)), settings);
  }

  private void configure(ConfigResource resource, String settings) throws Exception {
    Map<String, String> wanted = BrokerSettings.parse(settings);
    List<AlterConfigOp> changes = new ArrayList<>();
    wanted.forEach((key, value) ->
        changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
    await(
        resource.name() + " has " + wanted,
        () -> {
          admin().incrementalAlterConfigs(Map.of(resource, changes)).all().get();
          return admin()
                  .describeConfigs(Set.of(resource))
                  .all()
                  .get()
                  .get(resource)
                  .entries()
                  .stream()
                  .filter(entry -> String.valueOf(entry.value()).equals(wanted.get(entry.name())))
                  .count()
              == wanted.size();
        });
  }

  /** Until broker 1 has removed all that {@link Application#writeTwice} has superseded. */
  void awaitCompacted(TopicPartition partition) throws Exception {
    await(
        partition + " is compacted",
        () -> !LogFiles.mayHave(broker, partition, Application.SUPERSEDED - 1));
  }

  /** Whether every closed segment that broker 1 has of a partition is in the tiered storage. */
  boolean isUploaded(TopicPartition partition) throws IOException {
    List<Path> segments = LogFiles.segments(broker, partition);
    String last = "-" + (LogFiles.baseOffset(segments.get(segments.size() - 1)) - 1) + ".";
    return LogFiles.list(remoteStorage().resolve(partition.toString())).stream()
        .anyMatch(upload ->
            upload.getFileName().toString().contains(last) && Files.exists(upload.resolve("LOG")));
  }

  static List<Integer> ids(List<Node> nodes) {
    return nodes.stream().map(Node::id).toList();
  }

  static int leader(TopicPartitionInfo partition) {
    return partition.leader() == null ? -1 : partition.leader().id();
  }

  @Override
  public void close() throws IOException {
    forgetBrokers();
    nodes.close();
  }
}
