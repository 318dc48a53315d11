package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.PROFILES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.server.Server;

/**
 * Both replicas have only the empty batch of a COMMIT marker, and the operator has copied nothing
 * but the partition. The trial {@code commits} lets real cleaners and reassignments cause this.
 */
final class MarkerLostOnAllReplicas implements Mishap {
  private long firstOffset;

  @Override
  public void whileRunning(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    cluster.startAll();
    firstOffset = scene.ledger.of(PROFILES).size();
    try (Application application =
        new Application(cluster, scene.ledger, Map.of("transactional.id", "profiles"))) {
      application.writeTransactions(PROFILES, 1);
    }
    for (Server broker : cluster.brokers) {
      cluster.await(
          broker.name() + " has the marker", () -> LogFiles.lastBatch(broker, PROFILES).isMarker());
    }
    cluster.stopAll();
    for (Server broker : cluster.brokers) {
      LogFiles.Batch marker = LogFiles.lastBatch(broker, PROFILES);
      LogFiles.removeRecords(marker);
      Path directory = marker.file().getParent();
      for (Path snapshot : LogFiles.list(directory, ".snapshot")) {
        Files.delete(snapshot);
      }
      LogFiles.forgetCleanShutdown(broker);
    }
    cluster.startAll();
    for (Server broker : cluster.brokers) {
      EvidenceCopy.copyFromRunningBroker(
          LogFiles.directory(broker, PROFILES).orElseThrow(),
          cluster.directory.resolve("copies/" + broker.name() + "/" + PROFILES));
    }
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    scene.byHand.put("release-consumers", () -> commitAsThePageSays(scene));
    operator.follow(operator.ask("copies/kafka1 copies/kafka2 --plan"));
  }

  /** The application's owner knows that the transaction was committed. */
  private void commitAsThePageSays(Scene scene) throws Exception {
    String page = scene.terminal.run("logdiff explain open-on-all-replicas", Map.of()).printed();
    for (String line :
        page.lines().filter(each -> each.contains("logdiff-repair commit")).toList()) {
      String command =
          line.replace(
              "HOST:PORT FILE foo 0 N",
              "\"$BOOTSTRAP_SERVER\" /dev/null " + PROFILES.topic() + " 0 " + firstOffset);
      scene.expect(scene.terminal.run(command, Map.of()).status() == 0, "this fails: " + command);
    }
  }
}
