package org.logdiff.brokers.scenario;

import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.ForeignWriter;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Problem 2 as it was published: all transactions of a librdkafka producer share one epoch, and the
 * aborted key has no older value. So the partition alone also fits a missed tombstone.
 */
final class LostAbortOfLibrdkafka implements Scenario {
  private static final int TIMEOUT_MS = 600_000;

  private final Variant variant = new Variant(2, true, false, false);

  @Override
  public String name() {
    return "lost-abort-marker-librdkafka";
  }

  @Override
  public String title() {
    return "broker 2 lost an ABORT between two transactions of one librdkafka producer epoch";
  }

  @Override
  public ClusterSettings settings() {
    return variant.remembering();
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    stage.startProducer(ForeignWriter.Library.LIBRDKAFKA, "payments", TIMEOUT_MS);
    OpenTransaction tx1 = stage.begin("TX1", "payments");
    long ghost = tx1.write("ghost", "never committed");
    long producerId = stage.awaitBatchAt(Stage.FOO_0, ghost).producerId();
    variant.takeBroker2Away(stage);
    tx1.abort();
    long abort = stage.awaitMarker(Stage.FOO_0, producerId, ghost).baseOffset();
    OpenTransaction tx2 = stage.begin("TX2", "payments");
    tx2.write("order-7", "paid");
    tx2.commit();
    stage.awaitReplicated(1, 3);
    stage.cleanUntil(
        "TX1's data and its ABORT are gone",
        new long[] {ghost, abort},
        log -> log.noBatchAt(ghost, abort),
        1,
        3);
    variant.bringBroker2Back(stage);

    Truth truth = stage.truth();
    truth.verdict("divergent");
    truth.fact(
        "The producer is librdkafka, which speaks the older transaction protocol: TX1 and TX2 share one epoch.");
    truth.fact(
        "TX1 wrote ghost at %d, on all three. Broker 2 then went away by %s, and TX1 was aborted, ABORT at %d."
            .formatted(ghost, variant.wayAway(), abort));
    truth.fact(
        "TX2 was committed; brokers 1 and 3 removed TX1's data and the ABORT; then broker 2 came back and got TX2's COMMIT, which closes TX1 there.");
    truth.fact(variant.cleanerOfBroker2());
    truth.finding(
        "lost-abort-marker",
        2,
        "partition",
        "foo-0",
        "offset",
        abort,
        "firstOffset",
        ghost,
        "lastOffset",
        ghost);
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      Expectation.of(truth, broker)
          .key("ghost", broker == 2 ? "never committed" : null)
          .key("order-7", "paid")
          .nothingOpen();
    }
  }
}
