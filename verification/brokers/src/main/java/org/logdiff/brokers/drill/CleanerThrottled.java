package org.logdiff.brokers.drill;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/**
 * The cleaner has a dynamic throttle of one byte per second, and sleeps in the middle of a pass.
 */
final class CleanerThrottled implements Mishap {
  private static final TopicPartition PRICES = new TopicPartition("prices", 0);
  private static final String THROTTLE = "log.cleaner.io.max.bytes.per.second";
  private static final String ENABLE = "log.cleaner.enable";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    cluster.configure(cluster.broker, THROTTLE + "=1.0");
    cluster.create(PRICES.topic(), 1, List.of(cluster.broker), "cleanup.policy=compact");
    try (Application application = scene.application()) {
      application.writeTwice(PRICES, Duration.ZERO);
    }
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Server broker = scene.cluster.broker;
    scene.byHand.put("speed-up-cleaner", () -> broker.settings.put(ENABLE, "false"));
    operator.diskFills(PRICES.topic());
    scene.requireCarriedOut("speed-up-cleaner");
    // The step's last sentence.
    broker.settings.remove(ENABLE);
    scene.cluster.restart(broker);
    scene.cluster.awaitCompacted(PRICES);
  }
}
