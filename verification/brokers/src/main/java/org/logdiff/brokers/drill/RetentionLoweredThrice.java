package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ARCHIVE;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * Three topics in turn get a retention of a second, and broker 1 is stopped before it removes the
 * files. Broker 2 goes on running. The operator takes another way back each time, and corrects the
 * setting only when a plan says so.
 */
final class RetentionLoweredThrice implements Mishap {
  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;

    scene.byHand.put("check-retention", lower(cluster, operator, EVENTS));
    operator.exportDeletedSegments(EVENTS);

    lower(cluster, operator, ARCHIVE);
    operator.salvageDeletedSegments(ARCHIVE);

    scene.byHand.put("raise-retention", lower(cluster, operator, ORDERS));
  }

  /**
   * @return what puts the setting back
   */
  private static Scene.Act lower(Site cluster, Operator operator, TopicPartition partition)
      throws Exception {
    cluster.startAll();
    cluster.configure(
        partition.topic(), "file.delete.delay.ms=" + BrokerSettings.LONG_DELETE_DELAY_MS);
    RetentionLowered.empty(cluster, partition.topic());
    cluster.stop(List.of(cluster.broker));
    operator.forgetAnswers();
    return () -> cluster.configure(partition.topic(), "retention.ms=-1");
  }
}
