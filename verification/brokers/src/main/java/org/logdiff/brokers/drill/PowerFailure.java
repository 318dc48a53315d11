package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;
import static org.logdiff.brokers.drill.PreparedClusters.PROFILES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/** Both brokers go down, and broker 1 loses acknowledged batches that it has not flushed. */
final class PowerFailure implements Mishap {
  private final boolean hitsBoth;

  /**
   * @param hitsBoth whether broker 2 loses batches of another partition, so that neither broker may
   *     start first
   */
  PowerFailure(boolean hitsBoth) {
    this.hitsBoth = hitsBoth;
  }

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Server peer = cluster.peers().get(0);
    cluster.startAll();
    write(scene, INVOICES, peer);
    if (hitsBoth) {
      write(scene, PROFILES, cluster.broker);
    }
    if (hitsBoth) {
      cluster.crash(peer);
    } else {
      // After two crashes, the order in which the controller fences the brokers would decide
      // whether the short replica is the one that can be elected.
      cluster.stop(List.of(peer));
    }
    cluster.crash(cluster.broker);
    loseLastBatch(cluster.broker, INVOICES);
    if (hitsBoth) {
      loseLastBatch(peer, PROFILES);
    }
  }

  /** The controller elects nobody else until it has fenced the crashed leader. */
  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    if (hitsBoth) {
      return;
    }
    Site cluster = scene.cluster;
    operator.mayIStart(cluster.peers().get(0));
    cluster.await(
        "broker 1 is fenced", () -> cluster.admin().describeCluster().nodes().get().size() == 1);
    operator.forgetAnswers();
  }

  private static void write(Scene scene, TopicPartition partition, Server witness)
      throws Exception {
    try (Application application = scene.application()) {
      application.write(partition, 10);
    }
    String stored = partition.topic() + " 0 " + scene.ledger.of(partition).size();
    Path checkpoint = witness.home().resolve("replication-offset-checkpoint");
    scene.cluster.await(
        "the high watermark is stored", () -> Files.readAllLines(checkpoint).contains(stored));
  }

  private static void loseLastBatch(Server broker, TopicPartition partition) throws IOException {
    LogFiles.Batch lost = LogFiles.lastBatch(broker, partition);
    Files.write(lost.file(), Arrays.copyOf(Files.readAllBytes(lost.file()), lost.position()));
  }

  @Override
  public boolean leavesPeerStopped() {
    return true;
  }
}
