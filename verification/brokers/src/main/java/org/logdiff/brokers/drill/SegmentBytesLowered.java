package org.logdiff.brokers.drill;

import java.nio.file.Files;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/**
 * While broker 1 is stopped, segment.bytes is lowered below the size of what it has to fetch. It
 * then refuses the leader's response, and stays out of the ISR (KAFKA-17375).
 */
final class SegmentBytesLowered implements Mishap {
  private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Server broker = cluster.broker;
    cluster.startAll();
    cluster.create(
        CLICKS.topic(), 1, List.of(cluster.peers().getFirst(), broker), "segment.bytes=10000000");
    cluster.stop(List.of(broker));
    try (Application application = scene.application()) {
      application.write(CLICKS, 100);
    }
    cluster.configure(CLICKS.topic(), "segment.bytes=3000");
    cluster.start(List.of(broker));
    cluster.await(
        "broker 1 has given up " + CLICKS,
        () -> Files.readString(broker.output()).contains(CLICKS + " marked as failed"));
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;
    operator.deletedKeysAreBack();
    scene.requireCarriedOut("raise-segment-bytes");
    cluster.restart(cluster.broker);
    // "Once the follower is in the ISR, you can set the earlier value again."
    cluster.configure(CLICKS.topic(), "segment.bytes=3000");
  }
}
