package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS_1;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.logdiff.brokers.drill.Ledger.Fate;
import org.logdiff.brokers.server.Server;

/** A broker runs, but its retention has not deleted segments that expired days ago. */
final class RetentionOverdue implements Mishap {
  private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
  private static final Duration AGE = Duration.ofDays(10);

  enum Cause {
    NO_CHECKS,
    /** The ISR is smaller than min.insync.replicas, and the producer takes acks=1. */
    STUCK_HIGH_WATERMARK,
    THROTTLED_MOVE
  }

  private final Cause cause;
  private Server broker;

  RetentionOverdue(Cause cause) {
    this.cause = cause;
  }

  @Override
  public void whileRunning(Scene scene) throws Exception {
    broker =
        switch (cause) {
          case NO_CHECKS -> withoutChecks(scene.cluster);
          case STUCK_HIGH_WATERMARK -> withoutFollower(scene.cluster);
          case THROTTLED_MOVE -> duringMove(scene.cluster);
        };
    try (Application application =
        new Application(
            scene.cluster, scene.ledger, Map.of("acks", "1", "enable.idempotence", false))) {
      // As if the broker had run for all these days. Its default retention is seven.
      for (Duration age = AGE; !age.isNegative(); age = age.minusHours(5)) {
        application.write(CLICKS, 3, age, age.toDays() >= 7 ? Fate.EXPIRED : Fate.SERVED);
      }
    }
    LogFiles.backdate(broker, CLICKS);
  }

  private static Server withoutChecks(Site cluster) throws Exception {
    cluster.startWithoutRetention();
    cluster.create(CLICKS.topic(), 1, List.of(cluster.broker), "");
    return cluster.broker;
  }

  private static Server withoutFollower(Site cluster) throws Exception {
    cluster.startAll();
    Server peer = cluster.peers().get(0);
    cluster.create(CLICKS.topic(), 1, List.of(peer, cluster.broker), "min.insync.replicas=2");
    cluster.stop(List.of(cluster.broker));
    return peer;
  }

  /** The first move uses the throttle up, so that even the move of an empty log has to wait. */
  private static Server duringMove(Site cluster) throws Exception {
    cluster.startAll();
    cluster.create(CLICKS.topic(), 1, List.of(cluster.broker), "");
    cluster.configure(cluster.broker, "replica.alter.log.dirs.io.max.bytes.per.second=1");
    for (TopicPartition partition : List.of(ORDERS, ORDERS_1, EVENTS, CLICKS)) {
      Path target = LogFiles.otherLogDir(cluster.broker, partition);
      cluster
          .admin()
          .alterReplicaLogDirs(
              Map.of(
                  new TopicPartitionReplica(
                      partition.topic(), partition.partition(), cluster.broker.id),
                  target.toString()))
          .all()
          .get();
    }
    return cluster.broker;
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    scene.isExpiryIntended = true;
    scene.byHand.put("advance-high-watermark", operator::startStoppedBrokers);
    if (operator.diskFills(broker, "--topic " + CLICKS.topic()).steps().isEmpty()) {
      throw new IllegalStateException("usage has no step for segments that are three days overdue");
    }
    scene.cluster.await(
        "the overdue segments are deleted",
        () ->
            LogFiles.directory(broker, CLICKS).isPresent() && !LogFiles.mayHave(broker, CLICKS, 0));
  }
}
