package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ARCHIVE;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** A topic gets a retention of a second. The broker is stopped before it removes the files. */
final class RetentionLowered implements Mishap {
  private final boolean isPutBack;
  private TopicPartition partition;

  /**
   * @param isPutBack whether the setting is corrected before the broker is stopped
   */
  RetentionLowered(boolean isPutBack) {
    this.isPutBack = isPutBack;
  }

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    partition = scene.take(EVENTS, ARCHIVE, ORDERS, PAYMENTS);
    cluster.stop(List.of(cluster.broker)); // another mishap may run it without retention
    cluster.startAll();
    empty(cluster, partition.topic());
    if (isPutBack) {
      putBack(scene);
    }
    // The plan for the other mishap of a pair may ask for this first.
    scene.byHand.put(
        "raise-retention",
        () -> {
          if (!cluster.running().isEmpty()) {
            putBack(scene);
          }
        });
  }

  static void empty(Site cluster, String topic) throws Exception {
    cluster.configure(topic, "retention.ms=1000");
    for (TopicPartition each : cluster.partitions().keySet()) {
      if (each.topic().equals(topic)) {
        cluster.await(
            "retention has emptied " + each,
            () ->
                LogFiles.segments(cluster.broker, each).stream()
                    .allMatch(segment -> segment.toFile().length() == 0));
      }
    }
  }

  private void putBack(Scene scene) throws Exception {
    scene.cluster.configure(partition.topic(), "retention.ms=-1");
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.retentionWasLowered(partition.topic(), () -> putBack(scene));
  }
}
