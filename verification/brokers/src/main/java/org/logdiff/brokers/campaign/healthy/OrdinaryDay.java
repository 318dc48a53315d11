package org.logdiff.brokers.campaign.healthy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileRecords;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.Server;

/** Steady traffic, replicas that move and a rolling restart, and in the end a power failure. */
final class OrdinaryDay {
  private static final List<Integer> BROKERS = List.of(1, 2, 3, 4);

  /** The internal topics and the intervals of all checkpoints are Kafka's defaults. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "min.insync.replicas", "2",
          "log.retention.check.interval.ms", "20000",
          "log.cleaner.dedupe.buffer.size", "8388608",
          "log.index.size.max.bytes", "65536",
          "num.io.threads", "3",
          "num.network.threads", "1",
          "broker.session.timeout.ms", "30000",
          "initial.broker.registration.timeout.ms", "300000");

  private final Cluster cluster;
  private final Control control;
  private final Copies copies;
  private final Runs runs;

  private OrdinaryDay(Cluster cluster, Copies copies, Runs runs) {
    this.cluster = cluster;
    this.copies = copies;
    this.runs = runs;
    control = new Control(cluster.bootstrapServers());
  }

  /**
   * @param runs gets the questions that need running brokers
   */
  static void play(Path work, Path copies, Runs runs) throws Exception {
    ClusterSettings settings = new ClusterSettings(null, 2, SETTINGS, Map.of());
    try (Cluster cluster =
        new Cluster(Files.createDirectories(work), settings, BROKERS, new ClassArchives(null))) {
      Server first = cluster.node(1);
      first.setLogDirs(List.of(first.home().resolve("a"), first.home().resolve("b")));
      cluster.formatAndStart();
      new OrdinaryDay(cluster, new Copies(cluster, copies, runs.logdiff()), runs).play();
    }
  }

  private void play() throws Exception {
    Waiting.until("all brokers run", Server.WAIT_MS, () -> control.hasBrokers(BROKERS.size()));
    for (String topic : Traffic.TOPICS.keySet()) {
      control.createTopic(
          topic,
          Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 4), 2, List.of(3, 4, 1)),
          Traffic.TOPICS.get(topic));
    }
    Traffic traffic = new Traffic(cluster.bootstrapServers());
    try {
      traffic.await(30);
      awaitFullIsrs(control);
      steady();
      moveReplicas();
      for (int broker : BROKERS) {
        traffic.await(5);
        restart(broker);
      }
      traffic.await(5);
      askRunning("restarted", Evidence.NONE);
      copies.slim("restarted", false, Evidence.NONE);
      losePower();
    } finally {
      traffic.stop();
      control.close();
    }
  }

  private void steady() throws Exception {
    askRunning(Copies.STEADY, Evidence.NONE);
    List<Callable<Evidence>> jobs = new ArrayList<>();
    for (Tar tar : Tar.values()) {
      for (Copies.Pace pace : Copies.Pace.values()) {
        jobs.add(() -> copies.byTar(Copies.STEADY, tar, pace, Evidence.NONE));
      }
    }
    Copies.run(jobs, true);
    copies.slim(Copies.STEADY, false, Evidence.NONE);
    copies.slim(Copies.STEADY, true, Evidence.NONE);
  }

  /** The first copy has the moved replica on neither broker, and the second has it on both. */
  private void moveReplicas() throws Exception {
    copies.across(
        "move-to-copied-broker", 4, () -> move(0, List.of(1, 2, 4)), Evidence.Truth.INCOMPLETE);
    copies.across(
        "move-from-copied-broker", 2, () -> move(1, List.of(1, 3, 4)), Evidence.Truth.HEALTHY);
  }

  private void move(int partition, List<Integer> replicas) throws Exception {
    control.assign(new TopicPartition("accounts", partition), replicas);
    awaitFullIsrs(control);
  }

  private void restart(int id) throws Exception {
    Server broker = cluster.node(id);
    copies.across("stop-of-" + id, id % BROKERS.size() + 1, broker::stop, Evidence.Truth.HEALTHY);
    String occasion = "down-" + id;
    runs.aboutStart(
        new Evidence(occasion + "-fetched", Runs.FETCHED, Evidence.Truth.HEALTHY, id), cluster);
    copies.byTar(occasion, Tar.values()[id % Tar.values().length], Copies.Pace.QUICK_IN_TURN, id);
    if (id % 2 == 0) {
      askRunning(occasion, id);
    }
    copies.across(
        "start-of-" + id,
        id % 2 == 0 ? id : id + 1,
        () -> {
          broker.start();
          copies.byTar(
              Copies.STARTING + id, Tar.values()[id - 1], Copies.Pace.SLOW_AT_ONCE, Evidence.NONE);
          awaitFullIsrs(control);
          control.electPreferredLeaders();
        },
        Evidence.Truth.HEALTHY);
  }

  private void askRunning(String occasion, int stopped) throws Exception {
    runs.aboutFiles(
        new Evidence(occasion + "-in-place", "in place", Evidence.Truth.HEALTHY, stopped),
        cluster.allNodes().stream().map(Server::home).toList());
    Evidence.Truth truth =
        stopped == Evidence.NONE ? Evidence.Truth.HEALTHY : Evidence.Truth.INCOMPLETE;
    runs.aboutCluster(new Evidence(occasion + "-fetched", Runs.FETCHED, truth, stopped), cluster);
  }

  static void awaitFullIsrs(Control control) throws Exception {
    Waiting.until(
        "all replicas are in sync",
        Server.WAIT_MS,
        () -> {
          Thread.sleep(1500);
          return control.partitions().values().stream()
              .allMatch(each -> each.isr().size() == each.replicas().size());
        });
  }

  /** Shows that logdiff has not become quiet about everything. */
  private void losePower() throws Exception {
    List<Path> segments =
        cluster.brokers().stream()
            .flatMap(broker -> broker.logDirs().stream())
            .map(logDir -> logDir.resolve("payments-0/00000000000000000000.log"))
            .filter(Files::exists)
            .toList();
    TopicPartition partition = new TopicPartition("payments", 0);
    long committed = control.latestOffset(partition, "read_uncommitted");
    Waiting.until(
        "more is committed",
        Server.WAIT_MS,
        () -> control.latestOffset(partition, "read_uncommitted") > committed + 5);
    Thread.sleep(12_000); // two checkpoints of the high watermark
    cluster
        .allNodes()
        .forEach(node -> ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly));
    cluster.close();
    for (Path segment : segments) {
      FileTime written = Files.getLastModifiedTime(segment);
      try (FileRecords records = FileRecords.open(segment.toFile())) {
        records.truncateTo(records.searchForOffsetFromPosition(committed, 0).position);
      }
      Files.setLastModifiedTime(segment, written);
    }
    copies.afterPowerFailure(Tar.MANUAL);
    copies.afterPowerFailure(Tar.CHECKPOINTS_LAST);
  }
}
