package org.logdiff.brokers.scenario;

import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Problem 2 with nothing left to see it by: broker 2 lost the ABORT of a transaction that had
 * deleted a key. Its own cleaner took the tombstone for committed, removed the true value for it,
 * and later the tombstone too.
 */
final class VanishedAbort implements Scenario {
  private final Variant variant;

  VanishedAbort(Variant variant) {
    this.variant = variant;
  }

  @Override
  public String name() {
    return variant.name("vanished-abort");
  }

  @Override
  public String title() {
    return "broker 2 lost an ABORT, and with it a true value; nothing of the transaction is left";
  }

  @Override
  public ClusterSettings settings() {
    return variant.forgetting();
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    long address = stage.write("address", "Main Street 1");
    OpenTransaction tx1 = stage.begin("TX1", "payments");
    long deleted = tx1.write("address", null);
    variant.takeBroker2Away(stage);
    long abort = tx1.abort();
    OpenTransaction tx2 = stage.begin("TX2", "payments");
    tx2.write("order-7", "paid");
    tx2.commit();
    stage.awaitReplicated(1, 3);
    long[] aborted = {deleted, abort};
    stage.cleanUntil("TX1 and its ABORT are gone", aborted, log -> log.noBatchAt(aborted), 1, 3);
    variant.bringBroker2Back(stage);
    long[] all = {address, deleted, abort};
    stage.cleanUntil(
        "the true address and TX1 are gone from broker 2", all, log -> log.noBatchAt(all), 2);
    stage.awaitReplicated(1, 2, 3);

    Truth truth = stage.truth();
    truth.verdict("divergent");
    truth.fact(
        String.format(
            "TX1 wrote a tombstone of address at %d, on all three. Broker 2 then went away by %s, and TX1 was aborted, ABORT at %d.",
            deleted, variant.wayAway(), abort));
    truth.fact(
        "TX2 of the same producer was committed; brokers 1 and 3 removed TX1's data and the ABORT; then broker 2 came back and got TX2's COMMIT.");
    truth.fact(
        "On broker 2 this COMMIT closed TX1: its own cleaner removed the true address at "
            + address
            + " for the tombstone, and then the tombstone. Brokers 1 and 3 lack nothing.");
    truth.finding(
        "lost-abort-marker",
        2,
        "partition",
        "foo-0",
        "offset",
        abort,
        "firstOffset",
        deleted,
        "lastOffset",
        deleted);
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      Expectation.of(truth, broker)
          .nothingOpen()
          .key("order-7", "paid")
          .key("address", broker == 2 ? null : "Main Street 1");
    }
  }
}
