package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.logdiff.brokers.drill.Ledger.Fate;
import org.logdiff.brokers.server.Server;

/** The leader takes records with {@code acks=1} that its follower never gets, and then crashes. */
final class UnreplicatedTail implements Mishap {
  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Server peer = cluster.peers().get(0);
    cluster.startAll();
    cluster.lead(cluster.broker, Set.of(INVOICES));
    Map<String, Object> careless = Map.of("acks", "1", "enable.idempotence", false);
    try (Application application = new Application(cluster, scene.ledger, careless)) {
      // The producer must know the leader before the other broker hangs.
      application.write(INVOICES, 1, Duration.ZERO, Fate.LOST);
      peer.signal("STOP");
      try {
        application.write(INVOICES, 20, Duration.ZERO, Fate.LOST);
        cluster.crash(cluster.broker);
      } finally {
        peer.signal("CONT");
      }
    }
    cluster.lead(peer, Set.of(INVOICES));
    try (Application application = scene.application()) {
      application.write(INVOICES, 30);
    }
  }
}
