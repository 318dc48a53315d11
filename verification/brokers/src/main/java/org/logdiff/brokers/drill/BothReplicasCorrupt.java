package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import org.logdiff.brokers.server.Server;

/**
 * Both brokers are down. Their replicas have the same corrupt batch, and that of broker 1 has a
 * second one.
 */
final class BothReplicasCorrupt implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.stop(cluster.brokers);
    int onBoth = 1 + scene.random.nextInt(8);
    for (Server broker : cluster.brokers) {
      LogFiles.Batch batch = LogFiles.closedBatches(broker, INVOICES).get(onBoth);
      CorruptBatch.changeByte(batch, scene.random);
      scene.ledger.destroy(INVOICES, batch.first(), batch.last());
    }
    CorruptBatch.changeByte(
        LogFiles.closedBatches(cluster.broker, INVOICES).get(onBoth + 7), scene.random);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.salvage(INVOICES);
  }
}
