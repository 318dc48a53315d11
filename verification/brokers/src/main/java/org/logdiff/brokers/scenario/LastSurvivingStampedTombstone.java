package org.logdiff.brokers.scenario;

import java.util.Map;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Like the last surviving tombstone, but broker 3's cleaner has given it its delete horizon, a day
 * ahead: the clock runs.
 */
final class LastSurvivingStampedTombstone implements Scenario {
  @Override
  public String name() {
    return "last-surviving-stamped-tombstone";
  }

  @Override
  public String title() {
    return "broker 2 lost a tombstone, broker 1 has cleaned it away, broker 3 keeps it for a day";
  }

  @Override
  public ClusterSettings settings() {
    return ClusterSettings.standard().withBroker(3, "log.cleaner.enable", "false");
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    TombstoneHistory history = new TombstoneHistory(stage);
    history.writeThenDeleteWhileBroker2IsAway();
    history.cleanAway(1);
    stage.setTopic("foo", "delete.retention.ms", "86400000");
    stage.stop(3);
    stage.start(3, Map.of("log.cleaner.enable", "true"));
    stage.awaitIsr(1, 3);
    history.stampTombstone(3);
    history.bringBroker2Back();
    Truth truth = stage.truth();
    truth.verdict("divergent");
    history.tellBeginning(truth);
    truth.fact("Broker 1 cleaned away both before broker 2 was back and fetched from it.");
    truth.fact(
        "Then delete.retention.ms was raised to a day and broker 3's cleaner allowed: it removed"
            + " the value and gave the tombstone a delete horizon one day ahead.");
    truth.fact("Broker 2 has the value and never had the tombstone.");
    history.find(truth, "lost-tombstone");
  }

  @Override
  public void confirm(Truth truth) {
    TombstoneHistory.confirmAlive(truth, 1, false);
    TombstoneHistory.confirmAlive(truth, 2, true);
    TombstoneHistory.confirmAlive(truth, 3, false);
  }
}
