package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;

/**
 * {@code __transaction_state} gets more partitions while a transaction is open, and the broker is
 * restarted. The transactional id then hashes to a partition that does not have it.
 */
final class CoordinatorPartitionsAdded implements Mishap {
  /** It hashes to the second of two partitions. */
  private static final String ID = "a";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    try (Application application =
        new Application(
            cluster,
            scene.ledger,
            Map.of("transactional.id", ID, "transaction.timeout.ms", 900_000))) {
      application.leaveTransactionOpen(PAYMENTS);
    }
    cluster
        .admin()
        .createPartitions(Map.of("__transaction_state", NewPartitions.increaseTo(2)))
        .all()
        .get();
    cluster.awaitInSync();
    cluster.stopAll();
    cluster.startAll();
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.follow(operator.ask("txns " + operator.allLogDirs() + " --open --plan"));
  }
}
