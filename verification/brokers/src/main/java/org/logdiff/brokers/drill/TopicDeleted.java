package org.logdiff.brokers.drill;

import org.apache.kafka.common.TopicPartition;

/** A topic is deleted by mistake, and the brokers have not removed its directories yet. */
final class TopicDeleted implements Mishap {
  private final TopicPartition[] candidates;
  private String topic;

  TopicDeleted(TopicPartition... candidates) {
    this.candidates = candidates;
  }

  @Override
  public void whileRunning(Scene scene) throws Exception {
    topic = scene.take(candidates).topic();
    scene.cluster.startAll();
    scene.cluster.delete(topic);
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.topicWasDeleted(topic);
  }
}
