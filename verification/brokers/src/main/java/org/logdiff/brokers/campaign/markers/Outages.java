package org.logdiff.brokers.campaign.markers;

import static org.logdiff.brokers.campaign.markers.Variety.PARTNER;
import static org.logdiff.brokers.campaign.markers.Variety.SURVIVOR;
import static org.logdiff.brokers.campaign.markers.Variety.VICTIM;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.Server;

/**
 * Plays a history. No acknowledged record is lost in it, so only a marker can be missing. The seed
 * does not fix Kafka's timing.
 */
record Outages(Path directory, Variety variety, Nodes nodes, Applications applications) {
  /** Longer than the short transaction timeout. */
  private static final long LEADERLESS_MS = 12_000;

  private static final long CHECKPOINTS_MS = 3000;

  static void play(Path directory, long seed, ClassArchives archives) throws Exception {
    Variety variety = Variety.draw(seed);
    try (Nodes nodes = new Nodes(directory.resolve("cluster"), variety, archives);
        Applications applications = new Applications(nodes)) {
      new Outages(directory, variety, nodes, applications).playAll(seed);
    }
  }

  private void playAll(long seed) throws Exception {
    create();
    for (int outage = 0; outage < variety.failures().size(); outage++) {
      undergo(outage);
    }
    applications.work(3);
    nodes.admin().electLeaders(ElectionType.PREFERRED, null).partitions().get();
    nodes.copyTo(Copy.BUSY.in(directory), Set.of());
    Told told = new Told(variety, applications.finish());
    nodes.awaitCoordinators();
    copyAtRest(Copy.SETTLED);
    new Cleanup(variety, nodes).run(new SplittableRandom(seed));
    copyAtRest(Copy.CLEANED);
    told.write(directory);
  }

  private void create() throws Exception {
    for (KraftNode node : nodes.all()) {
      nodes.format(node);
      node.start();
    }
    nodes.awaitOnly(Cluster.BROKERS);
    createTopic(
        Nodes.COORDINATORS, Nodes.COORDINATOR_REPLICAS, Map.of("cleanup.policy", "compact"));
    createTopic(
        "__consumer_offsets",
        Map.of(0, List.of(SURVIVOR, PARTNER)),
        Map.of("cleanup.policy", "compact"));
    for (String topic : Variety.TOPICS) {
      Map<Integer, List<Integer>> replicas = new TreeMap<>();
      variety
          .partitionsOf(topic)
          .forEach(each -> replicas.put(each.partition(), variety.replicas().get(each.toString())));
      createTopic(
          topic,
          replicas,
          Map.of(
              "cleanup.policy",
              Cleanup.COMPACTED_TOPICS.contains(topic) ? "compact" : "delete",
              "retention.ms",
              "-1",
              "max.message.bytes",
              Integer.toString(Application.MAX_MESSAGE_BYTES)));
    }
    nodes.awaitOnly(Cluster.BROKERS);
  }

  /** Only a reassignment gives a topic's partitions different numbers of replicas. */
  private void createTopic(
      String name, Map<Integer, List<Integer>> replicas, Map<String, String> settings)
      throws Exception {
    Map<Integer, List<Integer>> leaders = new TreeMap<>();
    Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
    replicas.forEach((number, brokers) -> {
      leaders.put(number, brokers.subList(0, 1));
      moves.put(
          new TopicPartition(name, number), Optional.of(new NewPartitionReassignment(brokers)));
    });
    nodes.admin().createTopics(List.of(new NewTopic(name, leaders).configs(settings))).all().get();
    nodes.admin().alterPartitionReassignments(moves).all().get();
  }

  private void undergo(int outage) throws Exception {
    variety.producers().stream()
        .filter(each -> each.firstOutage() == outage)
        .forEach(applications::start);
    if (outage == 0) {
      applications.work(3);
      if (variety.timesOutAppends()) {
        timeOutAppends();
      }
      applications.enter(Applications.Phase.PAUSED);
      nodes.node(PARTNER).stop();
      nodes.awaitOnly(List.of(SURVIVOR, VICTIM));
    }
    applications.work(8);
    Variety.Failure failure = variety.failures().get(outage);
    applications.enter(Applications.Phase.FAILING);
    cause(failure);
    nodes.awaitOnly(running().filter(id -> id != VICTIM).toList());
    applications.enter(Applications.Phase.LEADERLESS);
    Thread.sleep(LEADERLESS_MS);
    applications.enter(Applications.Phase.PAUSED);
    if (outage == variety.failures().size() - 1) {
      nodes.copyTo(Copy.OFFLINE.in(directory), Set.of(VICTIM));
      startPartner();
    }
    if (failure == Variety.Failure.FREEZE) {
      nodes.node(VICTIM).signal("CONT");
    } else {
      nodes.node(VICTIM).start();
    }
    nodes.awaitOnly(running().toList());
  }

  /**
   * A frozen follower holds up the coordinators' appends: first whichever are under way, and then
   * those that begin a transaction.
   */
  private void timeOutAppends() throws Exception {
    for (int round = 0; round < 2; round++) {
      nodes.note("the coordinators' appends time out");
      nodes.node(PARTNER).freeze();
      applications.enter(Applications.Phase.WORKING);
      Thread.sleep(Variety.SHORT_TIMEOUT_MS + 1500);
      nodes.node(PARTNER).signal("CONT");
      applications.enter(Applications.Phase.PAUSED);
      nodes.awaitOnly(Cluster.BROKERS);
      applications.awaitIdle();
    }
  }

  private Stream<Integer> running() {
    return Cluster.BROKERS.stream().filter(id -> nodes.node(id).isRunning());
  }

  private void cause(Variety.Failure failure) throws Exception {
    nodes.note(failure.toString());
    switch (failure) {
      case CLEAN_STOP -> nodes.node(VICTIM).stop();
      case KILL -> nodes.node(VICTIM).kill();
      case FREEZE -> nodes.node(VICTIM).freeze();
      case ALL_KILLED -> {
        for (Server node : nodes.all()) {
          node.kill();
        }
        if (!variety.isCombined()) {
          nodes.node(Variety.CONTROLLER).start();
        }
        nodes.node(SURVIVOR).start();
        startPartner();
      }
    }
  }

  private void startPartner() throws IOException {
    KraftNode partner = nodes.node(PARTNER);
    if (!partner.isRunning() && variety.losesDisk()) {
      nodes.note(partner.name() + " gets an empty disk");
      nodes.format(partner);
    }
    partner.start();
  }

  private void copyAtRest(Copy copy) throws Exception {
    nodes.awaitOnly(Cluster.BROKERS);
    Thread.sleep(CHECKPOINTS_MS);
    nodes.copyTo(copy.in(directory), Set.of());
  }
}
