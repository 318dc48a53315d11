package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS_1;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * {@code __consumer_offsets} gets more partitions, and the broker is restarted. The groups then
 * hash to a partition that does not have their offsets. Kafka 3.9 would still find them, because
 * one broker leads both partitions.
 */
final class OffsetsPartitionsAdded implements Mishap {
  /** Both hash to the second of two partitions. */
  private static final List<String> GROUPS = List.of("a", "-Bob's $group");

  private static final long READ_ON = 100;

  private final Map<String, Map<TopicPartition, Long>> committed = new HashMap<>();

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    for (String group : GROUPS) {
      Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
      for (TopicPartition partition : List.of(ORDERS, ORDERS_1)) {
        offsets.put(partition, new OffsetAndMetadata(1 + scene.random.nextInt(20)));
      }
      cluster.admin().alterConsumerGroupOffsets(group, offsets).all().get();
      committed.put(group, offsetsOf(cluster, group));
    }
    cluster
        .admin()
        .createPartitions(Map.of("__consumer_offsets", NewPartitions.increaseTo(2)))
        .all()
        .get();
    cluster.awaitInSync();
    cluster.stopAll();
    Answer beforeStart = new Operator(scene).askStart(cluster.broker);
    scene.expect(
        beforeStart.status() != 0
            && beforeStart.steps().stream()
                .anyMatch(step -> step.type().equals("commit-offsets-again")),
        "start does not warn that the groups lose their offsets");
    cluster.startAll();
    for (String group : GROUPS) {
      scene.expect(offsetsOf(cluster, group).isEmpty(), group + " has not lost its offsets");
    }
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    // After logdiff's run, the groups read on in one partition, and must not be set back there.
    scene.byHand.put(
        "commit-offsets-again",
        () -> {
          for (String group : GROUPS) {
            scene
                .cluster
                .admin()
                .alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(READ_ON)))
                .all()
                .get();
            committed.get(group).put(ORDERS, READ_ON);
          }
        });
    operator.follow(operator.ask("check " + operator.allLogDirs() + " --plan"));
  }

  @Override
  public void verify(Scene scene) throws Exception {
    for (String group : GROUPS) {
      Map<TopicPartition, Long> now = offsetsOf(scene.cluster, group);
      scene.expect(
          now.size() == 2 && now.equals(committed.get(group)),
          "%s has the offsets %s, and had %s".formatted(group, now, committed.get(group)));
    }
  }

  private static Map<TopicPartition, Long> offsetsOf(Site cluster, String group) throws Exception {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    cluster
        .admin()
        .listConsumerGroupOffsets(group)
        .partitionsToOffsetAndMetadata()
        .get()
        .forEach((partition, commit) -> offsets.put(partition, commit.offset()));
    return offsets;
  }
}
