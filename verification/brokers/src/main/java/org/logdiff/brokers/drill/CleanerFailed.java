package org.logdiff.brokers.drill;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * max.decompressed.message.bytes of two topics is below their records, so the cleaner marks both as
 * uncleanable. One has got its limit back since, which the cleaner does not notice.
 */
final class CleanerFailed implements Mishap {
  private static final TopicPartition STILL_LIMITED = new TopicPartition("documents", 0);
  private static final TopicPartition NO_LONGER_LIMITED = new TopicPartition("letters", 0);
  private static final String LIMIT = "max.decompressed.message.bytes=";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    for (TopicPartition partition : List.of(STILL_LIMITED, NO_LONGER_LIMITED)) {
      cluster.create(
          partition.topic(),
          1,
          List.of(cluster.broker),
          "cleanup.policy=compact\nmin.cleanable.dirty.ratio=1\ninternal.segment.bytes=1000");
      try (Application application =
          new Application(cluster, scene.ledger, Map.of("compression.type", "gzip"))) {
        application.writeTwice(partition, Duration.ofDays(3));
        application.write(partition, 5);
      }
      cluster.configure(partition.topic(), LIMIT + "60\nmin.cleanable.dirty.ratio=0.01");
      awaitFailure(cluster, partition, 1);
    }
    cluster.configure(NO_LONGER_LIMITED.topic(), LIMIT + "1000000");
  }

  private static void awaitFailure(Site cluster, TopicPartition partition, int times)
      throws Exception {
    cluster.await(
        partition + " is uncleanable",
        () ->
            Files.readAllLines(cluster.broker.output()).stream()
                    .filter(line -> line.contains("(" + partition + ") as uncleanable"))
                    .count()
                >= times);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;
    scene.byHand.put("check-cleaner", () -> cluster.restart(cluster.broker));
    operator.diskFills(NO_LONGER_LIMITED.topic());
    scene.requireCarriedOut("check-cleaner");
    cluster.awaitCompacted(NO_LONGER_LIMITED);
    awaitFailure(cluster, STILL_LIMITED, 2);
    operator.diskFills(cluster.broker, "--deep --topic " + STILL_LIMITED.topic());
    scene.requireCarriedOut("raise-record-limit");
    cluster.awaitCompacted(STILL_LIMITED);
  }
}
