package org.logdiff.brokers.trial.rebuilds;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.trial.rebuilds.Schedule.Moment;
import org.logdiff.brokers.trial.rebuilds.Schedule.Phase;

/** The cluster that all parts share. It has three brokers, until a part needs the fourth. */
final class Site implements AutoCloseable {
  static final String FETCH_BYTES = "replica.fetch.max.bytes";
  static final String THROTTLED_RATE = "follower.replication.throttled.rate";
  static final String THROTTLED_REPLICAS = "follower.replication.throttled.replicas";
  static final List<Integer> BROKERS = List.of(1, 2, 3, 4);

  final Path work;
  final Cluster cluster;
  final Control control;
  final KafkaTools tools;
  final KafkaProducer<String, String> producer;

  /** The topics whose parts wait for the passes of the cleaners. */
  private final Set<String> repaired = ConcurrentHashMap.newKeySet();

  private final Schedule schedule;

  Site(Path work, KafkaRelease release, Schedule schedule) throws IOException {
    this.work = work;
    this.schedule = schedule;
    ClusterSettings settings =
        ClusterSettings.standard()
            .forApplications()
            .with("broker.heartbeat.interval.ms", "1000")
            .with("log.flush.offset.checkpoint.interval.ms", "60000")
            .with("log.flush.start.offset.checkpoint.interval.ms", "60000")
            .with("replica.high.watermark.checkpoint.interval.ms", "5000")
            // A throttle lets one fetch pass, which must not be the whole log.
            .with(FETCH_BYTES, "16384");
    cluster =
        new Cluster(work, settings, release, BROKERS, new ClassArchives(work.resolve("archives")));
    control = new Control(cluster.bootstrapServers());
    tools = new KafkaTools(work.resolve("bin"), KafkaRelease.current(), cluster.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    tools.set("CONTROLLER", cluster.controllerAddress());
    tools.set("WAIT_SECONDS", "150");
    // The second compiler would only take processor time from the brokers.
    tools.set("LOGDIFF_OPTS", "-XX:TieredStopAtLevel=1");
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", cluster.bootstrapServers(), "delivery.timeout.ms", 900_000),
            new StringSerializer(),
            new StringSerializer());
  }

  void startThreeBrokers() throws Exception {
    String id = Uuid.randomUuid().toString();
    for (Server node : cluster.allNodes()) {
      node.format(id);
    }
    cluster.node(Cluster.CONTROLLER).start();
    start(1, 2, 3);
  }

  /** Waits until the phase begins. */
  void await(Phase phase) {
    schedule.await(
        phase,
        Moment.BEGINNING,
        () -> {
          if (phase.compareTo(Phase.FOURTH_BROKER) >= 0) {
            start(4);
          }
        });
  }

  /** Waits until these brokers have been stopped cleanly. */
  void awaitStop(Phase phase, int... brokers) {
    schedule.await(phase, Moment.BROKERS_LEAVE, () -> stop(brokers));
  }

  /** Waits until the broker has been killed, and the controller has fenced it. */
  void awaitKill(Phase phase, int broker) {
    schedule.await(
        phase,
        Moment.BROKERS_LEAVE,
        () -> {
          cluster.node(broker).kill();
          awaitBrokers();
        });
  }

  void awaitReturn(Phase phase, int... brokers) {
    schedule.await(phase, Moment.BROKERS_RETURN, () -> start(brokers));
  }

  /** Waits until all parts are over, and Kafka's timers have run out for these topics. */
  void awaitCleaners(List<String> topics) {
    repaired.addAll(topics);
    schedule.await(
        Phase.END,
        Moment.BEGINNING,
        () -> CleanerPasses.await(cluster.bootstrapServers(), repaired::contains));
  }

  /** Only a part that runs alone may call this directly. */
  void stop(int... brokers) throws Exception {
    for (int broker : brokers) {
      cluster.node(broker).stop();
    }
    awaitBrokers();
  }

  /** Only a part that runs alone may call this directly. */
  void start(int... brokers) throws Exception {
    for (int broker : brokers) {
      cluster.node(broker).start();
    }
    awaitBrokers();
  }

  private void awaitBrokers() throws Exception {
    until("the cluster lists the brokers that run", () -> control.hasBrokers(running().size()));
  }

  private List<Integer> running() {
    return BROKERS.stream().filter(broker -> cluster.node(broker).isRunning()).toList();
  }

  /** The dynamic settings of each running broker. */
  Map<Integer, Map<String, String>> brokerSettings() throws Exception {
    Map<Integer, Map<String, String>> all = new TreeMap<>();
    for (int broker : running()) {
      all.put(broker, control.brokerConfig(broker));
    }
    return all;
  }

  /** Lets each broker copy only a few batches a minute of the replicas that a topic throttles. */
  void slowDownThrottledCopies() throws Exception {
    for (int broker : running()) {
      control.setBroker(broker, THROTTLED_RATE, "1");
    }
  }

  /** A request that fails, because its broker has just left or is behind, is made again. */
  static void until(String what, Callable<Boolean> isReached) throws Exception {
    Waiting.until(
        what,
        Server.WAIT_MS,
        () -> {
          Thread.sleep(200);
          try {
            return isReached.call();
          } catch (ExecutionException _) {
            return false;
          }
        });
  }

  static void expect(Object expected, Object actual, String what) {
    if (!expected.equals(actual)) {
      throw new IllegalStateException(what + ": " + actual + ", not " + expected);
    }
  }

  /** The broker that answers can be a moment behind the controller. */
  static void expectSoon(Object expected, Callable<Object> actual, String what) throws Exception {
    for (int look = 0; look < 20 && !expected.equals(actual.call()); look++) {
      Thread.sleep(500);
    }
    expect(expected, actual.call(), what);
  }

  @Override
  public void close() throws IOException {
    producer.close(Duration.ZERO);
    control.close();
    cluster.close();
  }
}
