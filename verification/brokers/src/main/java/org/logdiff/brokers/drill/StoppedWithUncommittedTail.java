package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.util.List;
import java.util.Map;

/**
 * The brokers are stopped one after the other, so that both stay eligible to lead. The last one has
 * taken records with {@code acks=1} meanwhile, which only the right order of starts keeps.
 */
final class StoppedWithUncommittedTail implements Mishap {
  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    cluster.configure(INVOICES.topic(), "min.insync.replicas=2");
    cluster.stop(List.of(cluster.broker));
    try (Application application =
        new Application(cluster, scene.ledger, Map.of("acks", "1", "enable.idempotence", false))) {
      application.write(INVOICES, 10);
    }
    cluster.stopAll();
  }

  @Override
  public boolean leavesPeerStopped() {
    return true;
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.clusterIsDown();
  }
}
