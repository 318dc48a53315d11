package org.logdiff.brokers.drill;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.drill.Ledger.Fate;

/** A running broker keeps bytes for many reasons at once, each in a topic of its own. */
final class DiskFillsSlowly implements Mishap {
  private static final Duration DAYS = Duration.ofDays(3);
  private static final Duration MONTH = Duration.ofDays(30);
  private static final String COMPACT = "cleanup.policy=compact\n";
  private static final String ONE_SEGMENT = "segment.bytes=1048576\n";
  private static final String ANY_TIME =
      "message.timestamp.after.max.ms=%1$d\nsegment.ms=%1$d\n".formatted(Long.MAX_VALUE);

  private static final TopicPartition PRICES = new TopicPartition("prices", 0);
  private static final TopicPartition LAGGING = new TopicPartition("lagging", 0);
  private static final TopicPartition QUIET = new TopicPartition("quiet", 0);
  private static final TopicPartition IDLE = new TopicPartition("idle", 0);
  private static final TopicPartition PERSONS = new TopicPartition("persons", 0);
  private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
  private static final TopicPartition SESSIONS = new TopicPartition("sessions", 0);

  private Site cluster;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    cluster = scene.cluster;
    cluster.broker.settings.put(BrokerSettings.DELETE_DELAY, "1000");
    cluster.startAll();
  }

  private TopicPartition create(TopicPartition partition, String settings) throws Exception {
    cluster.create(partition.topic(), 1, List.of(cluster.broker), settings);
    return partition;
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    try (Application application = scene.application()) {
      holdCompactionBack(application);
      holdRetentionBack(application);
      Files.write(cluster.broker.logDirs().get(0).resolve("java_pid1.hprof"), new byte[9000]);
      scene.byHand.put("write-to-roll", () -> application.write(IDLE, 1));
      operator.diskFills(cluster.broker, "--deep");
      // A step that only tunes a topic needs a share of the examined bytes.
      operator.diskFills(cluster.broker, "--deep -t prices -t quiet -t idle");
      scene.requireCarriedOut(
          "lower-dirty-ratio",
          "drop-compaction-lag",
          "roll-for-compaction",
          "write-to-roll",
          "delete-records",
          "enable-deletion");
      // "The next write then closes the active segment."
      application.write(QUIET, 1);
      for (TopicPartition partition : List.of(PRICES, LAGGING, QUIET, IDLE)) {
        cluster.awaitCompacted(partition);
      }
      for (TopicPartition partition : List.of(CLICKS, SESSIONS)) {
        cluster.await(
            partition + " has lost its first segment",
            () -> !LogFiles.mayHave(cluster.broker, partition, 0));
      }

      application.write(
          create(PERSONS, COMPACT + "min.cleanable.dirty.ratio=1"), 1, DAYS, Fate.SERVED);
      application.write(PERSONS, 150, DAYS, Fate.SERVED);
      application.delete(scene.ledger.of(PERSONS).get(0));
      application.write(PERSONS, 30);
      operator.diskFills(cluster.broker, "--deep -p " + PERSONS);
      scene.requireCarriedOut("limit-compaction-lag");
      cluster.await(
          "the deleted value has left the disk",
          () -> !LogFiles.mayHave(cluster.broker, PERSONS, 0));
    }
  }

  private void holdCompactionBack(Application application) throws Exception {
    application.writeTwice(create(PRICES, COMPACT + "min.cleanable.dirty.ratio=1"), Duration.ZERO);
    create(LAGGING, COMPACT + ANY_TIME + "min.compaction.lag.ms=1000");
    application.writeOldValue(LAGGING, 0, MONTH.negated());
    application.writeTwice(LAGGING, Duration.ZERO);
    application.writeOldValue(create(QUIET, COMPACT + ONE_SEGMENT), 0, DAYS);
    application.writeTwice(QUIET, Duration.ZERO);
    application.writeTwice(create(IDLE, COMPACT + ONE_SEGMENT + "segment.ms=86400000"), DAYS);
  }

  private void holdRetentionBack(Application application) throws Exception {
    create(CLICKS, ANY_TIME + "retention.ms=43200000");
    application.write(CLICKS, 3, MONTH.multipliedBy(-6), Fate.EXPIRED);
    application.write(CLICKS, 100, MONTH, Fate.EXPIRED);
    application.write(CLICKS, 30);
    create(SESSIONS, COMPACT + "retention.ms=3600000");
    application.write(SESSIONS, 160, Duration.ofHours(12), Fate.EXPIRED);
    application.write(SESSIONS, 5);
  }
}
