package org.logdiff.brokers.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.drill.Ledger.Fate;

/**
 * The broker is down with a full disk. One topic has expired segments, and the topics that were
 * created with their own settings have records that are just as old. A partition directory has a
 * file that only another distribution of Kafka knows.
 */
final class DiskFull implements Mishap {
  private static final TopicPartition METRICS = new TopicPartition("metrics", 0);
  private static final String UNKNOWN_FILE = "00000000000000000000.tierstate.adler";

  /** Retention would delete the segments at once, so this run of the broker does not check it. */
  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startWithoutRetention();
    cluster.create(METRICS.topic(), 1, List.of(cluster.broker), "retention.ms=3600000");
    try (Application application = scene.application()) {
      application.write(METRICS, 100, Duration.ofDays(20), Fate.EXPIRED);
      application.write(METRICS, 30);
    }
  }

  @Override
  public void whileStopped(Scene scene) throws Exception {
    Files.write(metrics(scene).resolve(UNKNOWN_FILE), new byte[5000]);
    Files.write(scene.cluster.broker.logDirs().get(0).resolve("java_pid1.hprof"), new byte[9000]);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    boolean hadUnknownFile = hasUnknownFile(scene);
    Answer answer = operator.diskIsFull();
    for (Path logDir : scene.cluster.broker.logDirs()) {
      scene.expect(
          answer.text().contains(logDir.getFileName().toString()),
          "usage does not name the log dir " + logDir.getFileName());
    }
    scene.expect(
        hasUnknownFile(scene) || !hadUnknownFile, "the plan has moved " + UNKNOWN_FILE + " away");
  }

  private static Path metrics(Scene scene) {
    return LogFiles.directory(scene.cluster.broker, METRICS).orElseThrow();
  }

  private static boolean hasUnknownFile(Scene scene) {
    return LogFiles.directory(scene.cluster.broker, METRICS)
        .filter(directory -> Files.exists(directory.resolve(UNKNOWN_FILE)))
        .isPresent();
  }
}
