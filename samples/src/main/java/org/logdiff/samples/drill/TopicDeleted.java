package org.logdiff.samples.drill;

import static org.logdiff.samples.drill.PreparedClusters.ACCOUNTS;
import static org.logdiff.samples.drill.PreparedClusters.EVENTS;
import static org.logdiff.samples.drill.PreparedClusters.ORDERS;
import static org.logdiff.samples.drill.PreparedClusters.PAYMENTS;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** A topic is deleted by mistake. The broker is stopped before it removes the directories. */
final class TopicDeleted implements Mishap {
  private String topic;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Cluster cluster = scene.cluster;
    topic = scene.take(ORDERS, ACCOUNTS, PAYMENTS, EVENTS).topic();
    cluster.startAll();
    List<TopicPartition> partitions =
        cluster.partitions().keySet().stream().filter(each -> each.topic().equals(topic)).toList();
    cluster.admin().deleteTopics(Set.of(topic));
    cluster.await(
        topic + " is deleted",
        () ->
            partitions.stream().allMatch(each -> LogFiles.directory(cluster.broker, each).isEmpty())
                && !cluster.admin().listTopics().names().get().contains(topic));
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.topicWasDeleted(topic);
  }
}
