package org.logdiff.brokers.scenario;

import java.util.Map;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/** Broker 2 lost a tombstone, and logdiff's remedy script writes it again. */
final class HealedByDeletions implements Scenario {
  @Override
  public String name() {
    return "healed-by-deletions";
  }

  @Override
  public String title() {
    return "healthy: broker 2 lost a tombstone, which was written again";
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo(Map.of("max.compaction.lag.ms", "600000"));
    TombstoneHistory history = new TombstoneHistory(stage);
    history.writeThenDeleteWhileBroker2IsAway();
    history.cleanAway(1, 3);
    history.bringBroker2Back();
    Healing healing = Healing.of(stage, "lost-tombstone");
    healing.writeDeletionsAgain();
    healing.finish();
    Truth truth = stage.truth();
    history.tellBeginning(truth);
    truth.fact("Brokers 1 and 3 cleaned away both before broker 2 was back.");
    truth.fact(
        "Then the tombstone was written again by Kafka's console producer, with the script of logdiff --remedy-script.");
    truth.fact("No divergence any more: user-17 is deleted everywhere.");
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      TombstoneHistory.confirmAlive(truth, broker, false);
    }
  }
}
