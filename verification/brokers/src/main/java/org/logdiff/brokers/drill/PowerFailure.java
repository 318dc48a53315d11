package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.logdiff.brokers.server.Server;

/** Both brokers die at once, and broker 1 loses acknowledged batches that it has not flushed. */
final class PowerFailure implements Mishap {
  @Override
  public void whileRunning(Scene scene) throws Exception {
    Cluster cluster = scene.cluster;
    cluster.startAll();
    try (Application application = scene.application()) {
      application.write(INVOICES, 10);
    }
    String stored = INVOICES.topic() + " 0 " + scene.ledger.of(INVOICES).size();
    Path checkpoint = cluster.peers().get(0).home().resolve("replication-offset-checkpoint");
    cluster.await(
        "the high watermark is stored", () -> Files.readAllLines(checkpoint).contains(stored));
    for (Server broker : cluster.brokers) {
      cluster.crash(broker);
    }
    LogFiles.Batch lost = LogFiles.lastBatch(cluster.broker, INVOICES);
    Files.write(lost.file(), Arrays.copyOf(Files.readAllBytes(lost.file()), lost.position()));
  }

  @Override
  public boolean leavesPeerStopped() {
    return true;
  }
}
