package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.brokers.server.Server;

/**
 * A backup job has moved the same segment away on both brokers. Later, broker 1 gets a directory of
 * an earlier topic with the same name, and then the meta.properties of another cluster.
 */
final class WrongFilesRestored implements Mishap {
  private static final String OTHER_ID = "c0qhth5BTCiYb1kfZt6KVw";

  @Override
  public boolean leavesPeerStopped() {
    return true;
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    Site cluster = scene.cluster;
    Server broker = cluster.broker;

    List<Scene.Act> restores = new ArrayList<>();
    for (Server each : cluster.brokers) {
      restores.add(
          LogFiles.moveAway(List.of(LogFiles.segments(each, INVOICES).get(1)), cluster.directory));
    }
    scene.byHand.put(
        "restore-segment-from-backup",
        () -> {
          for (Scene.Act restore : restores) {
            restore.run();
          }
        });
    operator.clusterIsDown();
    operator.startStoppedBrokers();

    cluster.awaitInSync();
    cluster.stop(List.of(broker));
    Files.writeString(
        LogFiles.directory(broker, INVOICES).orElseThrow().resolve("partition.metadata"),
        "version: 0\ntopic_id: " + OTHER_ID);
    operator.forgetAnswers();
    operator.checkBroker();

    cluster.stop(List.of(broker));
    Path meta = broker.home().resolve("meta.properties");
    String own = Files.readString(meta);
    Files.writeString(meta, own.replace(Site.ID, OTHER_ID));
    scene.byHand.put("write-cluster-id", () -> Files.writeString(meta, own));
    operator.forgetAnswers();
  }
}
