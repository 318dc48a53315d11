package org.logdiff.brokers.scenario;

import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * The rows "all members hold it" and "ISR too small" of the table of tails: an unclean election,
 * and a stored high watermark that proves nothing.
 *
 * @param isOnTwo whether broker 2 has the tail too, so that it was committed
 */
record UncleanTail(boolean isOnTwo) implements Scenario {
  @Override
  public String name() {
    return isOnTwo ? "unclean-tail-on-two" : "unclean-tail-below-min-isr";
  }

  @Override
  public String title() {
    return isOnTwo
        ? "brokers 1 and 2 died with a committed record that the unclean leader lacks"
        : "broker 1 died with a record that it took below min.insync.replicas; broker 3 was elected uncleanly";
  }

  @Override
  public ClusterSettings settings() {
    return ClusterSettings.standard()
        .with("broker.session.timeout.ms", "9000")
        .withBroker(1, "replica.high.watermark.checkpoint.interval.ms", "600000")
        .withBroker(2, "replica.high.watermark.checkpoint.interval.ms", "600000");
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo(Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "2"));
    stage.write("color", "red");
    stage.awaitReplicated(1, 2, 3);
    if (!isOnTwo) {
      stage.kill(2);
      stage.awaitIsr(1, 3);
    }
    if (isOnTwo) {
      stage.awaitHighWatermarkOnDisk(3, 1);
    }
    stage.kill(3);
    stage.awaitIsr(isOnTwo ? new int[] {1, 2} : new int[] {1});
    long tail =
        isOnTwo
            ? stage.write("color", "green")
            : stage
                .writer(
                    "leader-only",
                    Map.of(
                        ProducerConfig.ACKS_CONFIG,
                        "1",
                        ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
                        false))
                .write("color", "green");
    stage.kill(1);
    if (isOnTwo) {
      stage.kill(2);
    }
    stage.start(3);
    stage.awaitLeader(3);

    Truth truth = stage.truth();
    truth.verdict(isOnTwo ? "divergent" : "diverged-tail");
    truth.fact(
        "color=green at "
            + tail
            + (isOnTwo
                ? " was acknowledged with acks=all by brokers 1 and 2."
                : " was acknowledged with acks=1 by broker 1, alone in the ISR with min.insync.replicas=2.")
            + " Neither stored a high watermark. Both are still down.");
    for (int broker = 1; broker <= (isOnTwo ? 2 : 1); broker++) {
      truth.finding(
          isOnTwo ? "conflicting-record" : "diverged-tail",
          broker,
          "partition",
          "foo-0",
          "firstOffset",
          tail,
          "lastOffset",
          tail);
    }
  }

  @Override
  public void confirm(Truth truth) {
    if ("green".equals(truth.view("foo-0", 3, "read_committed").finalState().get("color"))) {
      throw new IllegalStateException("broker 3 has the tail");
    }
  }
}
