package org.logdiff.brokers.scenario;

import java.util.stream.LongStream;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.stage.OpenTransaction;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Two of three replicas lost something, each in an outage of its own: broker 2 a tombstone, an
 * ABORT and a COMMIT of two interleaved producers, then broker 3 a tombstone and an ABORT that
 * broker 2 still has.
 */
final class TwoLateReplicas implements Scenario {
  private final Variant variant = new Variant(2, true, false, false);

  @Override
  public String name() {
    return "two-late-replicas";
  }

  @Override
  public String title() {
    return "brokers 2 and 3 each lost tombstones and markers, in outages of their own";
  }

  @Override
  public ClusterSettings settings() {
    return variant.forgetting();
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    long anna = stage.write("user-1", "anna");
    long bela = stage.write("user-2", "bela");
    OpenTransaction tx1 = stage.begin("TX1", "payments");
    OpenTransaction tx2 = stage.begin("TX2", "orders");
    long paid = tx1.write("account-a", "100");
    long ordered = tx2.write("order-7", "new");
    long paidToo = tx1.write("account-b", "50");
    variant.takeBroker2Away(stage);
    long annaDeleted = stage.delete("user-1");
    long abort1 = tx1.abort();
    long commit = tx2.commit();
    stage.write("order-7", "sent");
    long[] goneBefore2 = {anna, annaDeleted, paid, paidToo, abort1, ordered, commit};
    cleanAway(stage, goneBefore2, 1, 3);
    variant.bringBroker2Back(stage);

    OpenTransaction tx3 = stage.begin("TX3", "refunds");
    long refunded = tx3.write("account-c", "7");
    stage.awaitReplicated(1, 2, 3);
    stage.kill(3);
    stage.awaitIsr(1, 2);
    long belaDeleted = stage.delete("user-2");
    long abort3 = tx3.abort();
    cleanAway(stage, new long[] {bela, belaDeleted, refunded, abort3}, 1);
    stage.startWithoutCleaner(3);
    stage.awaitIsr(1, 2, 3);
    stage.awaitReplicated(1, 2, 3);

    Truth truth = stage.truth();
    truth.verdict("divergent");
    truth.fact(
        "While broker 2 was down (SIGKILL), user-1 was deleted, TX1 was aborted and TX2 committed; brokers 1 and 3 removed all of it before it was back.");
    truth.fact(
        "While broker 3 was down (SIGKILL), user-2 was deleted and TX3 was aborted. Broker 1 removed all of it before it was back; broker 2, whose cleaner is off, still has it.");
    findTombstone(truth, 2, "user-1", anna, annaDeleted);
    findMarker(truth, 2, "lost-abort-marker", abort1, paid, paidToo);
    findMarker(truth, 2, "lost-commit-marker", commit, ordered, ordered);
    findTombstone(truth, 3, "user-2", bela, belaDeleted);
    findMarker(truth, 3, "lost-abort-marker", abort3, refunded, refunded);
  }

  private static void cleanAway(Stage stage, long[] offsets, int... brokers) throws Exception {
    stage.cleanUntil(
        "nothing is left at " + LongStream.of(offsets).boxed().toList(),
        offsets,
        log -> log.noBatchAt(offsets),
        brokers);
  }

  private static void findTombstone(
      Truth truth, int broker, String key, long value, long tombstone) {
    truth.finding(
        "lost-tombstone",
        broker,
        "partition",
        "foo-0",
        "key",
        key,
        "valueOffset",
        value,
        "offset",
        tombstone);
  }

  private static void findMarker(
      Truth truth, int broker, String kind, long marker, long first, long last) {
    truth.finding(
        kind,
        broker,
        "partition",
        "foo-0",
        "offset",
        marker,
        "firstOffset",
        first,
        "lastOffset",
        last);
  }

  @Override
  public void confirm(Truth truth) {
    Expectation.of(truth, 1).nothingOpen().key("user-1", null).key("user-2", null);
    Expectation.of(truth, 2).key("user-1", "anna");
    Expectation.of(truth, 3).key("user-1", null).key("user-2", "bela");
  }
}
