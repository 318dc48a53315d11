package org.logdiff.brokers.drill;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/**
 * The cluster is shut down during a transaction, whose timeout passes meanwhile. Its coordinator is
 * on broker 1, and its partition only on broker 2.
 */
final class StoppedDuringTransaction implements Mishap {
  private static final TopicPartition COORDINATOR = new TopicPartition("__transaction_state", 0);
  private static final TopicPartition REFUNDS = new TopicPartition("refunds", 0);
  private static final String ABORT_INTERVAL =
      "transaction.abort.timed.out.transaction.cleanup.interval.ms";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.broker.settings.put(ABORT_INTERVAL, "3600000");
    cluster.startAll();
    cluster
        .admin()
        .alterPartitionReassignments(
            Map.of(
                COORDINATOR, Optional.of(new NewPartitionReassignment(List.of(cluster.broker.id)))))
        .all()
        .get();
    cluster.create(REFUNDS.topic(), 1, cluster.peers(), "");
    try (Application application =
        new Application(
            cluster,
            scene.ledger,
            Map.of("transactional.id", "refunds", "transaction.timeout.ms", 1000))) {
      application.leaveTransactionOpen(REFUNDS);
      cluster.stopAll();
    }
    cluster.broker.settings.put(ABORT_INTERVAL, "1000");
  }

  @Override
  public boolean leavesPeerStopped() {
    return true;
  }

  /** The judge's record is served only if the ABORT marker has reached the partition. */
  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;
    Answer answer = operator.askStart(cluster.broker);
    scene.expect(
        answer.text().contains("Bring up broker 2 before"), "start does not put broker 2 first");
    scene.byHand.put(
        "start-leaders-first",
        () -> {
          cluster.start(cluster.peers());
          cluster.awaitCaughtUp(List.of(REFUNDS.toString()));
          cluster.startAll();
          cluster.await(
              "the transaction has ended",
              () -> LogFiles.lastBatch(cluster.peers().get(0), REFUNDS).isMarker());
        });
    operator.follow(answer);
  }
}
