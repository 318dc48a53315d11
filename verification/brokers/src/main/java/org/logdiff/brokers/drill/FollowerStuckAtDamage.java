package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.nio.file.Files;
import java.util.List;
import org.logdiff.brokers.server.Server;

/** A batch that broker 1 has yet to fetch becomes corrupt on the leader. Then both are stopped. */
final class FollowerStuckAtDamage implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Server leader = cluster.peers().get(0);
    int replicated = scene.ledger.of(INVOICES).size();
    try (Application application = scene.application()) {
      application.write(INVOICES, 80);
    }
    LogFiles.Batch batch =
        scene.any(
            LogFiles.closedBatches(leader, INVOICES).stream()
                .filter(each -> each.first() >= replicated)
                .toList());
    CorruptBatch.changeByte(batch, scene.random);
    scene.ledger.destroy(INVOICES, batch.first(), batch.last());
    cluster.start(List.of(cluster.broker));
    cluster.await(
        "the follower has met the damage",
        () ->
            Files.readString(cluster.broker.output())
                .contains("Found invalid messages during fetch"));
    cluster.stop(cluster.brokers);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.clusterIsDown();
  }
}
