package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ACCOUNTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.LogDirDescription;

/**
 * A topic is deleted, and the running broker erases its directories after Kafka's default delay.
 * The other drills have a delay of an hour, so they do not show whether the broker survives that.
 */
final class DeletionTimerRuns implements Mishap {
  private static final Duration DELAY = Duration.ofMinutes(1);

  /** For the broker to notice a failed log dir. */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  private String topic;
  private Instant deleted;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    topic = scene.take(ORDERS, ACCOUNTS).topic();
    scene.cluster.broker.settings.put(
        "log.segment.delete.delay.ms", Long.toString(DELAY.toMillis()));
    scene.cluster.startAll();
    scene.cluster.delete(topic);
    deleted = Instant.now();
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.topicWasDeletedAndNoBrokerMayStop(topic);
  }

  @Override
  public void verify(Scene scene) throws Exception {
    Cluster cluster = scene.cluster;
    Instant due = deleted.plus(DELAY).plus(MARGIN);
    cluster.await(
        "the -delete directories are erased",
        () -> Instant.now().isAfter(due) && !hasDeletedDirectory(cluster.broker.logDirs()));
    int id = cluster.broker.id;
    scene.expect(
        cluster.admin().describeLogDirs(List.of(id)).descriptions().get(id).get().values().stream()
            .map(LogDirDescription::error)
            .allMatch(error -> error == null),
        "a log dir went offline when the broker erased " + topic);
  }

  private static boolean hasDeletedDirectory(List<Path> logDirs) throws IOException {
    for (Path logDir : logDirs) {
      try (Stream<Path> entries = Files.list(logDir)) {
        if (entries.anyMatch(entry -> entry.toString().endsWith("-delete"))) {
          return true;
        }
      }
    }
    return false;
  }
}
