package org.logdiff.brokers.scenario;

import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.ForeignWriter;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/** Problems 1 and 2 in one outage, on the last release with ZooKeeper: there is no metadata log. */
final class LostWithZooKeeper implements Scenario {
  private static final int TIMEOUT_MS = 600_000;

  private final Variant variant = new Variant(0, true, true, false);

  @Override
  public String name() {
    return "lost-tombstone-and-abort-zookeeper";
  }

  @Override
  public String title() {
    return "broker 2 of a ZooKeeper cluster lost a tombstone and an ABORT";
  }

  @Override
  public ClusterSettings settings() {
    return ClusterSettings.withZooKeeper("3.9.1").forApplications();
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    stage.startProducer(ForeignWriter.Library.JAVA_3_9, "payments", TIMEOUT_MS);
    long value = stage.write(TombstoneHistory.KEY, "anna@example.org");
    AbortedHistory history = new AbortedHistory(stage, variant);
    history.writeThenAbortWhileBroker2IsAway();
    history.commitNext();
    long tombstone = stage.delete(TombstoneHistory.KEY);
    history.cleanAway(1, 3);
    long[] deleted = {value, tombstone};
    stage.cleanUntil(
        "neither the value nor the tombstone of user-17 is left",
        deleted,
        log -> log.noRecordAt(deleted),
        1,
        3);
    variant.bringBroker2Back(stage);
    history.cleanBroker2();
    stage.awaitReplicated(1, 2, 3);

    Truth truth = stage.truth();
    truth.verdict("divergent");
    history.tellBeginning();
    truth.fact(
        "While broker 2 was down, TX2 of the same producer was committed, and user-17, whose value at %d all three had, was deleted at %d."
            .formatted(value, tombstone));
    truth.fact(
        "Brokers 1 and 3 removed TX1's data, its ABORT, and the value and the tombstone of user-17 before broker 2 was back. There TX2's COMMIT closes TX1, and user-17 lives on.");
    truth.fact(variant.cleanerOfBroker2());
    history.find("lost-abort-marker");
    truth.finding(
        "lost-tombstone",
        2,
        "partition",
        "foo-0",
        "key",
        TombstoneHistory.KEY,
        "valueOffset",
        value,
        "offset",
        tombstone);
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      AbortedHistory.confirm(truth, broker, broker == 2);
      TombstoneHistory.confirmAlive(truth, broker, broker == 2);
      Expectation.of(truth, broker).key("order-7", "paid").nothingOpen();
    }
  }
}
