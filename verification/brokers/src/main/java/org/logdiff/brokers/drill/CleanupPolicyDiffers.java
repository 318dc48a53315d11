package org.logdiff.brokers.drill;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.drill.Ledger.Fate;
import org.logdiff.brokers.server.Server;

/**
 * A topic leaves its cleanup.policy to the brokers, and the properties file of broker 1 loses the
 * line that makes it compacted. That follower then deletes the topic's old records.
 */
final class CleanupPolicyDiffers implements Mishap {
  private static final TopicPartition PRICES = new TopicPartition("prices", 0);
  private static final String POLICY = "log.cleanup.policy";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Server broker = cluster.broker;
    cluster.brokers.forEach(each -> each.settings.put(POLICY, "compact"));
    cluster.startAll();
    cluster.create(PRICES.topic(), 1, List.of(cluster.peers().getFirst(), broker), "");
    try (Application application = scene.application()) {
      application.write(PRICES, 60, Duration.ofDays(20), Fate.SERVED);
      application.write(PRICES, 30);
    }
    broker.settings.remove(POLICY);
    cluster.restart(broker);
    cluster.await("broker 1 has deleted old records", () -> !LogFiles.mayHave(broker, PRICES, 0));
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.compareRunningCluster(PRICES.topic());
    scene.requireCarriedOut("equalize-retention");
  }

  /**
   * The judge has read the records after a retention check under the wrong file. It reads them
   * again after this, which the step leaves for when the plan is done.
   */
  @Override
  public void verify(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.broker.settings.put(POLICY, "compact");
    cluster.restart(cluster.broker);
    String restore =
        "kafka-configs.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" --alter --topic %s --delete-config retention.ms,retention.bytes";
    scene.expect(
        scene.terminal.run(restore.formatted(PRICES.topic()), Map.of()).status() == 0,
        "the topic does not get its earlier retention back");
    Judge.awaitRetention(cluster);
  }
}
