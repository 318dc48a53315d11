package org.logdiff.brokers.scenario;

import java.util.Map;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.ForeignWriter;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * A healthy cluster on which the coordinator's only record of a producer is an ABORT that the
 * coordinator decided itself, and which says nothing of the transactions before it.
 */
final class TimedOutProducer implements Scenario {
  private static final int COMMITTED = 3;
  private static final int TIMEOUT_MS = 30_000;

  @Override
  public String name() {
    return "healthy-timed-out-librdkafka";
  }

  @Override
  public String title() {
    return "a librdkafka producer died in its fourth transaction, and __transaction_state was compacted";
  }

  @Override
  public ClusterSettings settings() {
    return ClusterSettings.standard().forApplications();
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo(Map.of("cleanup.policy", "delete"));
    stage.startProducer(ForeignWriter.Library.LIBRDKAFKA, "payments", TIMEOUT_MS);
    for (int n = 1; n <= COMMITTED; n++) {
      OpenTransaction committed = stage.begin("TX" + n, "payments");
      committed.write("order-" + n, "paid");
      committed.commit();
    }
    OpenTransaction last = stage.begin("TX4", "payments");
    last.write("order-4", "never committed");
    last.abortedByCoordinator();
    stage.compactTransactionState("payments");
    stage.awaitReplicated(1, 2, 3);

    Truth truth = stage.truth();
    truth.fact("No broker was ever down, and foo is not compacted.");
    truth.fact(
        "A librdkafka producer, which speaks the older transaction protocol, committed TX1 to TX3 with one epoch. It was killed in TX4, which the coordinator aborted when it timed out.");
    truth.fact(
        "Then __transaction_state was compacted. Its one record of the producer tells of TX4 only.");
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      Expectation seen = Expectation.of(truth, broker).key("order-4", null).nothingOpen();
      for (int n = 1; n <= COMMITTED; n++) {
        seen.key("order-" + n, "paid");
      }
    }
  }
}
