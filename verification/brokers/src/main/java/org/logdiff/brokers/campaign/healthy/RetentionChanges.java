package org.logdiff.brokers.campaign.healthy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.campaign.healthy.Evidence.Truth;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/**
 * Lasting changes of retention, and short purges. Each leaves a follower that starts above its
 * leader.
 */
record RetentionChanges(Cluster cluster, Control control, Runs runs) {
  private static final int CHECK_MS = 30_000;
  private static final String DAY_MS = "86400000";
  private static final String GIB = "1073741824";
  private static final String ALL_CHANGED = "changed-*";

  private record Change(String topic, String setting, String before, String after) {}

  private static final List<Change> RAISED =
      List.of(
          new Change("changed-ms-up", "retention.ms", "20000", DAY_MS),
          new Change("changed-bytes-up", "retention.bytes", "3000", GIB),
          new Change("changed-to-compact", "cleanup.policy", "delete", "compact"));
  private static final List<Change> LOWERED =
      List.of(
          new Change("changed-ms-down", "retention.ms", DAY_MS, "20000"),
          new Change("changed-bytes-down", "retention.bytes", GIB, "3000"),
          new Change("changed-to-delete", "cleanup.policy", "compact", "delete"));
  private static final List<String> PURGED = List.of("purged", "purged-with-limit");

  static void play(Path work, Runs runs) throws Exception {
    ClusterSettings settings =
        ClusterSettings.standard()
            .forApplications()
            .with("log.cleaner.backoff.ms", "15000")
            .with("log.retention.check.interval.ms", Integer.toString(CHECK_MS));
    for (int broker : Cluster.BROKERS) {
      settings =
          settings.withBroker(
              broker, "log.initial.task.delay.ms", Integer.toString(broker * CHECK_MS / 3));
    }
    try (Cluster cluster = new Cluster(Files.createDirectories(work), settings)) {
      cluster.formatAndStart();
      Control control = new Control(cluster.bootstrapServers());
      try {
        Waiting.until("all brokers run", Server.WAIT_MS, control::allBrokersUp);
        new RetentionChanges(cluster, control, runs).play(work.resolve("copies"));
      } finally {
        control.close();
      }
    }
  }

  private void play(Path copies) throws Exception {
    List<String> topics = createTopics();
    Traffic traffic = new Traffic(cluster.bootstrapServers(), topics, List.of());
    try {
      traffic.await(30);
      // The log of an old topic does not start at offset 0.
      control.deleteRecordsBefore(new TopicPartition(PURGED.get(1), 0), 3);
      changeSettings();
      traffic.await(10);
      Evidence copy =
          new Copies(cluster, copies, runs.logdiff())
              .byTar("retention", Tar.MANUAL, Copies.Pace.QUICK_IN_TURN, Evidence.NONE);
      for (String topic : topics) {
        compare(topic, DataFiles.list(copies.resolve(copy.name())));
      }
      for (String topic : PURGED) {
        watch(topic, topic, Truth.LOSS, Truth.LOSS);
      }
      watch("changed", ALL_CHANGED, Truth.UNRECORDED_CHANGE, Truth.HEALTHY);
      for (Change change : RAISED) {
        electEachFollower(change.topic());
      }
      watch("elected", ALL_CHANGED, Truth.HEALTHY, Truth.HEALTHY);
    } finally {
      traffic.stop();
    }
  }

  private List<String> createTopics() throws Exception {
    List<String> topics = new ArrayList<>(PURGED);
    create(PURGED.get(0), "retention.bytes", "-1");
    create(PURGED.get(1), "retention.bytes", GIB);
    for (List<Change> changes : List.of(RAISED, LOWERED)) {
      for (Change change : changes) {
        create(change.topic(), change.setting(), change.before());
        topics.add(change.topic());
      }
    }
    return topics;
  }

