package org.logdiff.brokers.scenario;

import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.ForeignWriter;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Problem 2 with a client of the older transaction protocol on brokers of the newer one. The
 * coordinator's compacted log tells only of a later transaction, which timed out.
 */
final class LostAbortOfOlderClient implements Scenario {
  private static final int LONG_TIMEOUT_MS = 600_000;
  private static final int SHORT_TIMEOUT_MS = 20_000;

  private final Variant variant = new Variant(2, true, true, false);

  @Override
  public String name() {
    return "lost-abort-marker-client-3.9.1";
  }

  @Override
  public String title() {
    return "broker 2 lost an ABORT of a 3.9.1 client, whose last transaction timed out later";
  }

  @Override
  public ClusterSettings settings() {
    return variant.remembering().forApplications();
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    stage.startProducer(ForeignWriter.Library.JAVA_3_9, "payments", LONG_TIMEOUT_MS);
    OpenTransaction tx0 = stage.begin("TX0", "payments");
    tx0.write("order-6", "paid");
    tx0.commit();
    AbortedHistory history = new AbortedHistory(stage, variant);
    history.writeThenAbortWhileBroker2IsAway();
    history.commitNext();
    history.cleanAway(1, 3);
    variant.bringBroker2Back(stage);
    history.cleanBroker2();

    stage.startProducer(ForeignWriter.Library.JAVA_3_9, "payments", SHORT_TIMEOUT_MS);
    OpenTransaction tx3 = stage.begin("TX3", "payments");
    tx3.write("order-8", "never committed");
    tx3.abortedByCoordinator();
    stage.compactTransactionState("payments");
    stage.awaitReplicated(1, 2, 3);

    Truth truth = stage.truth();
    truth.verdict("divergent");
    truth.fact(
        "The producer is the Java client 3.9.1, which speaks the older transaction protocol: TX0 to TX2 share one epoch. TX0 was committed on all three.");
    history.tellBeginning();
    truth.fact(
        "TX2 was committed; brokers 1 and 3 removed TX1's data and the ABORT; then broker 2 came back and got TX2's COMMIT, which closes TX1 there.");
    truth.fact(variant.cleanerOfBroker2());
    truth.fact(
        "The producer was started again and killed in TX3, which the coordinator aborted when it timed out. All three have that ABORT. Then __transaction_state was compacted.");
    history.find("lost-abort-marker");
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      AbortedHistory.confirm(truth, broker, broker == 2);
      Expectation.of(truth, broker)
          .key("order-6", "paid")
          .key("order-7", "paid")
          .key("order-8", null)
          .nothingOpen();
    }
  }
}
