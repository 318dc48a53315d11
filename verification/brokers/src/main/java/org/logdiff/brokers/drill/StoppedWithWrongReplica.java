package org.logdiff.brokers.drill;

import java.util.List;

/**
 * Broker 1 misses tombstones and rejoins the ISR. Then the whole cluster is shut down, so that
 * nobody can describe the topics.
 */
final class StoppedWithWrongReplica implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    new MissedTombstones().whileStopped(scene);
    Site cluster = scene.cluster;
    cluster.start(List.of(cluster.broker));
    cluster.awaitInSync();
    // Broker 2 stops last, since it is the controller on KRaft.
    cluster.stop(List.of(cluster.broker));
    cluster.stop(cluster.peers());
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    operator.clusterIsDown();
  }
}