  private void create(String topic, String setting, String value) throws Exception {
    Map<String, String> config = new HashMap<>(Map.of("segment.ms", "4000"));
    config.put("retention.ms", setting.equals("cleanup.policy") ? "20000" : DAY_MS);
    config.put(setting, value);
    control.createTopic(topic, Map.of(0, Cluster.BROKERS), config);
  }

  /** The leader has just checked its retention when the purge begins, so a follower is next. */
  private void changeSettings() throws Exception {
    for (Change change : RAISED) {
      Waiting.until(
          "the leader deletes in " + change.topic(),
          Server.WAIT_MS,
          () -> start(1, change.topic()) > 0);
    }
    String clock = RAISED.get(0).topic();
    long before = start(1, clock);
    Waiting.until("the leader checks again", Server.WAIT_MS, () -> start(1, clock) > before);
    Thread.sleep(2000); // until that check has passed all topics
    for (String topic : PURGED) {
      control.setTopic(topic, "retention.ms", "1000");
    }
    for (String topic : PURGED) {
      setOnceShort(topic, "retention.ms", DAY_MS);
    }
    for (Change change : RAISED) {
      setOnceShort(change.topic(), change.setting(), change.after());
    }
    for (Change change : LOWERED) {
      control.setTopic(change.topic(), change.setting(), change.after());
    }
  }

  private void setOnceShort(String topic, String setting, String value) throws Exception {
    Waiting.until(
        "a follower starts later in " + topic, Server.WAIT_MS, () -> hasShortFollower(topic));
    control.setTopic(topic, setting, value);
  }

  private boolean hasShortFollower(String topic) throws IOException {
    return Math.max(start(2, topic), start(3, topic)) > start(1, topic);
  }

  private long start(int broker, String topic) throws IOException {
    return DataFiles.list(cluster.node(broker).home().resolve(topic + "-0")).stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(".log"))
        .mapToLong(name -> Long.parseLong(name.replace(".log", "")))
        .min()
        .orElse(0);
  }

  private void electEachFollower(String topic) throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    for (int broker : List.of(2, 3)) {
      control.makeLeader(partition, broker);
      long end = control.latestOffset(partition, "read_uncommitted");
      Waiting.until(
          "the followers fetch",
          Server.WAIT_MS,
          () -> control.latestOffset(partition, "read_uncommitted") > end + 6);
    }
  }

  private void compare(String topic, List<Path> copy) throws Exception {
    boolean isRaised = RAISED.stream().anyMatch(each -> each.topic().equals(topic));
    Truth truth = PURGED.contains(topic) ? Truth.LOSS : Truth.HEALTHY;
    if ((isRaised || truth == Truth.LOSS) && !hasShortFollower(topic)) {
      throw new IllegalStateException("the leader of " + topic + " has deleted the records too");
    }
    runs.compare(evidence(topic, "tar", truth), topic, copy);
    runs.compare(
        evidence(topic, "in place", truth),
        topic,
        cluster.allNodes().stream().map(Server::home).toList());
    runs.compare(
        evidence(topic, "live", isRaised ? Truth.UNRECORDED_CHANGE : truth), topic, brokers());
    runs.compare(evidence(topic, "live with controllers", truth), topic, withControllers());
  }

  private void watch(String name, String topics, Truth withoutHistory, Truth truth)
      throws Exception {
    runs.watch(evidence(name, "live", withoutHistory), topics, brokers());
    runs.watch(evidence(name, "live with controllers", truth), topics, withControllers());
  }

  private List<String> brokers() {
    return List.of(Runs.FETCHED, cluster.bootstrapServers());
  }

  private List<String> withControllers() {
    return List.of(
        Runs.FETCHED, cluster.bootstrapServers(), Run.CONTROLLER, cluster.controllerAddress());
  }

  private static Evidence evidence(String name, String way, Truth truth) {
    return new Evidence(
        name + "-" + way.replace(' ', '-'),
        (truth == Truth.LOSS ? "a short purge, " : "a lasting change, ") + way,
        truth,
        Evidence.NONE);
  }
}
