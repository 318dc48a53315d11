package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ACCOUNTS;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS_1;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * The only replica of a partition loses its {@code partition.metadata}. The broker is started,
 * renames the directory to {@code -stray}, and serves an empty log.
 */
final class StrayDirectory implements Mishap {
  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    TopicPartition partition = scene.take(EVENTS, ORDERS_1, ACCOUNTS, PAYMENTS);
    cluster.stop(List.of(cluster.broker));
    Path directory = LogFiles.directory(cluster.broker, partition).orElseThrow();
    Files.delete(directory.resolve("partition.metadata"));
    cluster.startAll();
    cluster.await(
        partition + " is a stray", () -> !LogFiles.list(directory.getParent(), "-stray").isEmpty());
  }
}
