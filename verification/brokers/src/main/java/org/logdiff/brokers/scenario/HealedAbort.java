package org.logdiff.brokers.scenario;

import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/** Broker 2 lost an ABORT, and is healed as logdiff says. */
abstract class HealedAbort implements Scenario {
  private final Variant variant = new Variant(2, true, false, false);

  @Override
  public ClusterSettings settings() {
    return variant.forgetting();
  }

  @Override
  public void play(Stage stage) throws Exception {
    AbortedHistory history = AbortedHistory.lostOnBroker2(stage, variant);
    String cure = heal(stage, history);
    history.tellBeginning();
    Truth truth = stage.truth();
    truth.fact("Brokers 1 and 3 removed TX1's data and the ABORT; then broker 2 came back.");
    truth.fact(cure);
    truth.fact("No divergence any more: nobody sees TX1, and nothing is open.");
  }

  /** Heals broker 2, and says how. */
  abstract String heal(Stage stage, AbortedHistory history) throws Exception;

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      AbortedHistory.confirm(truth, broker, false);
      Expectation.of(truth, broker).nothingOpen();
    }
  }
}
