package org.logdiff.brokers.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/** The properties file switches off the cleaner and the snapshots of the metadata log. */
final class HousekeepingSwitchedOff implements Mishap {
  private static final TopicPartition PRICES = new TopicPartition("prices", 0);
  private static final String CLEANER = "log.cleaner.enable";
  private static final String SNAPSHOT_INTERVAL = "metadata.log.max.snapshot.interval.ms";

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.broker.settings.putAll(
        Map.of(CLEANER, "false", SNAPSHOT_INTERVAL, "0", "metadata.log.segment.ms", "2000"));
    cluster.startAll();
    cluster.create(PRICES.topic(), 1, List.of(cluster.broker), "cleanup.policy=compact");
    try (Application application = scene.application()) {
      application.writeTwice(PRICES, Duration.ofDays(3));
    }
    cluster.await("the metadata log has rolled", () -> metadataFiles(cluster, ".log").size() > 1);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;
    Server broker = cluster.broker;
    int snapshots = metadataFiles(cluster, ".checkpoint").size();
    scene.byHand.put(
        "enable-cleaner",
        () -> {
          broker.settings.remove(CLEANER);
          cluster.restart(broker);
        });
    scene.byHand.put(
        "resume-metadata-snapshots",
        () -> {
          broker.settings.put(SNAPSHOT_INTERVAL, "5000"); // the default is an hour
          cluster.restart(broker);
        });
    operator.diskFills(broker, "--deep");
    scene.requireCarriedOut("enable-cleaner", "resume-metadata-snapshots");
    cluster.awaitCompacted(PRICES);
    cluster.await(
        "a snapshot is written", () -> metadataFiles(cluster, ".checkpoint").size() > snapshots);
  }

  private static List<Path> metadataFiles(Site cluster, String ending) throws IOException {
    return LogFiles.list(cluster.broker.home().resolve("__cluster_metadata-0"), ending);
  }
}
