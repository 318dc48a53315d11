package org.logdiff.brokers.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.drill.Ledger.Fate;

/** The broker runs, but its retention has not deleted segments that expired days ago. */
final class RetentionOverdue implements Mishap {
  private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
  private static final Duration AGE = Duration.ofDays(10);

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Cluster cluster = scene.cluster;
    cluster.startWithoutRetention();
    cluster.create(CLICKS.topic(), 1, List.of(cluster.broker), "");
    try (Application application = scene.application()) {
      // As if the broker had run for all these days. Its default retention is seven.
      for (Duration age = AGE; !age.isNegative(); age = age.minusHours(5)) {
        application.write(CLICKS, 3, age, age.toDays() >= 7 ? Fate.EXPIRED : Fate.SERVED);
      }
    }
    for (Path segment : LogFiles.segments(cluster.broker, CLICKS)) {
      List<LogFiles.Batch> batches = LogFiles.batches(segment);
      Files.setLastModifiedTime(
          segment, FileTime.fromMillis(batches.get(batches.size() - 1).maxTimestampMs()));
    }
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Cluster cluster = scene.cluster;
    scene.isExpiryIntended = true;
    if (operator.diskFills(CLICKS.topic()).steps().isEmpty()) {
      throw new IllegalStateException("usage has no step for segments that are three days overdue");
    }
    cluster.await(
        "the overdue segments are deleted",
        () -> LogFiles.baseOffset(LogFiles.segments(cluster.broker, CLICKS).get(0)) > 0);
  }
}
