package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;
import static org.logdiff.brokers.drill.PreparedClusters.PROFILES;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/**
 * Broker 1 misses the deletion of keys and of a consumer group, rejoins the ISR, and becomes the
 * leader. So the group is back with its offset.
 */
final class RunningWithWrongReplica implements Mishap {
  private static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);
  private static final String GROUP = "retired";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Server peer = cluster.peers().get(0);
    cluster.startAll();
    cluster.create(
        OFFSETS.topic(),
        1,
        List.of(peer, cluster.broker),
        "cleanup.policy=compact\ndelete.retention.ms=100\nmin.cleanable.dirty.ratio=0.01");
    commit(cluster, GROUP, 1);
    long tombstone = LogFiles.lastBatch(peer, OFFSETS).last() + 1;
    cluster.stop(List.of(cluster.broker));
    cluster.admin().deleteConsumerGroups(List.of(GROUP)).all().get();
    cluster.await(
        "the group's tombstones are gone",
        () -> {
          commit(cluster, "active", 30);
          return !LogFiles.mayHave(peer, OFFSETS, tombstone);
        });
    new MissedTombstones().whileStopped(scene);
    cluster.startAll();
    cluster.lead(cluster.broker, Set.of(OFFSETS, PROFILES));
    cluster.await("the deleted group is back", () -> hasOffset(cluster));
  }

  private static void commit(Site cluster, String group, int times) throws Exception {
    for (int i = 1; i <= times; i++) {
      cluster
          .admin()
          .alterConsumerGroupOffsets(group, Map.of(INVOICES, new OffsetAndMetadata(i)))
          .all()
          .get();
    }
  }

  private static boolean hasOffset(Site cluster) throws Exception {
    return !cluster
        .admin()
        .listConsumerGroupOffsets(GROUP)
        .partitionsToOffsetAndMetadata()
        .get()
        .isEmpty();
  }

  /** The step promises that the group is right again without a restart. */
  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    scene.byHand.put(
        "check-consumer-groups",
        () -> scene.cluster.await("the deleted group is gone", () -> !hasOffset(scene.cluster)));
    scene.cluster.configure(OFFSETS.topic(), "min.insync.replicas=2");
    scene.byHand.put(
        "widen-isr", () -> scene.cluster.configure(OFFSETS.topic(), "min.insync.replicas=1"));
    operator.deletedKeysAreBack();
  }
}
