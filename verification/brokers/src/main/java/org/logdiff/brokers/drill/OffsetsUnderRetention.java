package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;

import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Somebody gives {@code __consumer_offsets} a retention to free a disk. It deletes the commit of an
 * idle group, which only the running coordinator still knows.
 */
final class OffsetsUnderRetention implements Mishap {
  private static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);
  private static final String GROUP = "idle";
  private static final Map<TopicPartition, OffsetAndMetadata> COMMITTED =
      Map.of(ORDERS, new OffsetAndMetadata(42));

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    cluster.admin().alterConsumerGroupOffsets(GROUP, COMMITTED).all().get();
    long commit = LogFiles.lastBatch(cluster.broker, OFFSETS).last();
    cluster.configure(OFFSETS.topic(), "cleanup.policy=delete\nretention.ms=1");
    cluster.await("the commit is gone", () -> !LogFiles.mayHave(cluster.broker, OFFSETS, commit));
  }

  /** "Have each group commit all its offsets again before a broker restarts." */
  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;
    operator.checkBroker();
    scene.requireCarriedOut("compact-state-topic");
    cluster.admin().alterConsumerGroupOffsets(GROUP, offsets(cluster)).all().get();
  }

  @Override
  public void verify(Scene scene) throws Exception {
    scene.cluster.restart(scene.cluster.broker);
    scene.expect(
        offsets(scene.cluster).equals(COMMITTED), "a restart has cost the idle group its offset");
  }

  private static Map<TopicPartition, OffsetAndMetadata> offsets(Site cluster) throws Exception {
    return cluster.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get();
  }
}
