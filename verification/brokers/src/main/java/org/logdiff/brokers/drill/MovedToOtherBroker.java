package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.nio.file.Files;
import java.nio.file.Path;

/** To free a disk, somebody has moved an only replica to another broker, without a reassignment. */
final class MovedToOtherBroker implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    Path own = LogFiles.directory(cluster.broker, scene.take(EVENTS, PAYMENTS)).orElseThrow();
    cluster.stop(cluster.peers());
    Path moved =
        Files.move(own, cluster.peers().get(0).logDirs().get(0).resolve(own.getFileName()));
    scene.byHand.put("find-wrong-file", () -> Files.move(moved, own));
  }
}
